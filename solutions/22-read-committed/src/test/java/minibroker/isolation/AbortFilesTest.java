package minibroker.isolation;

import static minibroker.isolation.IsolationState.ABORTS_PER_SNAPSHOT;
import static minibroker.isolation.WatchedStorage.fileOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import minibroker.log.AbortedTransaction;
import minibroker.simulator.Simulation;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The aborted transactions of a log")
class AbortFilesTest {
    private static final int BYTES_PER_ABORT = 24;
    private static final int TEN_ABORTS = 1_480;               // bytes of the log

    private final Simulation simulation = new Simulation(1);

    @Test
    @DisplayName("are on disk once, however many segments follow")
    void writtenOnce() throws IOException {
        var log = TransactionalLog.withSegmentsOf(10 * TEN_ABORTS, simulation);
        log.abortMany(1, 3_000);
        log.killAndStart();
        assertThat(log.baseOffsets()).hasSizeGreaterThan(25);
        assertThat(log.aborted()).hasSize(3_000);
        assertThat(log.files().sizeOfAll(".abort")).isBetween(2_900L * BYTES_PER_ABORT, 3_100L * BYTES_PER_ABORT);
    }

    @Test
    @DisplayName("leave the disk with their segments")
    void deletedWithSegments() throws IOException {
        var log = TransactionalLog.withSegmentsOf(TEN_ABORTS, simulation);
        log.abortMany(1, 100);
        log.replicate();
        log.deleteRecordsBefore(180);
        simulation.runFor(1_000);
        assertThat(log.files().sizeOfAll(".abort")).isLessThan(10 * BYTES_PER_ABORT);
        assertThat(log.aborted()).hasSize(10);
    }

    @Test
    @DisplayName("leave the disk when compaction has removed their records")
    void deletedByCompaction() throws IOException {
        var log = TransactionalLog.compacted(simulation);
        log.abortMany(1, 100);
        log.write(2, 0);
        log.end(2, true);
        log.replicate();
        simulation.runFor(5_000);
        var emptyFileBytes = 3L * SnapshotFormat.HEADER_BYTES + 2 * BYTES_PER_ABORT;       // its first, empty and end snapshots
        assertThat(log.files().sizeOfAll(".abort")).isLessThanOrEqualTo(log.baseOffsets().size() * emptyFileBytes);
        assertThat(log.delivered(200)).containsExactly(200L);
    }

    @ParameterizedTest
    @ValueSource(ints = {50 * TEN_ABORTS, 1 << 30})
    @DisplayName("cost a Fetch only the snapshots that it needs, also within one very long transaction")
    void fetchReadsLittle(int segmentBytes) {
        var log = TransactionalLog.withSegmentsOf(segmentBytes, simulation);
        log.write(9, 0);
        log.abortMany(1, 20 * ABORTS_PER_SNAPSHOT);
        log.end(9, false);
        log.abortMany(1, 2 * ABORTS_PER_SNAPSHOT);
        log.replicate();

        var snapshots = log.files().openedDuring(() -> assertThat(log.consumer().fetch(101, 296).abortedTransactions())
                .extracting("producerId", "firstOffset").containsExactly(tuple(9L, 0L), tuple(1L, 101L), tuple(1L, 103L)));
        assertThat(snapshots).isEqualTo(2);
    }

    @Test
    @DisplayName("in older segments are not read again by a truncation")
    void truncationReadsLittle() {
        var log = TransactionalLog.withSegmentsOf(TEN_ABORTS, simulation);
        log.abortMany(1, 1_000);
        assertThat(log.files().openedDuring(() -> log.truncateTo(1_975))).isLessThan(5);
        assertThat(log.aborted()).hasSize(987);
    }

    @Test
    @DisplayName("are found again by a start, wherever a file is cut or damaged, and the file is as it was")
    void repaired() throws IOException {
        var log = TransactionalLog.withSegmentsOf(TEN_ABORTS / 5, simulation);
        log.write(9, 0);
        log.abortMany(1, 8);
        log.end(9, false);
        var aborted = log.aborted();
        var name = fileOf(log.baseOffsets().get(1));
        var sound = log.files().bytesOf(name);
        for (int at = 0; at < 2 * sound.length; at++) {
            var damaged = Arrays.copyOf(sound, Math.min(at, sound.length));
            if (at >= sound.length) {
                damaged[at - sound.length] ^= 0x40;
            }
            log.files().replace(name, damaged);
            log.killAndStart();
            assertThat(log.aborted()).hasSize(9).isEqualTo(aborted);
            assertThat(log.files().bytesOf(name)).isEqualTo(sound);
        }
    }

    @Test
    @DisplayName("are not guessed if a file is lost while the broker runs: consumers get an error until the next start")
    void lostWhileRunning() throws IOException {
        var log = TransactionalLog.withSegmentsOf(TEN_ABORTS, simulation);
        log.abortMany(1, 15);
        log.replicate();
        log.files().delete(fileOf(0));
        var answer = log.consumer().fetch(0, 1_000);
        assertThat(Errors.forCode(answer.errorCode())).isEqualTo(Errors.KAFKA_STORAGE_ERROR);
        assertThat(answer.records().sizeInBytes()).isZero();
        log.killAndStart();
        assertThat(log.delivered(1_000)).isEmpty();
    }

    @Test
    @DisplayName("are not compacted, but do not stop the broker, if their file cannot be read")
    void unreadableForCompaction() throws IOException {
        var log = TransactionalLog.compacted(simulation);
        log.abortMany(1, 20);
        log.files().delete(fileOf(0));
        log.replicate();
        simulation.runFor(1_000);
        assertThat(log.consumer().allBatches()).hasSize(40).allMatch(batch -> batch.countOrNull() == 1);
    }

    @Test
    @DisplayName("stay in memory while the disk rejects them")
    void diskRejects() {
        var log = TransactionalLog.withSegmentsOf(TEN_ABORTS, simulation);
        log.files().reject(true);
        log.abortMany(1, 35);
        assertThat(log.aborted()).hasSize(35);
        log.files().reject(false);
        log.abortMany(1, 35);
        assertThat(log.aborted()).hasSize(70);
        log.killAndStart();
        assertThat(log.aborted()).hasSize(70);
    }

    @Test
    @DisplayName("do not include an old transaction whose marker compaction has removed, if the next file is lost")
    void staleSnapshot() throws IOException {
        var log = TransactionalLog.compacted(simulation);
        for (int key = 0; key < 60; key++) {
            log.write(key % 6 == 0 ? 1 : 2, key % 6 == 0 ? 0 : key);       // producer 1 is open at the start of most segments
            log.end(2, true);
            if (key % 6 == 5) {
                log.end(1, false);
            }
            log.replicate();
            simulation.runFor(100);
        }
        var before = log.delivered(200);
        for (var baseOffset : log.baseOffsets()) {
            log.files().delete(fileOf(baseOffset));
            log.killAndStart();
            assertThat(log.offsets().lastStableOffset()).isEqualTo(log.offsets().logEndOffset());
            assertThat(log.delivered(200)).hasSize(50).isEqualTo(before);
        }
    }

    @Test
    @DisplayName("keep the format of their files")
    void format() throws IOException {
        var log = TransactionalLog.withSegmentsOf(150, simulation);
        log.write(7, 0);
        log.write(8, 0);
        log.end(7, false);
        log.write(8, 0);
        log.write(8, 0);
        assertThat(log.aborted()).containsExactly(new AbortedTransaction(7, 0));
        assertThat(HexFormat.of().formatHex(log.files().bytesOf(fileOf(2)))).isEqualTo(
                "7bf97320" + "00000002" + "0000000000000007" + "0000000000000000" + "ffffffffffffffff"
                        + "0000000000000008" + "0000000000000001" + "ffffffffffffffff"
                        + "a2941f6f" + "00000001" + "0000000000000007" + "0000000000000000" + "0000000000000002"
                        + "48674bc7" + "00000000"
                        + "cc1669bb" + "00000002" + "fffffffffffffffe" + "0000000000000004" + "ffffffffffffffff"
                        + "0000000000000008" + "0000000000000001" + "ffffffffffffffff");
    }
}
