package ownbroker;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.ListGroupsResponseData.ListedGroup;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.ApiMessage;

/** Passes the requests of consumers to their group. The members are only in memory. */
final class GroupRequests {
    private final Map<String, Group> groups = new HashMap<>();
    private final State state;
    private final Cluster cluster;

    GroupRequests(State state, Cluster cluster) {
        this.state = state;
        this.cluster = cluster;
    }

    private Group group(String id) {
        return groups.computeIfAbsent(id, unknown -> new Group(state));
    }

    JoinGroupResponseData join(Request request) {
        var asked = request.data(JoinGroupRequestData.class);
        return group(asked.groupId()).join(asked, request.header().clientId());
    }

    SyncGroupResponseData sync(Request request) {
        var asked = request.data(SyncGroupRequestData.class);
        return new SyncGroupResponseData().setAssignment(group(asked.groupId()).sync(asked));
    }

    HeartbeatResponseData heartbeat(Request request) {
        var asked = request.data(HeartbeatRequestData.class);
        group(asked.groupId()).heartbeat(asked);
        return new HeartbeatResponseData();
    }

    LeaveGroupResponseData leave(Request request) {
        var asked = request.data(LeaveGroupRequestData.class);
        group(asked.groupId()).leave(asked.memberId());
        return new LeaveGroupResponseData();
    }

    void tick() {
        if (!cluster.isLeader()) {
            groups.values().forEach(Group::dissolve);
        }
        groups.values().forEach(Group::expireMembers);
        groups.values().removeIf(Group::isEmpty);
    }

    ApiMessage commit(Request request) {
        var asked = request.data(OffsetCommitRequestData.class);
        var group = group(asked.groupId());
        group.requireRightToCommit(asked.memberId(), asked.generationIdOrMemberEpoch());
        return cluster.commit(request);
    }

    /** Lists the groups that have members or offsets. */
    ListGroupsResponseData list() {
        var ids = new TreeSet<>(state.offsets().groupIds());
        groups.keySet().stream().filter(id -> !group(id).isEmpty()).forEach(ids::add);
        return new ListGroupsResponseData().setGroups(ids.stream()
            .map(id -> new ListedGroup().setGroupId(id).setProtocolType("consumer")).toList());
    }

    DescribeGroupsResponseData describe(Request request) {
        var response = new DescribeGroupsResponseData();
        for (var id : request.data(DescribeGroupsRequestData.class).groups()) {
            response.groups().add(group(id).describe().setGroupId(id));
        }
        return response;
    }
}
