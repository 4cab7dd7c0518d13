package brokerfromscratch.brokers.zookeeper;

import brokerfromscratch.brokers.machine.BrokerFailure;
import brokerfromscratch.brokers.machine.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One ZooKeeper server in {@code folder/zookeeper}, or three in {@code folder/zookeeper-1} to {@code folder/zookeeper-3}. */
public record ZooKeeperEnsemble(List<ZooKeeperServer> servers) implements AutoCloseable {
    public static final int USUAL_PORT = 2181;

    /**
     * Writes the settings of the servers.
     *
     * @param port for the clients of the first server; the others use the next ones. 0 chooses free ports
     */
    public static ZooKeeperEnsemble in(Path folder, int size, int port, Path jar) throws IOException {
        var free = Ports.take(3 * size).iterator();
        var servers = new ArrayList<ZooKeeperServer>();
        var ensemble = new TreeMap<String, String>();
        for (int id = 1; id <= size; id++) {
            var ownPort = port == 0 ? free.next() : port + id - 1;
            var server = new ZooKeeperServer(jar, folder.resolve(size == 1 ? "zookeeper" : "zookeeper-" + id), ownPort);
            server.requireStopped();
            if (!Ports.isFree(ownPort)) {
                throw new BrokerFailure("port " + ownPort + " cannot be used for ZooKeeper. Is another one running? Use it with "
                        + "--zookeeper-connect, or let the system choose all ports with --port 0");
            }
            servers.add(server);
            ensemble.put("server." + id, "127.0.0.1:" + free.next() + ":" + free.next());
        }
        for (int id = 1; id <= size; id++) {
            servers.get(id - 1).configure(id, size == 1 ? Map.of() : ensemble);
        }
        return new ZooKeeperEnsemble(servers);
    }

    /** Returns the number of servers with which this folder was used; 0 if it has no data of ZooKeeper. */
    public static int sizeIn(Path folder) {
        var hasThree = Stream.of(1, 2, 3).anyMatch(id -> Files.exists(folder.resolve("zookeeper-" + id)));
        if (hasThree) {
            return 3;
        }
        return Files.exists(folder.resolve("zookeeper")) ? 1 : 0;
    }

    /** Returns true if a majority of the servers has data. Otherwise the empty ones could elect a leader, and empty the rest. */
    public static boolean hasDataIn(Path folder) {
        return Stream.of("", "-1", "-2", "-3").filter(id -> Files.exists(folder.resolve("zookeeper" + id + "/data/version-2")))
                .count() > sizeIn(folder) / 2;
    }

    /** Starts all servers, and returns when each of them accepts sessions. */
    public void start() throws IOException, InterruptedException {
        for (var server : servers) {
            server.launch();
        }
        for (var server : servers) {
            server.awaitReady();
        }
    }

    /** Returns the value of {@code zookeeper.connect}. */
    public String connect() {
        return servers.stream().map(ZooKeeperServer::address).collect(Collectors.joining(","));
    }

    @Override
    public void close() {
        servers.forEach(ZooKeeperServer::kill);
    }
}
