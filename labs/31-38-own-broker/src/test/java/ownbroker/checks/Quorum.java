package ownbroker.checks;

import brokerfromscratch.testkit.Patience;
import brokerfromscratch.testkit.outside.Brokers;
import brokerfromscratch.testkit.outside.Caller;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.protocol.Errors;

/** Asks the nodes who leads them. */
public record Quorum(Brokers brokers, Caller caller) {
    private static final Duration ONE_TRY = Duration.ofSeconds(1);
    private static final Duration TIME_TO_CATCH_UP = Duration.ofSeconds(4);

    /** The leader that a node names. */
    public record View(int leader, int term) {
        /** The node names no leader, reports an error, or does not answer. */
        public static final View NONE = new View(-1, -1);

        @Override
        public String toString() {
            return equals(NONE) ? "no leader" : "leader " + leader + " in term " + term;
        }
    }

    public View viewOf(int node) {
        return answerOf(node).filter(view -> view.leader() >= 0).orElse(View.NONE);
    }

    /** Returns the term of a node, also if it knows no leader. It is -1 if the node reports an error, as Kafka does then. */
    public int termOf(int node) {
        return answerOf(node).orElse(View.NONE).term();
    }

    private Optional<View> answerOf(int node) {
        brokers.observeFor(Duration.ofMillis(30));
        return describedBy(node).map(quorum -> new View(quorum.leaderId(), quorum.leaderEpoch()));
    }

    private Optional<DescribeQuorumResponseData.PartitionData> describedBy(int node) {
        return caller.tryNode(node, Requests.describeQuorum(), ONE_TRY).filter(answer -> answer.error() == Errors.NONE).stream()
            .flatMap(answer -> answer.response(DescribeQuorumResponseData.class).topics().stream())
            .flatMap(topic -> topic.partitions().stream()).findFirst();
    }

    /**
     * Gives a slow follower time to get the last entry, because before step 38.2, it could be elected without it. This doesn't
     * wait if the leader reports no sizes, which are optional.
     */
    public void letFollowersCatchUp(int leader) {
        Patience.atMost(TIME_TO_CATCH_UP, () -> describedBy(leader).stream().flatMap(quorum -> quorum.currentVoters().stream())
            .map(voter -> voter.logEndOffset()).distinct().count() <= 1);
    }

    /** Waits until all nodes that run name the same leader, which is one of them. */
    public View awaitAgreement(String why) {
        var views = new TreeMap<Integer, View>();
        brokers.await("the leader that each node names in DescribeQuorum", "the same one, which runs", () -> {
            brokers.awake().forEach(node -> views.put(node, viewOf(node)));
            return Set.copyOf(views.values()).size() == 1 && brokers.awake().contains(views.firstEntry().getValue().leader());
        }, () -> views, why);
        return views.firstEntry().getValue();
    }
}
