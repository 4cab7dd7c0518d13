package minibroker.record;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Checks whether a complete, valid batch starts at a given position. The broker checks every batch that comes from outside:
 * from a producer, from a leader, and from a disk after a crash.
 *
 * <p>The order matters, because each check makes the next one safe. First there must be enough bytes for a header, then
 * {@code batchLength} must fit into the bytes available, and only then the CRC is computed over the complete batch.
 *
 * <p>Kafka: {@code DefaultRecordBatch.ensureValid} and {@code ByteBufferLogInputStream} check the same.
 */
public final class BatchValidator {
    private static final int LOWEST_BATCH_LENGTH = BatchFormat.HEADER_BYTES - BatchFormat.UNCOUNTED_BYTES;
    private static final int HIGHEST_CODEC = 4;

    /** The result of a check. */
    public enum Verdict {
        /** A complete, valid batch. The next one starts {@link BatchHeader#sizeInBytes} bytes after its start. */
        WHOLE,
        /** The beginning of a batch whose end is missing, because a write or a fetch was cut short. */
        TORN,
        /** Not a valid batch: its bytes were changed, or it never was a batch. */
        CORRUPT
    }

    /**
     * A verdict and its reason.
     *
     * @param text what is wrong, with the numbers; empty for {@code WHOLE}
     */
    public record Finding(Verdict verdict, String text) {
        public boolean isWhole() {
            return verdict == Verdict.WHOLE;
        }
    }

    private static final Finding WHOLE = new Finding(Verdict.WHOLE, "");

    private BatchValidator() {}

    /** Checks the bytes from {@code position} to {@code limit} (exclusive). The buffer's own position does not change. */
    public static Finding inspect(ByteBuffer buffer, int position, int limit) {
        int available = limit - position;
        if (available < BatchFormat.HEADER_BYTES) {
            return torn("only " + available + " bytes, no whole header");
        }
        BatchHeader header = BatchHeader.read(buffer, position);
        Finding finding = frame(header, available);
        if (!finding.isWhole()) {
            return finding;
        }
        int crc = crcOf(buffer, position, header.sizeInBytes());
        return content(header, crc);
    }

    /** Returns the text of {@link #inspect}, or nothing if the batch is complete and valid. */
    public static Optional<String> problem(ByteBuffer buffer, int position, int limit) {
        var finding = inspect(buffer, position, limit);
        return finding.isWhole() ? Optional.empty() : Optional.of(finding.text());
    }

    /** Computes the CRC-32C that a batch of this size must have. The bytes are not copied. */
    public static int crcOf(ByteBuffer buffer, int position, int sizeInBytes) {
        CRC32C crc = new CRC32C();
        for (int i = BatchFormat.ATTRIBUTES; i < sizeInBytes; i++) {
            crc.update(buffer.get(position + i));
        }
        return (int) crc.getValue();
    }

    /** Checks whether the batch is complete. {@code availableBytes} are counted from its first byte. */
    public static Finding frame(BatchHeader header, long availableBytes) {
        if (header.magic() != BatchFormat.CURRENT_MAGIC) {
            return corrupt("magic is " + header.magic());
        }
        if (header.batchLength() < LOWEST_BATCH_LENGTH) {
            return corrupt("the length is too small: " + header.batchLength());
        }
        long end = (long) header.batchLength() + BatchFormat.UNCOUNTED_BYTES;
        if (end > availableBytes) {
            return torn("needs " + end + ", has " + availableBytes);
        }
        return WHOLE;
    }

    /** Checks the content of a complete batch. {@code computedCrc} is the CRC of its bytes. */
    public static Finding content(BatchHeader header, int computedCrc) {
        if (header.crc() != computedCrc) {
            return corrupt("crc in the header " + header.crc() + ", of the bytes " + computedCrc);
        }
        if (header.codec() > HIGHEST_CODEC) {
            return corrupt("unknown codec " + header.codec());
        }
        if (header.lastOffsetDelta() < 0) {
            return corrupt("lastOffsetDelta " + header.lastOffsetDelta());
        }
        if (header.recordCount() < 0) {
            return corrupt("recordCount " + header.recordCount());
        }
        return WHOLE;
    }

    private static Finding torn(String text) {
        return new Finding(Verdict.TORN, text);
    }

    private static Finding corrupt(String text) {
        return new Finding(Verdict.CORRUPT, text);
    }
}
