package minibroker.testing;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Remembers the clusters with a fixed port, so that a second one fails with the name of the first one's class. Thread-safe. */
final class FixedPorts {
    private static final int PORTS_APART = 100;
    private static final Map<Integer, Owner> OWNERS = new HashMap<>();

    private record Owner(Class<?> testClass, TestCluster cluster) {}

    private FixedPorts() {}

    /** Starts the cluster of this class, unless one of ours still has one of its ports. */
    static synchronized TestCluster start(int firstPort, int brokers, Class<?> testClass, Supplier<TestCluster> start) {
        OWNERS.values().removeIf(owner -> BrokerLoader.<Boolean>call("faults.LinkedCluster", "isClosed", owner.cluster()));
        var ports = IntStream.range(0, brokers).map(index -> firstPort + PORTS_APART * index).boxed().toList();
        ports.stream().filter(OWNERS::containsKey).findFirst().ifPresent(port -> {
            throw new IllegalStateException(("our own cluster for %s still has port %d, but %s needs another cluster, because "
                + "it has another Spring context or annotation, or doesn't share. Remove `port` from @WithCluster, or give "
                + "each cluster its own").formatted(OWNERS.get(port).testClass().getName(), port, testClass.getName()));
        });
        var owner = new Owner(testClass, start.get());
        ports.forEach(port -> OWNERS.put(port, owner));
        return owner.cluster();
    }
}
