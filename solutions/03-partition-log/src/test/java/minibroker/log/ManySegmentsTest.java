package minibroker.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.stream.LongStream;
import minibroker.runtime.Pacer;
import minibroker.simulator.Simulation;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("With many segments")
class ManySegmentsTest {
    private static final int SEGMENTS = 30;

    private final Simulation simulation = new Simulation(1).tracing(true);

    @Test
    @DisplayName("each one is forced once, even if the worker is far behind")
    void forcedOnce() {
        filled(simulation);

        assertThat(simulation.trace().lines()).filteredOn(line -> line.contains("force") && line.contains(".log"))
                .hasSize(SEGMENTS - 1);
    }

    @Test
    @DisplayName("the log start moves immediately, but the event loop does not wait for their removal")
    void removal() {
        var world = filled(simulation);

        world.call(() -> {
            var before = simulation.trace().lines().size();
            world.log().raiseLogStart(SEGMENTS - 2);
            assertThat(simulation.trace().lines().stream().skip(before)).noneMatch(line -> line.contains("force"));
            return assertThat(world.log().maxTimestamp().orElseThrow().offset()).isEqualTo(SEGMENTS - 2);
        });

        world.pass(10_000);
        assertThat(world.segmentBases()).containsExactly(SEGMENTS - 2L, SEGMENTS - 1L);
    }

    @Test
    @DisplayName("a power loss during their removal leaves no gap")
    void powerLoss() {
        for (int seed = 1; seed <= 40; seed++) {
            var world = filled(new Simulation(seed)).withOtherReplicas();
            world.node().losePowerAtDiskOperation(2L * seed);
            world.call(() -> world.log().raiseLogStart(SEGMENTS - 2));
            world.pass(10_000);

            var left = world.start().offsets();

            assertThat(left).as("seed %d", seed).containsSequence(LongStream.range(left.get(0), SEGMENTS - 1).boxed().toList());
        }
    }

    @Test
    @DisplayName("a truncation ends their removal, so that new records at those offsets stay")
    void truncation() {
        var world = filled(simulation);

        world.call(() -> {
            world.log().raiseLogStart(SEGMENTS - 2);
            world.log().truncateFullyAndStartAt(0);
            return append(world.log(), 3);
        });

        world.pass(10_000);
        assertThat(world.offsets()).containsExactly(0L, 1L, 2L);
    }

    @Test
    @DisplayName("in many logs, retention lets other events run in between")
    void manyLogs() throws IOException {
        var world = new LogWorld(new Simulation(1)).with("retention.bytes", "0").boot();
        var logs = new ArrayList<PartitionLog>();
        for (int i = 0; i <= Pacer.MAX_STEPS; i++) {
            logs.add(append(world.directory().create(new TopicIdPartition(new Uuid(4, 2), i, "wide"), world.settings()), 1));
        }
        var last = logs.get(Pacer.MAX_STEPS);
        var startsOfLast = new ArrayList<Long>();
        logs.get(0).onOffsetsMoved(first -> world.node().loop().submit(() -> startsOfLast.add(last.offsets().logStartOffset())));

        world.node().loop().submit(world.directory()::startPeriodicTasks);
        world.pass(30_100);

        assertThat(startsOfLast).containsExactly(0L);
        assertThat(last.offsets().logStartOffset()).isOne();
    }

    /** Returns a log with one record in each segment. */
    private static LogWorld filled(Simulation simulation) {
        var world = new LogWorld(simulation).with("internal.segment.bytes", "1000").start();
        world.call(() -> append(world.log(), SEGMENTS));
        world.pass(20_000);
        return world;
    }

    private static PartitionLog append(PartitionLog log, int batches) throws IOException {
        for (int i = 0; i < batches; i++) {
            log.append(LogWorld.batch(1, 1, 600), AppendOrigin.CLIENT, 7, 1);
        }
        log.advanceHighWatermark(log.offsets().logEndOffset());
        return log;
    }
}
