package ownbroker;

import java.util.Optional;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * One change: the bytes of a request, as the client sent them.
 *
 * @param term identifies the leader that accepted it; 0 on a single broker
 */
record Entry(int term, byte[] request) {
    /** Carries out the request, and returns its response, if there is one. */
    Optional<ApiMessage> applyTo(State state) {
        if (request.length == 0) {
            return Optional.empty();
        }
        try {
            return Optional.of(state.apply(Request.parse(request)));
        } catch (RuntimeException e) {
            // This entry will fail again at each start, and must not block the entries after it.
            e.printStackTrace();
            return Optional.empty();
        }
    }
}
