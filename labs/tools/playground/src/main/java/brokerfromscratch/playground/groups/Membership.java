package brokerfromscratch.playground.groups;

import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.protocol.Errors;

/** One process's side of a group protocol. It finds out which partitions the {@link PollLoop} may read. */
abstract sealed class Membership permits ClassicMembership, ConsumerMembership {
    /** Consumers act at full seconds. With this much more, a timeout ends between two of them, whatever the network's delays. */
    static final int MARGIN_MS = 400;

    final Client client;
    final GroupSetup setup;
    final String instanceId;                               // null unless it is a static member
    String memberId = "";                                  // stays after it has left, until it gets another one
    int epoch;                                             // or generation; 0 while it is no member
    Set<Integer> assigned = Set.of();

    Membership(Client client, GroupSetup setup, int consumer) {
        this.client = client;
        this.setup = setup;
        this.instanceId = setup.isStatic() ? "consumer-" + consumer : null;
    }

    /** Does the work of the consumer's background thread, which goes on while the program processes a batch. */
    abstract void heartbeat(Set<Integer> owned);

    /** Joins the group if that is due, as {@code poll} does. Returns false if the coordinator refuses the instance id. */
    abstract boolean poll(Set<Integer> owned, int knownPartitions);

    abstract void leave();

    /** Returns true while the coordinator holds a request of this member until the others have joined. */
    abstract boolean isWaiting();

    boolean isMember() {
        return epoch > 0;
    }

    /** Returns true if it is a member, and has no reason to join again. */
    boolean isSettled(int knownPartitions) {
        return isMember();
    }

    /** In Kafka, it is the poll interval. The model needs a second each to commit, to give up partitions, and to join. */
    int rebalanceTimeoutMs() {
        return (setup.pollIntervalSeconds() + 3) * 1_000 + MARGIN_MS;
    }

    void forgetGroup() {
        epoch = 0;
        assigned = Set.of();
    }

    /**
     * Like Kafka's classic consumer, it sends no commit in the middle of a rebalance, or after it has left. The newer consumer
     * then sends one without an epoch, which the coordinator accepts if the group is empty.
     */
    Errors commit(SortedMap<Integer, Integer> offsets) {
        if (isWaiting()) {
            return Errors.REBALANCE_IN_PROGRESS;
        }
        if (!isMember() && setup.isClassic()) {
            return Errors.UNKNOWN_MEMBER_ID;
        }
        var topic = new OffsetCommitRequestTopic().setName(Topic.NAME);
        offsets.forEach((partition, offset) ->
            topic.partitions().add(new OffsetCommitRequestPartition().setPartitionIndex(partition).setCommittedOffset(offset)));
        var request = new OffsetCommitRequestData().setGroupId(Coordinator.GROUP).setMemberId(memberId)
            .setGroupInstanceId(instanceId).setGenerationIdOrMemberEpoch(isMember() ? epoch : -1).setTopics(List.of(topic));
        var response = (OffsetCommitResponseData) client.call(request, 9);
        return Errors.forCode(response.topics().get(0).partitions().get(0).errorCode());
    }
}
