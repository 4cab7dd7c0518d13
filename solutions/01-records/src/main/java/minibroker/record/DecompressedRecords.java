package minibroker.record;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * Reads the decompressed records of one batch as bytes, up to a limit. The limit is necessary because one thread serves all
 * clients, and a mebibyte of gzip can decompress to a gibibyte of zeros, which takes three seconds.
 *
 * <p>The limit is 64 MiB, or 64 times the compressed size if that is more. A byte of a length or of another number counts eight
 * times, because it cannot be skipped. A valid batch can exceed it, because the {@code batch.size} of Java's producer counts
 * compressed bytes. Kafka has no such limit; there, a huge batch keeps only one of many threads busy.
 */
final class DecompressedRecords extends FilterInputStream {
    static final long ALWAYS_ALLOWED = 64 << 20;
    private static final int MAX_RATIO = 64;
    private static final int WORK_PER_SINGLE_BYTE = 8;  // bytes that could be decompressed in the same time

    static final class LimitExceeded extends IOException {
        LimitExceeded(long allowed) {
            super("it decompresses to more than the limit of " + allowed + " bytes");
        }
    }

    private final long allowed;
    private long left;

    /** @param compressedBytes size of the batch as it was received */
    DecompressedRecords(InputStream decompressed, int compressedBytes) {
        super(decompressed);
        this.allowed = Math.max(ALWAYS_ALLOWED, (long) MAX_RATIO * compressedBytes);
        this.left = allowed;
    }

    private long count(long bytes) throws IOException {
        left -= Math.max(0, bytes);
        if (left < 0) {
            throw new LimitExceeded(allowed);
        }
        return bytes;
    }

    @Override
    public int read() throws IOException {
        var next = in.read();
        count(next < 0 ? 0 : WORK_PER_SINGLE_BYTE);
        return next;
    }

    @Override
    public int read(byte[] to, int offset, int length) throws IOException {
        return (int) count(in.read(to, offset, length));
    }

    /** Most of the time is spent here, because a value is skipped in one call, however long it is. */
    @Override
    public long skip(long bytes) throws IOException {
        return count(in.skip(Math.min(bytes, left + 1)));
    }
}
