package brokerfromscratch.playground.replication;

import static brokerfromscratch.playground.replication.NodeIds.BROKERS;
import static brokerfromscratch.playground.replication.NodeIds.NONE;
import static brokerfromscratch.playground.replication.NodeIds.PRODUCER;

import brokerfromscratch.playground.game.Words;
import brokerfromscratch.playground.replication.ClusterScene.State;
import brokerfromscratch.playground.replication.ClusterSetup.Option;
import java.util.stream.Stream;

/** The goals that are about whether the producer can write. */
enum WriteGoals implements Judge {
    GOES_ON {
        @Override
        public boolean isReached(GameHistory history) {
            return history.now().node(1).isDown() && history.now().reads().seen().size() > 1;
        }

        @Override
        public Finding explain(GameHistory history) {
            var now = history.now();
            var leader = now.leadership().leader();
            if (!isReached(history) || leader == NONE) {
                return now.writes().records() < 2 ? Finding.NOTHING : now.hasLeader() ? obstacle(now)
                    : new Finding(Words.text(Words.brokers(now.holders("a"), "has", "have") + " `a`, and nobody leads."),
                        "Only a broker with a copy could take over, so nobody can read or write.");
            }
            return new Finding("Broker " + leader + " has taken over, and has " + Readings.inWords(now.node(leader).log()) + ".",
                "A follower can do that because it keeps a copy. The next challenges do more damage.")
                .withKafka("The controller first waits for the dead broker's timeout, which is 9 seconds.");
        }
    },

    STOPS {
        @Override
        public boolean isReached(GameHistory history) {
            return history.now().writes().waitedMs() >= 30_000;
        }

        @Override
        public Finding explain(GameHistory history) {
            var now = history.now();
            var obstacle = obstacle(now);
            if (now.writes().isWaiting()) {
                return obstacle.after("`" + now.writes().current() + "` has waited " + seconds(now.writes().waitedMs()) + ".");
            } else if (obstacle != Finding.NOTHING) {
                return new Finding("The seconds count only while a record waits, so send one now.", "");
            }
            var waited = now.writes().records() == 0 ? "" : "The longest wait was " + seconds(history.longestWaitMs()) + ".";
            return new Finding(Words.text(waited, inSync(now)), !now.setup().waitsForAll()
                ? "With `acks=1`, the leader waits for no other broker."
                : "That is enough for `min.insync.replicas=" + now.setup().get(Option.MINIMUM) + "`."
                    + (history.hasMade(Action.START) ? " Undo the start, and leave the broker dead." : ""))
                .withKafka(now.setup().waitsForAll() && history.hasMade(Action.KILL)
                    ? "After a kill, writes can wait about 9 seconds, until the broker's session has timed out." : "");
        }
    };

    /** Returns what keeps a record from being acknowledged now, or {@link Finding#NOTHING}. */
    static Finding obstacle(ClusterScene now) {
        if (!now.hasLeader()) {
            return withoutLeader(now);
        }
        var leader = now.leadership().leader();
        var isr = now.leadership().isr();
        var away = isr.stream().filter(id -> !now.canTalk(leader, id)).toList();
        if (now.network().cuts().contains(new Link(PRODUCER, leader))) {
            return new Finding("The producer's link to the leader is cut.", "");
        } else if (now.setup().waitsForAll() && isr.size() < now.setup().minimum()) {
            return new Finding(inSync(now), "`min.insync.replicas` requires " + now.setup().minimum()
                + (now.setup().minimum() == 3 ? ", so each broker is a single point of failure, even in a planned restart."
                    : ", so the leader promises nothing."));
        } else if (now.setup().waitsForAll() && !away.isEmpty()) {
            return new Finding(Words.text(Words.brokers(away, "counts", "count") + " as in sync, but cannot fetch."),
                now.hasMajority() ? "" : "Only a controller can change the in-sync list, and it needs two of the three brokers.");
        }
        return Finding.NOTHING;
    }

    /** Says why no broker serves the partition, and which moves are missing. */
    static Finding withoutLeader(ClusterScene now) {
        var needed = now.hasMajority() && !now.awaited().isEmpty() ? now.awaited() : BROKERS;
        var down = now.brokers(node -> needed.contains(node.id()) && node.isDown());
        var paused = now.brokers(node -> needed.contains(node.id()) && node.state() == State.PAUSED);
        var start = "start " + (down.size() == 2 ? "broker " + down.get(0) + " or " + down.get(1) : Words.brokers(down));
        var repairs = Stream.of(down.isEmpty() ? "" : start,
            paused.isEmpty() ? "" : "resume " + Words.brokers(paused), now.network().cuts().isEmpty() ? "" : "heal the links")
            .filter(each -> !each.isEmpty()).toList();
        return new Finding("The partition has no working leader" + (repairs.isEmpty() ? "" : ": " + Words.listed(repairs)) + ".",
            !now.hasMajority() ? "An election needs two brokers that can talk."
                : now.awaited().isEmpty() ? "" : "The controller waits for a broker that may have all committed records.");
    }

    private static String inSync(ClusterScene now) {
        return Words.text(Words.brokers(now.leadership().isr(), "counts", "count") + " as in sync.");
    }

    private static String seconds(int ms) {
        return ms < 1_000 ? "less than a second" : ms < 2_000 ? "a second" : ms / 1_000 + " seconds";
    }
}
