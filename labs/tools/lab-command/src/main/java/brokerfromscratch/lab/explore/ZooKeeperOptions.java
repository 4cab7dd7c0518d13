package brokerfromscratch.lab.explore;

import brokerfromscratch.brokers.BrokerCluster;
import brokerfromscratch.brokers.zookeeper.ZooKeeperEnsemble;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.WrongUse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options of {@code lab run} that choose ZooKeeper. They must fit what the data folder was used with before. */
final class ZooKeeperOptions {
    private static final int USUAL_BROKER_PORT = 9092;

    private enum Kind { raft, zookeeper }

    @Option(names = "--coordination", paramLabel = "KIND",
        description = "How the brokers coordinate: raft (default), or zookeeper for three brokers that keep their metadata in "
            + "Apache ZooKeeper. ZooKeeper listens on port 2181, or on any free port if you choose another --port. The default "
            + "for --data is then target/cluster-zookeeper.")
    private Kind kind = Kind.raft;

    @Option(names = "--zookeepers", paramLabel = "N",
        description = "The number of ZooKeeper servers: 1 or 3 (default: as many as the data folder has, or 1).")
    private Integer servers;

    @Option(names = "--zookeeper-connect", paramLabel = "HOST:PORT", description = "Connect to this ZooKeeper instead of "
            + "starting one.")
    private String connect;

    boolean isZooKeeper() {
        return kind == Kind.zookeeper;
    }

    /** Checks the options, and returns the number of brokers. */
    int brokers(int wanted, boolean wasTyped) {
        if (!isZooKeeper() && (servers != null || connect != null)) {
            throw new WrongUse("--zookeepers and --zookeeper-connect need --coordination zookeeper");
        }
        if (servers != null && connect != null) {
            throw new WrongUse("--zookeepers starts servers, and --zookeeper-connect uses yours; choose one of them");
        }
        if (servers != null && servers != 1 && servers != BrokerCluster.THREE) {
            throw new WrongUse("--zookeepers must be 1 or 3, but was " + servers);
        }
        if (isZooKeeper() && wasTyped && wanted != BrokerCluster.THREE) {
            throw new WrongUse("--coordination zookeeper starts three brokers, but --brokers was " + wanted);
        }
        return isZooKeeper() ? BrokerCluster.THREE : wanted;
    }

    /** Each broker would refuse such a folder, too, but only after its server.properties was replaced. */
    static void requireNoZooKeeper(Path folder) {
        if (anyBrokerHas(folder, "metadata-in-zookeeper")) {
            throw refused(folder, "has its metadata in ZooKeeper", "Add --coordination zookeeper");
        }
    }

    /** Runs three brokers with ZooKeeper until they are stopped. */
    int run(Repository repository, Path folder, int port, Function<Path, List<String>> command)
            throws IOException, InterruptedException {
        if (anyBrokerHas(folder, "__cluster_metadata-0")) {
            throw refused(folder, "has its own metadata log, which cannot be moved to ZooKeeper", "Leave out --coordination");
        }
        var terminal = Terminal.ofThisProcess();
        if (connect != null) {
            terminal.say("The brokers will wait until ZooKeeper at %s accepts them.", connect);
            return new ClusterRun(repository, BrokerCluster.withZooKeeper(folder, port, command, connect), terminal).run();
        }
        var size = sizeFor(folder);
        var jar = repository.zooKeeperJar();
        var ensemble = ZooKeeperEnsemble.in(folder, size, port == USUAL_BROKER_PORT ? ZooKeeperEnsemble.USUAL_PORT : 0, jar);
        var cluster = BrokerCluster.withZooKeeper(folder, port, command, ensemble.connect());
        return new ZooKeeperRun(new ClusterRun(repository, cluster, terminal), ensemble, jar).run();
    }

    private int sizeFor(Path folder) {
        var before = ZooKeeperEnsemble.sizeIn(folder);
        if (!ZooKeeperEnsemble.hasDataIn(folder) && anyBrokerHas(folder, "metadata-in-zookeeper")) {
            throw refused(folder, "has its metadata in a ZooKeeper whose data is missing from this folder",
                "Put that data back, name its servers with --zookeeper-connect");
        }
        if (before != 0 && servers != null && servers != before) {
            throw refused(folder, "was started with --zookeepers " + before, "Use the same number");
        }
        return servers != null ? servers : Math.max(1, before);
    }

    private static boolean anyBrokerHas(Path folder, String name) {
        return Stream.of("", "broker-1/data", "broker-2/data", "broker-3/data")
            .anyMatch(data -> Files.exists(folder.resolve(data).resolve(name)));
    }

    private static LabException refused(Path folder, String why, String whatHelps) {
        return new LabException("the cluster in %s %s. Nothing was changed. %s, or choose another folder with --data"
            .formatted(folder, why, whatHelps));
    }
}
