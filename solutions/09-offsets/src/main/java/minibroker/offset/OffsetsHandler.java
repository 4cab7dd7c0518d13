package minibroker.offset;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import minibroker.group.Group;
import minibroker.group.GroupCoordinator;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataImage.Topic;
import minibroker.runtime.Clock;
import minibroker.wire.ApiContext;
import minibroker.wire.Responder;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponsePartition;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponsePartitionCollection;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponseTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartitions;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopics;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.OffsetCommitRequest;
import org.apache.kafka.common.requests.OffsetCommitResponse;
import org.apache.kafka.common.requests.OffsetDeleteRequest;
import org.apache.kafka.common.requests.OffsetDeleteResponse;
import org.apache.kafka.common.requests.OffsetFetchRequest;
import org.apache.kafka.common.requests.OffsetFetchResponse;
import org.apache.kafka.common.resource.ResourceType;

/** Answers OffsetCommit, OffsetFetch and OffsetDelete. Each public method is an {@code ApiHandler}. */
public final class OffsetsHandler {
    private static final int FIRST_COMMIT_VERSION_WITH_NOT_FOUND = 9;
    /** Kafka's order of the topics in an OffsetFetch response. */
    private static final Comparator<OffsetFetchResponseTopics> REFUSED_LAST =
            Comparator.comparing(topic -> topic.partitions().stream().anyMatch(each -> each.errorCode() != Errors.NONE.code()));

    private final Clock clock;
    private final Supplier<MetadataImage> image;
    private final GroupCoordinator groups;
    private final OffsetCoordinator offsets;
    private final int metadataMaxBytes;

    public OffsetsHandler(Clock clock, Supplier<MetadataImage> image, GroupCoordinator groups, OffsetCoordinator offsets,
            int metadataMaxBytes) {
        this.clock = clock;
        this.image = image;
        this.groups = groups;
        this.offsets = offsets;
        this.metadataMaxBytes = metadataMaxBytes;
    }

    // ---- OffsetCommit ----

    /** Each partition is accepted or refused on its own; those that are accepted are committed together. */
    public void commit(ApiContext context, AbstractRequest body, Responder reply) {
        var request = ((OffsetCommitRequest) body).data();
        var byId = OffsetCommitResponse.useTopicIds(context.apiVersion());
        var answer = OffsetCommitResponse.newBuilder(byId);
        var accepted = new LinkedHashMap<TopicIdPartition, OffsetAndMetadata>();
        for (var asked : request.topics()) {
            var topic = byId ? image.get().topic(asked.topicId()) : image.get().topic(asked.name());
            var id = topic.map(Topic::id).orElse(asked.topicId());
            var name = topic.map(Topic::name).orElse(asked.name());
            for (var partition : asked.partitions()) {
                var error = commitError(context, name, topic, partition.partitionIndex(), partition.committedMetadata(), byId);
                if (error == Errors.NONE) {
                    accepted.put(new TopicIdPartition(id, partition.partitionIndex(), name), committed(partition));
                } else {
                    answer.addPartition(id, name, partition.partitionIndex(), error);
                }
            }
        }
        commit(context, request, accepted, reply.guarded(error -> {
            accepted.keySet().forEach(each -> answer.addPartition(each.topicId(), each.topic(), each.partition(), error));
            reply.reply(answer.build());
        }));
    }

    /** Returns {@code NONE} if the client may commit an offset with this metadata for the partition. */
    public Errors commitError(ApiContext context, String name, Optional<Topic> topic, int partition, String metadata,
            boolean byId) {
        if (topic.isEmpty() && byId) {
            return Errors.UNKNOWN_TOPIC_ID;
        }
        if (!context.allows(AclOperation.READ, ResourceType.TOPIC, name)) {
            return Errors.TOPIC_AUTHORIZATION_FAILED;
        }
        if (topic.isEmpty() || topic.get().partition(partition).isEmpty()) {
            return Errors.UNKNOWN_TOPIC_OR_PARTITION;
        }
        return metadata != null && metadata.length() > metadataMaxBytes ? Errors.OFFSET_METADATA_TOO_LARGE : Errors.NONE;
    }

    private OffsetAndMetadata committed(OffsetCommitRequestPartition partition) {
        var metadata = partition.committedMetadata() == null ? "" : partition.committedMetadata();
        return new OffsetAndMetadata(partition.committedOffset(), partition.committedLeaderEpoch(), metadata, clock.wallMs());
    }

    private void commit(ApiContext context, OffsetCommitRequestData request, Map<TopicIdPartition, OffsetAndMetadata> accepted,
            Consumer<Errors> then) {
        var byName = new LinkedHashMap<TopicPartition, OffsetAndMetadata>();
        accepted.forEach((partition, offset) -> byName.put(partition.topicPartition(), offset));
        var error = groups.accessError(context, AclOperation.READ, request.groupId());
        if (error == Errors.NONE) {
            error = groupError(context, request, byName.keySet());
        }
        if (error != Errors.NONE) {
            then.accept(error);
            return;
        }
        offsets.commit(request.groupId(), byName, then);
    }

    private Errors groupError(ApiContext context, OffsetCommitRequestData request, Set<TopicPartition> partitions) {
        var epoch = request.generationIdOrMemberEpoch();
        var group = groups.groupToCommit(request.groupId(), epoch).orElse(null);
        if (group == null) {
            return context.apiVersion() >= FIRST_COMMIT_VERSION_WITH_NOT_FOUND
                    ? Errors.GROUP_ID_NOT_FOUND : Errors.ILLEGAL_GENERATION;
        }
        var error = group.commitError(request.memberId(), request.groupInstanceId(), epoch, partitions);
        var isTooOld = context.apiVersion() < group.oldestCommitVersion() && !group.hasClassicMember(request.memberId());
        return isTooOld && group.hasMembers() && error != Errors.UNKNOWN_MEMBER_ID ? Errors.UNSUPPORTED_VERSION : error;
    }

    // ---- OffsetFetch ----

    /** From version 8 on, a request may ask about several groups. */
    public void fetch(ApiContext context, AbstractRequest body, Responder reply) {
        var request = (OffsetFetchRequest) body;
        groups.answerEach(request.groups(), reply, asked -> {
            var answer = fetch(context, asked);
            if (request.requireStable()) {
                withholdUnstable(answer);
            }
            return answer;
        }, answers -> reply.reply(new OffsetFetchResponse.Builder(answers).build(context.apiVersion())));
    }

    /**
     * Lets the client ask again for offsets that an open transaction may change, or it would repeat that work (KIP-447). The same
     * goes for a commit that still waits for replicas, where Kafka delays its response.
     */
    private void withholdUnstable(OffsetFetchResponseGroup group) {
        Predicate<TopicPartition> isInTransaction = offsets.unstable(group.groupId())::contains;
        var unstable = isInTransaction.or(offsets.unreplicated(group.groupId())::contains);
        for (var topic : group.topics()) {
            var name = image.get().topic(topic.topicId()).map(Topic::name).orElse(topic.name());
            topic.setPartitions(topic.partitions().stream().map(each ->
                    each.errorCode() == Errors.NONE.code() && unstable.test(new TopicPartition(name, each.partitionIndex()))
                            ? answer(each.partitionIndex(), null).setErrorCode(Errors.UNSTABLE_OFFSET_COMMIT.code()) : each)
                    .toList());
        }
    }

    private OffsetFetchResponseGroup fetch(ApiContext context, OffsetFetchRequestGroup asked) {
        var error = groups.accessError(context, AclOperation.DESCRIBE, asked.groupId());
        if (error == Errors.NONE) {
            error = groups.group(asked.groupId()).map(group -> group.fetchError(asked.memberId(), asked.memberEpoch()))
                    .orElse(Errors.NONE);
        }
        if (error != Errors.NONE) {
            return OffsetFetchResponse.groupError(asked, error, context.apiVersion());
        }
        var committed = offsets.replicatedOffsetOf(asked.groupId());
        var topics = asked.topics() == null ? allTopics(context, offsets.replicatedOffsets(asked.groupId()))
                : asked.topics().stream().map(topic -> fetch(context, topic, committed)).sorted(REFUSED_LAST).toList();
        return new OffsetFetchResponseGroup().setGroupId(asked.groupId()).setTopics(topics);
    }

    /** Leaves out deleted topics, and those that the client may not describe. */
    private List<OffsetFetchResponseTopics> allTopics(ApiContext context, Map<TopicPartition, OffsetAndMetadata> committed) {
        var topics = new LinkedHashMap<String, OffsetFetchResponseTopics>();
        committed.forEach((partition, offset) -> {
            var topic = image.get().topic(partition.topic());
            if (topic.isPresent() && context.allows(AclOperation.DESCRIBE, ResourceType.TOPIC, partition.topic())) {
                topics.computeIfAbsent(partition.topic(), name -> new OffsetFetchResponseTopics().setName(name)
                        .setTopicId(topic.get().id())).partitions().add(answer(partition.partition(), offset));
            }
        });
        return List.copyOf(topics.values());
    }

    private OffsetFetchResponseTopics fetch(ApiContext context, OffsetFetchRequestTopics asked,
            Function<TopicPartition, OffsetAndMetadata> committed) {
        var byId = OffsetFetchRequest.useTopicIds(context.apiVersion());
        var name = byId ? image.get().topic(asked.topicId()).map(Topic::name) : Optional.of(asked.name());
        var isAllowed = name.isEmpty() || context.allows(AclOperation.DESCRIBE, ResourceType.TOPIC, name.get());
        var error = name.isEmpty() ? Errors.UNKNOWN_TOPIC_ID : isAllowed ? Errors.NONE : Errors.TOPIC_AUTHORIZATION_FAILED;
        return new OffsetFetchResponseTopics().setName(asked.name()).setTopicId(asked.topicId())
                .setPartitions(asked.partitionIndexes().stream()
                        .map(partition -> error != Errors.NONE ? answer(partition, null).setErrorCode(error.code())
                                : answer(partition, committed.apply(new TopicPartition(name.get(), partition))))
                        .toList());
    }

    /** Offset -1 means that nothing is committed. */
    private static OffsetFetchResponsePartitions answer(int partition, OffsetAndMetadata committedOrNull) {
        var answer = new OffsetFetchResponsePartitions().setPartitionIndex(partition);
        return committedOrNull == null
                ? answer.setCommittedOffset(OffsetFetchResponse.INVALID_OFFSET).setMetadata(OffsetFetchResponse.NO_METADATA)
                : answer.setCommittedOffset(committedOrNull.offset()).setCommittedLeaderEpoch(committedOrNull.leaderEpoch())
                        .setMetadata(committedOrNull.metadata());
    }

    // ---- OffsetDelete ----

    /** Removes committed offsets, except those of topics to which a member is subscribed. */
    public void delete(ApiContext context, AbstractRequest body, Responder reply) {
        var request = ((OffsetDeleteRequest) body).data();
        var group = groups.group(request.groupId());
        var error = groups.accessError(context, AclOperation.DELETE, request.groupId());
        if (error != Errors.GROUP_AUTHORIZATION_FAILED && request.groupId().isEmpty()) {
            error = Errors.INVALID_GROUP_ID;
        } else if (error == Errors.NONE) {
            error = group.map(Group::offsetDeleteError).orElse(Errors.GROUP_ID_NOT_FOUND);
        }
        if (error != Errors.NONE) {
            reply.reply(new OffsetDeleteResponse(new OffsetDeleteResponseData().setErrorCode(error.code())));
            return;
        }
        var subscribed = group.orElseThrow().subscribedTopics();
        var errors = new LinkedHashMap<TopicPartition, Errors>();
        var accepted = new LinkedHashSet<TopicPartition>();
        for (var topic : request.topics()) {
            for (var partition : topic.partitions()) {
                var refusal = deleteError(context, subscribed, topic.name(), partition.partitionIndex());
                if (refusal == Errors.NONE) {
                    accepted.add(new TopicPartition(topic.name(), partition.partitionIndex()));
                } else {
                    errors.put(new TopicPartition(topic.name(), partition.partitionIndex()), refusal);
                }
            }
        }
        if (accepted.isEmpty()) {
            reply.reply(deleteResponse(errors));
            return;
        }
        offsets.deleteOffsets(request.groupId(), accepted::contains, reply.guarded(outcome -> {
            accepted.forEach(partition -> errors.put(partition, outcome));
            reply.reply(deleteResponse(errors));
        }));
    }

    /** Kafka's collections of partitions need quadratic time to grow, so each begins with room to spare. */
    private static OffsetDeleteResponse deleteResponse(Map<TopicPartition, Errors> errors) {
        var data = new OffsetDeleteResponseData();
        var byTopic = errors.keySet().stream()
                .collect(Collectors.groupingBy(TopicPartition::topic, LinkedHashMap::new, Collectors.toList()));
        byTopic.forEach((topic, partitions) -> {
            var answers = new OffsetDeleteResponsePartitionCollection(partitions.size() + 1);
            partitions.forEach(each -> answers.add(new OffsetDeleteResponsePartition().setPartitionIndex(each.partition())
                    .setErrorCode(errors.get(each).code())));
            data.topics().add(new OffsetDeleteResponseTopic().setName(topic).setPartitions(answers));
        });
        return new OffsetDeleteResponse(data);
    }

    private Errors deleteError(ApiContext context, Predicate<String> subscribed, String topic, int partition) {
        if (!context.allows(AclOperation.READ, ResourceType.TOPIC, topic)) {
            return Errors.TOPIC_AUTHORIZATION_FAILED;
        }
        if (image.get().partition(topic, partition).isEmpty()) {
            return Errors.UNKNOWN_TOPIC_OR_PARTITION;
        }
        return subscribed.test(topic) ? Errors.GROUP_SUBSCRIBED_TO_TOPIC : Errors.NONE;
    }
}
