package brokerfromscratch.testkit;

import brokerfromscratch.brokers.ApacheKafka;
import brokerfromscratch.brokers.Broker;
import brokerfromscratch.brokers.BrokerCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * One node of Apache Kafka, with id 1, that is both broker and controller. The checks run on it to prove that they are
 * right. Its jars (kafka_2.13 and all its dependencies) are not part of this project. They must be in the folder that the
 * system property {@code apache.kafka.libs} names.
 */
public final class ApacheCluster extends OneProcessCluster {
    private ApacheCluster(DataFolder folder, List<Integer> ports, Map<String, String> settings) {
        super(folder, new Broker(folder.path(), ApacheKafka.of(classPath()), withOurs(settings, ports)));
    }

    /** Formats a data folder and starts a node on it, with these settings of server.properties. */
    public static ApacheCluster start(Map<String, String> settings) {
        try {
            var cluster = new ApacheCluster(DataFolder.create(), BrokerCluster.freePorts(2), settings);
            cluster.begin();
            return cluster;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the folder with Kafka's jars as a class path. */
    public static String classPath() {
        var libs = System.getProperty("apache.kafka.libs");
        if (libs == null) {
            throw new IllegalStateException("the jars of Apache Kafka are missing: set -Dapache.kafka.libs=FOLDER");
        }
        return Path.of(libs).toAbsolutePath() + "/*";
    }

    /** @param ports for clients, and for the controller. They are in the settings of the voters, so Kafka cannot choose them */
    private static Map<String, String> withOurs(Map<String, String> settings, List<Integer> ports) {
        var all = new HashMap<>(Map.of(
                "process.roles", "broker,controller",
                "controller.quorum.voters", BROKER_ID + "@127.0.0.1:" + ports.get(1),
                "listeners", "PLAINTEXT://127.0.0.1:" + ports.get(0) + ",CONTROLLER://127.0.0.1:" + ports.get(1),
                "controller.listener.names", "CONTROLLER",
                "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT",
                "offsets.topic.replication.factor", "1",
                "transaction.state.log.replication.factor", "1",
                "transaction.state.log.min.isr", "1"));
        all.putAll(settings);
        return all;
    }
}
