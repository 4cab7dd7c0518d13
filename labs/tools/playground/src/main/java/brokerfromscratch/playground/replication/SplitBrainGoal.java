package brokerfromscratch.playground.replication;

import static brokerfromscratch.playground.replication.NodeIds.NONE;

import brokerfromscratch.playground.replication.ClusterScene.Acknowledged;
import java.util.List;
import java.util.Optional;

/** The goal that an old leader and its successor each acknowledge a record while both act as the leader. */
final class SplitBrainGoal implements Judge {
    @Override
    public boolean isReached(GameHistory history) {
        return oldLeaders(history.now()).stream()
            .anyMatch(old -> during(history, old, true).isPresent() && during(history, old, false).isPresent());
    }

    private static List<Integer> oldLeaders(ClusterScene scene) {
        return scene.brokers(node -> scene.leadership().leader() != NONE && scene.isOldLeader(node.id()));
    }

    /** Returns an acknowledgement since this broker was replaced: one of its own, or one of another broker. */
    private static Optional<Acknowledged> during(GameHistory history, int old, boolean isOwn) {
        return history.now().writes().acknowledged().stream().filter(each -> {
            var then = history.of(each.value()).answered;
            return each.broker() == old == isOwn && oldLeaders(then).contains(old)
                && then.node(old).leadsEpoch() == history.now().node(old).leadsEpoch();
        }).findFirst();
    }

    @Override
    public Finding explain(GameHistory history) {
        var now = history.now();
        if (!isReached(history) && !now.hasLeader()) {
            return WriteGoals.withoutLeader(now);
        } else if (oldLeaders(now).isEmpty()) {
            return new Finding("Only broker " + now.leadership().leader() + " acts as the leader.", !now.hasMajority()
                ? "An election needs two brokers that can talk."
                : "A leader carries on after it was replaced only if it keeps running, and cannot reach the controller.");
        }
        int old = oldLeaders(now).stream().filter(id -> during(history, id, true).isPresent()).findFirst()
            .orElse(oldLeaders(now).get(0));
        var own = during(history, old, true);
        var other = during(history, old, false);
        var start = "Since broker " + old + " was replaced, it has acknowledged ";
        if (own.isEmpty()) {
            return new Finding(start + "nothing.", now.setup().waitsForAll()
                ? "It still acts as the leader, but `acks=all` needs followers, and none copies from it."
                : now.writes().leader() == old ? "The producer still uses it, so send a record."
                : "The producer has moved on, and never returns to an older leader. Undo that.");
        }
        return other.isEmpty() ? new Finding(start + "`" + own.get().value() + "`, but its successor nothing.",
                now.writes().leader() == old ? "The producer stays with it until a request fails."
                    : now.writes().isWaiting() ? WriteGoals.obstacle(now).facts() : "Send another record.")
            : new Finding(start + "`" + own.get().value() + "`, and broker " + other.get().broker() + " has acknowledged `"
                + other.get().value() + "`.", "This is split brain: the news has not reached the old leader, so it carries on.");
    }
}
