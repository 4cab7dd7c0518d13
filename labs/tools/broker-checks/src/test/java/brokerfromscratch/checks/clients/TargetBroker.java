package brokerfromscratch.checks.clients;

import brokerfromscratch.testkit.ApacheCluster;
import brokerfromscratch.testkit.Cluster;
import brokerfromscratch.testkit.ClusterKind;
import brokerfromscratch.testkit.ProcessCluster;
import brokerfromscratch.testkit.ThreeBrokerCluster;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The broker that the clients are tried on.
 *
 * @param cluster null for a broker that somebody else has started
 *
 * <p>A broker that you name with {@code --against} needs a {@code group.min.session.timeout.ms} of at most 3000, and a
 * {@code group.consumer.session.timeout.ms} of at most 20000. On Kafka, lower {@code group.consumer.min.session.timeout.ms} with
 * it. That broker is never killed, and the scenario {@code compacted} is skipped.
 */
record TargetBroker(String bootstrapServers, Cluster cluster) implements AutoCloseable {
    /** For the brokers that we start. With Kafka's defaults, each new group waits 3 s, and a session is at least 6 s long. */
    private static final Map<String, String> SETTINGS = Map.of("group.initial.rebalance.delay.ms", "0",
        "group.min.session.timeout.ms", "1000",
        "group.consumer.session.timeout.ms", "6000", "group.consumer.min.session.timeout.ms", "6000",
        "group.consumer.heartbeat.interval.ms", "500", "group.consumer.min.heartbeat.interval.ms", "500",
        "group.share.heartbeat.interval.ms", "500", "group.share.min.heartbeat.interval.ms", "500",
        "share.coordinator.state.topic.replication.factor", "1", "share.coordinator.state.topic.min.isr", "1");

    /** Uses the broker that {@code against} names. Otherwise, it starts Apache Kafka if its jars are named, or else ours. */
    static TargetBroker open() {
        var against = System.getProperty("against");
        if (against != null) {
            return new TargetBroker(against, null);
        }
        Cluster cluster = System.getProperty("apache.kafka.libs") == null ? ProcessCluster.start(SETTINGS)
            : ApacheCluster.start(SETTINGS);
        return new TargetBroker(cluster.bootstrapServers(), cluster);
    }

    /** Starts three brokers of the same kind, which compact often. Not for a broker that somebody else has started. */
    static Cluster startThree() {
        var settings = new HashMap<>(SETTINGS);
        settings.putAll(Map.of("log.cleaner.backoff.ms", "200", "offsets.topic.num.partitions", "1",
            "transaction.state.log.num.partitions", "1"));
        return System.getProperty("apache.kafka.libs") == null ? ClusterKind.THREE_PROCESSES.start(settings)
            : ThreeBrokerCluster.startApache(settings);
    }

    /** The folder of its partitions, if we know it. */
    Optional<Path> data() {
        return Optional.ofNullable(cluster).map(ours -> ours.dataOf(ours.onlyBroker()));
    }

    /**
     * SIGKILL, and a new start on the same port and data. Returns when it accepts connections.
     *
     * @return false if it is not ours to kill
     */
    boolean killAndRestart() {
        if (cluster == null) {
            return false;
        }
        cluster.kill(cluster.onlyBroker());
        cluster.restart(cluster.onlyBroker());
        return true;
    }

    @Override
    public void close() {
        if (cluster != null) {
            cluster.close();
        }
    }
}
