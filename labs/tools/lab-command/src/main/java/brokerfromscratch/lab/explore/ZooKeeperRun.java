package brokerfromscratch.lab.explore;

import brokerfromscratch.brokers.Broker;
import brokerfromscratch.brokers.zookeeper.ZooKeeperEnsemble;
import brokerfromscratch.brokers.zookeeper.ZooKeeperServer;
import brokerfromscratch.lab.OperatingSystem;
import brokerfromscratch.lab.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Runs ZooKeeper before and after the brokers that use it. The reader may kill any of them. */
final class ZooKeeperRun {
    /** Ctrl-C reaches the servers, too, and perhaps before it reaches this process. */
    private static final int REPORT_DELAY_MS = 300;

    private final ClusterRun brokers;
    private final ZooKeeperEnsemble ensemble;
    private final Path jar;
    private final Terminal terminal;
    private volatile boolean isStopping;

    ZooKeeperRun(ClusterRun brokers, ZooKeeperEnsemble ensemble, Path jar) {
        this.brokers = brokers;
        this.ensemble = ensemble;
        this.jar = jar;
        this.terminal = brokers.terminal();
    }

    /** Returns when all processes have ended, because brokers that were started again by hand still need ZooKeeper. */
    int run() throws IOException, InterruptedException {
        Runtime.getRuntime().addShutdownHook(new Thread(this::stop, "ending"));
        terminal.say("Starting ZooKeeper.");
        ensemble.start();
        for (var server : ensemble.servers()) {
            terminal.tell("zookeeper", "process %d at %s, %s", server.process().pid(), server.address(), server.mode());
        }
        terminal.tell("its shell", "%s zookeeper --server %s", OperatingSystem.labCommand(), ensemble.connect());
        var ends = ensemble.servers().stream().map(server -> server.process().onExit().thenRunAsync(() -> reportEnd(server),
            CompletableFuture.delayedExecutor(REPORT_DELAY_MS, TimeUnit.MILLISECONDS))).toList();
        var exitCode = brokers.run();
        ends.forEach(CompletableFuture::join);
        return exitCode;
    }

    private synchronized void reportEnd(ZooKeeperServer server) {
        if (!isStopping) {
            terminal.tell("ended", "ZooKeeper's process %d. Start it again in another terminal with", server.process().pid());
            terminal.tell("", "java -jar %s %s", OperatingSystem.typed(brokers.repository().show(jar)),
                OperatingSystem.typed(brokers.repository().show(server.config())));
        }
    }

    private void stop() {
        isStopping = true;
        try (ensemble) {
            brokers.cluster().brokers().forEach(Broker::stopForGood);
        }
    }
}
