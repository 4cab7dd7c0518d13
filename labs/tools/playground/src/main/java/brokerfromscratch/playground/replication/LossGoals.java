package brokerfromscratch.playground.replication;

import static brokerfromscratch.playground.game.Finding.missed;

import brokerfromscratch.playground.game.Finding;
import java.util.stream.IntStream;

/** The goals that are about losing a record. */
final class LossGoals {
    private LossGoals() {}

    static Finding acknowledged(GameHistory history) {
        return lose(Promise.ACKNOWLEDGED, history);
    }

    static Finding read(GameHistory history) {
        return lose(Promise.READ, history);
    }

    /** Like {@link #acknowledged}, but it is enough that Kafka's election would have lost the record. */
    static Finding hereOrOnKafka(GameHistory history) {
        var here = acknowledged(history);
        var onKafka = KafkaElection.loss(history);
        if (here.isReached() || onKafka.isEmpty()) {
            return here;
        }
        var hasSafeSettings = history.now().setup().equals(ClusterSetup.SAFE);
        return hasSafeSettings ? onKafka.get().withTitle("You did it, on Apache Kafka.") : onKafka.get();
    }

    /** Free play cannot be won. It explains only a loss, or the risk of one on Kafka. */
    static Finding freePlay(GameHistory history) {
        var finding = acknowledged(history);
        if (finding.isReached()) {
            return missed(finding.facts()).withRule(finding.rule());
        }
        return finding.inKafka().isEmpty() ? Finding.NOTHING : finding;
    }

    private static Finding lose(Promise promise, GameHistory history) {
        var now = history.now();
        var promised = IntStream.range(0, now.writes().records()).mapToObj(Readings::letter)
            .filter(letter -> promise.covers(letter, now)).toList();
        var lost = promised.stream().filter(now.lost()::contains).findFirst();
        if (lost.isPresent()) {
            return new LostRecord(lost.get(), promise, history).explain();
        }
        var closest = promised.stream().map(letter -> new KeptRecord(letter, history)).sorted(KeptRecord.CLOSEST_TO_LOSS)
            .findFirst();
        return closest.map(KeptRecord::explain).orElseGet(() -> nothingToLose(promise, history))
            .withKafka(KafkaElection.warning(history));
    }

    private static Finding nothingToLose(Promise promise, GameHistory history) {
        if (history.now().writes().records() == 0) {
            return missed("There is no record to lose.").withRule("Send one.");
        }
        var rejection = history.of("a").wasRejected ? ": the leader rejected `a` with `NOT_ENOUGH_REPLICAS`" : "";
        return Obstacles.toWriting(history.now()).beginningWith("No record was " + promise.verb() + rejection + ".");
    }
}
