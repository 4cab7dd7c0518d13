package minibroker.testing;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Brokers that fail when a test says so. Any thread may call them. {@code mini-broker/TESTING.md} is the manual.
 *
 * <p>No class of Kafka appears in this package, because the brokers have their own copy of those classes. So requests and errors
 * are named by strings.
 *
 * <p>Only this project implements it. A release may add methods.
 */
public interface TestCluster extends AutoCloseable {
    /** How long a method waits, unless it is given a timeout. */
    Duration TIMEOUT = Duration.ofSeconds(30);

    /** Returns the value for {@code bootstrap.servers}. It never changes. */
    String bootstrapServers();

    /** Returns the ids of the brokers, which begin with 1. */
    List<Integer> brokerIds();

    // ---- settings for clients; each call returns a new map, which you may change ----

    /** Returns what each of Kafka's clients needs: the address, and TLS and the first user's login if the cluster has them. */
    Map<String, Object> clientSettings();

    /** The same with the current password of this user. */
    Map<String, Object> clientSettings(String user);

    /** Returns {@link #clientSettings()} for a producer of strings. */
    default Map<String, Object> producerSettings() {
        var settings = clientSettings();
        settings.put("key.serializer", "org.apache.kafka.common.serialization.StringSerializer");
        settings.put("value.serializer", "org.apache.kafka.common.serialization.StringSerializer");
        return settings;
    }

    /** Returns {@link #clientSettings()} for a consumer of strings. A new group begins with the first record. */
    default Map<String, Object> consumerSettings(String group) {
        var settings = clientSettings();
        settings.put("key.deserializer", "org.apache.kafka.common.serialization.StringDeserializer");
        settings.put("value.deserializer", "org.apache.kafka.common.serialization.StringDeserializer");
        settings.put("group.id", group);
        settings.put("auto.offset.reset", "earliest");
        return settings;
    }

    /**
     * Returns {@link #clientSettings()} for Kafka Streams, with a state folder that begins and ends with this cluster.
     * To wait for an aggregation or for offsets, add a short {@code commit.interval.ms}; the default is as long as our waits.
     */
    Map<String, Object> streamsSettings(String applicationId);

    /** Returns the settings for an admin client. If there are logins, it is the user {@code admin}, who may do everything. */
    Map<String, Object> adminSettings();

    /** Returns the PEM file with the certificate that clients must trust, if the cluster has TLS. */
    Path authority();

    // ---- topics and groups; no rule sees these requests ----

    /** Creates a topic, and returns when clients can use it. Each broker gets a replica, unless a setting says otherwise. */
    default void createTopic(String name, int partitions) {
        createTopic(name, partitions, Map.of());
    }

    /** The same, with settings of the topic such as {@code cleanup.policy}. */
    void createTopic(String name, int partitions, Map<String, String> settings);

    /** Returns the broker that leads a partition. If that one is down, paused or cut off, this waits for the next. */
    int leader(String topic, int partition);

    /** Lets this broker lead a partition, and returns when it does. If it has no replica, it takes the place of another. */
    void moveLeader(String topic, int partition, int brokerId);

    /** Returns the broker that coordinates a group. If that one is down, paused or cut off, this waits for the next. */
    int coordinator(String group);

    /**
     * Waits until a topic has at least {@code count} records. Those of open and aborted transactions do not count.
     *
     * @return the values of all its records as UTF-8, partition by partition; null for a tombstone
     * @throws AssertionError after 30 seconds, with the records that are there
     */
    default List<String> awaitRecords(String topic, int count) {
        return awaitRecords(topic, count, TIMEOUT);
    }

    /** The same with another timeout. */
    List<String> awaitRecords(String topic, int count, Duration timeout);

    /** Does what {@link #awaitRecords} does, but with complete records, and only with those since {@link #beginTest}. */
    default List<StoredRecord> awaitNewRecords(String topic, int count) {
        return awaitNewRecords(topic, count, TIMEOUT);
    }

    /** The same with another timeout. */
    List<StoredRecord> awaitNewRecords(String topic, int count, Duration timeout);

    /** Lets {@link #awaitNewRecords} ignore all records so far. {@code WithCluster} calls this before each test. */
    void beginTest();

    /**
     * Ends all faults, as {@link #repair} does. Call it after each test if you have no {@code WithCluster}.
     *
     * @throws AssertionError if a rule has never matched, and is neither cancelled nor {@link Fault#optional optional}
     */
    void endTest();

    /**
     * Waits until a group has committed all records of the topics that it is assigned, or has offsets for. A share group must
     * have finished them. Records of open and aborted transactions do not count, but those after an open transaction do.
     *
     * @throws AssertionError after 30 seconds, with the lag of each partition
     */
    default void awaitNoLag(String group) {
        awaitNoLag(group, TIMEOUT);
    }

    /** The same with another timeout. */
    void awaitNoLag(String group, Duration timeout);

    // ---- logins ----

    /** Adds an ACL for good, such as {@code "shop READ,WRITE topic orders"}. Returns when all brokers know it. */
    void allow(String acl);

    /** Refuses what such an ACL names until {@link #repair}, even if another one allows it. */
    void deny(String acl);

    /** Changes a password until {@link #repair}. The brokers restart one by one, so each client has to log in again. */
    void changePassword(String user, String password);

    // ---- faults ----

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

    /**
     * Ends all faults, also denials and changed passwords, and starts the brokers that are down. Records stay. A rule that has
     * never matched still fails its test.
     */
    void repair();

    /**
     * Ends the brokers, frees their ports, and deletes their data.
     *
     * @throws AssertionError afterwards, if a rule has never matched, and {@link #endTest} hasn't reported it
     */
    @Override
    void close();
}
