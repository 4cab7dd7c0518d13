package brokerfromscratch.testkit;

import brokerfromscratch.brokers.BrokerCluster;
import brokerfromscratch.brokers.ClusterPlan;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * One node of Apache Kafka, with id 1, that is both broker and controller. The checks run on it to prove that they are
 * right. Its jars (kafka_2.13 and all its dependencies) are not part of this project. They must be in the folder that the
 * system property {@code apache.kafka.libs} names.
 */
public final class ApacheCluster extends BrokerCluster {
    private ApacheCluster(ClusterPlan plan) {
        super(plan.start());
    }

    /** Starts one broker with these settings of server.properties. */
    public static ApacheCluster start(Map<String, String> settings) {
        return new ApacheCluster(ClusterKind.APACHE.plan().with(settings));
    }

    /** Returns the id of the process in the operating system, for measurements. */
    public long pid() {
        return broker(1).pid();
    }

    /** Returns the folder with Kafka's jars as a class path. */
    public static String classPath() {
        var libs = System.getProperty("apache.kafka.libs", "");
        if (libs.isBlank()) {
            throw new IllegalStateException("the jars of Apache Kafka are missing: set -Dapache.kafka.libs=FOLDER");
        }
        var folder = Path.of(libs).toAbsolutePath();
        if (!Files.isDirectory(folder)) {
            throw new IllegalStateException("-Dapache.kafka.libs needs the absolute path of a folder, but there is none at "
                + folder);
        }
        return folder + "/*";
    }
}
