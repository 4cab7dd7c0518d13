package minibroker.testing;

import java.util.List;
import java.util.Map;

/**
 * Brokers that fail when a test says so. Any thread may call them. {@code mini-broker/TESTING.md} is the manual.
 *
 * <p>No class of Kafka appears in this package, because the brokers have their own copy of those classes. So requests and errors
 * are named by strings.
 */
public interface TestCluster extends AutoCloseable {
    /** Returns the value for {@code bootstrap.servers}. It never changes. */
    String bootstrapServers();

    /** Returns the ids of the brokers, which begin with 1. */
    List<Integer> brokerIds();

    /** Creates a topic, and returns when clients can use it. Each broker gets a replica, unless a setting says otherwise. */
    default void createTopic(String name, int partitions) {
        createTopic(name, partitions, Map.of());
    }

    /** The same, with settings of the topic such as {@code cleanup.policy}. */
    void createTopic(String name, int partitions, Map<String, String> settings);

    /** Returns the broker that leads a partition. If that one is down or paused, this waits until another has taken over. */
    int leader(String topic, int partition);

    /** Ends a broker as SIGKILL does. Its connections are closed, and its data stays. */
    void kill(int brokerId);

    /** Stops a broker cleanly, so that it first lets others lead its partitions. */
    void stop(int brokerId);

    /**
     * Starts a broker again on its old port and data, after a clean stop if it runs. Returns when it is ready, or immediately if
     * it cannot become ready yet, because it is cut off or too few of the others run.
     */
    void restart(int brokerId);

    /** Halts a broker as SIGSTOP does, until {@link #resume}. Its connections stay open, but it answers nothing. */
    void pause(int brokerId);

    void resume(int brokerId);

    /** Lets nothing pass between two brokers until {@link #heal}. Clients still reach both. */
    void cut(int oneBrokerId, int otherBrokerId);

    /** Ends every {@link #cut}. */
    void heal();

    /** Chooses the next request of a kind for a fault, as in {@code next("Produce").loseResponse()}. */
    default NextRequests next(String kind) {
        return next(1, kind);
    }

    /**
     * Chooses the next requests of a kind for a fault. Only those of clients count, not those between brokers.
     *
     * @param kind a name from Kafka's protocol, such as Produce, Fetch, OffsetCommit or JoinGroup
     */
    NextRequests next(int count, String kind);

    /** Ends all faults: cancels the rules, heals, resumes, and starts the brokers that are down. Records stay. */
    void repair();

    /** Ends the brokers, frees their ports, and deletes their data. */
    @Override
    void close();
}
