package brokerfromscratch.checks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.testkit.replication.ReplicatedPartition;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import minibroker.simulator.SeededRuns;
import minibroker.simulator.Simulation;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Records of the buoy replace each other. Each ship has only one, so compaction cannot hide that a replica differs. */
@DisplayName("The replicas of a compacted partition")
@Tag("long")
class CompactedReplicasCheck {
    private static final List<Integer> BROKERS = List.of(1, 2, 3);
    private static final int SEGMENT_BYTES = 400;
    private static final int SEEDS = 30;
    private static final int EVENTS = 60;

    private Simulation simulation;
    private ReplicatedPartition partition;
    private int sent;

    @Test
    @DisplayName("become equal if the leader has compacted the beginning of its epoch, and was restarted")
    void afterARestart() {
        divergeAndCompact();
        partition.machine(2).kill();
        partition.restartIfDown(2);
        assertAllAreEqual();
    }

    @Test
    @DisplayName("become equal if the leader has lost its snapshots of the epochs, too")
    void withoutSnapshots() throws IOException {
        divergeAndCompact();
        partition.machine(2).kill();
        var disk = partition.machine(2).disk();
        disk.plugIn();
        for (var name : disk.list("readings-0")) {
            if (name.endsWith(".epochs")) {
                disk.delete("readings-0/" + name);
            }
        }
        partition.restartIfDown(2);
        assertAllAreEqual();
    }

    @Test
    @DisplayName("become equal if the leader has only copied the compacted log")
    void afterACopy() {
        divergeAndCompact();
        partition.restartIfDown(3);
        assertThat(simulation.runUntil(() -> partition.state().isr().contains(3), 60_000)).as("reaches the end").isTrue();
        partition.kill(2);
        assertAllAreEqual();
    }

    @Test
    @DisplayName("lose no last value and become equal, whatever crashes while they compact")
    void underCrashes() {
        SeededRuns.of("labs/tools/broker-checks", getClass()).check(SEEDS, run -> {
            begin(run.simulation());
            for (int i = 0; i < EVENTS; i++) {
                anything(run.random());
                simulation.runFor(run.random().nextInt(run.random().nextInt(8) == 0 ? 9_000 : 300));
            }
            BROKERS.forEach(id -> partition.machine(id).killAtDiskOperation(Long.MAX_VALUE));
            assertAllAreEqual();
        });
    }

    private void begin(Simulation newSimulation) {
        simulation = newSimulation;
        partition = ReplicatedPartition.compacted(simulation, SEGMENT_BYTES);
        simulation.runFor(1_000);
    }

    /** Brokers 1 and 3 are down. Only broker 1 has a ship at offset 1, where the log of broker 2 has a gap. */
    private void divergeAndCompact() {
        begin(new Simulation(1));
        send("ship", 1);
        simulation.runFor(1_000);
        partition.kill(3);
        partition.cut(1);
        send("ship", 1);
        simulation.runFor(1_000);
        partition.kill(1);
        simulation.runFor(1_000);
        send("buoy", 20);
        simulation.runFor(3_000);
        assertThat(partition.records(2)).containsKey(0L).doesNotContainKeys(1L, 2L);
    }

    private void anything(SplittableRandom random) {
        var id = 1 + random.nextInt(BROKERS.size());
        switch (random.nextInt(12)) {
            case 0 -> partition.killIfAnotherCanLead(id);
            case 1 -> crashSoon(id, random);
            case 2, 3 -> partition.restartIfDown(id);
            case 4 -> partition.elect(id);
            case 5 -> partition.cut(id);
            case 6 -> partition.rejoin(id);
            case 7, 8 -> send("ship", 1);
            default -> send("buoy", 1 + random.nextInt(12));
        }
    }

    /** The power fails only if another broker can lead, because records are acknowledged before they are on disk. */
    private void crashSoon(int id, SplittableRandom random) {
        var machine = partition.machine(id);
        Runnable crash = random.nextBoolean() ? machine::kill : machine::losePower;
        if (machine.isUp()) {
            machine.disk().crashAt(1 + random.nextInt(60), () -> {
                if (partition.state().isr().stream().anyMatch(other -> other != id && partition.isRunning(other))) {
                    crash.run();
                    partition.kill(id);
                } else {
                    machine.kill();
                }
            });
        }
    }

    private void send(String kind, int count) {
        for (int i = 0; i < count && partition.isRunning(partition.state().leader()); i++) {
            var value = kind + " " + ++sent;
            partition.send(kind.equals("ship") ? value : kind, value);
        }
    }

    private void assertAllAreEqual() {
        simulation.runFor(1_000);
        assertThat(partition.settle()).as("all replicas are in sync").isTrue();
        simulation.runFor(1_000);
        var expected = lastValues(partition.state().leader());
        for (var id : BROKERS) {
            assertThat(lastValues(id)).as("the last values on broker %d", id).isEqualTo(expected);
            assertThat(partition.lostBy(id)).as("lost by broker %d", id).noneMatch(value -> value.startsWith("ship"));
            assertNoEmptyBatch(id);
        }
    }

    /** Returns the offset of each ship, and that of the buoy's last record. */
    private TreeMap<String, Long> lastValues(int id) {
        var last = new TreeMap<String, Long>();
        partition.records(id).forEach((offset, value) -> last.put(value.startsWith("ship") ? value : "buoy", offset));
        return last;
    }

    private void assertNoEmptyBatch(int id) {
        try {
            partition.log(id).forEachHeader(0, (batch, position) -> assertThat(batch.recordCount())
                    .as("records of the batch at %d on broker %d", batch.baseOffset(), id).isPositive());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
