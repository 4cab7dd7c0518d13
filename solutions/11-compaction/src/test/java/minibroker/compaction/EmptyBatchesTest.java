package minibroker.compaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import minibroker.log.AbortedTransaction;
import minibroker.log.AppendOrigin;
import minibroker.record.BatchBuilder;
import minibroker.record.BatchHeader;
import minibroker.record.CompactedBatch;
import minibroker.record.Record;
import minibroker.record.TransactionMarker;
import minibroker.segment.SegmentNames;
import minibroker.simulator.Simulation;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A batch of which compaction needs no record")
class EmptyBatchesTest {
    private static final int SEGMENT_BYTES = 1000;
    private static final long PRODUCER = 7;

    private CompactionWorld world = newWorld(1);

    private static CompactionWorld newWorld(long seed) {
        return new CompactionWorld(new Simulation(seed)).with("internal.segment.bytes", "" + SEGMENT_BYTES,
                "min.cleanable.dirty.ratio", "0.01", "delete.retention.ms", "100").start();
    }

    @Test
    @DisplayName("goes, also at the end of a segment")
    void atTheEndOfSegments() {
        var ships = appendShipsAndBuoys();
        compact();
        assertThat(emptyBatches()).isEmpty();
        assertThat(offsetsOf("ship")).isEqualTo(ships);
        assertThat(offsetsOf("buoy")).hasSize(1);
    }

    @Test
    @DisplayName("goes, also if nothing is left of many segments")
    void wholeSegments() {
        for (int i = 0; i < 100; i++) {
            world.append(batch("buoy"));
        }
        compact();
        assertThat(world.batches()).extracting(BatchHeader::baseOffset).containsExactly(99L, 100L);
    }

    @ParameterizedTest(name = "power loss: {0}")
    @ValueSource(booleans = {false, true})
    @DisplayName("is not left empty by a crash at any step, and the log is complete afterwards")
    void crashes(boolean losesPower) {
        var hasCrashed = true;
        for (int operation = 1; hasCrashed; operation++) {
            world = newWorld(operation);
            var ships = appendShipsAndBuoys();
            roll();
            world.pass(200);                                   // the segments are forced, but nothing is committed yet
            world.node.disk().crashAt(operation, losesPower ? world.node::losePower : world.node::kill);
            world.commit();
            world.pass(1_000);
            hasCrashed = !world.node.isUp();
            world.node.kill();

            world.start();
            assertThat(offsetsOf("ship")).as("after a crash at operation %d", operation).isEqualTo(ships);
            assertThat(emptyBatches()).isEmpty();
            world.pass(1_000);
            assertThat(offsetsOf("buoy")).hasSize(1);
        }
    }

    @Test
    @DisplayName("leaves no gap between segments, so a start notices that a segment is lost")
    void lostSegment() {
        appendShipsAndBuoys();
        compact();
        var endOffset = world.log.offsets().logEndOffset();
        world.stop();
        assertThat(world.start().log.offsets().logEndOffset()).as("a gap in a segment is no damage").isEqualTo(endOffset);

        var lost = world.log.segments().get(1).baseOffset();
        world.call(() -> {
            world.node.disk().delete("readings-0/" + SegmentNames.of(lost, SegmentNames.LOG));
            return null;
        });
        world.node.kill();
        assertThat(world.start().log.offsets().logEndOffset()).isEqualTo(lost);
    }

    @Test
    @DisplayName("stays empty while it is the last one of a producer that the log remembers")
    void lastOfAProducer() {
        world.append(BatchBuilder.startingAt(0).producer(PRODUCER, (short) 0, 0).append(0, bytes("buoy"), bytes("old")).build());
        world.append(batch("buoy"));
        compact();
        assertThat(emptyBatches()).containsExactly(0L);

        world.producers.expire(PRODUCER);
        compact();
        assertThat(emptyBatches()).isEmpty();
    }

    @Test
    @DisplayName("keeps its record if it is a marker, until the producer is forgotten")
    void marker() {
        world.call(() -> world.log.append(marker(true), AppendOrigin.COORDINATOR, 0, 0));
        compact();
        compact();
        assertThat(world.batches()).filteredOn(BatchHeader::isControl).extracting(BatchHeader::recordCount).containsExactly(1);

        world.producers.expire(PRODUCER);
        compact();
        assertThat(world.batches()).noneMatch(BatchHeader::isControl);
    }

    @Test
    @DisplayName("keeps its records if it is the last one that is compacted, so that readers reach the end of the log")
    void lastOfACompaction() {
        world.append(BatchBuilder.startingAt(0).producer(PRODUCER, (short) 0, 0).transactional()
                .append(0, bytes("aborted"), new byte[SEGMENT_BYTES - 100]).build());
        world.call(() -> world.log.append(marker(false), AppendOrigin.COORDINATOR, 0, 0));
        world.producers.aborted = List.of(new AbortedTransaction(PRODUCER, 0));
        world.commit();
        world.pass(1_000);
        assertThat(offsetsOf("aborted")).containsExactly(0L);

        compact();
        assertThat(offsetsOf("aborted")).isEmpty();
        assertThat(emptyBatches()).isEmpty();
    }

    @Test
    @DisplayName("goes if an older release has left it empty, also if it is the last marker of a producer")
    void leftByAnOlderRelease() {
        copy(CompactedBatch.empty(marker(true), 0), 0);
        copy(CompactedBatch.empty(batch("buoy"), 0), 5);
        copy(batch("buoy"), 9);
        compact();
        assertThat(world.batches()).extracting(BatchHeader::baseOffset).containsExactly(9L, 10L);
    }

    @Test
    @DisplayName("stays empty where a segment would span more than 2^31 offsets without it")
    void hugeGap() {
        var far = 2_000_000_000L;
        copy(batch("ship"), 0);
        copy(batch("buoy"), far);
        copy(batch("buoy"), 2 * far);
        compact();
        assertThat(world.batches()).extracting(BatchHeader::baseOffset).containsExactly(0L, far, 2 * far, 2 * far + 1);
        assertThat(emptyBatches()).containsExactly(far);
    }

    /** Each ship has one record. Between them are so many of the buoy that most segments end with one. */
    private List<Long> appendShipsAndBuoys() {
        for (int i = 0; i < 40; i++) {
            world.append(batch(i % 7 == 0 && i < 30 ? "ship " + i : "buoy"));
        }
        return List.of(0L, 7L, 14L, 21L, 28L);
    }

    /** Appends as a follower does. */
    private void copy(ByteBuffer batch, long baseOffset) {
        world.call(() -> world.log.append(batch.putLong(0, baseOffset), AppendOrigin.REPLICATION, 0, 0));
    }

    /** Begins a new segment with a batch that fills it. */
    private void roll() {
        var key = bytes("filler " + world.log.offsets().logEndOffset());
        world.append(BatchBuilder.startingAt(0).append(0, key, new byte[SEGMENT_BYTES - 100]).build());
    }

    private void compact() {
        roll();
        world.commit();
        world.pass(2_000);
    }

    private List<Long> emptyBatches() {
        return world.batches().stream().filter(batch -> batch.recordCount() == 0).map(BatchHeader::baseOffset).toList();
    }

    private List<Long> offsetsOf(String keyPrefix) {
        return world.records().stream()
                .filter(record -> StandardCharsets.UTF_8.decode(record.key()).toString().startsWith(keyPrefix))
                .map(Record::offset).toList();
    }

    private static ByteBuffer batch(String key) {
        return BatchBuilder.startingAt(0).append(0, bytes(key), new byte[20]).build();
    }

    private static ByteBuffer marker(boolean isCommit) {
        return new TransactionMarker(isCommit, 0).toBatch(PRODUCER, (short) 0, 0);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
