package brokerfromscratch.playground.replication;

import static brokerfromscratch.playground.game.Finding.missed;
import static brokerfromscratch.playground.game.Finding.reached;
import static brokerfromscratch.playground.replication.NodeIds.NONE;

import brokerfromscratch.playground.game.Finding;
import brokerfromscratch.playground.game.Goal;
import brokerfromscratch.playground.game.Words;
import brokerfromscratch.playground.replication.ClusterSetup.Option;

/** The goals that are about whether the producer can write. */
final class WriteGoals {
    /** The consumer reads a second record, although the first leader is dead. */
    static final Goal<GameHistory> GOES_ON = WriteGoals::goesOn;
    /** A record waits for {@link #OUTAGE_MS}. */
    static final Goal<GameHistory> STOPS = WriteGoals::stops;

    private static final int OUTAGE_MS = 30_000;

    private WriteGoals() {}

    private static Finding goesOn(GameHistory history) {
        var now = history.now();
        var leader = now.leadership().leader();
        if (leader != NONE && now.node(1).isDown() && now.reads().seen().size() > 1) {
            return reached("Broker " + leader + " has taken over, and has " + Readings.inWords(now.node(leader).log()) + ".")
                .withRule("A follower can do that because it keeps a copy. The next challenges do more damage.")
                .withKafka("The controller first waits for the dead broker's timeout, which is 9 seconds.");
        }
        if (now.writes().records() < 2) {
            return Finding.NOTHING;
        }
        if (now.hasLeader()) {
            return Obstacles.toWriting(now);
        }
        return missed(Words.brokers(now.holders("a"), "has", "have") + " `a`, and nobody leads.")
            .withRule("Only a broker with a copy could take over, so nobody can read or write.");
    }

    private static Finding stops(GameHistory history) {
        var writes = history.now().writes();
        var obstacle = Obstacles.toWriting(history.now());
        if (writes.isWaiting()) {
            var waiting = obstacle.beginningWith("`" + writes.current() + "` has waited " + seconds(writes.waitedMs()) + ".");
            return writes.waitedMs() >= OUTAGE_MS ? waiting.asReached() : waiting;
        }
        if (!obstacle.isEmpty()) {
            return missed("The seconds count only while a record waits.").withRule("So send one now.");
        }
        return whyWritesWork(history);
    }

    private static Finding whyWritesWork(GameHistory history) {
        var now = history.now();
        var waited = now.writes().records() == 0 ? "" : "The longest wait was " + seconds(history.longestWaitMs()) + ".";
        var finding = missed(waited, Obstacles.inSync(now));
        if (!now.setup().waitsForAll()) {
            return finding.withRule("With `acks=1`, the leader waits for no other broker.");
        }
        if (history.hasMade(Action.KILL)) {
            finding = finding.withKafka(
                "After a kill, writes can wait about 9 seconds, until the broker's session has timed out.");
        }
        var isEnough = now.leadership().isr().size() >= now.setup().number(Option.MINIMUM);
        return isEnough ? finding.withRule("That is enough for " + now.setup().minimumInWords() + ".") : finding;
    }

    private static String seconds(int ms) {
        return switch (ms / 1_000) {
            case 0 -> "less than a second";
            case 1 -> "a second";
            default -> ms / 1_000 + " seconds";
        };
    }
}
