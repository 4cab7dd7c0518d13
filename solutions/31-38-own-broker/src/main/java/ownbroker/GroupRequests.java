// since::34
package ownbroker;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Passes the requests of consumers to their group. The members are only in this node's memory. After a restart they get
 * UNKNOWN_MEMBER_ID, join again, and continue at their committed offsets.
 */
final class GroupRequests {
    private final State state;
    private final Cluster cluster;
    private final Map<String, Group> groups = new HashMap<>();

    GroupRequests(State state, Cluster cluster) {
        this.state = state;
        this.cluster = cluster;
    }

    JoinGroupResponseData join(Request request) {
        var asked = request.data(JoinGroupRequestData.class);
        return group(asked.groupId()).join(asked);
    }

    SyncGroupResponseData sync(Request request) {
        var asked = request.data(SyncGroupRequestData.class);
        return new SyncGroupResponseData().setAssignment(group(asked.groupId()).sync(asked));
    }

    HeartbeatResponseData heartbeat(Request request) {
        var asked = request.data(HeartbeatRequestData.class);
        group(asked.groupId()).heartbeat(asked.memberId(), asked.generationId());
        return new HeartbeatResponseData();
    }

    LeaveGroupResponseData leave(Request request) {
        var asked = request.data(LeaveGroupRequestData.class);
        group(asked.groupId()).leave(asked.memberId());
        return new LeaveGroupResponseData();
    }

    ApiMessage commit(Request request) {
        // since::35
        var asked = request.data(OffsetCommitRequestData.class);
        group(asked.groupId()).allowCommit(asked.memberId(), asked.generationIdOrMemberEpoch());
        // end::35
        return cluster.commit(request);
    }

    // since::35
    void expireMembers() {
        groups.values().forEach(Group::expireMembers);
        groups.values().removeIf(Group::isEmpty);
    }

    // end::35
    private Group group(String id) {
        return groups.computeIfAbsent(id, any -> new Group(state));
    }
}
