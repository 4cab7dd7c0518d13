package minibroker.testing;

import java.lang.reflect.InvocationTargetException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Starts clusters without JUnit, or for more than one test class. What you do not close is closed when the JVM ends. */
public final class Clusters {
    /** Tests should not wait for what only a large cluster needs. */
    private static final Map<String, String> FOR_TESTS = Map.of(
        "group.initial.rebalance.delay.ms", "0",
        "offsets.topic.num.partitions", "1",
        "transaction.state.log.num.partitions", "1",
        "broker.session.timeout.ms", "3000",
        "replica.lag.time.max.ms", "5000");
    private static final List<String> CHOSEN_BY_CLUSTER = List.of("node.id", "broker.id", "log.dir", "log.dirs", "listeners",
        "advertised.listeners", "controller.quorum.voters", "controller.listener.names", "inter.broker.listener.name",
        "listener.security.protocol.map");
    private static final int HIGHEST_PORT = 65_335;                 // the third broker adds 200

    private Clusters() {}

    /** Starts one broker or three on free ports, with these settings of server.properties. */
    public static TestCluster start(int brokers, Map<String, String> settings) {
        return start(brokers, 0, settings, "");
    }

    /** The parameters are those of {@link WithCluster}. */
    static TestCluster start(int brokers, int port, Map<String, String> settings, String image) {
        check(brokers, port, settings);
        var all = new HashMap<>(FOR_TESTS);
        all.putAll(settings);
        if (image.isEmpty()) {
            return call("faults.LinkedCluster", "inThisJvm", brokers, port, all);
        }
        requireTestcontainers();
        return call("containers.ContainerClusterFactory", "linked", brokers, port, all, image);
    }

    private static void check(int brokers, int port, Map<String, String> settings) {
        if (brokers != 1 && brokers != 3) {
            throw new IllegalArgumentException("a cluster has one broker or three, not " + brokers);
        }
        if (port < 0 || port > HIGHEST_PORT) {
            throw new IllegalArgumentException("the port is 0 for a free one, or at most " + HIGHEST_PORT + ", not " + port);
        }
        CHOSEN_BY_CLUSTER.stream().filter(settings::containsKey).findFirst().ifPresent(name -> {
            throw new IllegalArgumentException("remove the setting " + name + ": the cluster chooses its ids, folders and "
                + "listeners itself. For a fixed port, use @WithCluster(port = 9092)");
        });
    }

    private static void requireTestcontainers() {
        if (Clusters.class.getResource("/org/testcontainers/kafka/KafkaContainer.class") == null) {
            throw new IllegalStateException("an image needs the test dependency org.testcontainers:testcontainers-kafka");
        }
    }

    /** Calls a static method of the cluster module, whose classes only {@link BrokerLoader} has. */
    private static TestCluster call(String className, String methodName, Object... arguments) {
        try {
            var methods = BrokerLoader.get().loadClass("brokerfromscratch.testkit." + className).getMethods();
            var method = List.of(methods).stream().filter(each -> each.getName().equals(methodName)).findFirst().orElseThrow();
            return (TestCluster) method.invoke(null, arguments);
        } catch (InvocationTargetException e) {
            throw new IllegalStateException("the cluster cannot start: " + e.getCause().getMessage(), e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("broken invariant: the jar has no " + className + "." + methodName, e);
        }
    }
}
