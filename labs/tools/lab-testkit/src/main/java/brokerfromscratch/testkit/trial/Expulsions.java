package brokerfromscratch.testkit.trial;

import brokerfromscratch.testkit.faults.Call;
import brokerfromscratch.testkit.faults.LinkedCluster;
import brokerfromscratch.testkit.faults.Observer;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;

/** Removes a member that a rule has called unknown. It joins under a new id, and the group would wait for the old one. */
record Expulsions(LinkedCluster cluster) implements Observer {
    private static final int LEAVE_GROUP_VERSION = 2;

    @Override
    public void response(Call call, AbstractResponse response) {
        var member = switch (call.request().data()) {
            case OffsetCommitRequestData commit -> commit.memberId();
            case HeartbeatRequestData heartbeat -> heartbeat.memberId();
            case SyncGroupRequestData sync -> sync.memberId();
            default -> "";
        };
        if (!member.isEmpty() && response.errorCounts().containsKey(Errors.UNKNOWN_MEMBER_ID)) {
            try {
                cluster.direct().ask(call.broker(), LEAVE_GROUP_VERSION,
                    new LeaveGroupRequestData().setGroupId(ClientSettings.GROUP).setMemberId(member));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
