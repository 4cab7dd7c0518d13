package brokerfromscratch.testkit;

import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;

/**
 * The kinds of brokers that a {@link Cluster} can have. A check that uses only the public protocol passes on all of them. If
 * Apache Kafka fails it, the check is wrong.
 */
public enum ClusterKind {
    /** mini-broker in a thread of this JVM. It starts in milliseconds, and a debugger shows both the test and the broker. */
    IN_JVM("mini-broker in this JVM") {
        @Override
        public Cluster start(Map<String, String> settings) {
            return InJvmCluster.start(settings);
        }
    },

    /** mini-broker's jar in a separate process, as users run it. {@link Cluster#kill} is a real SIGKILL. */
    PROCESS("mini-broker in a process of its own") {
        @Override
        public Cluster start(Map<String, String> settings) {
            return ProcessCluster.start(settings);
        }
    },

    /** Three mini-brokers in this JVM. All of them use the learner's classes, whichever is elected as the controller. */
    THREE_IN_JVM("three mini-brokers in this JVM") {
        @Override
        public Cluster start(Map<String, String> settings) {
            return ThreeBrokerCluster.startHere(settings);
        }
    },

    /** Three mini-brokers in separate processes, which replicate everything. */
    THREE_PROCESSES("three mini-brokers") {
        @Override
        public Cluster start(Map<String, String> settings) {
            return ThreeBrokerCluster.start(settings, List.of());
        }
    },

    /**
     * Three mini-brokers, of which broker 1 runs in this JVM, so that it uses the learner's classes. The two others are separate
     * processes of the finished broker.
     */
    WITH_TWO_FINISHED("mini-broker in this JVM, with two others") {
        @Override
        public Cluster start(Map<String, String> settings) {
            return ThreeBrokerCluster.start(settings, List.of(1));
        }
    },

    /** Apache Kafka in a separate process, with the jars in the folder that {@code -Dapache.kafka.libs} names. */
    APACHE("Apache Kafka in a process of its own") {
        @Override
        public Cluster start(Map<String, String> settings) {
            return ApacheCluster.start(settings);
        }
    },

    /**
     * Apache Kafka in a container. This needs a running Docker engine with the image, the option
     * {@code -Dcluster=TESTCONTAINERS}, and the module mini-broker/cluster-containers on the class path.
     */
    TESTCONTAINERS("Apache Kafka in a container") {
        @Override
        public Cluster start(Map<String, String> settings) {
            var factory = ServiceLoader.load(ClusterFactory.class).findFirst().orElseThrow(() -> new IllegalStateException(
                "a cluster in a container needs the module mini-broker/cluster-containers: mvn -pl labs/tools/broker-checks -am verify -Pcontainers"));
            return factory.start(settings);
        }
    };

    private final String description;

    ClusterKind(String description) {
        this.description = description;
    }

    /** Starts a cluster with these settings of server.properties, on free ports and with empty data folders. */
    public abstract Cluster start(Map<String, String> settings);

    @Override
    public String toString() {
        return description;
    }
}
