package ownbroker;

import java.util.UUID;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.JoinGroupResponseData.JoinGroupResponseMember;

/** What a group knows about one consumer. */
final class Member {
    /** It is random, so that a member from before a restart is never mistaken for a new one. */
    final String id;
    /** The name that its program has chosen. Several members can have the same one. */
    final String clientId;
    /** Its last JoinGroup, which has its timeouts and its subscription. */
    JoinGroupRequestData request;
    /** The response to its JoinGroup, for the current generation. */
    JoinGroupResponseData response;
    /** Its part of the leader's plan. The broker never looks into these bytes. */
    byte[] assignment = new byte[0];
    /** True if it has sent its JoinGroup for the next generation. */
    boolean hasRejoined;
    /** True while we hold one of its requests, because its heartbeats can't reach us then. */
    boolean isWaiting;
    long sessionEndsAtMs;

    Member(String clientId) {
        this.id = clientId + "-" + UUID.randomUUID();
        this.clientId = clientId;
    }

    void renewSession() {
        sessionEndsAtMs = State.nowMs() + request.sessionTimeoutMs();
    }

    boolean supports(String protocol) {
        return request.protocols().find(protocol) != null;
    }

    JoinGroupResponseMember subscription(String protocol) {
        var bytes = request.protocols().find(protocol).metadata();
        return new JoinGroupResponseMember().setMemberId(id).setMetadata(bytes);
    }
}
