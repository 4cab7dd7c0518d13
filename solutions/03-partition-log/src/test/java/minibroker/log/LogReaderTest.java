package minibroker.log;

import static minibroker.log.LogWorld.batch;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A reader of a log")
class LogReaderTest {
    private final LogWorld world = LogWorld.started().with("internal.segment.bytes", "1000").restart();
    private final List<Long> seen = new ArrayList<>();

    @Test
    @DisplayName("shows all records in order, over many segments, a part in each call")
    void inParts() {
        world.appendSmall(12);
        var reader = new LogReader(world.log(), 0, 12);
        var calls = 1;
        while (readSome(reader, 400)) {
            calls++;
        }
        assertThat(seen).isEqualTo(offsets(0, 12));
        assertThat(calls).isBetween(5, 12);
    }

    @Test
    @DisplayName("stops at its end offset, even if the log has grown since")
    void endOffset() {
        world.appendSmall(12);
        var reader = new LogReader(world.log(), 3, 6);
        while (readSome(reader, 200)) {
            world.appendSmall(1);
        }
        assertThat(seen).isEqualTo(offsets(3, 6));
    }

    @Test
    @DisplayName("goes on after a gap when old segments were deleted between two calls")
    void deletedMeanwhile() {
        world.appendSmall(12).commit();
        var reader = new LogReader(world.log(), 0, 12);
        readSome(reader, 200);
        world.call(() -> world.log().raiseLogStart(10));
        while (readSome(reader, 200)) {}
        assertThat(seen).startsWith(0L).endsWith(10L, 11L).hasSizeLessThan(12).isSorted().doesNotHaveDuplicates();
    }

    @Test
    @DisplayName("ends early when the log was cut between two calls")
    void cutMeanwhile() {
        world.appendSmall(12);
        var reader = new LogReader(world.log(), 0, 12);
        readSome(reader, 200);
        world.call(() -> {
            world.log().truncateTo(7);
            return null;
        });
        while (readSome(reader, 200)) {}
        assertThat(seen).isEqualTo(offsets(0, 7));
        assertThat(reader.nextOffset()).isEqualTo(7);
    }

    @Test
    @DisplayName("reads compressed batches, and refuses one with a huge record, or one that would block the loop")
    void compressed() {
        world.with().restart();                        // segments that a large batch fits into
        world.append(zipped(1000, 10));
        world.append(batch(1, 1, 10));
        var reader = new LogReader(world.log(), 0, 11);
        while (readSome(reader, 200)) {}
        assertThat(seen).isEqualTo(offsets(0, 11));

        world.append(zipped(17 << 20, 1));
        world.append(zipped(9 << 20, 8));
        assertThatThrownBy(() -> readSome(new LogReader(world.log(), 11, 12), 200)).hasMessageContaining("cannot be read at offset 11");
        assertThatThrownBy(() -> readSome(new LogReader(world.log(), 12, 20), 200)).hasMessageContaining("cannot be read at offset 12");
    }

    private boolean readSome(LogReader reader, int maxBytes) {
        return world.call(() -> reader.read(maxBytes, (header, records) -> records.forEach(record -> seen.add(record.offset()))));
    }

    private static ByteBuffer zipped(int valueBytes, int records) {
        var zeros = new SimpleRecord[records];
        Arrays.setAll(zeros, i -> new SimpleRecord(1, null, new byte[valueBytes]));
        return MemoryRecords.withRecords(Compression.gzip().build(), zeros).buffer();
    }

    private static List<Long> offsets(long from, long to) {
        return LongStream.range(from, to).boxed().toList();
    }
}
