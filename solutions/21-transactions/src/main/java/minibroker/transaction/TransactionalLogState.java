package minibroker.transaction;

import java.nio.ByteBuffer;
import java.util.Set;
import minibroker.log.DerivedState;
import minibroker.log.StateSnapshots;
import minibroker.record.BatchHeader;
import minibroker.runtime.Storage;

/**
 * A state that follows from the transactional batches of one log. It cannot undo a batch, so after a truncation it returns to its
 * last snapshot, and the log replays the rest. Loop thread only.
 */
public abstract class TransactionalLogState implements DerivedState {
    private final String suffix;
    private final StateSnapshots snapshots;
    private long savedAt;                    // the offset of the last snapshot

    /** @param suffix of the files with the snapshots */
    protected TransactionalLogState(Storage storage, String directory, String suffix) {
        this.suffix = suffix;
        this.snapshots = new StateSnapshots(storage, directory, suffix);
    }

    /** Adds a batch with records of a transaction. */
    protected abstract void written(BatchHeader batch);

    /** Returns the state as bytes. */
    protected abstract ByteBuffer snapshot();

    /** Replaces the state with a snapshot. One without bytes is the state of an empty log. */
    protected abstract void restore(ByteBuffer snapshot);

    @Override
    public final void appended(BatchHeader batch, long segmentBaseOffset, int position) {
        if (position == 0 && segmentBaseOffset > savedAt) {
            rolled(segmentBaseOffset);       // its snapshot was lost, or the log is older than this layer
        }
        if (batch.isTransactional() && !batch.isControl()) {
            written(batch);
        }
    }

    @Override
    public final void rolled(long newBaseOffset) {
        savedAt = newBaseOffset;
        snapshots.save(newBaseOffset, snapshot());
    }

    @Override
    public final void truncatedTo(long endOffset) {
        savedAt = 0;
        restore(ByteBuffer.allocate(0));
    }

    @Override
    public long savedUpTo(long logEndOffset) {
        if (logEndOffset > 0) {
            snapshots.latest(logEndOffset).ifPresent(saved -> {
                savedAt = saved.offset();
                restore(saved.content());
            });
        }
        return savedAt;
    }

    @Override
    public final Set<String> fileSuffixes() {
        return Set.of(suffix);
    }
}
