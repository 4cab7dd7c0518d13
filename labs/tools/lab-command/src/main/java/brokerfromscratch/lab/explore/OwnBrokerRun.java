package brokerfromscratch.lab.explore;

import brokerfromscratch.brokers.BrokerCluster;
import brokerfromscratch.brokers.ClusterPlan;
import brokerfromscratch.brokers.CompiledSources;
import brokerfromscratch.brokers.LiveNode;
import brokerfromscratch.brokers.StubTraces;
import brokerfromscratch.brokers.machine.Ports;
import brokerfromscratch.brokers.machine.Processes;
import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.OperatingSystem;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.sites.ControlPort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Runs the small broker for {@code lab run NN}, shows its output, and performs orders from another terminal. */
final class OwnBrokerRun implements LiveNode.Watcher {
    /** Ctrl-C reaches the nodes, too, and a JVM then ends with this code. */
    private static final int INTERRUPTED = 130;
    private static final int SLOW_START_SECONDS = 10;
    private static final String OLD_CODE = """
        , but it's running the old code.
        Your sources have changed. To use them, press Ctrl-C in the first terminal and run that command again.""";
    private static final String WIPED = ". It has forgotten its vote and its journal, so acknowledged records can be lost";

    private final OwnBrokerChoice choice;
    private final Path folder;
    private final Terminal terminal;
    private final Optional<CompiledSources> sources;
    private final Map<Integer, StubTraces> traces = new ConcurrentHashMap<>();      // by node
    private final Set<StubTraces.Stub> stubs = ConcurrentHashMap.newKeySet();       // those that the nodes have reached
    private ControlPort control;                    // both are set before the first node starts
    private BrokerCluster cluster;

    OwnBrokerRun(OwnBrokerChoice choice, Path folder, Terminal terminal) {
        this.choice = choice;
        this.folder = folder;
        this.terminal = terminal;
        this.sources = choice.sources();
    }

    /** Returns when the last node has ended without an order, which is an error: Ctrl-C ends this process before. */
    int run(int port, boolean beginsEmpty) throws IOException, InterruptedException {
        try (var locked = new ControlPort(folder); var nodes = plan(port).build()) {
            control = locked;
            cluster = nodes;
            Runtime.getRuntime().addShutdownHook(new Thread(cluster::close, "ending"));
            if (beginsEmpty) {
                for (var id : cluster.brokerIds()) {
                    Folders.empty(cluster.dataOf(id));
                }
            }
            start();
            control.serve(text -> perform(BrokerOrder.parse(text)));
        }
        return 1;
    }

    private ClusterPlan plan(int port) throws IOException {
        var classPath = choice.compile(folder.resolve("lab-run-program"), terminal);
        var ports = choice.nodes() > 1 ? BrokerCluster.ports(port) : port == 0 ? Ports.take(1) : List.of(port);
        return LiveNode.plan(choice.nodes(), file -> Processes.java("-cp", classPath, LiveNode.MAIN_CLASS, file.toString()), this)
            .in(folder).at(ports);
    }

    private void start() throws IOException {
        terminal.say("Starting %s. Ctrl-C stops %s.", choice.inWords(), cluster.isReplicated() ? "them" : "it");
        terminal.say("Files stay in %s; --empty deletes them.", choice.repository().show(cluster.data()));
        choice.limit().ifPresent(limit -> terminal.say("%s", limit));
        if (cluster.isReplicated()) {
            terminal.say("In another terminal, you can kill one: %s", order("stop", 2));
        }
        var reminder = CompletableFuture.runAsync(() -> terminal.say("Still waiting for the program to listen at %s. "
            + "Does it use its listeners setting?", cluster.bootstrapServers()),
            CompletableFuture.delayedExecutor(SLOW_START_SECONDS, TimeUnit.SECONDS));
        cluster.start();
        reminder.cancel(false);
        terminal.say("Clients can connect to %s", cluster.bootstrapServers());
    }

    private String perform(BrokerOrder order) throws IOException {
        var id = order.brokerId();
        if (!cluster.brokerIds().contains(id)) {
            throw new LabException("there is no broker " + id + ", only broker 1");
        }
        if (!order.settings().isEmpty()) {
            throw new LabException("--override is for the large broker");
        }
        if (order.action() == BrokerOrder.Action.STOP || order.action() == BrokerOrder.Action.RESTART) {
            cluster.kill(id);
        }
        if (cluster.node(id).isRunning()) {
            throw new LabException("broker " + id + " is running. Stop it first");
        }
        return "broker " + id + switch (order.action()) {
            case STOP -> " has stopped";
            case WIPE -> {
                Folders.empty(cluster.dataOf(id));
                yield " has an empty disk" + (cluster.isReplicated() ? WIPED : "");
            }
            case START, RESTART -> {
                RunCommand.requireFreePort(cluster.node(id).port());
                cluster.start(List.of(id));
                yield " is ready at 127.0.0.1:" + cluster.node(id).port()
                    + (sources.filter(CompiledSources::haveChanged).isPresent() ? OLD_CODE : "");
            }
        };
    }

    @Override
    public void printed(int id, String line) {
        if (!traces.computeIfAbsent(id, first -> new StubTraces(this::sayOnce)).takes(line)) {
            terminal.say("%s", cluster.isReplicated() ? "[" + id + "] " + line : line);
        }
    }

    private void sayOnce(StubTraces.Stub stub) {
        if (stubs.add(stub)) {
            terminal.say("%s", stub.inWords(choice.typed("run")));
        }
    }

    @Override
    public void ended(int id, int exitCode) {
        var othersRun = cluster.brokerIds().stream().anyMatch(other -> cluster.node(other).isRunning());
        if (exitCode == INTERRUPTED) {
            return;
        } else if (othersRun) {
            sayExit(id, exitCode, ". To start it again: " + order("start", id));
            return;
        }
        sayExit(id, exitCode, ", but a broker should keep running until you stop it.");
        try {
            control.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** After a stub, the line about it is all the advice that the learner needs. */
    private void sayExit(int id, int exitCode, String advice) {
        terminal.say("Broker %d exited with code %d%s", id, exitCode, stubs.isEmpty() ? advice : ".");
    }

    private String order(String action, int id) {
        return "%s run %s %d%s".formatted(OperatingSystem.labCommand(), action, id,
            folder.equals(choice.usualFolder()) ? "" : " --data " + OperatingSystem.typed(choice.repository().show(folder)));
    }
}
