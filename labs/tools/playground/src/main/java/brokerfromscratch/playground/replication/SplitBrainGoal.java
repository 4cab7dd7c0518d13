package brokerfromscratch.playground.replication;

import static brokerfromscratch.playground.game.Finding.missed;
import static brokerfromscratch.playground.game.Finding.reached;
import static brokerfromscratch.playground.replication.NodeIds.BROKERS;
import static brokerfromscratch.playground.replication.NodeIds.NONE;

import brokerfromscratch.playground.game.Finding;
import brokerfromscratch.playground.game.Goal;
import brokerfromscratch.playground.replication.ClusterScene.Acknowledged;
import java.util.Optional;

/** The goal that an old leader and its successor each acknowledge a record while both act as the leader. */
final class SplitBrainGoal implements Goal<GameHistory> {
    /** A broker that was replaced and still acts as the leader, with the first acknowledgement of each side since then. */
    private record OldLeader(int id, Optional<Acknowledged> own, Optional<Acknowledged> successors) {
        /** Returns the start of a sentence. */
        String hasAcknowledged() {
            return "Since broker " + id + " was replaced, it has acknowledged "
                + own.map(record -> "`" + record.value() + "`").orElse("nothing");
        }
    }

    @Override
    public Finding check(GameHistory history) {
        var now = history.now();
        var oldLeaders = BROKERS.stream().filter(id -> isReplaced(id, now)).map(id -> oldLeader(id, history)).toList();
        var acknowledging = oldLeaders.stream().filter(old -> old.own.isPresent()).toList();
        var split = acknowledging.stream().filter(old -> old.successors.isPresent()).findFirst();
        if (split.isPresent()) {
            return bothAcknowledge(split.get());
        }
        if (!now.hasLeader()) {
            return Obstacles.toLeading(now);
        }
        if (oldLeaders.isEmpty()) {
            return missed("Only broker " + now.leadership().leader() + " acts as the leader.").withRule(whyOneLeader(now));
        }
        if (acknowledging.isEmpty()) {
            var old = oldLeaders.get(0);
            return missed(old.hasAcknowledged() + ".").withRule(whyOldLeaderIsIdle(old, now));
        }
        var old = acknowledging.get(0);
        return missed(old.hasAcknowledged() + ", but its successor nothing.").withRule(whySuccessorIsIdle(old, now));
    }

    private static boolean isReplaced(int id, ClusterScene scene) {
        return scene.leadership().leader() != NONE && scene.isOldLeader(id);
    }

    private static OldLeader oldLeader(int id, GameHistory history) {
        var epoch = history.now().node(id).leadsEpoch();
        var sinceReplaced = history.now().writes().acknowledged().stream().filter(record -> {
            var then = history.of(record.value()).answered;
            return isReplaced(id, then) && then.node(id).leadsEpoch() == epoch;
        }).toList();
        return new OldLeader(id, sinceReplaced.stream().filter(record -> record.broker() == id).findFirst(),
            sinceReplaced.stream().filter(record -> record.broker() != id).findFirst());
    }

    private static Finding bothAcknowledge(OldLeader old) {
        var other = old.successors.orElseThrow();
        return reached(old.hasAcknowledged() + ", and broker " + other.broker() + " has acknowledged `" + other.value() + "`.")
            .withRule("This is split brain: the news has not reached the old leader, so it carries on.");
    }

    private static String whyOneLeader(ClusterScene now) {
        if (!now.hasMajority()) {
            return Obstacles.NO_MAJORITY;
        }
        return "A leader carries on after it was replaced only if it keeps running, and cannot reach the controller.";
    }

    private static String whyOldLeaderIsIdle(OldLeader old, ClusterScene now) {
        if (now.setup().waitsForAll()) {
            return "It still acts as the leader, but `acks=all` needs followers, and none copies from it.";
        }
        if (now.writes().leader() == old.id) {
            return "The producer still uses it, so send a record.";
        }
        return "The producer has moved on, and never returns to an older leader. Undo that.";
    }

    private static String whySuccessorIsIdle(OldLeader old, ClusterScene now) {
        if (now.writes().leader() == old.id) {
            return "The producer stays with it until a request fails.";
        }
        return now.writes().isWaiting() ? Obstacles.toWriting(now).facts() : "Send another record.";
    }
}
