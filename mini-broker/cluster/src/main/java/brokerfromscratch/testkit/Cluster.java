package brokerfromscratch.testkit;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The brokers of one test. Clients connect to {@link #bootstrapServers}, and the test can stop, kill and restart brokers.
 *
 * <p>{@link #close} removes everything that was started here: threads, processes and data. A broker keeps its port and its
 * data between {@link #kill} or {@link #stop} and {@link #restart}. Not thread-safe.
 */
public interface Cluster extends AutoCloseable {
    /** Returns the addresses for clients: {@code 127.0.0.1:PORT} of every broker, separated by commas. */
    String bootstrapServers();

    /** Returns the ids of the brokers in ascending order. */
    List<Integer> brokerIds();

    /** Returns the folder in which a broker stores its partitions ({@code log.dirs}). */
    Path dataOf(int brokerId);

    /** Ends a broker without a clean stop, as with SIGKILL. Its connections are closed. Returns when it has ended. */
    void kill(int brokerId);

    /** Stops a broker cleanly, so that it completes its files first. Returns when it has ended. */
    void stop(int brokerId);

    /** Starts a broker again on the same data and port, after a clean stop if it is still running. Returns when it is ready. */
    void restart(int brokerId);

    /**
     * Returns how long a clean stop and a {@link #restart} may take if no log needs recovery. Most of it is the start of a
     * JVM.
     */
    default Duration longestCleanRestart() {
        return Duration.ofSeconds(10);
    }

    /** Stops all traffic between two brokers until {@link #heal}. Clients still reach both. */
    default void cut(int oneBrokerId, int otherBrokerId) {
        throw new UnsupportedOperationException("this cluster's network cannot be cut");
    }

    /** Ends every {@link #cut}. */
    default void heal() {}

    /** Returns the attributes of each metric of a broker in this JVM, by its name in JMX; none while the broker does not run. */
    default Map<String, Map<String, Number>> metrics(int brokerId) {
        return Map.of();
    }

    /** Returns the last lines of the brokers' output, for the report of a failed test. */
    default String lastWords() {
        return "";
    }

    /** Returns the id of the broker, in a cluster that has only one. */
    default int onlyBroker() {
        var ids = brokerIds();
        if (ids.size() != 1) {
            throw new IllegalStateException("name a broker, because this cluster has several: " + ids);
        }
        return ids.get(0);
    }

    @Override
    void close();
}
