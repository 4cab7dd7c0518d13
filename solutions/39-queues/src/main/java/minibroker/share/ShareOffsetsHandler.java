package minibroker.share;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import minibroker.metadata.MetadataImage.Topic;
import minibroker.reconciliation.Partition;
import minibroker.share.OtherBrokers.Edge;
import minibroker.wire.ApiContext;
import minibroker.wire.RequestTable;
import minibroker.wire.Responder;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData.AlterShareGroupOffsetsResponsePartition;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData.AlterShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData.DeleteShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponsePartition;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.AlterShareGroupOffsetsRequest;
import org.apache.kafka.common.requests.AlterShareGroupOffsetsResponse;
import org.apache.kafka.common.requests.DeleteShareGroupOffsetsRequest;
import org.apache.kafka.common.requests.DeleteShareGroupOffsetsResponse;
import org.apache.kafka.common.requests.DescribeShareGroupOffsetsRequest;
import org.apache.kafka.common.requests.DescribeShareGroupOffsetsResponse;
import org.apache.kafka.common.resource.ResourceType;

/** Answers the requests with which tools describe, reset and delete the start offsets of a share group. */
public final class ShareOffsetsHandler {
    private final ShareGroupCoordinator groups;
    private final OtherBrokers brokers;

    public ShareOffsetsHandler(ShareGroupCoordinator groups, OtherBrokers brokers) {
        this.groups = groups;
        this.brokers = brokers;
    }

    public void addTo(RequestTable table) {
        table.put(ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS, this::describe)
                .put(ApiKeys.ALTER_SHARE_GROUP_OFFSETS, this::alter)
                .put(ApiKeys.DELETE_SHARE_GROUP_OFFSETS, this::delete);
    }

    // ---- DescribeShareGroupOffsets ----

    /** The lag is the number of records that are in the log and not finished, so the leaders are asked for their offsets. */
    private void describe(ApiContext context, AbstractRequest body, Responder reply) {
        var lags = new LinkedHashMap<TopicPartition, List<BiConsumer<Long, Long>>>();
        var described = ((DescribeShareGroupOffsetsRequest) body).data().groups().stream()
                .map(asked -> describe(context, asked, lags).setGroupId(asked.groupId())).toList();
        var data = new DescribeShareGroupOffsetsResponseData().setGroups(described);
        brokers.offsets(Edge.HIGH_WATERMARK, lags.keySet(), reply.guarded(ends ->
                brokers.offsets(Edge.LOG_START, ends.keySet(), reply.guarded(starts -> {
                    starts.forEach((key, start) -> lags.get(key).forEach(lag -> lag.accept(start, ends.get(key))));
                    reply.reply(new DescribeShareGroupOffsetsResponse(data));
                }))));
    }

    /** Adds to {@code lags} what must be done with the start and the end of each partition. */
    private DescribeShareGroupOffsetsResponseGroup describe(ApiContext context, DescribeShareGroupOffsetsRequestGroup asked,
            Map<TopicPartition, List<BiConsumer<Long, Long>>> lags) {
        var group = new DescribeShareGroupOffsetsResponseGroup();
        var error = groupError(context, AclOperation.DESCRIBE, asked.groupId(), true);
        if (error != Errors.NONE) {
            return group.setErrorCode(error.code()).setErrorMessage(error.message());
        }
        wanted(context, asked).forEach((name, numbers) -> {
            var isAllowed = context.allows(AclOperation.DESCRIBE, ResourceType.TOPIC, name);
            var topicId = groups.image().topic(name).filter(known -> isAllowed).map(Topic::id).orElse(Uuid.ZERO_UUID);
            var topic = new DescribeShareGroupOffsetsResponseTopic().setTopicName(name).setTopicId(topicId);
            group.topics().add(topic);
            for (var number : numbers) {
                var answer = new DescribeShareGroupOffsetsResponsePartition().setPartitionIndex(number)
                        .setStartOffset(ShareState.NO_OFFSET)
                        .setErrorCode((isAllowed ? Errors.NONE : Errors.TOPIC_AUTHORIZATION_FAILED).code());
                topic.partitions().add(answer);
                groups.stored(asked.groupId(), new Partition(topicId, number))
                        .filter(stored -> stored.state().startOffset() != ShareState.NO_OFFSET).ifPresent(stored -> {
                            var state = stored.state();
                            answer.setStartOffset(state.startOffset()).setLeaderEpoch(stored.leaderEpoch());
                            lags.computeIfAbsent(new TopicPartition(name, number), partition -> new ArrayList<>())
                                    .add((start, end) -> answer.setLag(state.unfinished(start, end)));
                        });
            }
        });
        return group;
    }

    /** A request without topics asks for all partitions in which the group has a state, if the client may see them. */
    private Map<String, Set<Integer>> wanted(ApiContext context, DescribeShareGroupOffsetsRequestGroup asked) {
        var wanted = new LinkedHashMap<String, Set<Integer>>();
        if (asked.topics() != null) {
            asked.topics().forEach(topic ->
                    wanted.computeIfAbsent(topic.topicName(), name -> new LinkedHashSet<>()).addAll(topic.partitions()));
        } else {
            partitionsOf(asked.groupId()).forEach(partition -> groups.image().topic(partition.topicId()).map(Topic::name)
                    .filter(name -> context.allows(AclOperation.DESCRIBE, ResourceType.TOPIC, name))
                    .ifPresent(name -> wanted.computeIfAbsent(name, same -> new LinkedHashSet<>()).add(partition.number())));
        }
        return wanted;
    }

    // ---- AlterShareGroupOffsets and DeleteShareGroupOffsets ----

    private void alter(ApiContext context, AbstractRequest body, Responder reply) {
        var request = ((AlterShareGroupOffsetsRequest) body).data();
        requireEmptyGroup(context, AclOperation.READ, request.groupId(), true);
        var data = new AlterShareGroupOffsetsResponseData();
        var startOffsets = new LinkedHashMap<Partition, Long>();
        for (var asked : request.topics()) {
            var topic = new AlterShareGroupOffsetsResponseTopic().setTopicName(asked.topicName());
            var known = readable(context, asked.topicName());
            known.map(Topic::id).ifPresent(topic::setTopicId);
            for (var each : asked.partitions()) {
                var error = known.flatMap(found -> found.partition(each.partitionIndex())).isEmpty()
                        ? unknown(context, asked.topicName())
                        : each.startOffset() < ShareState.NO_OFFSET || each.startOffset() > ShareState.MAX_OFFSET
                                ? Errors.INVALID_REQUEST : Errors.NONE;
                topic.partitions().add(new AlterShareGroupOffsetsResponsePartition().setPartitionIndex(each.partitionIndex())
                        .setErrorCode(error.code()).setErrorMessage(error == Errors.NONE ? null : error.message()));
                if (error == Errors.NONE) {
                    startOffsets.put(new Partition(topic.topicId(), each.partitionIndex()), each.startOffset());
                }
            }
            data.responses().add(topic);
        }
        groups.reset(request.groupId(), startOffsets, whenStored(body, reply, new AlterShareGroupOffsetsResponse(data)));
    }

    void delete(ApiContext context, AbstractRequest body, Responder reply) {
        var request = ((DeleteShareGroupOffsetsRequest) body).data();
        requireEmptyGroup(context, AclOperation.DELETE, request.groupId(), false);
        var data = new DeleteShareGroupOffsetsResponseData();
        var group = groups.find(request.groupId()).orElseThrow();
        var tombstones = new LinkedHashSet<ShareRecord>();
        for (var asked : request.topics()) {
            var isAllowed = context.allows(AclOperation.READ, ResourceType.TOPIC, asked.topicName());
            var ofTopic = isAllowed ? group.tombstones(asked.topicName()) : List.<ShareRecord>of();
            var topicId = groups.image().topic(asked.topicName()).map(Topic::id).filter(id -> !ofTopic.isEmpty());
            var error = ofTopic.isEmpty() ? unknown(context, asked.topicName()) : Errors.NONE;
            tombstones.addAll(ofTopic);
            data.responses().add(new DeleteShareGroupOffsetsResponseTopic().setTopicName(asked.topicName())
                    .setTopicId(topicId.orElse(Uuid.ZERO_UUID)).setErrorCode(error.code())
                    .setErrorMessage(error == Errors.UNKNOWN_TOPIC_OR_PARTITION ? "The group has no offsets there." : null));
        }
        groups.confirm(request.groupId(), List.copyOf(tombstones),
                whenStored(body, reply, new DeleteShareGroupOffsetsResponse(data)));
    }

    private static Consumer<Errors> whenStored(AbstractRequest request, Responder reply, AbstractResponse success) {
        return reply.guarded(error ->
                reply.reply(error == Errors.NONE ? success : request.getErrorResponse(0, error.exception())));
    }

    /** Throws an ApiException unless the client may change the offsets of this group now. */
    private void requireEmptyGroup(ApiContext context, AclOperation operation, String groupId, boolean mayBeNew) {
        groupError(context, operation, groupId, mayBeNew).maybeThrow();
        if (groups.find(groupId).filter(ShareGroup::hasMembers).isPresent()) {
            throw Errors.NON_EMPTY_GROUP.exception();
        }
    }

    private Errors groupError(ApiContext context, AclOperation operation, String groupId, boolean mayBeNew) {
        return context.allows(operation, ResourceType.GROUP, groupId) ? groups.error(groupId, mayBeNew)
                : Errors.GROUP_AUTHORIZATION_FAILED;
    }

    private Set<Partition> partitionsOf(String groupId) {
        return groups.find(groupId).map(group -> group.states().keySet()).orElse(Set.of());
    }

    private Optional<Topic> readable(ApiContext context, String topic) {
        return groups.image().topic(topic).filter(known -> context.allows(AclOperation.READ, ResourceType.TOPIC, topic));
    }

    private static Errors unknown(ApiContext context, String topic) {
        return context.allows(AclOperation.READ, ResourceType.TOPIC, topic) ? Errors.UNKNOWN_TOPIC_OR_PARTITION
                : Errors.TOPIC_AUTHORIZATION_FAILED;
    }
}
