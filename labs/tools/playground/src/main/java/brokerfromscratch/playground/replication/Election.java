package brokerfromscratch.playground.replication;

import brokerfromscratch.playground.replication.ClusterScene.Acknowledged;
import brokerfromscratch.playground.replication.ClusterSetup.Option;
import java.util.Optional;

/**
 * A broker has become the leader between two scenes.
 *
 * @param lastLeader the one before it, even if nobody has led for a while
 */
record Election(ClusterScene before, ClusterScene after, int lastLeader) {
    int leader() {
        return after.leadership().leader();
    }

    /** Returns true if the winner was not sure to have all committed records. */
    private boolean isRecovery() {
        return !before.leadership().isr().contains(leader()) && !before.leadership().eligible().contains(leader());
    }

    /** Returns true if the controller did not wait for a broker that may have had more. */
    boolean isUnclean() {
        return isRecovery() && after.setup().isOn(Option.UNCLEAN)
            && !after.brokers(node -> node.isFenced() && before.leadership().isCandidate(node.id())).isEmpty();
    }

    /** Returns true if all candidates had crashed. Our brokers then compare their logs, and Kafka elects the last leader. */
    boolean isComparison() {
        return isRecovery() && !isUnclean() && before.leadership().isr().isEmpty() && before.leadership().eligible().isEmpty();
    }

    /** Returns true if the winner lacks a record that another broker has. */
    boolean passesOverHolderOf(String letter) {
        return !after.holders(letter).isEmpty() && !after.node(leader()).has(letter);
    }

    /** Returns an acknowledged record that the winner of a comparison has, and that this candidate lacks. */
    Optional<String> lackedBy(int id) {
        if (!isComparison() || !before.leadership().isCandidate(id)) {
            return Optional.empty();
        }
        return after.writes().acknowledged().stream().map(Acknowledged::value)
            .filter(letter -> after.node(leader()).has(letter) && !after.node(id).has(letter)).findFirst();
    }

    News news() {
        var was = before.leadership();
        return News.major("Broker " + leader() + " becomes the leader.")
            .because(after.node(leader()).isDown(), "the controller does not know yet that it is dead")
            .because(was.isr().contains(leader()), "it was in sync")
            .because(was.eligible().contains(leader()), "nothing was committed while it was out of sync")
            .because(isUnclean(), "`unclean.leader.election.enable` accepts a broker that may lack records")
            .because(isComparison(), "it wins a comparison of the logs that are available");
    }
}
