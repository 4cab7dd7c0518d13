package minibroker.share;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import minibroker.group.GroupAdminHandler;
import minibroker.metadata.MetadataImage.Topic;
import minibroker.share.OtherBrokers.Edge;
import minibroker.share.ShareRecord.BeginningOf;
import minibroker.share.ShareRecord.Member;
import minibroker.wire.ApiContext;
import minibroker.wire.ApiHandler;
import minibroker.wire.RequestTable;
import minibroker.wire.Responder;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.ConsumerGroupHeartbeatRequest;
import org.apache.kafka.common.requests.JoinGroupRequest;
import org.apache.kafka.common.requests.ShareGroupDescribeRequest;
import org.apache.kafka.common.requests.ShareGroupDescribeResponse;
import org.apache.kafka.common.requests.ShareGroupHeartbeatRequest;
import org.apache.kafka.common.requests.ShareGroupHeartbeatResponse;
import org.apache.kafka.common.resource.ResourceType;

/** Answers ShareGroupHeartbeat and ShareGroupDescribe, and keeps other consumers out of share groups. */
public final class ShareGroupHandler {
    private final ShareGroupCoordinator groups;
    private final OtherBrokers brokers;
    private final ShareAssignor assignor = new ShareAssignor();

    public ShareGroupHandler(ShareGroupCoordinator groups, OtherBrokers brokers) {
        this.groups = groups;
        this.brokers = brokers;
    }

    /** Adds the handlers. The table must have those of the other kinds of groups. */
    public void addTo(RequestTable table) {
        table.put(ApiKeys.SHARE_GROUP_HEARTBEAT, this::heartbeat)
                .put(ApiKeys.SHARE_GROUP_DESCRIBE, this::describe)
                .wrap(ApiKeys.JOIN_GROUP, next -> unlessShared(next, Errors.INCONSISTENT_GROUP_PROTOCOL,
                        body -> ((JoinGroupRequest) body).data().groupId()))
                .wrap(ApiKeys.CONSUMER_GROUP_HEARTBEAT, next -> unlessShared(next, Errors.GROUP_ID_NOT_FOUND,
                        body -> ((ConsumerGroupHeartbeatRequest) body).data().groupId()));
    }

    private ApiHandler unlessShared(ApiHandler next, Errors refusal, Function<AbstractRequest, String> groupIdOf) {
        return (context, body, reply) -> {
            var groupId = groupIdOf.apply(body);
            if (groups.error(groupId, false) == Errors.NONE && context.allows(AclOperation.READ, ResourceType.GROUP, groupId)) {
                throw refusal.exception("Group " + groupId + " is a share group. Choose another group.id, or delete the group.");
            }
            next.handle(context, body, reply);
        };
    }

    // ---- ShareGroupHeartbeat ----

    private void heartbeat(ApiContext context, AbstractRequest body, Responder reply) {
        heartbeat(context, ((ShareGroupHeartbeatRequest) body).data(), List.of(), reply);
    }

    /** If the group begins with a topic, this first asks where its partitions end, and is then called again with the result. */
    private void heartbeat(ApiContext context, ShareGroupHeartbeatRequestData request, List<BeginningOf> found, Responder reply) {
        var refusal = refusal(context, request);
        if (refusal.isFailure()) {
            reply.reply(failed(refusal));
            return;
        }
        var topics = request.subscribedTopicNames() == null ? null
                : request.subscribedTopicNames().stream().sorted().distinct().toList();
        var newTopics = Objects.requireNonNullElse(topics, List.<String>of()).stream()
                .filter(topic -> !groups.hasBegun(request.groupId(), topic)).toList();
        if (!newTopics.isEmpty() && !newTopics.equals(found.stream().map(BeginningOf::topic).toList())) {
            findBeginnings(newTopics, reply, now -> heartbeat(context, request, now, reply));
            return;
        }
        var client = context.request();
        var changes = new Member(request.rackId(), client.clientId(), client.clientAddress.toString(), topics);
        groups.heartbeat(request.groupId(), request.memberId(), request.memberEpoch(), changes,
                newTopics.isEmpty() ? List.of() : found,
                reply.guarded(error -> reply.reply(error == Errors.NONE ? accepted(request) : failed(new ApiError(error)))));
    }

    private void findBeginnings(List<String> topics, Responder reply, Consumer<List<BeginningOf>> then) {
        var image = groups.image();
        var partitions = new LinkedHashSet<TopicPartition>();
        topics.forEach(name -> image.topic(name).map(ShareGroupHandler::numbers).orElse(List.of())
                .forEach(number -> partitions.add(new TopicPartition(name, number))));
        brokers.offsets(Edge.HIGH_WATERMARK, partitions, reply.guarded(ends -> then.accept(topics.stream()
                .map(name -> new BeginningOf(name, Beginning.of(name, image, ends, groups.image()))).toList())));
    }

    private ApiError refusal(ApiContext context, ShareGroupHeartbeatRequestData request) {
        var topics = Objects.requireNonNullElse(request.subscribedTopicNames(), List.<String>of());
        if (!context.allows(AclOperation.READ, ResourceType.GROUP, request.groupId())) {
            return new ApiError(Errors.GROUP_AUTHORIZATION_FAILED);
        }
        if (!topics.stream().allMatch(topic -> mayDescribe(context, topic))) {
            return new ApiError(Errors.TOPIC_AUTHORIZATION_FAILED);
        }
        if (Stream.of(request.groupId(), request.memberId(), request.rackId()).anyMatch(id -> id != null && id.isBlank())
                || request.memberId().length() > ShareFetchHandler.LONGEST_MEMBER_ID) {
            return new ApiError(Errors.INVALID_REQUEST, "No id may be empty, and a member id has at most 36 characters.");
        }
        if (request.memberEpoch() < ShareGroup.LEAVE || request.memberEpoch() == ShareGroup.JOIN && topics.isEmpty()) {
            return new ApiError(Errors.INVALID_REQUEST, "The member epoch must be at least -1, and a member joins with topics.");
        }
        var error = groups.error(request.groupId(), request.memberEpoch() == ShareGroup.JOIN);
        return error != Errors.GROUP_ID_NOT_FOUND ? new ApiError(error)
                : new ApiError(error, "Group " + request.groupId() + " is not a share group.");
    }

    /** The assignment is left out if the member has it already. One that has missed a response sends its topics again. */
    private ShareGroupHeartbeatResponse accepted(ShareGroupHeartbeatRequestData request) {
        var data = new ShareGroupHeartbeatResponseData().setMemberId(request.memberId());
        if (request.memberEpoch() == ShareGroup.LEAVE) {
            return new ShareGroupHeartbeatResponse(data.setMemberEpoch(ShareGroup.LEAVE));
        }
        var group = groups.find(request.groupId()).filter(found -> found.members().containsKey(request.memberId()));
        if (group.isEmpty()) {                                      // it was removed while its records were being committed
            return failed(new ApiError(Errors.UNKNOWN_MEMBER_ID));
        }
        data.setMemberEpoch(group.get().epoch())
                .setHeartbeatIntervalMs(groups.setting(request.groupId(), ShareGroupSettings.HEARTBEAT_INTERVAL_MS));
        if (request.memberEpoch() != data.memberEpoch() || request.subscribedTopicNames() != null) {
            data.setAssignment(new ShareGroupHeartbeatResponseData.Assignment());
            assignor.assigned(group.get(), request.memberId(), groups.image()).forEach((topicId, numbers) ->
                    data.assignment().topicPartitions().add(
                            new ShareGroupHeartbeatResponseData.TopicPartitions().setTopicId(topicId).setPartitions(numbers)));
        }
        return new ShareGroupHeartbeatResponse(data);
    }

    private static ShareGroupHeartbeatResponse failed(ApiError error) {
        return new ShareGroupHeartbeatResponse(
                new ShareGroupHeartbeatResponseData().setErrorCode(error.error().code()).setErrorMessage(error.message()));
    }

    // ---- ShareGroupDescribe ----

    private void describe(ApiContext context, AbstractRequest body, Responder reply) {
        var request = ((ShareGroupDescribeRequest) body).data();
        var groupIds = request.groupIds().stream().distinct().toList();
        groups.allKinds().answerEach(groupIds, reply, id -> describe(context, id).setGroupId(id), described -> {
            if (request.includeAuthorizedOperations()) {
                described.stream().filter(group -> group.errorCode() == Errors.NONE.code())
                        .forEach(group -> group.setAuthorizedOperations(GroupAdminHandler.operations(context, group.groupId())));
            }
            reply.reply(new ShareGroupDescribeResponse(new ShareGroupDescribeResponseData().setGroups(described)));
        });
    }

    private DescribedGroup describe(ApiContext context, String groupId) {
        var error = context.allows(AclOperation.DESCRIBE, ResourceType.GROUP, groupId) ? groups.error(groupId, false)
                : Errors.GROUP_AUTHORIZATION_FAILED;
        var group = groups.find(groupId).orElse(null);
        if (error == Errors.NONE && !group.topics().stream().flatMap(name -> groups.image().topic(name).stream())
                .allMatch(topic -> mayDescribe(context, topic.name()))) {
            error = Errors.TOPIC_AUTHORIZATION_FAILED;
        }
        return error != Errors.NONE
                ? new DescribedGroup().setErrorCode(error.code()).setErrorMessage(groups.message(error, groupId))
                : new DescribedGroup().setGroupState(group.stateName()).setGroupEpoch(group.epoch())
                        .setAssignmentEpoch(group.epoch()).setAssignorName("simple")
                        .setMembers(group.members().keySet().stream().map(memberId -> describe(group, memberId)).toList());
    }

    private ShareGroupDescribeResponseData.Member describe(ShareGroup group, String memberId) {
        var member = group.members().get(memberId);
        var assigned = new ArrayList<ShareGroupDescribeResponseData.TopicPartitions>();
        assignor.assigned(group, memberId, groups.image()).forEach((topicId, numbers) ->
                assigned.add(new ShareGroupDescribeResponseData.TopicPartitions().setTopicId(topicId)
                        .setTopicName(groups.image().topic(topicId).orElseThrow().name()).setPartitions(numbers)));
        return new ShareGroupDescribeResponseData.Member().setMemberId(memberId).setMemberEpoch(group.epoch())
                .setRackId(member.rackId()).setClientId(member.clientId()).setClientHost(member.clientHost())
                .setSubscribedTopicNames(member.topics())
                .setAssignment(new ShareGroupDescribeResponseData.Assignment().setTopicPartitions(assigned));
    }

    private static List<Integer> numbers(Topic topic) {
        return List.copyOf(topic.partitions().keySet());
    }

    private static boolean mayDescribe(ApiContext context, String topic) {
        return context.allows(AclOperation.DESCRIBE, ResourceType.TOPIC, topic);
    }
}
