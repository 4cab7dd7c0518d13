package minibroker.quorum;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import minibroker.election.OffsetAndEpoch;

/** The log of one node, as the rules of Raft see it. {@link QuorumLog} keeps it in files. */
public interface ReplicatedLog {
    /** Returns the offset at which the log begins. The records before it were deleted, because a snapshot contains them. */
    long startOffset();

    /** Returns the offset after the last record, and the epoch of that record. */
    OffsetAndEpoch end();

    /**
     * Returns the last epoch in this log that is not larger than {@code epoch}, and the offset after its records. The result is
     * empty if the log no longer knows such an old epoch. A log that begins at offset 0 knows epoch 0, even without records.
     */
    Optional<OffsetAndEpoch> endOf(int epoch);

    /** Returns where the newest snapshot ends, which is at {@link #startOffset} or later. */
    OffsetAndEpoch latestSnapshot();

    /** Appends records of the leader exactly as they are. There may be none. They are not on disk before a {@link #force}. */
    void replicate(ByteBuffer records) throws IOException;

    /** Removes the records from {@code offset} on. They must not be committed. */
    void truncateTo(long offset) throws IOException;

    /**
     * Raises the high watermark to {@code offset}, so that the node applies the records before it. A lower offset is ignored.
     * The high watermark passes a record only when it is on this node's disk, so a restart cannot undo what was applied.
     */
    void commit(long offset);

    /** Begins to write the log to disk, if that is needed, and returns without waiting for it. */
    void force();

    /** Returns true if the complete log is on disk. */
    boolean isForced();
}
