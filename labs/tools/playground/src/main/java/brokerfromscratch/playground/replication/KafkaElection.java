package brokerfromscratch.playground.replication;

import static brokerfromscratch.playground.game.Finding.reached;
import static brokerfromscratch.playground.replication.NodeIds.BROKERS;

import brokerfromscratch.playground.game.Finding;
import brokerfromscratch.playground.replication.ClusterScene.Acknowledged;
import brokerfromscratch.playground.replication.ClusterScene.Node;
import java.util.Optional;

/**
 * Finds the elections in which Apache Kafka would do worse than our brokers. If all replicas that were in sync or eligible have
 * crashed, it elects the last leader without looking at any log ({@code PartitionChangeBuilder.canElectLastKnownLeader}).
 */
final class KafkaElection {
    private static final String RULE =
        "If all possible leaders have crashed, release 4.4 elects the last leader without comparing logs. ";

    private KafkaElection() {}

    /** Explains an election at which the last leader lacked an acknowledged record. */
    static Optional<Finding> loss(GameHistory history) {
        return history.elections.stream().flatMap(election -> loss(election).stream()).findFirst();
    }

    private static Optional<Finding> loss(Election election) {
        return election.lackedBy(election.lastLeader()).map(letter ->
            reached("Here, broker " + election.leader() + " was elected with `" + letter + "`.")
                .withRule("Our brokers compared their logs.")
                .withKafka(RULE + "That was broker " + election.lastLeader() + ", which came back without `" + letter
                    + "`, so the others would delete it."));
    }

    /** Returns how Kafka would or might lose a record in this game, or an empty text. */
    static String warning(GameHistory history) {
        return loss(history).map(Finding::inKafka).or(() -> earlierRisk(history)).or(() -> comingRisk(history)).orElse("");
    }

    /** Warns if another candidate lacked a record. Kafka's timeouts may end in another order, and make it the last leader. */
    private static Optional<String> earlierRisk(GameHistory history) {
        for (var election : history.elections) {
            for (int id : BROKERS) {
                var lacked = election.lackedBy(id);
                if (lacked.isPresent()) {
                    return Optional.of(RULE + "Here, that was broker " + election.lastLeader() + ". If it is broker " + id
                        + ", `" + lacked.get() + "` is lost.");
                }
            }
        }
        return Optional.empty();
    }

    /** Warns if the partition waits only for crashed brokers, and the last leader lacks a record that one of them has. */
    private static Optional<String> comingRisk(GameHistory history) {
        var now = history.now();
        var awaited = now.awaited().stream().map(now::node).toList();
        return now.writes().acknowledged().stream().map(Acknowledged::value)
            .filter(letter -> awaited.stream().allMatch(Node::isDown) && awaited.stream().anyMatch(node -> node.has(letter)))
            .filter(letter -> !now.node(history.lastLeader()).has(letter)).findFirst()
            .map(letter -> RULE + "That is broker " + history.lastLeader() + ", so `" + letter + "` would not be safe.");
    }
}
