package minibroker.wire;

import java.util.function.Supplier;
import minibroker.runtime.Pacer;
import org.apache.kafka.common.requests.AbstractRequest;

/** A handler that can spread a large request over several turns, if its caller provides the {@link Pacer} for that. */
public interface PacedHandler extends ApiHandler {
    /** Handles a request, and calls {@code newPacer} if it is large. */
    void handle(ApiContext context, AbstractRequest request, Responder reply, Supplier<Pacer> newPacer);

    /** Handles all of a request in this turn. */
    @Override
    default void handle(ApiContext context, AbstractRequest request, Responder reply) {
        handle(context, request, reply, () -> new Pacer(() -> 0, Runnable::run));
    }
}
