package ownbroker;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;

/** The records of one partition, in memory, and in the batches in which they arrived. */
final class Partition {
    /** Roughly how much of the heap the batches take. */
    long heapBytes;

    private final NavigableMap<Long, MemoryRecords> byLastOffset = new TreeMap<>();
    private final Sequences sequences = new Sequences();

    /** Returns the offset that the next record gets. */
    long endOffset() {
        return byLastOffset.isEmpty() ? 0 : byLastOffset.lastKey() + 1;
    }

    /** Stores one batch, and returns the offset of its first record. */
    long append(MemoryRecords records) {
        var batch = onlyBatchOf(records);
        var original = sequences.originalOf(batch);
        if (original.isPresent()) {
            return original.get().baseOffset();
        }
        sequences.requireNext(batch);
        sequences.remember(batch);
        return storeBatch(batch, records);
    }

    boolean hasStored(MemoryRecords records) {
        return sequences.originalOf(onlyBatchOf(records)).isPresent();
    }

    /** Makes this batch the partition's newest, and returns the offset for its producer. */
    private long storeBatch(MutableRecordBatch batch, MemoryRecords records) {
        // This changes only the base offset, which the CRC does not cover.
        batch.setLastOffset(endOffset() + batch.countOrNull() - 1);
        byLastOffset.put(batch.lastOffset(), records);
        return batch.baseOffset();
    }

    /** Returns the batch in these bytes. Throws unless there is exactly one, and it is intact. */
    private static MutableRecordBatch onlyBatchOf(MemoryRecords records) {
        if (records == null || !Objects.equals(records.firstBatchSize(), records.sizeInBytes())) {
            throw Errors.INVALID_RECORD.exception();
        }
        var batch = records.batches().iterator().next();
        if (batch.magic() != RecordBatch.MAGIC_VALUE_V2) {
            throw Errors.INVALID_RECORD.exception();
        }
        batch.ensureValid();
        var offsetCount = batch.lastOffset() - batch.baseOffset() + 1;
        if (offsetCount < 1 || offsetCount != batch.countOrNull()) {
            throw Errors.INVALID_RECORD.exception();
        }
        return batch;
    }

    /** Returns the first record at or after this time. Without an index, it unpacks each batch. */
    Optional<Record> firstSince(long timestamp) {
        for (var batch : byLastOffset.values()) {
            for (var record : batch.records()) {
                if (record.timestamp() >= timestamp) {
                    return Optional.of(record);
                }
            }
        }
        return Optional.empty();
    }

    /** Returns complete batches, beginning with the one that contains this offset. */
    MemoryRecords read(long offset, int maxBytes, boolean atLeastOne) {
        var batches = new ArrayList<MemoryRecords>();
        var size = 0;
        for (var batch : batchesFrom(offset)) {
            if (!maySend(batch.sizeInBytes(), size, maxBytes, atLeastOne)) {
                break;
            }
            batches.add(batch);
            size += batch.sizeInBytes();
        }
        var bytes = ByteBuffer.allocate(size);
        batches.forEach(batch -> bytes.put(batch.buffer()));
        return MemoryRecords.readableRecords(bytes.flip());
    }

    /** Returns the batches that a consumer at this offset needs. Throws if it can't be there. */
    private Iterable<MemoryRecords> batchesFrom(long offset) {
        if (offset < 0 || offset > endOffset()) {
            throw Errors.OFFSET_OUT_OF_RANGE.exception();
        }
        return byLastOffset.tailMap(offset).values();
    }

    /** Returns true if the next batch may follow the bytes already taken from this partition. */
    private static boolean maySend(int nextBytes, int usedBytes, int maxBytes, boolean atLeastOne) {
        var mayExceedLimit = atLeastOne && usedBytes == 0;
        return usedBytes + nextBytes <= maxBytes || mayExceedLimit;
    }
}
