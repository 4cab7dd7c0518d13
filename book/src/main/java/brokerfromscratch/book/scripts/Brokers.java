package brokerfromscratch.book.scripts;

import brokerfromscratch.recording.Logs;
import brokerfromscratch.recording.Logs.Actor;
import brokerfromscratch.recording.Scene;
import brokerfromscratch.recording.Stage;
import brokerfromscratch.testkit.replication.PartitionScenes;
import brokerfromscratch.testkit.replication.ReplicatedPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import minibroker.simulator.Simulation;

/** The three simulated brokers of labs 13 and 14, with the finished classes. Time passes while a step waits. */
final class Brokers implements Stage {
    private static final int START_MS = 1_000;
    private static final int LONGEST_STEP_MS = 10_000;

    private final Simulation simulation;
    private final ReplicatedPartition partition;
    private final PartitionScenes scenes;
    private final List<String> sent = new ArrayList<>();
    private boolean showsActors;

    Brokers(long seed, Function<Simulation, ReplicatedPartition> rule) {
        simulation = new Simulation(seed);
        partition = rule.apply(simulation);
        simulation.runFor(START_MS);
        scenes = new PartitionScenes(simulation, partition);
    }

    /** Lets the pictures show the producer and the controller, too. */
    Brokers withActors() {
        showsActors = true;
        return this;
    }

    void send(String reading) {
        sent.add(reading);
        partition.send(reading);
    }

    void cut(int id) {
        partition.cut(id);
    }

    void kill(int id) {
        partition.kill(id);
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
        simulation.runUntil(() -> isWanted.test(now()), LONGEST_STEP_MS);
        var scene = now();
        scenes.beginStep();
        return scene;
    }

    private Logs now() {
        if (!showsActors) {
            return scenes.now();
        }
        var unanswered = sent.stream().filter(reading -> !partition.acknowledged().containsKey(reading)).toList();
        var state = partition.state();
        return scenes.now().with(
            new Actor(Actor.PRODUCER, "has sent " + listed(sent), "waits for " + listed(unanswered)),
            new Actor("controller", "leader: " + state.leader(), "in sync: " + listed(state.isr())));
    }

    private static String listed(List<?> items) {
        return items.isEmpty() ? "nothing" : items.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
}
