package brokerfromscratch.testkit.outside;

import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Notices when one of the check's group members comes late, so that a right broker may have removed it. It sees only requests and
 * responses, so it covers stock consumers as well as members that are played by hand. Thread-safe.
 *
 * <p>A member is late after half of its timeout. The other half allows for delays that can't be seen from here.
 */
final class MemberDelays {
    private final LongSupplier clockMs;
    private final Map<String, Session> sessions = new HashMap<>();          // by member id
    private boolean wasAnyLate;

    /** @param timeoutMs the shorter of the session timeout and the rebalance timeout */
    private record Session(int timeoutMs, long lastSeenMs) {}

    MemberDelays(LongSupplier clockMs) {
        this.clockMs = clockMs;
    }

    synchronized boolean wasAnyLate() {
        return wasAnyLate;
    }

    /** Ignores a member that is silent on purpose. */
    synchronized void forget(String memberId) {
        sessions.remove(memberId);
    }

    synchronized void sent(ApiMessage request) {
        seen(memberIdIn(request), true);
    }

    synchronized void answered(ApiMessage request, ApiMessage response) {
        if (request instanceof JoinGroupRequestData join && response instanceof JoinGroupResponseData joined) {
            if (!joined.memberId().isEmpty()) {
                var timeoutMs = Math.min(join.sessionTimeoutMs(), join.rebalanceTimeoutMs());
                sessions.put(joined.memberId(), new Session(timeoutMs, clockMs.getAsLong()));
            }
        } else {
            // The time in which a broker holds a SyncGroup doesn't count. Any other slow response delays the next heartbeat.
            seen(memberIdIn(request), request.apiKey() != ApiKeys.SYNC_GROUP.id);
        }
    }

    private void seen(String memberId, boolean doesDelayCount) {
        var session = sessions.get(memberId);
        if (session != null) {
            var nowMs = clockMs.getAsLong();
            wasAnyLate |= doesDelayCount && nowMs - session.lastSeenMs() > session.timeoutMs() / 2;
            sessions.put(memberId, new Session(session.timeoutMs(), nowMs));
        }
    }

    /** Returns an empty text if the request doesn't come from a member. */
    private static String memberIdIn(ApiMessage request) {
        return switch (ApiKeys.forId(request.apiKey())) {
            case JOIN_GROUP -> ((JoinGroupRequestData) request).memberId();
            case SYNC_GROUP -> ((SyncGroupRequestData) request).memberId();
            case HEARTBEAT -> ((HeartbeatRequestData) request).memberId();
            case OFFSET_COMMIT -> ((OffsetCommitRequestData) request).memberId();
            case LEAVE_GROUP -> ((LeaveGroupRequestData) request).memberId();
            default -> "";
        };
    }
}
