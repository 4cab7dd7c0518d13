package minibroker.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.LongStream;
import minibroker.record.BatchHeader;
import minibroker.record.TransactionMarker;
import minibroker.segment.Segment;

/**
 * State that is computed from the batch headers of one log, for example what is known about its producers, leader epochs and
 * transactions. It can be restored at any time by reading the headers again, from a saved offset on. Therefore recovery,
 * replication and normal operation all use the same method, {@link #appended}.
 *
 * <p>Later layers implement this interface, and the log does not know what they store. All calls come from the event-loop
 * thread. Unless it says so, no method may throw because of a disk error: the batches are already in the log, and if a
 * snapshot cannot be saved, only the next replay takes longer.
 */
public interface DerivedState {
    /**
     * Returns the transaction markers that were lost between these segments, at most one for each missing offset. Called before
     * {@link #opened}, and only for a log without other replicas. The state's files of the lost segments still exist.
     *
     * @param after empty if the log may have lost its end
     * @throws IOException if the segments cannot be read; the log is not opened then
     */
    default List<ByteBuffer> lostMarkers(List<Segment> before, List<Segment> after) throws IOException {
        return List.of();
    }

    /** Saves what {@link #lostMarkers} must know about the active segment. Called when such a log is closed. */
    default void saveForRepair(long logEndOffset) {}

    /** Receives a live view of the log's segments, oldest first. Called once, before the first {@link #savedUpTo}. */
    default void opened(List<Segment> segments) {}

    /**
     * Decides whether the leader may append this batch. It is called for every origin except REPLICATION, and must not change
     * the state. The header has the offsets that the batch would get. If an append has several batches, this method is called
     * for all of them before the first one is written.
     */
    default AppendDecision admit(BatchHeader batch, AppendOrigin origin) {
        return AppendDecision.ACCEPT;
    }

    /**
     * Updates the state after a batch was appended to the log: on the leader, on a follower, and during recovery. Only this
     * method and {@link #transactionEnded} add to the state.
     *
     * @param segmentBaseOffset base offset of the segment that contains the batch
     * @param position          position of the batch in that segment
     */
    default void appended(BatchHeader batch, long segmentBaseOffset, int position) {}

    /** Called after {@link #appended} for a marker, because its header does not show how the transaction has ended. */
    default void transactionEnded(BatchHeader batch, TransactionMarker marker) {}

    /** Called when a new segment was started, which is a good moment to save a snapshot. */
    default void rolled(long newBaseOffset) {}

    /**
     * Removes what is known about offsets from {@code endOffset} on, because they were removed from the log. Most states
     * cannot undo single batches, so the log then calls {@link #savedUpTo} and replays the batches from there to its end.
     *
     * <p>Also called when the log is opened, before any batch. If the log is emptied, this method is called with 0, and
     * {@code savedUpTo} is not called.
     */
    default void truncatedTo(long endOffset) {}

    /** Removes what was needed only for records before {@code logStartOffset}, because they were deleted. */
    default void logStartRaised(long logStartOffset) {}

    /**
     * Returns the offset before which the state is complete, at most {@code logEndOffset}. The replay starts there after the
     * log was opened or truncated. A state without snapshots clears itself in {@link #truncatedTo} and returns 0. A state that
     * can return to an earlier offset, with a snapshot or because it has an entry for each batch, does so here or there.
     */
    default long savedUpTo(long logEndOffset) {
        return 0;
    }

    /** Called at the end of each replay, also of one without batches. */
    default void caughtUp() {}

    /**
     * Called when compaction has put a new segment in the place of old ones. A transaction whose abort marker was in this
     * segment, or before it, has no records any more. After a crash, the call may be missing.
     */
    default void compacted(long segmentBaseOffset) {}

    /** Returns the first offset that read-committed consumers must not read yet, if it is before {@code highWatermark}. */
    default OptionalLong firstUnstableOffset(long highWatermark) {
        return OptionalLong.empty();
    }

    /**
     * Returns the aborted transactions that have records in {@code [from, to)}.
     *
     * @throws java.io.UncheckedIOException if they cannot be read. No other method may throw it
     */
    default List<AbortedTransaction> abortedBetween(long from, long to) {
        return List.of();
    }

    /**
     * Returns the last offset of each batch whose header this state will need in a later replay. Compaction keeps these
     * batches, without records if none of them is needed.
     */
    default LongStream neededBatches() {
        return LongStream.empty();
    }

    /**
     * Returns the suffixes of the files that this state stores for each segment, such as {@code .snapshot}. Such a file is
     * named after the segment's base offset. It is renamed and deleted together with the segment, and a start deletes it if the
     * segment is missing. If a new segment replaces one with the same base offset, it also takes over these files, unless it
     * has its own.
     */
    default Set<String> fileSuffixes() {
        return Set.of();
    }
}
