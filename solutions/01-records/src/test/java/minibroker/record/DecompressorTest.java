package minibroker.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The decompressor of a leader")
class DecompressorTest {
    private static final int ZSTD_WINDOW = BatchFormat.HEADER_BYTES + 5;

    private final long seed = Long.getLong("seed", 1);
    private final Random random = new Random(seed);
    private final Decompressor decompressor = new Decompressor();

    @ParameterizedTest
    @ValueSource(strings = {"gzip", "snappy", "lz4", "zstd"})
    @DisplayName("returns the records that a consumer reads, whatever the sizes of the batches before")
    void sizes(String codec) {
        for (var valueBytes : new int[] {10, 10, 20_000, 100_000, 100_000, 0, 300_000, 300_000, 10}) {
            var batch = batch(codec, valueBytes);

            assertThat(recordsOf(batch)).as("seed " + seed).isEqualTo(consumed(batch));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"snappy", "zstd"})
    @DisplayName("accepts a damaged batch only if a consumer reads the same from it")
    void damage(String codec) {
        recordsOf(batch(codec, 300_000));
        var refused = 0;
        for (int i = 0; i < Integer.getInteger("batches", 1_000); i++) {
            var batch = batch(codec, i % 10 == 0 ? 60_000 : 500);
            var damageableBytes = random.nextBoolean() ? 24 : batch.limit() - BatchFormat.HEADER_BYTES;
            batch.put(BatchFormat.HEADER_BYTES + random.nextInt(damageableBytes), (byte) random.nextInt());

            var records = attempt(batch);
            records.ifPresent(accepted -> assertThat(accepted).as("seed " + seed).isEqualTo(consumed(batch)));
            refused += records.isEmpty() ? 1 : 0;
        }
        assertThat(refused).isGreaterThan(100);
    }

    @Test
    @DisplayName("refuses zstd with a window that is too large for consumers")
    void largeWindow() {
        var batch = batch("zstd", 10);
        recordsOf(batch);

        assertThatThrownBy(() -> recordsOf(batch.put(ZSTD_WINDOW, (byte) (18 << 3)))).isInstanceOf(MalformedBatchException.class);
    }

    @ParameterizedTest(name = "the frame states its size: {0}")
    @ValueSource(booleans = {false, true})
    @DisplayName("refuses zstd with a block that is too large for consumers")
    void largeBlock(boolean hasSize) {
        var bytes = 140_000;
        var header = batch("zstd", 300_000);
        recordsOf(header);
        var batch = ByteBuffer.allocateDirect(2 * bytes).put(header.limit(BatchFormat.HEADER_BYTES))
                .order(ByteOrder.LITTLE_ENDIAN).putInt(0xfd2fb528).put((byte) (hasSize ? 0x80 : 0)).put((byte) (11 << 3));
        if (hasSize) {
            batch.putInt(bytes);
        }
        var end = batch.position() + 3 + bytes;
        batch.putInt(bytes << 3 | 1).position(0).limit(end).order(ByteOrder.BIG_ENDIAN)       // the last block, and a raw one
                .putInt(BatchFormat.BATCH_LENGTH, end - BatchFormat.UNCOUNTED_BYTES);

        assertThatThrownBy(() -> recordsOf(batch)).isInstanceOf(MalformedBatchException.class).hasMessageContaining("corruption");
    }

    private ByteBuffer batch(String codec, int valueBytes) {
        var records = Stream.generate(() -> new SimpleRecord(0, text(valueBytes))).limit(3).toArray(SimpleRecord[]::new);
        var batch = MemoryRecords.withRecords(Compression.of(codec).build(), records).buffer();
        return ByteBuffer.allocateDirect(batch.limit()).put(batch).flip();
    }

    private byte[] text(int bytes) {
        var text = new byte[bytes];
        for (int from = 0; from < bytes; from += 5) {
            Arrays.fill(text, from, Math.min(bytes, from + 5), (byte) random.nextInt(8));
        }
        return text;
    }

    private Optional<ByteBuffer> attempt(ByteBuffer batch) {
        try {
            return Optional.of(recordsOf(batch));
        } catch (MalformedBatchException e) {
            return Optional.empty();
        }
    }

    private ByteBuffer recordsOf(ByteBuffer batch) {
        return decompressor.recordsOf(batch, 0, BatchHeader.read(batch, 0)).orElseThrow();
    }

    private static ByteBuffer consumed(ByteBuffer batch) {
        var received = (DefaultRecordBatch) MemoryRecords.readableRecords(batch).batchIterator().next();
        try (var records = received.recordInputStream(BufferSupplier.NO_CACHING)) {
            return ByteBuffer.wrap(records.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
