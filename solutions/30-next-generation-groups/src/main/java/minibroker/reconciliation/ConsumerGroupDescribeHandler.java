package minibroker.reconciliation;

import java.util.Set;
import java.util.stream.Stream;
import minibroker.group.GroupAdminHandler;
import minibroker.wire.ApiContext;
import minibroker.wire.ApiHandler;
import minibroker.wire.Responder;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.TopicPartitions;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.ConsumerGroupDescribeRequest;
import org.apache.kafka.common.requests.ConsumerGroupDescribeResponse;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Answers ConsumerGroupDescribe. For a classic group the answer is {@code GROUP_ID_NOT_FOUND}, after which Kafka's tools ask
 * again with DescribeGroups.
 */
public record ConsumerGroupDescribeHandler(ConsumerGroupCoordinator groups) implements ApiHandler {
    private static final byte CLASSIC = 0;
    private static final byte NOT_CLASSIC = 1;

    @Override
    public void handle(ApiContext context, AbstractRequest body, Responder reply) {
        var request = ((ConsumerGroupDescribeRequest) body).data();
        groups.allKinds().answerEach(request.groupIds(), reply, id -> describe(context, id).setGroupId(id), described -> {
            if (request.includeAuthorizedOperations()) {
                described.stream().filter(group -> group.errorCode() == Errors.NONE.code())
                        .forEach(group -> group.setAuthorizedOperations(GroupAdminHandler.operations(context, group.groupId())));
            }
            reply.reply(new ConsumerGroupDescribeResponse(new ConsumerGroupDescribeResponseData().setGroups(described)));
        });
    }

    private DescribedGroup describe(ApiContext context, String groupId) {
        var error = error(context, groupId);
        if (error != Errors.NONE) {
            return new DescribedGroup().setErrorCode(error.code()).setErrorMessage(groups.message(error, groupId));
        }
        var group = groups.find(groupId).orElseThrow();
        var members = group.members().keySet().stream().map(memberId -> describe(group, memberId)).toList();
        var showsForbiddenTopic = members.stream().flatMap(member -> Stream.of(member.assignment(), member.targetAssignment()))
                .flatMap(assignment -> assignment.topicPartitions().stream()).map(TopicPartitions::topicName).distinct()
                .anyMatch(topic -> !context.allows(AclOperation.DESCRIBE, ResourceType.TOPIC, topic));
        return showsForbiddenTopic ? new DescribedGroup().setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code())
                : new DescribedGroup().setGroupState(group.stateName()).setGroupEpoch(group.epoch())
                        .setAssignmentEpoch(group.targetEpoch()).setAssignorName(group.assignor().toString()).setMembers(members);
    }

    private Errors error(ApiContext context, String groupId) {
        if (!context.allows(AclOperation.DESCRIBE, ResourceType.GROUP, groupId)) {
            return Errors.GROUP_AUTHORIZATION_FAILED;
        }
        var error = groupId.isEmpty() ? Errors.INVALID_GROUP_ID : groups.availability(groupId);
        return error == Errors.NONE && groups.find(groupId).isEmpty() ? Errors.GROUP_ID_NOT_FOUND : error;
    }

    /** The assignment that tools see includes the partitions that the member is still giving up. */
    private ConsumerGroupDescribeResponseData.Member describe(ConsumerGroup group, String memberId) {
        var member = group.members().get(memberId);
        var current = group.current(memberId);
        return new ConsumerGroupDescribeResponseData.Member().setMemberId(memberId)
                .setMemberType(member.isClassic() ? CLASSIC : NOT_CLASSIC)
                .setInstanceId(member.instanceId()).setRackId(member.rackId())
                .setClientId(member.clientId()).setClientHost(member.clientHost())
                .setSubscribedTopicNames(member.topics()).setSubscribedTopicRegex(member.regex())
                .setMemberEpoch(current.epoch()).setAssignment(describe(current.ownedSince().keySet()))
                .setTargetAssignment(describe(group.target(memberId).partitions()));
    }

    /** Leaves out topics that were deleted. */
    private ConsumerGroupDescribeResponseData.Assignment describe(Set<Partition> partitions) {
        var assignment = new ConsumerGroupDescribeResponseData.Assignment();
        Partition.byTopic(partitions).forEach((topicId, numbers) -> groups.image().topic(topicId).ifPresent(topic ->
                assignment.topicPartitions().add(
                        new TopicPartitions().setTopicId(topicId).setTopicName(topic.name()).setPartitions(numbers))));
        return assignment;
    }
}
