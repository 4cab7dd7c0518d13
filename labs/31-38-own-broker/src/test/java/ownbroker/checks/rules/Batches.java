package ownbroker.checks.rules;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** Builds batches as a producer sends them. All their records have the same time and the same value. */
final class Batches {
    /** A batch with more records has a header that says so, but only one record. The broker never looks further. */
    private static final int MAX_REAL_RECORDS = 1_000;
    private static final int CRC_AT = 17;
    private static final int ATTRIBUTES_AT = 21;
    private static final int LAST_OFFSET_DELTA_AT = 23;
    private static final int SEQUENCE_AT = 53;
    private static final int COUNT_AT = 57;

    record Producer(long id, short epoch) {
        static final Producer WITHOUT_ID = new Producer(RecordBatch.NO_PRODUCER_ID, RecordBatch.NO_PRODUCER_EPOCH);
    }

    private Batches() {}

    static MemoryRecords plain(long baseOffset, int count, int valueBytes) {
        return of(baseOffset, Producer.WITHOUT_ID, RecordBatch.NO_SEQUENCE, count, valueBytes, Compression.NONE);
    }

    static MemoryRecords of(long baseOffset, Producer producer, int sequence, int count, int valueBytes, Compression codec) {
        var readings = new SimpleRecord[count > MAX_REAL_RECORDS ? 1 : count];
        Arrays.fill(readings, new SimpleRecord(1_000, new byte[valueBytes]));
        var records = MemoryRecords.withIdempotentRecords(baseOffset, codec, producer.id(), producer.epoch(), 0,
            RecordBatch.NO_PARTITION_LEADER_EPOCH, readings);
        // The library would refuse the negative sequence number of a faulty producer.
        var bytes = records.buffer().putInt(SEQUENCE_AT, sequence);
        bytes.putInt(LAST_OFFSET_DELTA_AT, count - 1).putInt(COUNT_AT, count);
        var crc = new CRC32C();
        crc.update(bytes.duplicate().position(ATTRIBUTES_AT));
        bytes.putInt(CRC_AT, (int) crc.getValue());
        return records;
    }

    /** Returns a copy that lies in the middle of a larger array, as a batch does in its request. */
    static MemoryRecords inRequest(MemoryRecords records) {
        var margin = 40;
        var request = ByteBuffer.allocate(records.sizeInBytes() + 2 * margin).position(margin).put(records.buffer());
        return MemoryRecords.readableRecords(request.slice(margin, records.sizeInBytes()));
    }

    static MutableRecordBatch viewOf(MemoryRecords records) {
        return records.batches().iterator().next();
    }

    /** Returns the bytes that the broker must not change: the CRC and all that it covers. */
    static ByteBuffer contentOf(MemoryRecords records) {
        return records.buffer().position(CRC_AT);
    }
}
