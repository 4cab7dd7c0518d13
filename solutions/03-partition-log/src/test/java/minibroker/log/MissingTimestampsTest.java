package minibroker.log;

import static minibroker.log.LogWorld.batch;
import static org.assertj.core.api.Assertions.assertThat;

import minibroker.simulator.Simulation;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A segment without timestamps")
class MissingTimestampsTest {
    private final LogWorld world = new LogWorld(new Simulation(1))
            .with("internal.segment.bytes", "1000", "retention.ms", "10000").start();

    @Test
    @DisplayName("is as old as its file, even after a restart, and holds back no later segment")
    void expires() {
        world.append(batch(-1, 1, 600));
        world.append(batch(world.nowMs(), 1, 600));
        world.append(batch(-1, 1, 600));
        world.pass(6_000);
        world.append(batch(-1, 1, 600));
        assertThat(startAfterCheck()).isZero();

        world.restart().pass(4_001);
        assertThat(startAfterCheck()).isEqualTo(3);

        world.pass(6_000);
        assertThat(startAfterCheck()).isEqualTo(4);
    }

    @Test
    @DisplayName("stays while its records are not committed")
    void uncommitted() {
        world.append(batch(-1, 1, 600));
        world.append(batch(-1, 1, 600));
        world.pass(10_001);

        world.call(() -> world.log().applyRetention(world.nowMs()));

        assertThat(world.offsets()).containsExactly(0L, 1L);
    }

    private long startAfterCheck() {
        world.commit().call(() -> world.log().applyRetention(world.nowMs()));
        return world.log().offsets().logStartOffset();
    }
}
