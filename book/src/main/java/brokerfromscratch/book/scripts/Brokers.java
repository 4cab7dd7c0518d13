package brokerfromscratch.book.scripts;

import brokerfromscratch.recording.Logs;
import brokerfromscratch.recording.Logs.Entry;
import brokerfromscratch.recording.Logs.Node;
import brokerfromscratch.recording.Logs.Promised;
import brokerfromscratch.recording.Logs.Role;
import brokerfromscratch.recording.Scene;
import brokerfromscratch.recording.Stage;
import brokerfromscratch.testkit.replication.ReplicatedPartition;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import minibroker.log.LogReader;
import minibroker.simulator.Simulation;

/** The three simulated brokers of labs 13 and 14, with the finished classes. Time passes while a step waits. */
final class Brokers implements Stage {
    private static final int START_MS = 1_000;
    private static final int LONGEST_STEP_MS = 10_000;

    private final Simulation simulation;
    private final ReplicatedPartition partition;
    private final Map<Integer, Node> lastSeen = new TreeMap<>();         // a killed broker cannot be asked for its log
    private final Map<String, Entry> written = new TreeMap<>();          // by value, also those that are gone
    private final Set<Integer> cutOff = new HashSet<>();
    private int stepStart;                                               // a line of the trace

    Brokers(long seed, Function<Simulation, ReplicatedPartition> rule) {
        simulation = new Simulation(seed);
        partition = rule.apply(simulation);
        simulation.runFor(START_MS);
        simulation.tracing(true);
    }

    void send(String reading) {
        partition.send(reading);
    }

    void cut(int id) {
        partition.cut(id);
        cutOff.add(id);
    }

    void kill(int id) {
        partition.kill(id);
        cutOff.remove(id);
    }

    void restart(int id) {
        partition.rejoin(id);
        partition.restartIfDown(id);
    }

    void pass(long ms) {
        simulation.runFor(ms);
    }

    @Override
    public Scene next(Predicate<Scene> isWanted) {
        simulation.runUntil(() -> isWanted.test(scene()), LONGEST_STEP_MS);
        var scene = scene();
        stepStart = simulation.trace().lines().size();
        return scene;
    }

    private Logs scene() {
        List.of(1, 2, 3).forEach(id -> lastSeen.put(id, node(id)));
        var nodes = List.copyOf(lastSeen.values());
        nodes.forEach(node -> node.log().forEach(entry -> written.put(entry.value(), entry)));
        var messages = Fetches.lastOfEachPair(simulation.trace(), stepStart).stream()
            .filter(message -> isReachable(message.from()) && isReachable(message.to())).toList();
        var acknowledged = partition.acknowledged().keySet().stream().map(written::get)
            .map(entry -> new Promised(entry, isLost(entry))).toList();
        return new Logs("broker", nodes, messages, "acknowledged", acknowledged);
    }

    private boolean isReachable(int id) {
        return partition.isRunning(id) && !cutOff.contains(id);
    }

    private boolean isLost(Entry entry) {
        var leader = partition.state().leader();
        return leads(leader) && !lastSeen.get(leader).log().contains(entry);
    }

    /** A broker learns of its election a few milliseconds later. */
    private boolean leads(int id) {
        return partition.isFollowing(id, id);
    }

    private Node node(int id) {
        if (!partition.isRunning(id)) {
            return new Node(id, Role.KILLED, 0, false, lastSeen.get(id).log(), lastSeen.get(id).highWatermark());
        }
        var state = partition.state();
        var role = leads(id) ? Role.LEADER : state.isr().contains(id) ? Role.FOLLOWER : Role.OUT_OF_SYNC;
        return new Node(id, role, state.leaderEpoch(), cutOff.contains(id), entries(id), (int) partition.highWatermark(id));
    }

    private List<Entry> entries(int id) {
        var log = partition.log(id);
        var entries = new ArrayList<Entry>();
        var reader = new LogReader(log, 0, log.offsets().logEndOffset());
        try {
            while (reader.read(1 << 20, (header, batch) -> batch.forEach(record -> entries.add(new Entry((int) record.offset(),
                    StandardCharsets.UTF_8.decode(record.value()).toString(), header.partitionLeaderEpoch()))))) {
                // reads on
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return entries;
    }
}
