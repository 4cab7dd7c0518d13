// since::34
package ownbroker;

import java.util.UUID;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;

/** What a {@link Group} knows about one consumer. */
final class Member {
    /** It is random, so that no member from before a restart is taken for a new one. */
    final String id = UUID.randomUUID().toString();
    /** Its last JoinGroup, which has its timeouts and its subscription. */
    JoinGroupRequestData request;
    /** The response to it; null until the next generation begins. */
    JoinGroupResponseData response;
    /** Its part of the leader's plan; null until the leader has sent that. The broker never looks into these bytes. */
    byte[] assignment;
    // since::35
    /** True while we hold one of its requests, so that it cannot send heartbeats. */
    boolean isWaiting;
    long heardAtMs;
    // end::35

    boolean supports(String protocol) {
        return request.protocols().find(protocol) != null;
    }
}
