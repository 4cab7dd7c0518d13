package minibroker.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecords.RecordFilter;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@DisplayName("A compacted batch")
class CompactedBatchTest {
    private static final long NOW_MS = 1_800_000_000_000L;
    private static final long DELETE_RETENTION_MS = 5_000;

    @ParameterizedTest
    @EnumSource(CompressionType.class)
    @DisplayName("is the one that Kafka writes, byte for byte")
    void asKafkaWritesIt(CompressionType codec) {
        for (int seed = 1; seed <= 200; seed++) {
            var random = new Random(seed);
            var batch = KafkaBatches.batch(random.nextInt(1000), codec, KafkaBatches.randomRecords(random));
            var kept = new ArrayList<Record>();
            for (var record : BatchRecords.of(batch, 0)) {
                if (random.nextInt(3) == 0) {
                    kept.add(record);
                }
            }
            if (kept.size() < BatchHeader.read(batch, 0).recordCount()) {
                assertThat(compacted(batch, kept)).as("seed %d, %s", seed, kept).isEqualTo(kafkas(batch, kept));
            }
        }
    }

    private static ByteBuffer compacted(ByteBuffer batch, List<Record> kept) {
        var hasTombstones = kept.stream().anyMatch(record -> record.value() == null);
        var indexes = new BitSet();
        kept.forEach(record -> indexes.set((int) (record.offset() - BatchHeader.read(batch, 0).baseOffset())));
        return kept.isEmpty() ? CompactedBatch.empty(batch, 0)
                : CompactedBatch.of(batch, 0, indexes,
                        hasTombstones ? NOW_MS + DELETE_RETENTION_MS : CompactedBatch.NO_DELETE_HORIZON, 1 << 20);
    }

    private static ByteBuffer kafkas(ByteBuffer batch, List<Record> kept) {
        var offsets = kept.stream().map(Record::offset).collect(Collectors.toSet());
        var result = MemoryRecords.readableRecords(batch)
                .filterTo(new KeepOnly(offsets), ByteBuffer.allocate(1 << 20), BufferSupplier.NO_CACHING, Integer.MAX_VALUE);
        return result.outputBuffer().flip();
    }

    @Test
    @DisplayName("does not take the memory that a small compressed batch may promise to fill")
    void bounded() {
        var bomb = KafkaBatches.batch(0, CompressionType.GZIP, new SimpleRecord(new byte[1 << 20]));

        try (var enough = BatchRecords.open(bomb, 0, 2 << 20); var tooLittle = BatchRecords.open(bomb, 0, 1 << 20)) {
            assertThat(enough.iterator().next().value().remaining()).isEqualTo(1 << 20);
            assertThatExceptionOfType(MalformedBatchException.class).isThrownBy(tooLittle.iterator()::next)
                    .withMessageContaining("1048576");
        }
    }

    @ParameterizedTest
    @EnumSource(value = CompressionType.class, names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    @DisplayName("may decompress to more than the memory that it gets, if each record fits")
    void largerThanMemory(CompressionType codec) {
        var batch = KafkaBatches.batch(0, codec, records(100, () -> new byte[50_000]));

        var compacted = CompactedBatch.of(batch, 0, first(99), CompactedBatch.NO_DELETE_HORIZON, 1 << 20);

        assertThat(BatchRecords.of(compacted, 0)).hasSize(99).allMatch(record -> record.value().remaining() == 50_000);
        assertThatExceptionOfType(MalformedBatchException.class)
                .isThrownBy(() -> CompactedBatch.of(batch, 0, first(99), CompactedBatch.NO_DELETE_HORIZON, 49_999));
    }

    @Test
    @DisplayName("does not decode more headers than its memory holds, however few bytes they have")
    void manyHeaders() {
        var headers = Stream.generate(() -> new org.apache.kafka.common.header.internals.RecordHeader("", null))
                .limit(100_000).toArray(Header[]::new);
        var batch = KafkaBatches.batch(0, CompressionType.ZSTD, new SimpleRecord(NOW_MS, new byte[1], null, headers));

        assertThat(BatchRecords.of(batch, 0)).singleElement().matches(record -> record.headers().size() == 100_000);
        assertThatExceptionOfType(MalformedBatchException.class)
                .isThrownBy(() -> CompactedBatch.of(batch, 0, first(1), CompactedBatch.NO_DELETE_HORIZON, 1 << 20))
                .withMessageContaining("more than 4096 headers");
    }

    @Test
    @DisplayName("is given up when it outgrows its memory")
    void largeResult() {
        var random = new Random(1);
        var batch = KafkaBatches.batch(0, CompressionType.GZIP, records(100, () -> {
            var value = new byte[1_000];
            random.nextBytes(value);
            return value;
        }));

        assertThatExceptionOfType(MalformedBatchException.class)
                .isThrownBy(() -> CompactedBatch.of(batch, 0, first(99), CompactedBatch.NO_DELETE_HORIZON, 50_000))
                .withMessageContaining("more than 50000 bytes");
    }

    private static SimpleRecord[] records(int count, Supplier<byte[]> values) {
        return Stream.generate(values).limit(count).map(value -> new SimpleRecord(NOW_MS, value)).toArray(SimpleRecord[]::new);
    }

    private static BitSet first(int count) {
        var indexes = new BitSet();
        indexes.set(0, count);
        return indexes;
    }

    private static final class KeepOnly extends RecordFilter {
        private final Set<Long> offsets;

        KeepOnly(Set<Long> offsets) {
            super(NOW_MS, DELETE_RETENTION_MS);
            this.offsets = offsets;
        }

        @Override
        protected BatchRetentionResult checkBatchRetention(RecordBatch batch) {
            return new BatchRetentionResult(BatchRetention.RETAIN_EMPTY, false);
        }

        @Override
        protected boolean shouldRetainRecord(RecordBatch batch, org.apache.kafka.common.record.internal.Record record) {
            return offsets.contains(record.offset());
        }
    }
}
