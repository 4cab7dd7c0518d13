package minibroker.record;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.DefaultRecord;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;

/**
 * Decodes the records of one batch, compressed or not. Decoding is lazy: {@link #of} decompresses a batch only as far as its
 * iterator was read and keeps only a few records in memory. {@link #find} needs even less, because it skips keys and
 * values.
 *
 * <p>{@link RecordReader} decodes complete records, and kafka-clients decodes the summaries that {@link #find} returns. That
 * library also decompresses, because the formats of gzip, snappy, lz4 and zstd are not a subject of this course.
 */
public final class BatchRecords {
    private static final int PIECE_BYTES = 16 << 10;

    private BatchRecords() {}

    /**
     * Returns the records of the batch at {@code position}, which {@link BatchValidator} must have accepted. The bytes must
     * not change while the result is in use. Read each iterator to its end, because only then does it release the codec's
     * memory. The iterators throw {@link MalformedBatchException} if the records are malformed.
     */
    public static Iterable<Record> of(ByteBuffer buffer, int position) {
        return () -> open(buffer, position, Integer.MAX_VALUE).iterator();
    }

    /**
     * Returns the same records as {@link #of}, for a caller that may stop before the last one.
     *
     * @param maxRecordBytes a compressed record counts as malformed if its bytes or its decoded headers need more than this
     */
    public static OpenRecords open(ByteBuffer buffer, int position, int maxRecordBytes) {
        var header = BatchHeader.read(buffer, position);
        if (header.codec() == 0) {
            return new OpenRecords(new RecordReader(buffer, position), () -> {});
        }
        var batch = buffer.slice(position, header.sizeInBytes());
        var reader = new DecompressingReader(batch, guarded(() -> decompressed(batch)), maxRecordBytes);
        return new OpenRecords(reader, reader::close);
    }

    private static InputStream decompressed(ByteBuffer batch) {
        var parsed = (DefaultRecordBatch) MemoryRecords.readableRecords(batch).batchIterator().next();
        return parsed.recordInputStream(BufferSupplier.NO_CACHING);
    }

    /**
     * Returns a copy of the batch at {@code position} with its records in another codec. The records themselves and all other
     * fields stay as they are. Before this, check the CRC: the copy has a new one, which would hide any damage.
     *
     * @param codec    a number as in {@link BatchHeader#codec}; 0 does not compress
     * @param maxBytes the largest allowed size of the copy
     * @return empty if the copy would be larger
     * @throws MalformedBatchException if the records cannot be decompressed, or exceed the limit of {@link DecompressedRecords}
     */
    public static Optional<ByteBuffer> recompressed(ByteBuffer buffer, int position, int codec, int maxBytes) {
        var header = BatchHeader.read(buffer, position);
        var copy = new ByteBufferOutputStream(header.sizeInBytes());
        copy.write(buffer.slice(position, BatchFormat.HEADER_BYTES));
        guarded(() -> {
            compress(buffer.slice(position, header.sizeInBytes()), CompressionType.forId(codec), copy, maxBytes);
            return copy;
        });
        if (copy.position() > maxBytes) {
            return Optional.empty();
        }
        var batch = copy.buffer().flip();
        batch.putInt(BatchFormat.BATCH_LENGTH, batch.limit() - BatchFormat.UNCOUNTED_BYTES)
                .putShort(BatchFormat.ATTRIBUTES, (short) (header.attributes() & ~BatchFormat.CODEC_MASK | codec));
        BatchStamp.crc(batch, 0, batch.limit());
        return Optional.of(batch);
    }

    /** Compresses the records of a batch into {@code to}, but stops when that has more than {@code maxBytes}. */
    private static void compress(ByteBuffer batch, CompressionType codec, ByteBufferOutputStream to, int maxBytes)
            throws IOException {
        try (var records = new DecompressedRecords(decompressed(batch), batch.limit());
                var compressing = Compression.of(codec).build().wrapForOutput(to, BatchFormat.CURRENT_MAGIC)) {
            var piece = new byte[PIECE_BYTES];
            for (int size = records.read(piece); size >= 0 && to.position() <= maxBytes; size = records.read(piece)) {
                compressing.write(piece, 0, size);
            }
        }
    }

    /**
     * Returns the first record that {@code wanted} accepts, without its key, value and headers. Keys and values are
     * decompressed and discarded piece by piece, so a value that grows from a few kilobytes of gzip to a gigabyte needs no
     * memory. It would still take seconds, so {@link DecompressedRecords} sets a limit: a stored batch must not block the
     * broker. The records beyond it count as one, with the batch's largest timestamp, so a search by time ends too early and
     * skips nothing.
     *
     * @throws MalformedBatchException if the records are malformed, or exceed that limit and none is accepted
     */
    public static Optional<RecordSummary> find(ByteBuffer buffer, int position, Predicate<RecordSummary> wanted) {
        var header = BatchHeader.read(buffer, position);
        var batch = buffer.slice(position, header.sizeInBytes());
        return guarded(() -> {
            try (var records = new DecompressedRecords(decompressed(batch), header.sizeInBytes())) {
                return find(records, header, wanted);                    // zstd holds native memory until closed
            }
        });
    }

    private static Optional<RecordSummary> find(DecompressedRecords records, BatchHeader header, Predicate<RecordSummary> wanted)
            throws IOException {
        var appendTime = header.isLogAppendTime() ? header.maxTimestamp() : null;
        var nextOffset = header.baseOffset();
        try {
            for (int i = 0; i < header.recordCount(); i++) {
                var record = DefaultRecord.readPartiallyFrom(records, header.baseOffset(), header.baseTimestamp(),
                        header.baseSequence(), appendTime, Integer.MAX_VALUE);
                var summary = new RecordSummary(record.offset(), record.timestamp(), record.hasKey());
                if (wanted.test(summary)) {
                    return Optional.of(summary);
                }
                nextOffset = record.offset() + 1;
            }
        } catch (DecompressedRecords.LimitExceeded e) {
            var rest = new RecordSummary(nextOffset, header.maxTimestamp(), true);
            if (wanted.test(rest)) {
                return Optional.of(rest);
            }
            throw e;
        }
        if (records.read() >= 0) {
            throw new IOException("bytes follow the last of " + header.recordCount() + " records");
        }
        return Optional.empty();
    }

    /**
     * Runs code of kafka-clients or a codec on bytes from a client. Anything it throws means that the bytes are malformed,
     * even an {@link Error}: snappy throws one, and it would stop the broker. Thousands of empty gzip streams in a row
     * even overflow the stack. Only a lack of memory is passed on, because it has other causes.
     */
    static <T> T guarded(Callable<T> step) {
        try {
            return step.call();
        } catch (OutOfMemoryError e) {
            throw e;
        } catch (Exception | Error e) {
            throw new MalformedBatchException("a compressed batch cannot be decompressed: " + e.getMessage(), e);
        }
    }
}
