package minibroker.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.stream.LongStream;
import minibroker.simulator.Simulation;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A log whose segments hold five batches")
class RollForceTest {
    private final Simulation simulation = new Simulation(1).tracing(true);
    private final LogWorld world = started(simulation);

    @Test
    @DisplayName("begins its second segment without a force on the event loop")
    void firstRoll() {
        world.appendSmall(5).pass(1_000);
        assertThat(traceOfOneTurnWith(1)).anyMatch(line -> line.contains("00005.log")).noneMatch(line -> line.contains("force"));
    }

    @Test
    @DisplayName("begins later segments without a force on the event loop, even if the worker is behind")
    void laterRolls() {
        world.appendSmall(6).pass(1_000);
        assertThat(traceOfOneTurnWith(10)).anyMatch(line -> line.contains("00015.log")).noneMatch(line -> line.contains("force"));
    }

    @Test
    @DisplayName("is a prefix of what it was if the power fails before the worker has forced anything")
    void powerLoss() {
        for (long seed = 1; seed <= 200; seed++) {
            var fragile = started(new Simulation(seed));
            fragile.call(() -> append(fragile, 21));
            var left = fragile.losePowerAndStart().offsets();
            assertThat(left).as("seed %d", seed)
                    .isEqualTo(LongStream.range(0, fragile.log().offsets().logEndOffset()).boxed().toList());
        }
    }

    private static LogWorld started(Simulation simulation) {
        return new LogWorld(simulation).with("internal.segment.bytes", "1000").start();
    }

    private List<String> traceOfOneTurnWith(int batches) {
        return world.call(() -> {
            var before = simulation.trace().lines().size();
            append(world, batches);
            return simulation.trace().lines().stream().skip(before).toList();
        });
    }

    private static Void append(LogWorld world, int batches) throws IOException {
        for (int i = 0; i < batches; i++) {
            world.log().append(LogWorld.batch(world.nowMs(), 1, 100), AppendOrigin.CLIENT, 7, world.nowMs());
        }
        return null;
    }
}
