package minibroker.epoch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import minibroker.epoch.LeaderEpochs.Batch;
import minibroker.epoch.LeaderEpochs.EpochEnd;
import minibroker.log.StateSnapshots;
import minibroker.record.BatchBuilder;
import minibroker.record.BatchHeader;
import minibroker.simulator.Simulation;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The leader epochs that are read from a log")
class LeaderEpochStateTest {
    private StateSnapshots snapshots;
    private LeaderEpochState state;

    /** | epoch 1: 0 .. 9 | epoch 3: 10 .. 29 | epoch 4: 30 .. 39 | in batches of five. */
    @BeforeEach
    void fill() throws IOException {
        var node = new Simulation(1).addNode("broker");
        node.boot(self -> {});
        node.env().storage().createDirectory("readings-0");
        snapshots = new StateSnapshots(node.env().storage(), "readings-0", LeaderEpochState.FILE_SUFFIX);
        state = new LeaderEpochState(snapshots);
        for (long offset = 0; offset < 40; offset += 5) {
            state.appended(batch(offset, offset < 10 ? 1 : offset < 30 ? 3 : 4), 0, 0);
        }
    }

    private static BatchHeader batch(long baseOffset, int epoch) {
        var batch = BatchBuilder.startingAt(baseOffset).leaderEpoch(epoch);
        for (int i = 0; i < 5; i++) {
            batch.append(0, null, new byte[1]);
        }
        return BatchHeader.read(batch.build(), 0);
    }

    @Test
    @DisplayName("need no replay after a truncation")
    void truncation() {
        state.truncatedTo(30);
        assertThat(state.epochs().firstBatches()).extracting(Batch::epoch).containsExactly(1, 3);
        assertThat(state.savedUpTo(30)).isEqualTo(30);
    }

    @Test
    @DisplayName("are forgotten when all their records are deleted, but not the one that contains the log start")
    void logStart() {
        state.logStartRaised(15);
        assertThat(state.epochs().endOf(1, 40)).as("epoch 1 is gone; epoch 3 begins at 10").isEqualTo(new EpochEnd(1, 10));
        assertThat(state.epochs().endOf(3, 40)).isEqualTo(new EpochEnd(3, 30));
        state.logStartRaised(30);
        assertThat(state.epochs().firstBatches()).extracting(Batch::epoch).containsExactly(4);
    }

    @Test
    @DisplayName("need no batch that compaction would remove")
    void compaction() {
        assertThat(state.neededBatches()).isEmpty();
    }

    @Test
    @DisplayName("may have begun anywhere in a gap before their first batch, also after a start")
    void gap() {
        state.appended(batch(50, 4), 0, 0);
        state.appended(batch(70, 6), 0, 0);
        state.rolled(75);
        var restarted = new LeaderEpochState(snapshots);
        restarted.savedUpTo(75);
        for (var each : List.of(state, restarted)) {
            assertThat(each.epochs().firstBatches()).extracting(Batch::baseOffset).containsExactly(0L, 10L, 30L, 70L);
            assertThat(each.earliestEpochs().firstBatches()).extracting(Batch::baseOffset).containsExactly(0L, 10L, 30L, 55L);
        }
    }

    @Test
    @DisplayName("are read from a snapshot with a gap, as a data directory of version 3 has it")
    void storedGap() {
        snapshots.save(75, ByteBuffer.wrap(HexFormat.of().parseHex("00000001" + "0000000000000000" + "0000000000000004"
                + "00000006" + "0000000000000046" + "000000000000004a" + "80000000" + "0000000000000046" + "0000000000000037")));
        var restarted = new LeaderEpochState(snapshots);
        restarted.savedUpTo(75);
        assertThat(restarted.epochs().firstBatches()).containsExactly(new Batch(1, 0, 4), new Batch(6, 70, 74));
        assertThat(restarted.earliestEpochs().firstBatches()).extracting(Batch::baseOffset).containsExactly(0L, 55L);
    }

    @Test
    @DisplayName("forget a gap that was truncated")
    void truncatedGap() {
        state.appended(batch(45, 6), 0, 0);
        state.truncatedTo(40);
        state.appended(batch(40, 4), 0, 0);
        state.appended(batch(45, 7), 0, 0);
        assertThat(state.earliestEpochs().endOf(4, 50)).isEqualTo(new EpochEnd(4, 45));
    }

    @Test
    @DisplayName("are saved when a segment begins, and restored at the next start")
    void snapshot() {
        state.rolled(40);
        var restarted = new LeaderEpochState(snapshots);
        restarted.truncatedTo(60);
        assertThat(restarted.savedUpTo(60)).isEqualTo(40);
        assertThat(restarted.epochs().firstBatches()).isEqualTo(state.epochs().firstBatches());
    }
}
