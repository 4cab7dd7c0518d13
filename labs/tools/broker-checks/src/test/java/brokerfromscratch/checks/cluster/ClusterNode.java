package brokerfromscratch.checks.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import minibroker.Broker;
import minibroker.BrokerConfig;
import minibroker.runtime.Clock;
import minibroker.runtime.Environment;
import minibroker.simulator.SimNode;

/** A machine of the cluster. Its processes come and go, and its disks stay. */
final class ClusterNode {
    private static final int CLIENT_PORT = 9092;
    private static final int CONTROLLER_PORT = 9093;

    final int id;
    final SimNode machine;
    private final Map<String, String> settings;
    private UnaryOperator<Environment> environment = UnaryOperator.identity();
    private Broker broker;
    private boolean ready;
    private boolean isStopping;

    /** The simulation gives the address 10.0.0.N to its N-th machine, so the brokers must be the first ones. */
    ClusterNode(int id, SimNode machine) {
        this.id = id;
        this.machine = machine;
        var host = "://10.0.0." + id + ":";
        this.settings = new TreeMap<>(Map.of(
                "node.id", Integer.toString(id),
                "controller.quorum.voters", "1@10.0.0.1:9093,2@10.0.0.2:9093,3@10.0.0.3:9093",
                "listeners", "PLAINTEXT" + host + CLIENT_PORT + ",CONTROLLER" + host + CONTROLLER_PORT,
                "controller.listener.names", "CONTROLLER",
                "offsets.topic.num.partitions", "1",
                "transaction.state.log.num.partitions", "2",
                "min.insync.replicas", "2",
                "log.dirs", "on-a-simulated-disk",
                "broker.session.timeout.ms", "3000",
                "replica.lag.time.max.ms", "5000"));
    }

    /** Changes a setting for the next start. */
    void set(String name, String value) {
        settings.put(name, value);
    }

    /** Makes this node a single broker, without a quorum. */
    void standAlone() {
        settings.keySet().removeAll(List.of("controller.quorum.voters", "controller.listener.names", "min.insync.replicas"));
        settings.put("listeners", "PLAINTEXT://10.0.0." + id + ":" + CLIENT_PORT);
    }

    /** Gives the broker another clock, from the next start on. */
    void wrapClock(UnaryOperator<Clock> around) {
        environment = env ->
                new Environment(around.apply(env.clock()), env.random(), env.storage(), env.transport(), env.worker());
    }

    void useDefaultTimeouts() {
        settings.keySet().removeAll(List.of("broker.session.timeout.ms", "replica.lag.time.max.ms"));
    }

    /** Stops the broker as SIGTERM does. That takes a moment, or some seconds without a controller. */
    void stop() {
        ready = false;
        isStopping = true;
        machine.loop().submit(() -> broker.leaveCluster(() -> machine.loop().submit(this::shutdown)));
    }

    private void shutdown() {
        try {
            broker.shutdown();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        machine.kill();
    }

    boolean isStopping() {
        return machine.isUp() && isStopping;
    }

    void bootIfDown() {
        if (!machine.isUp()) {
            isStopping = false;
            ready = false;
            machine.boot(this::start);
        }
    }

    /** With a full disk, a broker may not be able to start. Then it is started again later. */
    private void start(SimNode node) {
        try {
            broker = Broker.start(environment.apply(node.env()), List.copyOf(node.disks()), node.loop(), BrokerConfig.of(settings),
                    started -> ready = true);
        } catch (IOException e) {
            node.kill();
        }
    }

    /** Returns true if the broker runs and can answer clients. */
    boolean isReady() {
        return machine.isUp() && ready;
    }

    /** Returns the broker of the running process. */
    Broker broker() {
        return broker;
    }

    InetSocketAddress address() {
        return machine.address(CLIENT_PORT);
    }

    @Override
    public String toString() {
        return machine.name();
    }
}
