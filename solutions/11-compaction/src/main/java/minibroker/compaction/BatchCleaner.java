package minibroker.compaction;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;
import java.util.OptionalLong;
import minibroker.log.PartitionLog;
import minibroker.record.BatchHeader;
import minibroker.record.BatchRecords;
import minibroker.record.CompactedBatch;
import minibroker.record.Record;
import minibroker.segment.Segment;

/**
 * Applies a {@link Cleaner} to the batches of a log, and takes care of what has nothing to do with keys: transactions, producers,
 * and the time when a tombstone expires.
 *
 * <p>That time is the {@link DeleteHorizon} of the tombstone's batch. It also stays until all replicas are {@link Compacted}.
 *
 * <p>A batch whose records are all removed goes, too, because some clients cannot read past empty batches. The exception is the
 * last batch of a producer that the log still remembers: its header stays, as in Kafka. If that batch is a marker, Kafka empties
 * it as well, but here it keeps its record.
 *
 * <p>Created on the loop's thread, then used by the worker only.
 */
final class BatchCleaner {
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final long firstDirtyOffset;
    private final long endOffset;
    private final Compacted everywhere;
    private final long nowMs;
    private final long deleteRetentionMs;
    private final long maxMapBytes;
    private final int maxBatchBytes;
    private final long[] neededBatches;
    private final TransactionFilter firstPass;
    private final TransactionFilter secondPass;
    private Cleaner cleaner;
    private boolean mapIsFull;
    private Optional<ByteBuffer> removedLastBatch = Optional.empty();

    /**
     * Copies what the worker must know of the log.
     *
     * @param firstDirtyOffset all records below it were compacted before
     * @param endOffset        exclusive: where the part that can be compacted ends
     * @param everywhere       how far all replicas are compacted
     * @param maxMapBytes      memory for keys
     * @param maxBatchBytes    the limit for one decompressed record, and for a compacted batch
     */
    BatchCleaner(PartitionLog log, long firstDirtyOffset, long endOffset, Compacted everywhere, long nowMs, long maxMapBytes,
            int maxBatchBytes) {
        this.firstDirtyOffset = firstDirtyOffset;
        this.endOffset = endOffset;
        this.everywhere = everywhere;
        this.nowMs = nowMs;
        this.deleteRetentionMs = log.settings().deleteRetentionMs();
        this.maxMapBytes = maxMapBytes;
        this.maxBatchBytes = maxBatchBytes;
        this.neededBatches = log.neededBatches().sorted().toArray();
        // A pass must not know transactions that end before its first segment: it would never see their markers.
        var firstPassFrom = log.segments().stream().filter(segment -> segment.nextOffset() > firstDirtyOffset)
                .mapToLong(Segment::baseOffset).findFirst().orElse(endOffset);
        this.firstPass = new TransactionFilter(log.abortedBetween(firstPassFrom, endOffset));
        this.secondPass = new TransactionFilter(log.abortedBetween(log.segments().get(0).baseOffset(), endOffset));
    }

    /** First pass, over the dirty part. Returns false if there is no memory for more keys; then the pass is over. */
    boolean remember(ByteBuffer batches) {
        if (cleaner == null) {
            cleaner = new Cleaner(new OffsetMap(maxMapBytes, endOffset - firstDirtyOffset), firstDirtyOffset);
        }
        for (int position = 0; position < batches.limit(); ) {
            var batch = BatchHeader.read(batches, position);
            if (!firstPass.isObsolete(batch) && !batch.isControl() && !rememberAll(batches, position)) {
                mapIsFull = true;
                return false;
            }
            position += batch.sizeInBytes();
        }
        return true;
    }

    private boolean rememberAll(ByteBuffer batches, int position) {
        try (var records = BatchRecords.open(batches, position, maxBatchBytes)) {
            for (var record : records) {
                if (record.offset() >= firstDirtyOffset && !cleaner.remember(record)) {
                    return false;
                }
            }
        }
        return true;
    }

    /** After the first pass: the second one compacts the log up to this offset. */
    long compactedEndOffset() {
        return mapIsFull ? cleaner.endOffset() : endOffset;
    }

    /** Second pass, over the whole log: returns what is left of these batches. */
    ByteBuffer clean(ByteBuffer batches) {
        var cleaned = new ArrayList<ByteBuffer>();
        for (int position = 0; position < batches.limit(); ) {
            var batch = BatchHeader.read(batches, position);
            var left = clean(batches, position, batch);
            cleaned.add(left);
            removedLastBatch = left.hasRemaining() ? Optional.empty() : Optional.of(batches.slice(position, batch.sizeInBytes()));
            position += batch.sizeInBytes();
        }
        var together = ByteBuffer.allocate(cleaned.stream().mapToInt(ByteBuffer::remaining).sum());
        cleaned.forEach(together::put);
        return together.flip();
    }

    /** Returns the last batch that the second pass has read, as it was before, if nothing is left of it. */
    Optional<ByteBuffer> removedLastBatch() {
        return removedLastBatch;
    }

    private ByteBuffer clean(ByteBuffer batches, int position, BatchHeader batch) {
        var isObsolete = secondPass.isObsolete(batch);
        var storedHorizon = batch.hasDeleteHorizon() ? OptionalLong.of(batch.baseTimestamp()) : OptionalLong.empty();
        var isExpired = DeleteHorizon.isExpired(storedHorizon, nowMs)
                && everywhere.covers(batch.lastOffset(), storedHorizon.orElse(nowMs) - deleteRetentionMs);
        var kept = new BitSet();
        var willExpire = false;
        try (var records = BatchRecords.open(batches, position, maxBatchBytes)) {
            var index = 0;
            for (var record : records) {
                if (keeps(batch, record, isObsolete, isExpired)) {
                    kept.set(index);
                    willExpire |= batch.isControl() ? isObsolete : record.value() == null;
                }
                index++;
            }
        }
        if (kept.isEmpty()) {
            return isNeeded(batch) && !batch.isControl() ? CompactedBatch.empty(batches, position) : NOTHING;
        }
        var isCompacted = batch.lastOffset() < compactedEndOffset();
        var horizon = willExpire ? DeleteHorizon.next(storedHorizon, isCompacted, nowMs, deleteRetentionMs) : storedHorizon;
        if (kept.cardinality() == batch.recordCount() && horizon.equals(storedHorizon)) {
            return batches.slice(position, batch.sizeInBytes());
        }
        return CompactedBatch.of(batches, position, kept, horizon.orElse(CompactedBatch.NO_DELETE_HORIZON), maxBatchBytes);
    }

    private boolean keeps(BatchHeader batch, Record record, boolean isObsolete, boolean isExpired) {
        if (batch.isControl()) {
            return !isObsolete || !isExpired || isNeeded(batch);         // the marker of a transaction goes as a tombstone does
        }
        return !isObsolete && cleaner.keeps(record, isExpired);
    }

    private boolean isNeeded(BatchHeader batch) {
        return Arrays.binarySearch(neededBatches, batch.lastOffset()) >= 0;
    }
}
