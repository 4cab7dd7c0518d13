package minibroker.produce;

import java.nio.ByteBuffer;
import minibroker.record.BatchFormat;
import minibroker.record.BatchHeader;
import minibroker.record.Varint;

/**
 * Reads the records of one batch without creating objects for them, to check that they match the batch's header.
 *
 * <pre>
 *   length varint │ attributes int8 │ timestampDelta varlong │ offsetDelta varint │
 *   keyLength varint │ key │ valueLength varint │ value │ headerCount varint │ (keyLength key valueLength value)*
 * </pre>
 *
 * A length is the number of bytes that follow it; -1 means null, which is allowed for a key, a value and a header's value. The
 * first length covers the rest of the record. {@code offsetDelta} is the record's index in the batch: 0, 1, 2 …
 *
 * <p>Without this check, the broker could store and acknowledge a batch that no consumer can read.
 */
final class RecordScan {
    /** Is called for each record. */
    interface Visitor {
        void record(int index, long timestampMs, boolean hasKey);
    }

    private final ByteBuffer bytes;
    private final BatchHeader header;

    private RecordScan(ByteBuffer bytes, BatchHeader header) {
        this.bytes = bytes;
        this.header = header;
    }

    /**
     * Calls the visitor for each record of an uncompressed batch.
     *
     * @throws RuntimeException if the records are invalid; preferably an {@link IllegalArgumentException} with the reason
     */
    static void walk(ByteBuffer buffer, int position, BatchHeader header, Visitor visitor) {
        var bytes = buffer.duplicate();
        bytes.position(position + BatchFormat.HEADER_BYTES).limit(position + header.sizeInBytes());
        walk(bytes, header, visitor);
    }

    /** The same for the remaining bytes of {@code records}, for example after they were decompressed. */
    static void walk(ByteBuffer records, BatchHeader header, Visitor visitor) {
        new RecordScan(records, header).walk(visitor);
    }

    /** Throws unless the record's offset follows that of the record before it. */
    static void requireOffsetDelta(int index, long offsetDelta) {
        if (offsetDelta != index) {
            throw new IllegalArgumentException("record " + index + " has offset delta " + offsetDelta);
        }
    }

    private void walk(Visitor visitor) {
        for (int index = 0; index < header.recordCount(); index++) {
            if (!bytes.hasRemaining()) {
                throw new IllegalArgumentException(
                        "the header counts " + header.recordCount() + " records, the batch holds " + index);
            }
            record(index, visitor);
        }
        if (bytes.hasRemaining()) {
            throw new IllegalArgumentException(
                    bytes.remaining() + " bytes follow the last of " + header.recordCount() + " records");
        }
    }

    /** Reads one record, and calls the visitor after all of the record was checked. */
    private void record(int index, Visitor visitor) {
        var length = Varint.readInt(bytes);
        if (length < 0 || length > bytes.remaining()) {
            throw new IllegalArgumentException(
                    "record " + index + " says it has " + length + " bytes, " + bytes.remaining() + " are left");
        }
        var end = bytes.position() + length;
        bytes.get();                                                    // attributes: none are defined for records
        var timestampMs = header.baseTimestamp() + Varint.readLong(bytes);
        requireOffsetDelta(index, Varint.readInt(bytes));
        var hasKey = skip(end, "key");
        skip(end, "value");
        skipHeaders(end);
        if (bytes.position() != end) {
            throw new IllegalArgumentException("record " + index + " ends at byte " + bytes.position() + ", not at " + end);
        }
        visitor.record(index, timestampMs, hasKey);
    }

    /** Skips the header count and the headers. A header has at least two bytes, the lengths of its key and of its value. */
    private void skipHeaders(int end) {
        var count = Varint.readInt(bytes);
        if (count < 0 || count > end - bytes.position()) {
            throw new IllegalArgumentException("a record with " + count + " headers in " + (end - bytes.position()) + " bytes");
        }
        for (int i = 0; i < count; i++) {
            if (!skip(end, "header key")) {
                throw new IllegalArgumentException("a header without a key");
            }
            skip(end, "header value");
        }
    }

    /** Skips a length and as many bytes, which must end before or at {@code end}. Returns false if the length is -1 (null). */
    private boolean skip(int end, String what) {
        var length = Varint.readInt(bytes);
        if (length < -1 || length > end - bytes.position()) {
            throw new IllegalArgumentException(
                    what + " of " + length + " bytes in a record with " + (end - bytes.position()) + " left");
        }
        bytes.position(bytes.position() + Math.max(0, length));
        return length >= 0;
    }
}
