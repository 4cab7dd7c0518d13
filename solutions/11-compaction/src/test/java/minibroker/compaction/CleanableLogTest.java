package minibroker.compaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import minibroker.log.AppendOrigin;
import minibroker.record.BatchBuilder;
import minibroker.segment.Segment;
import minibroker.simulator.Simulation;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("What may be compacted of a log")
class CleanableLogTest {
    private final CompactionWorld world = new CompactionWorld(new Simulation(1)).with("internal.segment.bytes", "300");

    @Test
    @DisplayName("are closed segments that are committed and safe on disk")
    void closedCommittedAndForced() {
        var log = started();
        append(10);
        world.pass(100);
        assertThat(bases(log)).as("nothing is committed").isEmpty();
        world.log.advanceHighWatermark(5);
        assertThat(bases(log)).as("three records fit into a segment").containsExactly(0L);
        world.call(() -> {
            append(10, world.nowMs());
            world.log.advanceHighWatermark(20);
            assertThat(bases(log)).as("the worker has not forced the newest ones yet").hasSizeLessThan(5);
            return null;
        });
        world.pass(100);
        assertThat(bases(log)).containsExactly(0L, 3L, 6L, 9L, 12L, 15L);
    }

    @Test
    @DisplayName("are no segments with records that are younger than min.compaction.lag.ms")
    void minCompactionLag() {
        var log = started("min.compaction.lag.ms", "1000");
        append(6);
        world.pass(900);
        append(6);
        world.commit();
        world.pass(200);
        assertThat(bases(log)).containsExactly(0L, 3L);
    }

    @Test
    @DisplayName("is urgent when enough of it is dirty, or old")
    void urgency() {
        var log = started("min.cleanable.dirty.ratio", "0.5", "max.compaction.lag.ms", "1000");
        append(13);
        world.commit();
        world.pass(100);
        assertThat(log.urgency(world.nowMs())).as("all is dirty").isEqualTo(1);
        log.compactedUpTo(9, 0);
        assertThat(log.urgency(world.nowMs())).as("a quarter is").isZero();
        assertThat(log.urgency(world.nowMs() + 1000)).as("for too long").isEqualTo(0.25);
    }

    @Test
    @DisplayName("is urgent before the next retention check, even if DeleteRecords has emptied the log")
    void emptied() {
        var log = started("cleanup.policy", "compact,delete");
        append(3);
        world.commit();
        world.call(() -> world.log.raiseLogStart(3));
        append(7);
        world.commit();
        world.pass(100);
        assertThat(bases(log)).as("the emptied segment is still there").startsWith(0L);
        assertThat(log.urgency(world.nowMs())).isEqualTo(1);
    }

    @Test
    @DisplayName("is dirty again where the log was cut")
    void cut() {
        var log = started();
        append(13);
        world.commit();
        log.compactedUpTo(12, 0);
        world.call(() -> {
            world.log.truncateTo(7);
            return null;
        });
        append(6);
        assertThat(log.firstDirtyOffset()).isEqualTo(7);
        assertThat(log.cuts()).isEqualTo(1);
    }

    private CleanableLog started(String... settings) {
        world.cleanerSettings = new CleanerSettings(false, 1 << 20, 4096, Double.MAX_VALUE, 20);
        world.with(settings).start();
        return new CleanableLog(world.log, 0);
    }

    private List<Long> bases(CleanableLog log) {
        return log.cleanableSegments(world.nowMs()).stream().map(Segment::baseOffset).toList();
    }

    private void append(int records) {
        world.call(() -> {
            append(records, world.nowMs());
            return null;
        });
    }

    private void append(int records, long nowMs) throws IOException {
        for (int i = 0; i < records; i++) {
            var batch = BatchBuilder.startingAt(0).append(nowMs, new byte[] {(byte) i}, new byte[20]).build();
            world.log.append(batch, AppendOrigin.CLIENT, 0, nowMs);
        }
    }
}
