package brokerfromscratch.lab.explore;

import brokerfromscratch.brokers.Broker;
import brokerfromscratch.brokers.BrokerCluster;
import brokerfromscratch.brokers.machine.Ports;
import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.LabException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Does to one broker what an operator does on its machine, in the same way on every operating system. One thread performs the
 * orders; any thread may call {@link #hasStopped}.
 */
final class BrokerOrders {
    private final Map<Path, Map<String, String>> settingsByFile = new HashMap<>();
    private final Set<Long> stoppedPids = ConcurrentHashMap.newKeySet();

    /** Returns a command that gives each broker the settings of its orders so far. */
    Function<Path, List<String>> addedTo(Function<Path, List<String>> command) {
        return OverrideOption.adding(this::settingsOf, command);
    }

    /** Returns true if this process has ended because of an order. */
    boolean hasStopped(long pid) {
        return stoppedPids.contains(pid);
    }

    /** Returns the answer for the sender. {@code started} gets a broker whose new process is ready. */
    String perform(BrokerOrder order, BrokerCluster cluster, Consumer<Broker> started) throws IOException, InterruptedException {
        var broker = cluster.broker(order.brokerId());
        var name = "broker " + order.brokerId();
        if (order.action() == BrokerOrder.Action.STOP || order.action() == BrokerOrder.Action.RESTART) {
            stoppedPids.add(broker.pid());
            broker.stop();
        }
        requireStopped(broker, name);
        return name + switch (order.action()) {
            case STOP -> " has stopped";
            case WIPE -> {
                Folders.empty(broker.data());
                yield " has an empty disk";
            }
            case START, RESTART -> {
                start(broker, order.settings());
                started.accept(broker);
                yield " is ready at " + broker.bootstrapServers();
            }
        };
    }

    /** The port shows a broker that the reader has killed and then started by hand. */
    private static void requireStopped(Broker broker, String name) {
        if (broker.isRunning()) {
            throw new LabException(name + " is running. Stop it first");
        }
        if (!Ports.isFree(broker.port())) {
            throw new LabException("another process is using port %d. If you started %s by hand, stop it there"
                .formatted(broker.port(), name));
        }
    }

    /** Keeps the new settings only if the broker starts with them, so that a plain start undoes a mistake. */
    private void start(Broker broker, Map<String, String> more) throws IOException {
        var before = settingsOf(broker.properties());
        var all = new LinkedHashMap<>(before);
        all.putAll(more);
        settingsByFile.put(broker.properties(), all);
        try {
            broker.start();
        } catch (IOException | RuntimeException e) {
            settingsByFile.put(broker.properties(), before);
            throw e;
        }
    }

    private Map<String, String> settingsOf(Path file) {
        return settingsByFile.getOrDefault(file, Map.of());
    }
}
