package minibroker.record;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.zip.GZIPInputStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.ByteBufferInputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decompresses one batch after the other into the same array. A leader does this for each compressed batch that it receives, and
 * with new buffers and an object for each record, that would cost more than the codec itself.
 *
 * <p>The streams of snappy and zstd are expensive to create, so their usual batches are decompressed without one. All others are
 * read by the stream that a consumer uses, and gzip without the buffer that kafka-clients puts around it. Loop thread only.
 */
public final class Decompressor {
    /** More than the batches of stock producers have, unless their settings were raised. */
    public static final int MAX_BYTES = 2 << 20;

    /** What Java's consumer asks zstd for at a time. */
    static final int PIECE_BYTES = 16 << 10;

    private static final int FIRST_BYTES = 128 << 10;
    private static final Logger LOG = LoggerFactory.getLogger(Decompressor.class);

    private final Set<CompressionType> unusable = EnumSet.noneOf(CompressionType.class);
    private final BufferSupplier codecBuffers = BufferSupplier.create();
    private byte[] input = new byte[0];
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
        try {
            int size = BatchRecords.guarded(() -> decompress(codec, compressed));
            return size < MAX_BYTES ? Optional.of(ByteBuffer.wrap(records, 0, size)) : Optional.empty();
        } catch (MalformedBatchException e) {
            if (e.lacksLibrary() && unusable.add(codec)) {
                LOG.warn("{} batches are stored unchecked, and can't be compacted, until java.io.tmpdir names a folder that is "
                        + "writable and executable: {}", codec, e.getMessage());
            }
            throw e;
        }
    }

    private int decompress(CompressionType codec, ByteBuffer compressed) throws IOException {
        var direct = withoutStream(codec, compressed);
        return direct.isPresent() ? direct.getAsInt() : withStream(codec, compressed);
    }

    /** Returns the size of the records, or empty if they need a stream. Only a stream enlarges the array for them. */
    private OptionalInt withoutStream(CompressionType codec, ByteBuffer compressed) throws IOException {
        if (codec == CompressionType.SNAPPY) {
            var blocks = new SnappyBlocks(compressed);
            return copyToInput(compressed) ? blocks.decompress(input, records) : OptionalInt.empty();
        }
        if (codec == CompressionType.ZSTD && compressed.isDirect()) {
            return ZstdFrame.decompress(compressed, records);
        }
        return OptionalInt.empty();
    }

    private boolean copyToInput(ByteBuffer compressed) {
        if (compressed.remaining() > records.length) {
            return false;
        }
        input = input.length < compressed.remaining() ? new byte[records.length] : input;
        compressed.get(0, input, 0, compressed.remaining());
        return true;
    }

    private int withStream(CompressionType codec, ByteBuffer compressed) throws IOException {
        try (var stream = codec == CompressionType.GZIP
                ? new GZIPInputStream(new ByteBufferInputStream(compressed), Math.clamp(compressed.remaining(), 1, PIECE_BYTES))
                : Compression.of(codec).build().wrapForInput(compressed, BatchFormat.CURRENT_MAGIC, codecBuffers)) {
            return read(stream);
        }
    }

    /** Reads to the end of the stream, but at most {@link #MAX_BYTES}, and returns the number of bytes. */
    private int read(InputStream stream) throws IOException {
        var size = 0;
        var pieceBytes = PIECE_BYTES;
        while (pieceBytes == PIECE_BYTES && size < MAX_BYTES) {
            if (size == records.length) {
                records = Arrays.copyOf(records, Math.max(FIRST_BYTES, 2 * size));
            }
            pieceBytes = stream.readNBytes(records, size, PIECE_BYTES);
            size += pieceBytes;
        }
        return size;
    }
}
