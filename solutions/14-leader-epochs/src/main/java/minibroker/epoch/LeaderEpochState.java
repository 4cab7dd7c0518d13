package minibroker.epoch;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import minibroker.log.DerivedState;
import minibroker.log.StateSnapshots;
import minibroker.record.BatchHeader;

/**
 * Keeps the {@link LeaderEpochs} of one log up to date. They are read from the batch headers, and saved when a segment begins.
 *
 * <p>Compaction can remove the first batches of an epoch, or all of them. The list and its snapshots still have them. But a
 * broker that copies a compacted log, or reads it again without a snapshot, finds only a gap:
 *
 * <pre>
 *   before compaction   | epoch 1: 0..6 | epoch 1: 7..9 | epoch 2: 10..14 | epoch 3: 15..19 |
 *   after it            | epoch 1: 0..6 |                                 | epoch 3: 15..19 |
 * </pre>
 *
 * Such a broker knows only that epoch 1 ends somewhere from 7 to 15. It remembers the gap, see {@link #earliestEpochs}.
 *
 * <p>A snapshot has these entries. Loop thread only.
 *
 * <pre>
 *   int32 epoch │ int64 baseOffset │ int64 lastOffset       the first batch of an epoch
 *   int32 GAP   │ int64 its end    │ int64 its start        a gap before such a batch
 * </pre>
 */
final class LeaderEpochState implements DerivedState {
    static final String FILE_SUFFIX = ".epochs";
    private static final int BYTES_PER_ENTRY = Integer.BYTES + 2 * Long.BYTES;
    private static final int GAP = Integer.MIN_VALUE;

    private final StateSnapshots snapshots;
    private final TreeMap<Long, Long> gapStarts = new TreeMap<>();       // by the base offset of the first batch after the gap
    private LeaderEpochs epochs = new LeaderEpochs();
    private long appliedUpTo;

    LeaderEpochState(StateSnapshots snapshots) {
        this.snapshots = snapshots;
    }

    /** Returns the current list. Do not keep it: it is replaced when old records are deleted. */
    LeaderEpochs epochs() {
        return epochs;
    }

    /**
     * Returns the same list, but an epoch that was first seen after a gap begins where the gap begins.
     *
     * <p>Followers are compared with this list, because what a follower has in such a gap may never have been committed. If it
     * was, compaction has removed it, so the follower loses nothing that the log still needs. Consumers get the other list: they
     * read only committed records, and would report a truncation that did not happen. Kafka has only the other list.
     */
    LeaderEpochs earliestEpochs() {
        if (gapStarts.isEmpty()) {
            return epochs;
        }
        var earliest = new LeaderEpochs();
        for (var first : epochs.firstBatches()) {
            var baseOffset = gapStarts.getOrDefault(first.baseOffset(), first.baseOffset());
            earliest.appended(new LeaderEpochs.Batch(first.epoch(), baseOffset, first.lastOffset()));
        }
        return earliest;
    }

    @Override
    public void appended(BatchHeader batch, long segmentBaseOffset, int position) {
        epochs.appended(new LeaderEpochs.Batch(batch.partitionLeaderEpoch(), batch.baseOffset(), batch.lastOffset()));
        var gapStart = Math.max(appliedUpTo, segmentBaseOffset);
        if (gapStart < batch.baseOffset() && beginsLastEpoch(batch)) {
            gapStarts.put(batch.baseOffset(), gapStart);
        }
        appliedUpTo = batch.nextOffset();
    }

    private boolean beginsLastEpoch(BatchHeader batch) {
        var first = epochs.firstBatches();
        return !first.isEmpty() && first.get(first.size() - 1).baseOffset() == batch.baseOffset();
    }

    @Override
    public void truncatedTo(long endOffset) {
        appliedUpTo = Math.min(appliedUpTo, endOffset);
        epochs.truncatedTo(endOffset);
        gapStarts.tailMap(endOffset).clear();
    }

    /** After a truncation, what is left is still right. When the log is opened, the newest snapshot is read. */
    @Override
    public long savedUpTo(long logEndOffset) {
        if (appliedUpTo == 0) {
            snapshots.latest(logEndOffset).ifPresent(this::restore);
        }
        return appliedUpTo;
    }

    private void restore(StateSnapshots.Snapshot saved) {
        appliedUpTo = saved.offset();
        var in = saved.content();
        while (in.hasRemaining()) {
            var epoch = in.getInt();
            if (epoch == GAP) {
                gapStarts.put(in.getLong(), in.getLong());
            } else {
                epochs.appended(new LeaderEpochs.Batch(epoch, in.getLong(), in.getLong()));
            }
        }
    }

    @Override
    public void rolled(long newBaseOffset) {
        var first = epochs.firstBatches();
        var out = ByteBuffer.allocate((first.size() + gapStarts.size()) * BYTES_PER_ENTRY);
        first.forEach(batch -> out.putInt(batch.epoch()).putLong(batch.baseOffset()).putLong(batch.lastOffset()));
        gapStarts.forEach((end, start) -> out.putInt(GAP).putLong(end).putLong(start));
        snapshots.save(newBaseOffset, out.flip());
    }

    @Override
    public Set<String> fileSuffixes() {
        return Set.of(FILE_SUFFIX);
    }

    /** Forgets the epochs of deleted records: all before the one that contains the new log start. */
    @Override
    public void logStartRaised(long logStartOffset) {
        var first = epochs.firstBatches();
        var deleted = 0;
        while (deleted + 1 < first.size() && first.get(deleted + 1).baseOffset() <= logStartOffset) {
            deleted++;
        }
        if (deleted > 0) {
            var kept = List.copyOf(first.subList(deleted, first.size()));
            epochs = new LeaderEpochs();
            kept.forEach(epochs::appended);
            gapStarts.headMap(kept.get(0).baseOffset()).clear();
        }
    }
}
