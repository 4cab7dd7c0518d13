package minibroker.record;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.NoSuchElementException;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.ByteUtils;
import org.apache.kafka.common.utils.internals.CloseableIterator;

/** Decompresses one record at a time, and lets {@link RecordReader} decode it as an uncompressed batch of its own. */
final class DecompressingReader implements CloseableIterator<Record> {
    /** A header can have two bytes in a record, but decoding and copying it creates several objects. */
    private static final int HEAP_BYTES_PER_HEADER = 256;

    private final ByteBuffer batch;
    private final InputStream records;
    private final int maxRecordBytes;
    private int recordsLeft;

    /** @param records the decompressed records of {@code batch} */
    DecompressingReader(ByteBuffer batch, InputStream records, int maxRecordBytes) {
        this.batch = batch;
        this.records = records;
        this.maxRecordBytes = maxRecordBytes;
        this.recordsLeft = BatchHeader.read(batch, 0).recordCount();
    }

    @Override
    public boolean hasNext() {
        if (recordsLeft <= 0) {
            close();
        }
        return recordsLeft > 0;
    }

    @Override
    public Record next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        return BatchRecords.guarded(this::read);
    }

    private Record read() throws IOException {
        var length = ByteUtils.readVarint(records);
        if (length > maxRecordBytes) {
            throw new IOException("a record has " + length + " bytes; there is memory for " + maxRecordBytes);
        }
        var fields = records.readNBytes(length);
        var headers = headerCount(ByteBuffer.wrap(fields));
        if (headers > maxRecordBytes / HEAP_BYTES_PER_HEADER) {
            throw new IOException("a record has " + headers + " headers, which need more than " + maxRecordBytes + " bytes");
        }
        recordsLeft--;
        if (recordsLeft == 0 && records.read() >= 0) {
            throw new IOException("bytes follow the last record");
        }
        var single = ByteBuffer.allocate(BatchFormat.HEADER_BYTES + ByteUtils.sizeOfVarint(length) + fields.length);
        ByteUtils.writeVarint(length, single.put(batch.slice(0, BatchFormat.HEADER_BYTES)));
        single.put(fields).putInt(BatchFormat.RECORD_COUNT, 1)
                .putInt(BatchFormat.BATCH_LENGTH, single.limit() - BatchFormat.UNCOUNTED_BYTES);
        return new RecordReader(single, 0).next();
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

    @Override
    public void close() {
        Utils.closeQuietly(records, "decompressed records");
    }
}
