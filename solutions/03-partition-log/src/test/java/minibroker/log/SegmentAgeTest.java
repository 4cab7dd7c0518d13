package minibroker.log;

import static minibroker.log.LogWorld.batch;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import minibroker.simulator.Simulation;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The active segment of a quiet log")
class SegmentAgeTest {
    private final LogWorld world = new LogWorld(new Simulation(1)).with("segment.ms", "10000", "retention.ms", "-1");

    @ParameterizedTest
    @CsvSource({"delete, segment.ms", "compact, max.compaction.lag.ms"})
    @DisplayName("is closed in time, and no earlier, however often the broker restarts")
    void restarts(String policy, String setting) {
        world.with("cleanup.policy", policy, setting, "10000").start().appendSmall(1).pass(4_000);
        world.restart().pass(4_000);
        assertThat(segmentsAfterCheck()).containsExactly(0L);

        world.killAndStart().pass(2_001);

        assertThat(segmentsAfterCheck()).containsExactly(0L, 1L);
    }

    @Test
    @DisplayName("keeps its age when it is truncated")
    void truncation() {
        world.start().appendSmall(2).pass(8_000);
        world.call(() -> {
            world.log().truncateTo(1);
            return null;
        });
        world.pass(2_001);

        assertThat(segmentsAfterCheck()).containsExactly(0L, 1L);
    }

    @Test
    @DisplayName("keeps its age if only a later batch has a timestamp")
    void laterTimestamp() {
        world.start().append(batch(-1, 1, 10));
        world.appendSmall(1).pass(10_001);
        world.restart();

        assertThat(segmentsAfterCheck()).containsExactly(0L, 2L);
    }

    @ParameterizedTest
    @CsvSource({"1000, 2", "-1, 1"})
    @DisplayName("is not closed for each batch if the timestamps are old or missing")
    void oddTimestamps(long timestampMs, int segments) {
        world.start().append(batch(timestampMs, 1, 10));
        world.restart();
        for (int i = 0; i < 5; i++) {
            segmentsAfterCheck();
            world.append(batch(timestampMs, 1, 10));
            world.pass(1_000);
        }

        assertThat(segmentsAfterCheck()).hasSize(segments);
        assertThat(world.offsets()).hasSize(6);
    }

    @Test
    @DisplayName("ages from the start if its timestamps are in the future")
    void futureTimestamp() {
        world.start().append(batch(world.nowMs() + 3_000_000, 1, 10));
        world.restart().pass(10_001);

        assertThat(segmentsAfterCheck()).containsExactly(0L, 1L);
    }

    private List<Long> segmentsAfterCheck() {
        world.commit().call(() -> world.log().applyRetention(world.nowMs()));
        return world.segmentBases();
    }
}
