package brokerfromscratch.playground.replication;

import static brokerfromscratch.playground.game.Finding.missed;
import static brokerfromscratch.playground.replication.NodeIds.BROKERS;
import static brokerfromscratch.playground.replication.NodeIds.PRODUCER;

import brokerfromscratch.playground.game.Finding;
import brokerfromscratch.playground.game.Words;
import brokerfromscratch.playground.replication.ClusterScene.State;
import java.util.ArrayList;
import java.util.List;

/** Explains why the partition does not work, which several goals have to tell the reader. */
final class Obstacles {
    static final String NO_MAJORITY = "An election needs two brokers that can talk.";

    private Obstacles() {}

    /** Returns what keeps a record from being acknowledged now, or {@link Finding#NOTHING}. */
    static Finding toWriting(ClusterScene now) {
        if (!now.hasLeader()) {
            return toLeading(now);
        }
        if (now.network().cuts().contains(new Link(PRODUCER, now.leadership().leader()))) {
            return missed("The producer's link to the leader is cut.");
        }
        return now.setup().waitsForAll() ? toCommitting(now) : Finding.NOTHING;
    }

    private static Finding toCommitting(ClusterScene now) {
        var isr = now.leadership().isr();
        var minimum = now.setup().minimum();
        if (isr.size() < minimum) {
            var result = minimum == BROKERS.size() ? "each broker is a single point of failure, even in a planned restart."
                : "the leader promises nothing.";
            return missed(inSync(now)).withRule(now.setup().minimumInWords() + " requires more, so " + result);
        }
        var away = isr.stream().filter(id -> !now.canTalk(now.leadership().leader(), id)).toList();
        if (away.isEmpty()) {
            return Finding.NOTHING;
        }
        var finding = missed(Words.brokers(away, "counts", "count") + " as in sync, but cannot fetch.");
        return now.hasMajority() ? finding
            : finding.withRule("Only a controller can change the in-sync list, and it needs two of the three brokers.");
    }

    /** Returns why no broker leads the partition, and which moves are missing. */
    static Finding toLeading(ClusterScene now) {
        if (!now.hasMajority()) {
            return noLeader(BROKERS, now).withRule(NO_MAJORITY);
        }
        if (now.awaited().isEmpty()) {
            return noLeader(BROKERS, now);
        }
        return noLeader(now.awaited(), now).withRule("The controller waits for a broker that may have all committed records.");
    }

    private static Finding noLeader(List<Integer> needed, ClusterScene now) {
        var down = needed.stream().filter(id -> now.node(id).isDown()).toList();
        var paused = needed.stream().filter(id -> now.node(id).state() == State.PAUSED).toList();
        var repairs = new ArrayList<String>();
        if (!down.isEmpty()) {
            repairs.add("start " + Words.brokers(down));
        }
        if (!paused.isEmpty()) {
            repairs.add("resume " + Words.brokers(paused));
        }
        if (!now.network().cuts().isEmpty()) {
            repairs.add("heal the links");
        }
        return missed("The partition has no working leader" + (repairs.isEmpty() ? "" : ": " + Words.listed(repairs)) + ".");
    }

    static String inSync(ClusterScene now) {
        return Words.brokers(now.leadership().isr(), "counts", "count") + " as in sync.";
    }
}
