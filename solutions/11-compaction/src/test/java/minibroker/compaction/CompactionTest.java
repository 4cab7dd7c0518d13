package minibroker.compaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import minibroker.log.AbortedTransaction;
import minibroker.log.AppendOrigin;
import minibroker.record.BatchBuilder;
import minibroker.record.TransactionMarker;
import minibroker.simulator.Simulation;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A compaction")
class CompactionTest {
    private final CompactionWorld world = new CompactionWorld(new Simulation(1)).with(
            "internal.segment.bytes", "1000", "min.cleanable.dirty.ratio", "0.01", "delete.retention.ms", "500");

    @Test
    @DisplayName("writes small segments together")
    void joinsSegments() {
        world.start();
        update(500);
        assertThat(world.log.segments()).hasSizeGreaterThan(20);
        world.pass(10_000);
        assertThat(world.log.segments()).hasSizeLessThan(5);
        assertThat(values()).endsWith("498", "499");
        assertThat(world.log.offsets().logStartOffset()).isZero();
    }

    @Test
    @DisplayName("replaces at most 64 segments in one turn, even if all would fit into one")
    void manySegments() {
        world.start();
        update(1500);
        world.with("internal.segment.bytes", "1000000").stop();
        var before = world.start().log.segments().size();

        world.simulation.runUntil(() -> world.log.segments().size() < before, 10_000);

        assertThat(before).isGreaterThan(100);
        assertThat(before - world.log.segments().size()).isBetween(1, 64);
    }

    @Test
    @DisplayName("changes nothing while the disk is full, and succeeds later")
    void fullDisk() {
        world.start();
        update(100);
        world.node.disk().capacityBytes(world.node.disk().totalBytes() - world.node.disk().usableBytes());
        var before = world.log.sizeBytes();
        world.pass(1_000);
        assertThat(world.log.sizeBytes()).isEqualTo(before);
        world.node.disk().capacityBytes(1 << 30);
        world.pass(700_000);
        assertThat(world.log.sizeBytes()).isLessThan(before / 2);
    }

    @Test
    @DisplayName("is not repeated after a clean stop, but after a crash")
    void remembersItsEnd() {
        world.start();
        update(100);
        world.pass(1_000);
        world.stop();
        var compacted = world.start().log.segments().get(0);
        world.pass(1_000);
        assertThat(world.log.segments().get(0)).isSameAs(compacted);

        world.node.kill();
        compacted = world.start().log.segments().get(0);
        world.pass(1_000);
        assertThat(world.log.segments().get(0)).isNotSameAs(compacted);
    }

    @Test
    @DisplayName("begins where the log was cut, even if that was soon after a start")
    void cutAfterAStart() {
        world.start();
        update(100);
        world.pass(1_000);
        world.stop();
        world.start().call(() -> {
            world.log.truncateFullyAndStartAt(0);
            return null;
        });
        update(90);
        world.pass(10_000);
        assertThat(values()).as("the others are at lower offsets than the ones compacted before").hasSizeLessThan(15);
    }

    @Test
    @DisplayName("begins anew in a replica that has moved away and back just before a clean stop")
    void movedAwayAndBack() {
        world.start();
        update(100);
        world.pass(1_000);
        world.call(() -> {
            world.directory.delete(world.log.partition());
            world.log = world.directory.create(world.log.partition(), world.settings());
            world.log.append(BatchBuilder.startingAt(0).append(0, bytes("key"), bytes("")).build(), AppendOrigin.CLIENT, 3, 0);
            world.cleaner.stop();
            world.directory.close();
            return null;
        });
        world.node.kill();
        assertThat(world.start().cleaner.compactedUpTo(world.log.partition())).isZero();
    }

    @Test
    @DisplayName("succeeds while somebody reads the old segments, and another one soon after that")
    void whileRead() {
        world.start();
        for (int round = 0; round < 3; round++) {
            update(30);
            var slice = world.call(() -> world.log.read(0, 1_000, true, Long.MAX_VALUE)).orElseThrow();
            world.pass(1_000);
            assertThat(values()).hasSizeLessThan(15).endsWith("28", "29");
            slice.file().release();
        }
    }

    @Test
    @DisplayName("ends with its topic")
    void deletedTopic() {
        world.start();
        update(500);
        assertThat(world.simulation.runUntil(() -> world.node.disk().exists("readings-0/cleaned"), 10_000)).isTrue();
        world.call(() -> {
            world.directory.delete(world.log.partition());
            return null;
        });
        world.pass(100_000);
        assertThat(world.call(() -> world.node.disk().list(""))).noneMatch(name -> name.startsWith("readings"));
    }

    @Test
    @DisplayName("removes what was aborted, and in time the markers of transactions that have nothing left")
    void transactions() {
        world.start();
        update(3);
        transaction(1, "aborted", ControlRecordType.ABORT);      // offsets 3 and 4
        transaction(2, "old", ControlRecordType.COMMIT);         // 5 and 6
        transaction(2, "new", ControlRecordType.COMMIT);         // 7 and 8
        world.producers.aborted = List.of(new AbortedTransaction(1, 3));
        roll();
        assertThat(offsetsBelow(9)).as("an aborted record does not displace others").containsExactly(2L, 4L, 6L, 7L, 8L);

        world.producers.expire(1);
        roll();                                                  // finds no records before these markers, so their time begins
        world.pass(600);
        roll();
        assertThat(offsetsBelow(9)).as("the markers at 4 and 6 have nothing to end").containsExactly(2L, 7L, 8L);
    }

    @Test
    @DisplayName("keeps a marker while another replica may still have a record of its transaction")
    void markerWaitsForReplicas() {
        var others = new AtomicLong();
        world.start().cleaner.waitForReplicas(partition -> others.get());
        transaction(1, "old", ControlRecordType.COMMIT);         // offsets 0 and 1
        roll();
        others.set(world.log.offsets().logEndOffset());          // past the marker, but not past the record that replaces "old"
        transaction(2, "new", ControlRecordType.COMMIT);
        world.producers.expire(1);
        IntStream.range(0, 8).forEach(i -> roll());
        assertThat(offsetsBelow(2)).containsExactly(1L);

        for (int i = 0; i < 3; i++) {
            others.set(world.cleaner.compactedUpTo(world.log.partition()) - 1);
            roll();
        }
        assertThat(offsetsBelow(2)).as("although the others are always a little behind").isEmpty();
    }

    /** Updates of one key, about seven in a segment. */
    private void update(int records) {
        for (int i = 0; i < records; i++) {
            world.append(BatchBuilder.startingAt(0).append(world.nowMs(), bytes("key"), bytes("" + i)).build());
        }
        world.commit();
    }

    private void transaction(long producer, String value, ControlRecordType end) {
        world.append(MemoryRecords.withTransactionalRecords(Compression.NONE, producer, (short) 0, 0,
                new SimpleRecord(world.nowMs(), bytes(end == ControlRecordType.ABORT ? "key" : "other"), bytes(value))).buffer());
        var marker = new TransactionMarker(end == ControlRecordType.COMMIT, 0).toBatch(producer, (short) 0, world.nowMs());
        world.call(() -> world.log.append(marker, AppendOrigin.COORDINATOR, 0, world.nowMs()));
    }

    private void roll() {
        IntStream.range(0, 10).forEach(i -> world.append(BatchBuilder.startingAt(0)
                .append(world.nowMs(), bytes("filler"), new byte[100]).build()));
        world.commit();
        world.pass(200);
    }

    private List<Long> offsetsBelow(long end) {
        return world.records().stream().map(record -> record.offset()).filter(offset -> offset < end).toList();
    }

    private List<String> values() {
        return world.records().stream().map(record -> StandardCharsets.UTF_8.decode(record.value()).toString()).toList();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
