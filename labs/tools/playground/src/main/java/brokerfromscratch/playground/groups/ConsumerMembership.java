package brokerfromscratch.playground.groups;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData.TopicPartitions;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;

/** The protocol of KIP-848, {@code group.protocol=consumer}: a heartbeat reports what the member owns, and returns its share. */
final class ConsumerMembership extends Membership {
    // the epochs that have a special meaning in a request
    private static final int JOINS = 0;
    private static final int LEAVES = -1;
    private static final int LEAVES_FOR_A_WHILE = -2;

    private Uuid topicId;

    ConsumerMembership(Client client, GroupSetup setup, int consumer, int process) {
        super(client, setup, consumer);
        memberId = "consumer-" + consumer + "-" + process;
    }

    @Override
    void heartbeat(Set<Integer> owned) {
        if (isMember()) {
            exchange(epoch, owned);
        }
    }

    @Override
    boolean poll(Set<Integer> owned, int knownPartitions) {
        if (isMember() || !owned.isEmpty()) {              // it drops its old partitions before it joins again
            return true;
        }
        return exchange(JOINS, owned) != Errors.UNRELEASED_INSTANCE_ID;
    }

    @Override
    void leave() {
        if (isMember()) {
            exchange(instanceId == null ? LEAVES : LEAVES_FOR_A_WHILE, Set.of());
        }
        forgetGroup();
    }

    @Override
    boolean isWaiting() {
        return false;
    }

    private Errors exchange(int withEpoch, Set<Integer> owned) {
        var request = new ConsumerGroupHeartbeatRequestData().setGroupId(Coordinator.GROUP).setMemberId(memberId)
            .setInstanceId(instanceId).setMemberEpoch(withEpoch).setSubscribedTopicNames(List.of(Topic.NAME))
            .setRebalanceTimeoutMs(rebalanceTimeoutMs()).setTopicPartitions(owned.isEmpty() ? List.of()
                : List.of(new TopicPartitions().setTopicId(topicId).setPartitions(List.copyOf(owned))));
        var response = (ConsumerGroupHeartbeatResponseData) client.call(request, 1);
        epoch = response.memberEpoch();
        if (response.errorCode() != Errors.NONE.code()) {
            forgetGroup();
        } else if (response.assignment() != null) {
            assigned = new TreeSet<>();
            for (var topic : response.assignment().topicPartitions()) {
                topicId = topic.topicId();
                assigned.addAll(topic.partitions());
            }
        }
        return Errors.forCode(response.errorCode());
    }
}
