package brokerfromscratch.playground.replication;

import static brokerfromscratch.playground.replication.NodeIds.NONE;

import brokerfromscratch.playground.game.Words;
import brokerfromscratch.playground.replication.ClusterSetup.Option;
import brokerfromscratch.playground.replication.GameHistory.Fate;
import brokerfromscratch.playground.replication.Message.Type;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The goals that are about losing a record. */
enum LossGoals implements Judge {
    ACKNOWLEDGED, READ,
    /** As {@link #ACKNOWLEDGED}, but it is enough that Kafka's election would have lost the record. */
    ON_KAFKA,
    /** Free play, in which only a loss is explained. */
    NO_GOAL;

    @Override
    public boolean isReached(GameHistory history) {
        return this != NO_GOAL && lost(history.now()).isPresent() || this == ON_KAFKA && KafkaElection.loss(history).isPresent();
    }

    private Optional<String> lost(ClusterScene now) {
        return now.lost().stream().filter(letter -> counts(letter, now)).findFirst();
    }

    private boolean counts(String letter, ClusterScene now) {
        return this == READ ? now.wasRead(letter) : now.isAcknowledged(letter);
    }

    @Override
    public Finding explain(GameHistory history) {
        var lost = lost(history.now());
        if (lost.isPresent()) {
            return whyLost(lost.get(), history);
        }
        var onKafka = KafkaElection.loss(history);
        if (onKafka.isPresent()) {
            var found = onKafka.get();
            return this == ON_KAFKA && history.now().setup().equals(ClusterSetup.SAFE)
                ? new Finding("You did it, on Apache Kafka.", found.facts(), found.rule(), found.inKafka())
                : isReached(history) ? found : whyNotLost(history).withKafka(found.inKafka());
        }
        var risk = KafkaElection.risk(history);
        return this == NO_GOAL && risk.isEmpty() ? Finding.NOTHING : whyNotLost(history).withKafka(risk);
    }

    private Finding whyLost(String letter, GameHistory history) {
        var now = history.now();
        var fate = history.of(letter);
        var had = (this == READ ? fate.read : fate.answered).holders(letter);
        var still = now.holders(letter);
        var leader = now.leadership().leader();
        return new Finding(Words.text(
            "When `" + letter + "` was " + verb() + ", " + (had.size() == 1 ? "only " : "") + Words.brokers(had, "had", "had")
                + " it.",
            !had.equals(List.copyOf(fate.forgottenBy)) ? forgotten(fate) : "It was only in memory when the power went.",
            leader == NONE ? "" : "Broker " + leader + " then led without it"
                + (still.isEmpty() ? "." : ", although " + Words.brokers(still) + " still had it.")),
            ruleOfLoss(letter, had, history));
    }

    private static String ruleOfLoss(String letter, List<Integer> had, GameHistory history) {
        var setup = history.now().setup();
        var forgotten = history.of(letter).forgottenBy;
        var passedOver = history.elections.stream()
            .filter(each -> !each.after().holders(letter).isEmpty() && !each.after().node(each.leader()).has(letter)).toList();
        if (passedOver.stream().anyMatch(Election::isUnclean)) {
            return "An unclean election prefers a leader that lacks records to no leader at all.";
        } else if (forgotten.size() > 1) {
            return "Copies in memory are safe only if their machines do not fail together, so put them in different zones.";
        } else if (had.size() == 1) {
            return setup.waitsForAll() ? "`acks=all` waits only for the brokers that are in sync, however few they are."
                : "With `acks=1`, an acknowledgement means only that one broker has the record.";
        }
        return setup.minimum() == 1 && passedOver.stream().anyMatch(Election::isComparison)
            ? "With `min.insync.replicas=1`, the controller relies on the last broker that was in sync." : "";
    }

    /** Explains the record that came closest to being lost. */
    private Finding whyNotLost(GameHistory history) {
        var now = history.now();
        var closest = IntStream.range(0, now.writes().records()).mapToObj(Readings::letter).filter(each -> counts(each, now))
            .sorted(Comparator.comparingInt(each -> 2 * now.holders(each).size() + (escape(each, history).isEmpty() ? 1 : 0)))
            .findFirst();
        if (closest.isEmpty()) {
            return now.writes().records() == 0 ? new Finding("There is no record to lose, so send one.", "")
                : WriteGoals.obstacle(now).after("No record was " + verb()
                    + (history.of("a").wasRejected ? ": the leader rejected `a` with `NOT_ENOUGH_REPLICAS`." : "."));
        }
        var letter = closest.get();
        var holders = now.holders(letter);
        var where = holders.isEmpty() ? "No broker has `" + letter + "` any more, but only a leader can show that it is lost."
            : Words.brokers(holders, "still has", "still have") + " `" + letter + "`.";
        if (!now.hasLeader()) {
            return WriteGoals.withoutLeader(now).after(where);
        }
        var leader = now.leadership().leader();
        var lacking = now.brokers(node -> now.hasReplica(node.id()) && !node.has(letter));
        var escape = escape(letter, history);
        if (lacking.contains(leader)) {
            return new Finding(Words.text(where, "The leader lacks it, but has not told a consumer so yet."), "");
        } else if (escape.isEmpty() && !lacking.isEmpty()) {
            escape = Words.brokers(lacking, "lacks", "lack") + " it, but broker " + leader + " leads.";
        }
        return new Finding(Words.text(where, escape), !escape.isEmpty() ? ""
            : !now.setup().waitsForAll() && holders.size() > 1 ? "Followers copy within milliseconds, unless you stop them."
            : history.hasMade(Action.KILL) ? "A kill removes nothing from a broker's files." : "");
    }

    /** Returns the danger that a record has survived, or an empty text. */
    private static String escape(String letter, GameHistory history) {
        var fate = history.of(letter);
        var refetched = history.losses.stream().filter(each -> each.type() == Type.COPY && each.letters().contains(letter))
            .map(Message::to).filter(id -> history.now().node(id).has(letter)).distinct().sorted().toList();
        if (!fate.forgottenBy.isEmpty()) {
            return Words.text(forgotten(fate), "Another copy survived.");
        } else if (!fate.forcedBy.isEmpty()) {
            return Words.brokers(List.copyOf(fate.forcedBy)) + " had forced it to disk before the power cut"
                + (history.now().setup().isOn(Option.FLUSH) ? "." : "; a start after a crash does that, for example.");
        } else if (fate.timesTaken > 1) {
            return "The producer got no acknowledgement at first, so it sent the record again.";
        } else if (!fate.copiedLateBy.isEmpty()) {
            return "It was already on its way to " + Words.brokers(List.copyOf(fate.copiedLateBy))
                + " when the leader died" + (history.now().setup().waitsForAll() ? "." : ", so stop the copies first.");
        }
        return refetched.isEmpty() ? "" : Words.brokers(refetched) + " fetched it again after the copy was lost.";
    }

    private static String forgotten(Fate fate) {
        return fate.forgottenBy.isEmpty() ? ""
            : Words.brokers(List.copyOf(fate.forgottenBy)) + " had it only in memory, and lost power.";
    }

    private String verb() {
        return this == READ ? "read" : "acknowledged";
    }
}
