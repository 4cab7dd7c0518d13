package minibroker.group;

import java.util.List;
import java.util.function.Consumer;
import minibroker.group.GroupMetadata.State;
import minibroker.wire.ApiContext;
import minibroker.wire.PacedRequest;
import minibroker.wire.Responder;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.DeleteGroupsResponseData.DeletableGroupResult;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroupMember;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.ListGroupsResponseData.ListedGroup;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.DeleteGroupsRequest;
import org.apache.kafka.common.requests.DeleteGroupsResponse;
import org.apache.kafka.common.requests.DescribeGroupsRequest;
import org.apache.kafka.common.requests.DescribeGroupsResponse;
import org.apache.kafka.common.requests.ListGroupsRequest;
import org.apache.kafka.common.requests.ListGroupsResponse;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;

/** Answers the requests of tools: ListGroups, DescribeGroups and DeleteGroups. Each public method is an {@code ApiHandler}. */
public final class GroupAdminHandler {
    private static final int FIRST_VERSION_WITH_NOT_FOUND = 6;
    private static final List<AclOperation> OPERATIONS = List.of(AclOperation.READ, AclOperation.DESCRIBE, AclOperation.DELETE,
            AclOperation.DESCRIBE_CONFIGS, AclOperation.ALTER_CONFIGS);

    private final GroupCoordinator groups;

    public GroupAdminHandler(GroupCoordinator groups) {
        this.groups = groups;
    }

    /** Lists the groups that this broker coordinates. Tools ask all brokers. */
    public void list(ApiContext context, AbstractRequest body, Responder reply) {
        var request = ((ListGroupsRequest) body).data();
        var response = new ListGroupsResponseData();
        if (groups.isLoading()) {
            response.setErrorCode(Errors.COORDINATOR_LOAD_IN_PROGRESS.code());
        }
        var seesAll = context.allows(AclOperation.DESCRIBE, ResourceType.CLUSTER, Resource.CLUSTER_NAME);
        response.setGroups(groups.groupIds().stream()
                .filter(groupId -> seesAll || context.allows(AclOperation.DESCRIBE, ResourceType.GROUP, groupId))
                .map(this::listed)
                .filter(group -> contains(request.statesFilter(), group.groupState()))
                .filter(group -> contains(request.typesFilter(), group.groupType()))
                .toList());
        reply.reply(new ListGroupsResponse(response));
    }

    private ListedGroup listed(String groupId) {
        var group = groups.group(groupId).orElseThrow();
        return new ListedGroup().setGroupId(groupId).setProtocolType(group.protocolType()).setGroupState(group.stateName())
                .setGroupType(group.type());
    }

    /** An empty filter contains everything. */
    private static boolean contains(List<String> filter, String value) {
        return filter.isEmpty() || filter.stream().anyMatch(each -> each.trim().equalsIgnoreCase(value));
    }

    public void describe(ApiContext context, AbstractRequest body, Responder reply) {
        var request = ((DescribeGroupsRequest) body).data();
        groups.answerEach(request.groups(), reply, groupId -> describe(context, groupId), described -> {
            if (request.includeAuthorizedOperations()) {
                described.stream().filter(group -> group.errorCode() == Errors.NONE.code())
                        .forEach(group -> group.setAuthorizedOperations(operations(context, group.groupId())));
            }
            reply.reply(new DescribeGroupsResponse(new DescribeGroupsResponseData().setGroups(described)));
        });
    }

    private DescribedGroup describe(ApiContext context, String groupId) {
        var error = groups.accessError(context, AclOperation.DESCRIBE, groupId);
        if (error != Errors.NONE) {
            return DescribeGroupsResponse.groupError(groupId, error);
        }
        var group = groups.find(groupId);
        if (group.isEmpty()) {
            return context.apiVersion() >= FIRST_VERSION_WITH_NOT_FOUND
                    ? DescribeGroupsResponse.groupError(groupId, Errors.GROUP_ID_NOT_FOUND,
                            groups.whyNotFound(groupId, "classic")).setGroupState("Dead")
                    : new DescribedGroup().setGroupId(groupId).setGroupState("Dead");
        }
        var now = group.get().metadata();
        return new DescribedGroup().setGroupId(groupId).setGroupState(now.state().toString()).setProtocolType(now.protocolType())
                .setProtocolData(now.state() == State.STABLE ? now.protocol() : "")
                .setMembers(now.members().values().stream().map(member -> describe(now, member)).toList());
    }

    /** A rebalance hides the subscriptions. A member shows its old partitions until it joins again; in Kafka, for longer. */
    private static DescribedGroupMember describe(GroupMetadata group, GroupMember member) {
        var described = new DescribedGroupMember().setMemberId(member.memberId()).setGroupInstanceId(member.groupInstanceId())
                .setClientId(member.clientId()).setClientHost(member.clientHost())
                .setMemberAssignment(member.assignment().array());
        return group.state() != State.STABLE ? described
                : described.setMemberMetadata(member.protocols().get(group.protocol()).array());
    }

    /** Returns what the client may do with the group: one bit for each operation. */
    public static int operations(ApiContext context, String groupId) {
        return OPERATIONS.stream().filter(operation -> context.allows(operation, ResourceType.GROUP, groupId))
                .mapToInt(operation -> 1 << operation.code()).sum();
    }

    /** Deletes groups that have no members, with their offsets. */
    public void delete(ApiContext context, AbstractRequest body, Responder reply) {
        var groupIds = ((DeleteGroupsRequest) body).data().groupsNames().stream().distinct().toList();
        var response = new DeleteGroupsResponseData();
        if (groupIds.isEmpty()) {
            reply.reply(new DeleteGroupsResponse(response));
        }
        PacedRequest.finishAll(groupIds, groups.newPacer(), reply, groupId -> delete(context, groupId, reply.guarded(error -> {
            response.results().add(new DeletableGroupResult().setGroupId(groupId).setErrorCode(error.code()));
            if (response.results().size() == groupIds.size()) {
                reply.reply(new DeleteGroupsResponse(response));
            }
        })));
    }

    private void delete(ApiContext context, String groupId, Consumer<Errors> then) {
        var error = groups.accessError(context, AclOperation.DELETE, groupId);
        if (error != Errors.NONE) {
            then.accept(error);
        } else {
            groups.delete(groupId, then);
        }
    }
}
