package minibroker.record;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.BitSet;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;

/**
 * A batch after some of its records were removed. It covers the same offsets as before, and its producer, sequence numbers,
 * leader epoch and codec stay: only the records and what depends on them are new.
 *
 * <pre>
 *   before   offsets 40 to 44   40 a=1   41 b=1   42 a=2   43 c=1   44 a=3
 *   after    offsets 40 to 44            41 b=1            43 c=1   44 a=3
 * </pre>
 *
 * Kafka: {@code MemoryRecords.filterTo}.
 */
public final class CompactedBatch {
    /** For a batch without tombstones. */
    public static final long NO_DELETE_HORIZON = -1;

    private CompactedBatch() {}

    /** Returns the batch at {@code position} without any records. Only its header is left. */
    public static ByteBuffer empty(ByteBuffer buffer, int position) {
        var header = ByteBuffer.allocate(BatchFormat.HEADER_BYTES).put(0, buffer, position, BatchFormat.HEADER_BYTES);
        var kept = ~(BatchFormat.CODEC_MASK | BatchFormat.DELETE_HORIZON_BIT);
        header.putInt(BatchFormat.BATCH_LENGTH, BatchFormat.HEADER_BYTES - BatchFormat.UNCOUNTED_BYTES)
                .putShort(BatchFormat.ATTRIBUTES, (short) (header.getShort(BatchFormat.ATTRIBUTES) & kept))
                .putLong(BatchFormat.BASE_TIMESTAMP, -1)
                .putInt(BatchFormat.RECORD_COUNT, 0);
        BatchStamp.crc(header, 0, BatchFormat.HEADER_BYTES);
        return header;
    }

    /**
     * Returns the batch at {@code position} with some of its records. They are never all in memory, because a small batch can
     * decompress to more than the heap.
     *
     * @param kept            the indexes of the records that stay; at least one
     * @param deleteHorizonMs when the tombstones among them may be removed. It takes the place of the base timestamp, and the
     *     timestamps of the records are stored relative to it
     * @param maxBytes        the limit for one decompressed record, and for the result
     * @throws MalformedBatchException if either exceeds it
     */
    public static ByteBuffer of(ByteBuffer buffer, int position, BitSet kept, long deleteHorizonMs, int maxBytes) {
        var batch = BatchHeader.read(buffer, position);
        var bytes = new ByteBufferOutputStream(batch.sizeInBytes());
        var codec = Compression.of(CompressionType.forId(batch.codec())).build();
        var timestamps = batch.isLogAppendTime() ? TimestampType.LOG_APPEND_TIME : TimestampType.CREATE_TIME;
        try (var builder = new MemoryRecordsBuilder(bytes, BatchFormat.CURRENT_MAGIC, codec, timestamps, batch.baseOffset(),
                batch.maxTimestamp(), batch.producerId(), batch.producerEpoch(), batch.baseSequence(), batch.isTransactional(),
                batch.isControl(), batch.partitionLeaderEpoch(), Integer.MAX_VALUE, deleteHorizonMs);
                var records = BatchRecords.open(buffer, position, maxBytes)) {
            for (int index = 0; index < kept.length(); index++) {
                var record = records.iterator().next();
                if (kept.get(index)) {
                    builder.appendUncheckedWithOffset(record.offset(), new SimpleRecord(
                            record.timestampMs(), record.key(), record.value(), headersOf(record)));
                }
                if (bytes.position() > maxBytes) {
                    throw new MalformedBatchException("the compacted batch takes more than " + maxBytes + " bytes");
                }
            }
            builder.overrideLastOffset(batch.lastOffset());
            return builder.build().buffer();
        } catch (IOException e) {
            throw new UncheckedIOException("memory does not fail", e);
        }
    }

    private static Header[] headersOf(Record record) {
        return record.headers().stream()
                .map(header -> new org.apache.kafka.common.header.internals.RecordHeader(header.key(), bytesOf(header.value())))
                .toArray(Header[]::new);
    }

    private static byte[] bytesOf(ByteBuffer bufferOrNull) {
        if (bufferOrNull == null) {
            return null;
        }
        var bytes = new byte[bufferOrNull.remaining()];
        bufferOrNull.duplicate().get(bytes);
        return bytes;
    }
}
