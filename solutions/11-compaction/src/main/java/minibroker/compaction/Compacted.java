package minibroker.compaction;

/**
 * How far a log was compacted, and since when. A tombstone may go only if <em>all</em> replicas were compacted past it, because
 * until then it is needed to remove an older value that one of them still has. The same holds for the marker of a transaction.
 *
 * <p>The offset would be enough for tombstones. But a marker gets its {@link DeleteHorizon} only when the records of its
 * transaction are gone, and much later records may have replaced them. The time tells whether that happened before this point.
 *
 * @param endOffset exclusive
 * @param atMs      wall-clock time
 */
record Compacted(long endOffset, long atMs) {
    static final Compacted NOTHING = new Compacted(0, 0);
    static final Compacted EVERYTHING = new Compacted(Long.MAX_VALUE, Long.MAX_VALUE);

    /** Returns true if a batch had been compacted at this point, and had got its horizon. */
    boolean covers(long lastOffset, long horizonBeganMs) {
        return lastOffset < endOffset && horizonBeganMs <= atMs;
    }

    /** Returns what is still true after the log was cut at {@code logEndOffset}. */
    Compacted cutAt(long logEndOffset) {
        return logEndOffset < endOffset ? new Compacted(logEndOffset, atMs) : this;
    }
}
