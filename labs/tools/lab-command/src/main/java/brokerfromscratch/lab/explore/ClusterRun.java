package brokerfromscratch.lab.explore;

import brokerfromscratch.brokers.Broker;
import brokerfromscratch.brokers.BrokerCleanup;
import brokerfromscratch.brokers.BrokerCluster;
import brokerfromscratch.lab.OperatingSystem;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.sites.ControlPort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Runs three brokers until they are stopped. The reader may kill one of them to see that the others continue. */
record ClusterRun(Repository repository, BrokerCluster cluster, Terminal terminal) {
    /** Returns when all brokers have ended, which is an error: Ctrl-C ends this process before. */
    int run() throws IOException {
        start();
        CompletableFuture.allOf(cluster.brokers().stream().map(this::reportEnd).toArray(CompletableFuture[]::new)).join();
        return 1;
    }

    /** The same, and performs orders from another terminal. It continues if an order has stopped the last broker. */
    int run(BrokerOrders orders) throws IOException, InterruptedException {
        try (var control = new ControlPort(cluster.data())) {
            start();
            terminal.say("In another terminal, you can restart one: %s run restart 2%s", OperatingSystem.labCommand(),
                cluster.data().equals(repository.clusterData()) ? ""
                    : " --data " + OperatingSystem.typed(repository.show(cluster.data())));
            Consumer<Broker> watch = broker -> {
                var pid = broker.pid();
                broker.ended().thenAccept(exitCode -> {
                    if (!orders.hasStopped(pid)) {
                        reportEnd(broker, pid, exitCode);
                        endIfNoneRuns(control);
                    }
                });
            };
            cluster.brokers().forEach(watch);
            control.serve(text -> orders.perform(BrokerOrder.parse(text), cluster, watch));
        }
        return 1;
    }

    private void endIfNoneRuns(ControlPort control) {
        try {
            if (cluster.brokers().stream().noneMatch(Broker::isRunning)) {
                control.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void start() throws IOException {
        BrokerCleanup.stopping(cluster.brokers());
        terminal.say("Starting three brokers. Their data and logs are in %s.", repository.show(cluster.data()));
        cluster.start();
        for (int id = 1; id <= cluster.brokers().size(); id++) {
            var broker = cluster.broker(id);
            terminal.tell("broker " + id, "process %d at %s", broker.pid(), broker.bootstrapServers());
        }
        terminal.say("ready: %s", cluster.bootstrapServers());
        terminal.say("Ctrl-C stops them all. If you kill one, the others keep running.");
    }

    private CompletableFuture<Void> reportEnd(Broker broker) {
        return broker.ended().thenAccept(exitCode -> reportEnd(broker, broker.pid(), exitCode));
    }

    private void reportEnd(Broker broker, long pid, int exitCode) {
        if (broker.isStoppedForGood()) {
            return;
        }
        terminal.tell("ended", "process %d, exit code %d. Start it again in another terminal with", pid, exitCode);
        var agents = broker.agents().stream().map(agent -> OperatingSystem.typed(agent) + " ").collect(Collectors.joining());
        terminal.tell("", "java %s-jar %s %s", agents, OperatingSystem.typed(repository.show(repository.brokerJar())),
            OperatingSystem.typed(repository.show(broker.properties())));
    }
}
