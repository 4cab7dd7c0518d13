package minibroker.controller;

import java.util.List;
import minibroker.metadata.MetadataImage;

/**
 * Decides which brokers have been silent for too long. Such a broker may be dead, slow or cut off, and the controller cannot tell
 * which. So it fences the broker, which is safe in all three cases. Kafka: {@code BrokerHeartbeatManager}.
 *
 * @param quorum       knows when each of the other brokers has sent its last request
 * @param controllerId the broker on which this runs. It sends no requests to itself
 * @param timeoutMs    {@code broker.session.timeout.ms}
 */
public record BrokerSessions(Controller.Quorum quorum, int controllerId, int timeoutMs) {
    /** How long a broker without a connection may be silent at most. Kafka always waits for the complete timeout. */
    public static final int LONGEST_RECONNECT_MS = 3_000;

    /** Returns the ids of the brokers that must be fenced now, in any order. */
    // tag::expired[]
    public List<Integer> expired(MetadataImage image) {
        // lesson::step2[todo="which brokers can be fenced at all, and how long may each of them be silent?"]
        var withoutConnectionMs = Math.min(timeoutMs, LONGEST_RECONNECT_MS);
        return image.brokers().keySet().stream()
                .filter(id -> id != controllerId && image.isAvailable(id))
                .filter(id -> quorum.silentMs(id) > (quorum.isConnected(id) ? timeoutMs : withoutConnectionMs))
                .toList();
        // end::step2
    }
    // end::expired[]
}
