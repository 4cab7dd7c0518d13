package minibroker.record;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Iterator;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;
import org.apache.kafka.common.utils.internals.ByteUtils;

/** Decompresses a batch in portions of a few records, and lets {@link RecordReader} decode each as an uncompressed batch. */
final class DecompressingReader implements Iterator<Record> {
    private static final int PORTION_BYTES = 8 << 10;
    /** A header can have two bytes in a record, but decoding and copying it creates several objects. */
    private static final int HEAP_BYTES_PER_HEADER = 256;

    private final ByteBuffer batch;
    private final InputStream records;
    private final int maxRecordBytes;
    private int recordsLeft;
    private Iterator<Record> portion = Collections.emptyIterator();

    /** @param records the decompressed records of {@code batch} */
    DecompressingReader(ByteBuffer batch, InputStream records, int maxRecordBytes) {
        this.batch = batch;
        this.records = records;
        this.maxRecordBytes = maxRecordBytes;
        this.recordsLeft = BatchHeader.read(batch, 0).recordCount();
    }

    @Override
    public boolean hasNext() {
        if (portion.hasNext() || recordsLeft > 0) {
            return true;
        }
        close();
        return false;
    }

    @Override
    public Record next() {
        if (!portion.hasNext() && recordsLeft > 0) {
            portion = BatchRecords.guarded(this::readPortion);
        }
        return portion.next();
    }

    private RecordReader readPortion() throws IOException {
        var out = new ByteBufferOutputStream(PORTION_BYTES + PORTION_BYTES / 8);       // the last record crosses the limit
        out.write(batch.slice(0, BatchFormat.HEADER_BYTES));
        var count = 0;
        for (; count < recordsLeft && out.position() < PORTION_BYTES; count++) {
            copyRecord(out);
        }
        recordsLeft -= count;
        if (recordsLeft == 0 && records.read() >= 0) {
            throw new IOException("bytes follow the last record");
        }
        return new RecordReader(out.buffer().putInt(BatchFormat.RECORD_COUNT, count)
                .putInt(BatchFormat.BATCH_LENGTH, out.position() - BatchFormat.UNCOUNTED_BYTES), 0);
    }

    private void copyRecord(ByteBufferOutputStream out) throws IOException {
        var length = ByteUtils.readVarint(records);
        if (length < 0 || length > maxRecordBytes) {
            throw new IOException("a record has " + length + " bytes; 0 to " + maxRecordBytes + " are allowed");
        }
        out.ensureRemaining(ByteUtils.sizeOfVarint(length) + length);
        var to = out.buffer();
        ByteUtils.writeVarint(length, to);
        if (records.readNBytes(to.array(), to.position(), length) < length) {
            throw new EOFException("it ends inside a record");
        }
        var mostHeaders = maxRecordBytes / HEAP_BYTES_PER_HEADER;
        if (length > mostHeaders && headerCount(to.slice(to.position(), length)) > mostHeaders) {
            throw new IOException("a record has more than " + mostHeaders + " headers");
        }
        to.position(to.position() + length);
    }

    /** Skips the attributes, both deltas, the key and the value. */
    private static int headerCount(ByteBuffer fields) {
        Varint.readLong(fields.position(1));
        Varint.readInt(fields);
        for (int i = 0; i < 2; i++) {
            var length = Math.max(0, Varint.readInt(fields));
            fields.position(fields.position() + length);
        }
        return Varint.readInt(fields);
    }

    void close() {
        Utils.closeQuietly(records, "decompressed records");
    }
}
