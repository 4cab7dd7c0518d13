package brokerfromscratch.testkit;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.GatheringByteChannel;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import minibroker.runtime.Connection;
import minibroker.runtime.Environment;
import minibroker.runtime.EventLoop;
import minibroker.runtime.FrameHandler;
import minibroker.runtime.OutgoingFrame;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;

/**
 * A client for virtual time. It sends the requests of kafka-clients over the network of a simulated node. It has no thread
 * and never blocks; each response arrives as a callback in a later turn of the node's event loop.
 *
 * <pre>
 *   ask ──▶ frame ──▶ … ──▶ response               callback with the response
 *   ask ──▶ frame ──▶ … connection lost, timeout   callback with nothing; the broker may have processed the request
 * </pre>
 *
 * <p>Invariant: every {@link #ask} leads to exactly one callback, in the order of the requests. The connection is opened
 * when it is needed, and again after it was lost. Only the event-loop thread may call this class.
 */
public final class SimClient implements FrameHandler {
    private static final long TIMEOUT_MS = 5_000;
    private static final long RETRY_BACKOFF_MS = 100;
    private static final int MAX_FRAME_BYTES = 100 << 20;

    private record PendingRequest(RequestHeader header, Consumer<Optional<AbstractResponse>> then, EventLoop.Timer timeout) {}

    private final Environment env;
    private final EventLoop loop;
    private final List<InetSocketAddress> brokers;
    private final TreeMap<Integer, PendingRequest> pending = new TreeMap<>();     // by correlation id, so in sending order
    private Connection connection;                                         // null until the next request opens it
    private int lastCorrelationId;
    private int connections;
    private long timeoutMs = TIMEOUT_MS;

    /**
     * Creates a client with the environment and the event loop of its own node. With several brokers, each new connection goes to
     * the next one. So the client finds the leader of its partition without asking for metadata.
     */
    public SimClient(Environment env, EventLoop loop, InetSocketAddress... brokers) {
        this.env = env;
        this.loop = loop;
        this.brokers = List.of(brokers);
    }

    /** Sets how long later requests wait for their responses. The default is five seconds. */
    public SimClient waitingAtMost(long timeoutMs) {
        this.timeoutMs = timeoutMs;
        return this;
    }

    /**
     * Sends a request once. {@code then} receives the response, or nothing if it is unknown whether the broker processed the
     * request.
     */
    public void ask(ApiKeys api, short version, ApiMessage body, Consumer<Optional<AbstractResponse>> then) {
        if (connection == null) {
            var broker = brokers.get(connections++ % brokers.size());
            connection = env.transport().connect(broker, MAX_FRAME_BYTES, this);
        }
        var header = new RequestHeader(api, version, "sim", ++lastCorrelationId);
        var timeout = loop.schedule(timeoutMs, () -> disconnect("no answer in time"));
        pending.put(header.correlationId(), new PendingRequest(header, then, timeout));
        connection.send(new Frame(RequestUtils.serialize(header.data(), header.headerVersion(), body, version)));
    }

    /** Repeats a request until {@code accepts} returns true for a response. Only for requests that may be repeated. */
    public <R extends AbstractResponse> void askUntil(ApiKeys api, short version, ApiMessage body,
            Function<AbstractResponse, R> type, Predicate<R> accepts, Consumer<R> then) {
        ask(api, version, body, response -> {
            var good = response.map(type).filter(accepts);
            if (good.isPresent()) {
                then.accept(good.get());
            } else {
                if (brokers.size() > 1) {
                    disconnect("another broker may be able to answer");
                }
                later(() -> askUntil(api, version, body, type, accepts, then));
            }
        });
    }

    /** Returns the broker to which the last request was sent. */
    public InetSocketAddress lastBroker() {
        return brokers.get((connections - 1) % brokers.size());
    }

    /** Runs {@code retry} after a random delay, so that not all clients send at the same time. */
    public void later(Runnable retry) {
        loop.schedule(RETRY_BACKOFF_MS + env.random().nextLong(RETRY_BACKOFF_MS), retry);
    }

    /** Closes the connection. All pending requests get a callback with nothing. */
    public void disconnect(String why) {
        if (connection != null) {
            var given = connection;
            connection = null;
            given.close(why);
            failPending();
        }
    }

    @Override
    public void frame(Connection from, ByteBuffer frame) {
        if (from != connection) {
            return;                                              // a response on an old connection, which nobody expects any more
        }
        var request = pending.pollFirstEntry().getValue();
        request.timeout().cancel();
        var answer = AbstractResponse.parseResponse(copyOf(frame), request.header());
        from.resume();
        request.then().accept(Optional.of(answer));
    }

    /** Copies a frame, because {@link Connection#resume} overwrites its bytes and the records of a response are slices of it. */
    private static ByteBuffer copyOf(ByteBuffer frame) {
        return ByteBuffer.allocate(frame.remaining()).put(frame).flip();
    }

    @Override
    public void closed(Connection gone, String why) {
        if (gone == connection) {
            connection = null;
            failPending();
        }
    }

    private void failPending() {
        var unanswered = List.copyOf(pending.values());
        pending.clear();
        unanswered.forEach(request -> request.timeout().cancel());
        unanswered.forEach(request -> request.then().accept(Optional.empty()));
    }

    /** A request with its length prefix. */
    private static final class Frame implements OutgoingFrame {
        private final ByteBuffer[] parts;

        private Frame(ByteBuffer body) {
            this.parts = new ByteBuffer[] {ByteBuffer.allocate(Integer.BYTES).putInt(0, body.remaining()), body};
        }

        @Override
        public boolean writeTo(GatheringByteChannel channel) throws IOException {
            channel.write(parts);
            return !parts[1].hasRemaining();
        }
    }
}
