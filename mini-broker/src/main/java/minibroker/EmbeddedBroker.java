package minibroker;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A broker in a thread of your own JVM, for fast tests. Any thread may call it. */
public final class EmbeddedBroker implements AutoCloseable {
    private static final long START_TIMEOUT_S = 30;

    private final BrokerRunner node;
    private final Broker broker;

    private EmbeddedBroker(BrokerRunner node, Broker broker) {
        this.node = node;
        this.broker = broker;
    }

    /**
     * Starts a broker and returns when it can answer clients.
     *
     * @throws IOException if it cannot start, for example because the port is in use or another broker uses the directory
     */
    public static EmbeddedBroker start(BrokerConfig config) throws IOException {
        var node = new BrokerRunner(config, true);
        var thread = new Thread(() -> {
            try {
                node.run();
            } catch (IOException e) {
                throw new java.io.UncheckedIOException(e);       // start() throws it, too, unless it has timed out
            }
        }, "minibroker-" + config.nodeId());
        thread.setDaemon(true);
        thread.start();
        try {
            return new EmbeddedBroker(node, node.ready().get(START_TIMEOUT_S, TimeUnit.SECONDS));
        } catch (ExecutionException e) {
            throw new IOException("the broker did not start: " + e.getCause().getMessage(), e.getCause());
        } catch (TimeoutException e) {
            throw new IOException("the broker did not start within " + START_TIMEOUT_S + " s", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while the broker started", e);
        }
    }

    /** Returns the port of the first listener. */
    public int port() {
        return broker.address().getPort();
    }

    /** Returns the attributes of each metric of a running broker, by its name in JMX; see OPERATIONS.md. */
    public Map<String, Map<String, Number>> metrics() {
        return node.metrics().orTimeout(START_TIMEOUT_S, TimeUnit.SECONDS).join();
    }

    /** Returns the duration of the longest turn of the event loop so far, in nanoseconds. */
    public long longestTurnNanos() {
        return broker.longestTurnNanos();
    }

    /** Ends the broker as with SIGKILL: written data stays, and nothing else is written. */
    public void kill() {
        node.kill();
    }

    /** Stops the broker cleanly. */
    @Override
    public void close() {
        node.stop();
    }
}
