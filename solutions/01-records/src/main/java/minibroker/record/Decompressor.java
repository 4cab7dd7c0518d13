package minibroker.record;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.utils.internals.BufferSupplier;

/**
 * Decompresses one batch after the other into the same array. A leader does this for each compressed batch that it receives, and
 * with new buffers and an object for each record, that would cost more than the codec itself. Loop thread only.
 */
public final class Decompressor {
    /** More than the batches of stock producers have, unless their settings were raised. */
    public static final int MAX_BYTES = 2 << 20;

    private static final int FIRST_BYTES = 128 << 10;

    private final BufferSupplier codecBuffers = BufferSupplier.create();
    private byte[] records = new byte[0];

    /**
     * Returns the decompressed records of the batch at {@code position}, without its header. They are valid until the next call.
     *
     * @return empty if they have {@link #MAX_BYTES} or more; {@link BatchRecords#find} reads such a batch piece by piece
     * @throws MalformedBatchException if they cannot be decompressed
     */
    public Optional<ByteBuffer> recordsOf(ByteBuffer buffer, int position, BatchHeader header) {
        var compressed = buffer.slice(position + BatchFormat.HEADER_BYTES, header.sizeInBytes() - BatchFormat.HEADER_BYTES);
        var codec = CompressionType.forId(header.codec());
        int size = BatchRecords.guarded(() -> {
            if (codec == CompressionType.SNAPPY) {
                SnappyLengths.check(compressed);
            }
            try (var stream = Compression.of(codec).build().wrapForInput(compressed, BatchFormat.CURRENT_MAGIC, codecBuffers)) {
                return read(stream);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        return size < MAX_BYTES ? Optional.of(ByteBuffer.wrap(records, 0, size)) : Optional.empty();
    }

    /** Reads to the end of the stream, but at most {@link #MAX_BYTES}, and returns the number of bytes. */
    private int read(InputStream stream) throws IOException {
        var size = stream.readNBytes(records, 0, records.length);
        while (size == records.length && size < MAX_BYTES) {
            records = Arrays.copyOf(records, Math.max(FIRST_BYTES, 2 * size));
            size += stream.readNBytes(records, size, records.length - size);
        }
        return size;
    }
}
