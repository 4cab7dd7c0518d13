package minibroker.produce;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import minibroker.log.LogSettings;
import minibroker.record.BatchFormat;
import minibroker.record.BatchHeader;
import minibroker.record.BatchStamp;
import minibroker.record.Decompressor;
import minibroker.runtime.Settings;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A compressed batch")
class CompressedBatchesTest {
    private static final long NOW = 1_700_000_000_000L;

    private final Decompressor decompressor = new Decompressor();

    @ParameterizedTest
    @ValueSource(strings = {"gzip", "snappy", "lz4", "zstd"})
    @DisplayName("is accepted only if its header counts its records, whether they are checked together or piece by piece")
    void wrongCount(String codec) {
        for (var valueBytes : new int[] {10, Decompressor.MAX_BYTES / 2}) {
            var batch = batch(codec, 3, valueBytes);

            assertThat(errorOf(counting(batch, 4))).isEqualTo(Errors.INVALID_RECORD);
            assertThat(errorOf(counting(batch, 2))).isEqualTo(Errors.INVALID_RECORD);
            assertThat(errorOf(counting(batch, 3))).isEqualTo(Errors.NONE);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"gzip", "snappy", "lz4", "zstd"})
    @DisplayName("is refused if its data ends too early, although the batch before it has left the same records in memory")
    void cutOff(String codec) {
        var batch = batch(codec, 3, 10);
        assertThat(errorOf(batch)).isEqualTo(Errors.NONE);

        assertThat(errorOf(sealed(batch.limit(batch.limit() - 5)))).isEqualTo(Errors.INVALID_RECORD);
    }

    @Test
    @DisplayName("is accepted if it expands beyond the limit, unless its topic has a rule for each record")
    void expandsTooFar() {
        var batch = keyed(65, 1 << 20);

        assertThat(errorOf(batch)).isEqualTo(Errors.NONE);
        assertThat(BatchHeader.read(batch, 0).maxTimestamp()).as("that of an unread record").isEqualTo(NOW + 64);
        for (var rule : List.of(Map.of("cleanup.policy", "compact"), Map.of("message.timestamp.before.max.ms", "1000"))) {
            assertThat(refusal(batch, rule).orElseThrow().toString())
                    .contains("INVALID_RECORD", "limit of 67108864 bytes", "batch.size");
        }
    }

    @Test
    @DisplayName("is refused if a snappy block claims gigabytes, which the library would try to allocate")
    void snappyLength() {
        var twoGigabytes = new byte[] {-1, -1, -1, -1, 7, 0};

        assertThat(errorOf(withData(batch("snappy", 1, 1), twoGigabytes))).isEqualTo(Errors.INVALID_RECORD);
    }

    @Test
    @DisplayName("is refused if it has so many empty gzip streams that Java's reader overflows the stack")
    void emptyStreams() throws IOException {
        var empty = new ByteArrayOutputStream();
        new GZIPOutputStream(empty).close();
        var data = new ByteArrayOutputStream();
        Collections.nCopies(50_000, empty.toByteArray()).forEach(data::writeBytes);

        assertThat(errorOf(withData(batch("gzip", 1, 1), data.toByteArray()))).isEqualTo(Errors.INVALID_RECORD);
    }

    @Test
    @DisplayName("gets a response that lists only its first thousand invalid records")
    void manyInvalidRecords() {
        var refusal = refusal(batch("lz4", 5_000, 0), Map.of("cleanup.policy", "compact")).orElseThrow();

        assertThat(refusal.recordErrors()).hasSize(1_000);
        assertThat(refusal.toString()).contains("5000 of 5000 records are invalid");
    }

    private static ByteBuffer batch(String codec, int records, int valueBytes) {
        return MemoryRecords.withRecords(Compression.of(codec).build(),
                Collections.nCopies(records, new SimpleRecord(NOW, new byte[valueBytes])).toArray(SimpleRecord[]::new)).buffer();
    }

    private static ByteBuffer keyed(int records, int valueBytes) {
        var value = new byte[valueBytes];
        return MemoryRecords.withRecords(Compression.zstd().build(), IntStream.range(0, records)
                .mapToObj(index -> new SimpleRecord(NOW + index, new byte[1], value)).toArray(SimpleRecord[]::new)).buffer();
    }

    private static ByteBuffer counting(ByteBuffer batch, int records) {
        return sealed(batch.putInt(BatchFormat.LAST_OFFSET_DELTA, records - 1).putInt(BatchFormat.RECORD_COUNT, records));
    }

    private static ByteBuffer withData(ByteBuffer batch, byte[] data) {
        return sealed(ByteBuffer.allocate(BatchFormat.HEADER_BYTES + data.length)
                .put(batch.limit(BatchFormat.HEADER_BYTES)).put(data).flip());
    }

    /** Corrects the length and the CRC, as a faulty producer would. */
    private static ByteBuffer sealed(ByteBuffer batch) {
        batch.putInt(BatchFormat.BATCH_LENGTH, batch.limit() - BatchFormat.UNCOUNTED_BYTES);
        BatchStamp.crc(batch, 0, batch.limit());
        return batch;
    }

    private Errors errorOf(ByteBuffer batch) {
        return refusal(batch, Map.of()).map(AppendOutcome::error).orElse(Errors.NONE);
    }

    private Optional<AppendOutcome> refusal(ByteBuffer batch, Map<String, String> settings) {
        return ClientBatchValidator.refusal(batch, LogSettings.from(Settings.of(LogSettings.ALL, settings)), NOW, decompressor);
    }
}
