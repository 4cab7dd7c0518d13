package minibroker.record;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;

/**
 * Decodes the records of one uncompressed batch, one at a time.
 *
 * <pre>
 *   length          varint    bytes of the record after this field
 *   attributes      int8      none in use
 *   timestampDelta  varlong   to the batch's base timestamp
 *   offsetDelta     varint    to the batch's base offset
 *   keyLength       varint    -1: null
 *   key             bytes
 *   valueLength     varint    -1: null
 *   value           bytes
 *   headerCount     varint
 *   per header:     keyLength varint, key utf-8, valueLength varint (-1: null), value bytes
 * </pre>
 *
 * <p>Every length is checked before it is used: the length of a record against the bytes left in the batch, and the lengths of
 * its fields against the bytes left in the record. So a wrong length is found immediately and never leads into the next record.
 * Kafka: {@code DefaultRecord.readFrom}.
 */
final class RecordReader implements Iterator<Record> {
    private final BatchHeader batch;
    private final ByteBuffer records;
    private int recordsRead;

    /** Reads the batch at {@code batchPosition}, which {@link BatchValidator} must have accepted. */
    RecordReader(ByteBuffer buffer, int batchPosition) {
        this.batch = BatchHeader.read(buffer, batchPosition);
        this.records = buffer.slice(batchPosition + BatchFormat.HEADER_BYTES, batch.sizeInBytes() - BatchFormat.HEADER_BYTES);
    }

    @Override
    public boolean hasNext() {
        if (recordsRead < batch.recordCount()) {
            return true;
        }
        if (records.hasRemaining()) {
            throw malformed("%d bytes follow the last record".formatted(records.remaining()), null);
        }
        return false;
    }

    @Override
    public Record next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        try {
            var record = readFields(nextFrame());
            recordsRead++;
            return record;
        } catch (BufferUnderflowException e) {
            throw malformed("it ends inside a field", e);
        } catch (MalformedBatchException e) {
            throw e;
        } catch (IllegalArgumentException e) {
            throw malformed(e.getMessage(), e);
        }
    }

    private ByteBuffer nextFrame() {
        return take(records, Varint.readInt(records), "record");
    }

    /** @param frame exactly the bytes of one record, without its length field */
    private Record readFields(ByteBuffer frame) {
        frame.get();                                    // attributes: none are defined for records
        var timestampDelta = Varint.readLong(frame);
        var offset = batch.baseOffset() + Varint.readInt(frame);
        var key = readNullable(frame, "key");
        var value = readNullable(frame, "value");
        var headers = readHeaders(frame);
        if (frame.hasRemaining()) {
            throw malformed("its length is %d bytes too large".formatted(frame.remaining()), null);
        }
        var timestampMs = batch.isLogAppendTime() ? batch.maxTimestamp() : batch.baseTimestamp() + timestampDelta;
        return new Record(offset, timestampMs, key, value, headers);
    }

    private List<RecordHeader> readHeaders(ByteBuffer frame) {
        var count = Varint.readInt(frame);
        if (count < 0) {
            throw malformed("headers: " + count, null);
        }
        var headers = new ArrayList<RecordHeader>();
        while (count-- > 0) {
            var key = take(frame, Varint.readInt(frame), "header key");
            headers.add(new RecordHeader(new String(key.array(), StandardCharsets.UTF_8), readNullable(frame, "header value")));
        }
        return List.copyOf(headers);
    }

    /** Reads a length and that many bytes. Returns null if the length is -1. */
    private ByteBuffer readNullable(ByteBuffer frame, String what) {
        var length = Varint.readInt(frame);
        return length == -1 ? null : take(frame, length, what);
    }

    /**
     * Returns the next {@code length} bytes of {@code from}, and moves its position past them.
     *
     * @param what the name of the field for the error message, for example "key"
     * @throws MalformedBatchException if the length is negative, or greater than the number of bytes left
     */
    private ByteBuffer take(ByteBuffer from, int length, String what) {
        if (length < 0 || from.remaining() < length) {
            throw malformed(what + " of " + length, null);
        }
        var copy = new byte[length];
        from.get(copy);
        return ByteBuffer.wrap(copy);
    }

    /**
     * Returns the exception for malformed bytes. Its message names the record.
     *
     * @param cause null if there is none
     */
    private MalformedBatchException malformed(String problem, Throwable cause) {
        return new MalformedBatchException("record %d of %d in the batch at offset %d: %s"
                .formatted(recordsRead + 1, batch.recordCount(), batch.baseOffset(), problem), cause);
    }
}
