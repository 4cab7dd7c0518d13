package brokerfromscratch.brokers.admin;

import static brokerfromscratch.brokers.admin.DirectRequests.withoutErrors;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData;
import org.apache.kafka.common.protocol.Errors;

/** Asks the brokers about groups of consumers, with either protocol, and about share groups. */
public final class Groups {
    private static final int FIND_VERSION = 3;
    private static final int OFFSETS_VERSION = 7;
    private static final int DESCRIBE_VERSION = 5;
    private static final int LIST_VERSION = 5;

    /**
     * @param topics    those that members are assigned, and those with committed offsets
     * @param committed for a share group, the first offsets that are not finished
     */
    public record Group(String state, int members, Set<String> topics, Map<TopicPartition, Long> committed,
            boolean isShareGroup) {}

    private final DirectRequests brokers;

    public Groups(DirectRequests brokers) {
        this.brokers = brokers;
    }

    public int coordinator(String group) {
        return DirectRequests.await("the group " + group + " has no coordinator that runs", () -> Optional.of(find(group)));
    }

    /** A broker that is cut off has an old view, so the answer of the majority of those that work counts. */
    private int find(String group) throws IOException {
        var working = brokers.working();
        var votes = new HashMap<Integer, Integer>();
        for (var id : working) {
            var response = brokers.ask(id, FIND_VERSION, new FindCoordinatorRequestData().setKey(group));
            var named = ((FindCoordinatorResponseData) response.data()).nodeId();
            if (working.contains(named) && votes.merge(named, 1, Integer::sum) > working.size() / 2) {
                return named;
            }
        }
        throw new IOException("the group " + group + " has no coordinator that runs");
    }

    public Group describe(String group) throws IOException {
        var coordinator = find(group);
        var share = new ListGroupsRequestData().setTypesFilter(List.of("share"));
        if (((ListGroupsResponseData) withoutErrors(brokers.ask(coordinator, LIST_VERSION, share))).groups().stream()
                .anyMatch(each -> each.groupId().equals(group))) {
            return describeShareGroup(coordinator, group);
        }
        var request = new OffsetFetchRequestData().setGroupId(group).setTopics(null).setRequireStable(true);
        var offsets = (OffsetFetchResponseData) withoutErrors(brokers.ask(coordinator, OFFSETS_VERSION, request));
        var committed = new HashMap<TopicPartition, Long>();
        var topics = new TreeSet<String>();
        for (var topic : offsets.topics()) {
            topics.add(topic.name());
            topic.partitions().stream().filter(each -> each.committedOffset() >= 0)
                .forEach(each -> committed.put(new TopicPartition(topic.name(), each.partitionIndex()), each.committedOffset()));
        }
        var response = brokers.ask(coordinator, 0, new ConsumerGroupDescribeRequestData().setGroupIds(List.of(group)));
        var modern = ((ConsumerGroupDescribeResponseData) response.data()).groups().get(0);
        if (modern.errorCode() != Errors.NONE.code()) {
            return describeClassic(coordinator, group, topics, committed);
        }
        modern.members().forEach(member -> member.assignment().topicPartitions().forEach(each -> topics.add(each.topicName())));
        return new Group(modern.groupState(), modern.members().size(), topics, committed, false);
    }

    private Group describeClassic(int coordinator, String group, Set<String> topics, Map<TopicPartition, Long> committed)
            throws IOException {
        var response = brokers.ask(coordinator, DESCRIBE_VERSION, new DescribeGroupsRequestData().setGroups(List.of(group)));
        var classic = ((DescribeGroupsResponseData) withoutErrors(response)).groups().get(0);
        for (var member : classic.members()) {
            if (classic.protocolType().equals(ConsumerProtocol.PROTOCOL_TYPE) && member.memberAssignment().length > 0) {
                ConsumerProtocol.deserializeAssignment(ByteBuffer.wrap(member.memberAssignment())).partitions()
                    .forEach(partition -> topics.add(partition.topic()));
            }
        }
        return new Group(classic.groupState(), classic.members().size(), topics, committed, false);
    }

    /** A member of a share group may wait for its partitions while the group is stable, so its subscription counts. */
    private Group describeShareGroup(int coordinator, String group) throws IOException {
        var response = brokers.ask(coordinator, 1, new ShareGroupDescribeRequestData().setGroupIds(List.of(group)));
        var described = ((ShareGroupDescribeResponseData) withoutErrors(response)).groups().get(0);
        var topics = new TreeSet<String>();
        described.members().forEach(member -> topics.addAll(member.subscribedTopicNames()));
        var request = new DescribeShareGroupOffsetsRequestData()
            .setGroups(List.of(new DescribeShareGroupOffsetsRequestGroup().setGroupId(group).setTopics(null)));
        var offsets = (DescribeShareGroupOffsetsResponseData) withoutErrors(brokers.ask(coordinator, 0, request));
        var unfinished = new HashMap<TopicPartition, Long>();
        for (var topic : offsets.groups().get(0).topics()) {
            topics.add(topic.topicName());
            topic.partitions().stream().filter(each -> each.startOffset() >= 0).forEach(each ->
                unfinished.put(new TopicPartition(topic.topicName(), each.partitionIndex()), each.startOffset()));
        }
        return new Group(described.groupState(), described.members().size(), topics, unfinished, true);
    }

    /** Returns true if a thread of Kafka Streams is a member of this group, which shows in its client id. */
    public boolean isStreamsApplication(String group) throws IOException {
        var response = brokers.ask(find(group), DESCRIBE_VERSION, new DescribeGroupsRequestData().setGroups(List.of(group)));
        return ((DescribeGroupsResponseData) response.data()).groups().get(0).members().stream()
            .anyMatch(member -> member.clientId().contains("-StreamThread-"));
    }

    public Set<String> names() throws IOException {
        var names = new TreeSet<String>();
        for (var id : brokers.working()) {
            var response = (ListGroupsResponseData) brokers.ask(id, LIST_VERSION, new ListGroupsRequestData()).data();
            response.groups().forEach(group -> names.add(group.groupId()));
        }
        return names;
    }
}
