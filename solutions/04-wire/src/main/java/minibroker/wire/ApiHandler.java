package minibroker.wire;

import org.apache.kafka.common.requests.AbstractRequest;

/**
 * Handles one kind of request. Handlers are in a {@link RequestTable}, where a later layer can wrap them, for example to add
 * quotas or security. Called on the loop's thread.
 */
public interface ApiHandler {
    /**
     * Handles the request and replies exactly once, now or in a later turn. The request's records are slices of the connection's
     * buffer: they are valid until the reply or {@link Responder#releaseRequest}, and are overwritten afterwards.
     *
     * <p>If this throws an exception, the client gets the error code that Kafka assigns to it. For a later turn, see
     * {@link Responder#guard}.
     */
    void handle(ApiContext context, AbstractRequest request, Responder reply);
}
