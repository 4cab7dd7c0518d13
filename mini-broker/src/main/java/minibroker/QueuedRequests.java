package minibroker;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import minibroker.runtime.Connection;
import minibroker.runtime.FrameHandler;
import minibroker.runtime.Transport;
import minibroker.wire.RequestGuard;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Spreads a burst of requests over several turns of the event loop, for example when a thousand members join together. Other
 * clients, and the broker's own heartbeats, are served in between. Kafka has separate threads for its group coordinator.
 *
 * <p>The requests wait as frames in the buffers of their connections, because parsing is a large part of the work, and a parsed
 * request takes several times as much memory. Loop thread only.
 */
final class QueuedRequests {
    private final Map<Short, Consumer<Runnable>> byApiKey = new TreeMap<>();
    private final AdminRequestLimit adminLimit;

    /** @param adminLimit decides when an admin request is handled */
    QueuedRequests(AdminRequestLimit adminLimit) {
        this.adminLimit = adminLimit;
    }

    /** From now on, each request of these kinds is a step of {@code pacer}, which runs it now or in a later turn. */
    void add(Consumer<Runnable> pacer, ApiKeys... apis) {
        Stream.of(apis).forEach(api -> byApiKey.put(api.id, pacer));
    }

    /** Returns the acceptor to use in place of {@code acceptor}. */
    Transport.Acceptor around(Transport.Acceptor acceptor) {
        return acceptor.wrapping(QueuingHandler::new);
    }

    /** Returns -1 if the frame is too short for a key. */
    private static short apiKeyOf(ByteBuffer frame) {
        return frame.remaining() < Short.BYTES ? -1 : frame.getShort(frame.position());
    }

    private static boolean isAdmin(short apiKey) {
        return ApiKeys.hasId(apiKey) && ApiKeys.forId(apiKey).forwardable;
    }

    private final class QueuingHandler implements FrameHandler {
        private final FrameHandler next;
        private ByteBuffer waiting;                                 // or null; a connection delivers one frame at a time

        QueuingHandler(FrameHandler next) {
            this.next = next;
        }

        @Override
        public void frame(Connection connection, ByteBuffer frame) {
            var apiKey = apiKeyOf(frame);
            var pacer = byApiKey.get(apiKey);
            if (pacer != null) {
                waiting = frame;
                pacer.accept(() -> handleWaiting(connection));
            } else if (isAdmin(apiKey)) {
                waiting = frame;
                adminLimit.admit(frame.remaining(), () -> handleWaiting(connection),
                        () -> connection.close("other large admin requests have left no memory for this one"));
            } else {
                next.frame(connection, frame);
            }
        }

        /**
         * Handles a waiting request first, because a member may send its last one without waiting for the response. An admin
         * request is dropped instead, because there is no room for it.
         */
        @Override
        public void closed(Connection connection, String why) {
            if (waiting != null && isAdmin(apiKeyOf(waiting))) {
                waiting = null;
            }
            handleWaiting(connection);
            next.closed(connection, why);
        }

        private void handleWaiting(Connection connection) {
            var frame = waiting;
            waiting = null;
            if (frame != null) {                                    // there is no request yet, and so no guard of its own
                RequestGuard.attempt(() -> next.frame(connection, frame), e -> connection.close("the handler failed: " + e));
            }
        }
    }
}
