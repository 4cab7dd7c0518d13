package brokerfromscratch.brokers;

import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Brokers that work together, each in a separate process: one alone, or three that replicate everything.
 *
 * <pre>
 *   folder/broker-1   its files, see {@link Broker}; client port P,       controller port P + 1
 *   folder/broker-2                                  client port P + 100, controller port P + 101
 *   folder/broker-3                                  client port P + 200, controller port P + 201
 * </pre>
 */
public final class BrokerCluster {
    public static final int THREE = 3;
    private static final int BETWEEN_BROKERS = 100;

    private final List<Broker> brokers;

    private BrokerCluster(List<Broker> brokers) {
        this.brokers = brokers;
    }

    /** A broker without others. */
    public static BrokerCluster of(Broker broker) {
        return new BrokerCluster(List.of(broker));
    }

    /**
     * Three brokers that form a cluster.
     *
     * @param port    the port of the first one; 0 chooses free ports for all
     * @param command the words of the command line that starts a broker, for a file server.properties
     */
    public static BrokerCluster ofThree(Path folder, int port, Function<Path, List<String>> command) throws IOException {
        return ofThree(folder, port, command, Map.of());
    }

    /** The same. {@code more} settings are added to the server.properties of each broker. */
    public static BrokerCluster ofThree(Path folder, int port, Function<Path, List<String>> command, Map<String, String> more)
            throws IOException {
        var ports = port == 0 ? freePorts(2 * THREE) : ports(port);
        return new BrokerCluster(IntStream.range(0, THREE)
            .mapToObj(i -> new Broker(folder.resolve("broker-" + (i + 1)), command, settings(i + 1, ports, more))).toList());
    }

    /** Three brokers that use ZooKeeper in place of a quorum. They need no controller ports. */
    public static BrokerCluster withZooKeeper(Path folder, int port, Function<Path, List<String>> command, String connect)
            throws IOException {
        var ports = port == 0 ? freePorts(2 * THREE) : ports(port);
        return new BrokerCluster(IntStream.rangeClosed(1, THREE).mapToObj(id ->
                new Broker(folder.resolve("broker-" + id), command, settings(id, ports.get(2 * id - 2), connect))).toList());
    }

    /** Returns the settings of one of three brokers that use ZooKeeper. */
    public static Map<String, String> settings(int id, int port, String zooKeeperConnect) {
        return Map.of(
                "node.id", Integer.toString(id),
                "listeners", "PLAINTEXT://127.0.0.1:" + port,
                "coordination", "zookeeper",
                "zookeeper.connect", zooKeeperConnect,
                "zookeeper.session.timeout.ms", "6000",
                "default.replication.factor", "3",
                "min.insync.replicas", "2",
                "offsets.topic.replication.factor", "3");
    }

    /** The ports that three brokers use: for clients and for the quorum, broker by broker. */
    public static List<Integer> ports(int first) {
        return IntStream.range(0, THREE).map(i -> first + BETWEEN_BROKERS * i).boxed()
            .flatMap(port -> Stream.of(port, port + 1)).toList();
    }

    /** All are open at the same time, so they differ. A quorum needs to know the ports before the brokers start. */
    public static List<Integer> freePorts(int count) throws IOException {
        var probes = new ArrayList<ServerSocket>();
        try {
            for (int i = 0; i < count; i++) {
                probes.add(new ServerSocket(0));
            }
            return probes.stream().map(ServerSocket::getLocalPort).toList();
        } finally {
            for (var probe : probes) {
                probe.close();
            }
        }
    }

    /**
     * Returns the settings of one of three brokers.
     *
     * @param ports for clients and for the quorum, broker by broker
     * @param more  settings that are added, or replace these
     */
    public static Map<String, String> settings(int id, List<Integer> ports, Map<String, String> more) {
        var voters = IntStream.range(0, THREE).mapToObj(i -> (i + 1) + "@127.0.0.1:" + ports.get(2 * i + 1))
            .collect(Collectors.joining(","));
        var port = ports.get(2 * id - 2);
        var controllerPort = ports.get(2 * id - 1);
        var all = new HashMap<>(Map.of(
            "process.roles", "broker,controller",
            "node.id", Integer.toString(id),
            "controller.quorum.voters", voters,
            "listeners", "PLAINTEXT://127.0.0.1:" + port + ",CONTROLLER://127.0.0.1:" + controllerPort,
            "controller.listener.names", "CONTROLLER",
            "default.replication.factor", "3",
            "min.insync.replicas", "2",
            "offsets.topic.replication.factor", "3"));
        all.putAll(more);
        return all;
    }

    /** Starts all brokers, and returns when clients can use each of them. */
    public void start() throws IOException {
        for (var broker : brokers) {
            broker.launch();                      // a broker is ready only when it has found another one
        }
        for (var broker : brokers) {
            broker.awaitReady();
        }
    }

    /** Returns the brokers in the order of their ids, which begin with 1. */
    public List<Broker> brokers() {
        return brokers;
    }

    public Broker broker(int id) {
        return brokers.get(id - 1);
    }

    public boolean isReplicated() {
        return brokers.size() > 1;
    }

    /** Where clients find the cluster: the addresses of all brokers. */
    public String bootstrapServers() {
        return brokers.stream().map(Broker::bootstrapServers).collect(Collectors.joining(","));
    }

    /** Returns the folder for {@code lab run --data}. */
    public Path data() {
        return isReplicated() ? brokers.get(0).data().getParent().getParent() : brokers.get(0).data();
    }
}
