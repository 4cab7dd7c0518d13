package minibroker;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A broker in a thread of your own JVM, for fast tests. Any thread may call it.
 *
 * <p>It needs the release of kafka-clients that it was built with. With another one, use the dependency {@code mini-broker-junit}
 * (TESTING.md).
 */
public final class EmbeddedBroker implements AutoCloseable {
    private static final long START_TIMEOUT_S = 30;

    private final BrokerRunner node;

    private EmbeddedBroker(BrokerRunner node) {
        this.node = node;
    }

    /**
     * Starts a broker and returns when it can answer clients.
     *
     * @throws IOException if it cannot start, for example because the port is in use or another broker uses the directory
     */
    public static EmbeddedBroker start(BrokerConfig config) throws IOException {
        var broker = launch(config);
        broker.awaitReady();
        return broker;
    }

    /** Starts a broker and returns immediately. This is for a cluster, where no broker is ready before the others run. */
    public static EmbeddedBroker launch(BrokerConfig config) throws IOException {
        var node = new BrokerRunner(config, true);
        var thread = new Thread(() -> {
            try {
                node.run();
            } catch (IOException e) {
                throw new java.io.UncheckedIOException(e);       // awaitReady() throws it, too, unless it has timed out
            }
        }, "minibroker-" + config.nodeId());
        thread.setDaemon(true);
        thread.setContextClassLoader(EmbeddedBroker.class.getClassLoader());        // Kafka's code finds classes by name with it
        thread.start();
        return new EmbeddedBroker(node);
    }

    /**
     * Returns when the broker can answer clients.
     *
     * @throws IOException if it cannot start
     */
    public void awaitReady() throws IOException {
        try {
            node.ready().get(START_TIMEOUT_S, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new IOException("the broker did not start: " + e.getCause().getMessage(), e.getCause());
        } catch (TimeoutException e) {
            throw new IOException("the broker did not start within " + START_TIMEOUT_S + " s", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while the broker started", e);
        }
    }

    /** Returns true once the broker was killed or closed, or an exception has stopped it. */
    public boolean hasEnded() {
        return node.hasEnded();
    }

    /** Returns the port of the first listener, or 0 if the broker has not become ready. */
    public int port() {
        return node.ready().thenApply(broker -> broker.address().getPort()).exceptionally(failure -> 0).getNow(0);
    }

    /** Returns the attributes of each metric of a running broker, by its name in JMX; see OPERATIONS.md. */
    public Map<String, Map<String, Number>> metrics() {
        return node.metrics().orTimeout(START_TIMEOUT_S, TimeUnit.SECONDS).join();
    }

    /** Returns the duration of the longest turn of the event loop so far, in nanoseconds. */
    public long longestTurnNanos() {
        return node.ready().join().longestTurnNanos();
    }

    /** Halts the broker as SIGSTOP does, until {@link #resume}. Its connections stay open, but it reads nothing from them. */
    public void pause() {
        node.pause();
    }

    public void resume() {
        node.resume();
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
