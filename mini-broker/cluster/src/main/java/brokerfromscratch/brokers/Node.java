package brokerfromscratch.brokers;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

/**
 * One broker of a cluster, through all of its starts: a thread ({@link ThreadNode}), a process ({@code Broker}), a container,
 * or a learner's program. One thread at a time may start, pause and end it. Any thread may ask whether and where it runs.
 */
public interface Node {
    /** Creates the nodes of a {@code ClusterPlan}, without starting them. */
    interface Kind {
        /**
         * @param folder   for all files of this node; it does not exist yet
         * @param settings returns the settings for a start, given the node's {@link Node#port()} so far
         */
        Node create(int id, Path folder, IntFunction<NodeSettings> settings);
    }

    /** Starts the node, and returns immediately, because no node of a cluster is ready before the others run. */
    void launch() throws IOException;

    /** Returns when clients can use the node. */
    void awaitReady() throws IOException;

    boolean isRunning();

    /** Returns true if the node runs in this JVM, and an exception has ended its latest start. */
    default boolean hasFailed() {
        return false;
    }

    /** Returns the port of 127.0.0.1 at which it listens for clients, or last did. It can be 0 until the node is ready. */
    int port();

    /** Returns its {@code log.dirs}. */
    Path data();

    /** Ends it as SIGKILL does, and waits for that. Has no effect if it does not run. */
    void kill() throws InterruptedException;

    /** Stops it cleanly, and waits for that. Has no effect if it does not run. */
    void stop() throws IOException, InterruptedException;

    /** Halts it as SIGSTOP does, until {@link #resume}. */
    void pause() throws IOException;

    void resume();

    /** Ends it for good, and releases what it has outside of its folder. */
    default void remove() throws InterruptedException {
        kill();
    }

    /** Returns the last lines of its output, unless this JVM has printed them already. */
    default List<String> lastWords(int most) throws IOException {
        return List.of();
    }

    /** Returns the attributes of each metric by its name in JMX, if the node runs in this JVM. */
    default Map<String, Map<String, Number>> metrics() {
        return Map.of();
    }

    /** Returns how long a clean stop and the next start may take if no log needs recovery. */
    default Duration longestCleanRestart() {
        return Duration.ofSeconds(10);
    }
}
