package minibroker.reassignment;

/**
 * Limits the average number of bytes per second. The bucket fills at that rate, and holds the bytes of one second. A batch cannot
 * be split, so more may be taken than the bucket has. Nothing is allowed then until the debt is paid, and most of another such
 * batch is saved. Otherwise a move with large batches would be up to one batch ahead of its rate.
 *
 * <p>The time is an argument, in nanoseconds of a clock that does not jump. Kafka measures the rate of the last 11 seconds.
 */
final class TokenBucket {
    private static final double NANOS_PER_SECOND = 1e9;

    /** One Fetch can name many partitions, and all ask before any bytes are counted. So portions must be small, and few. */
    private static final int PORTIONS_PER_SECOND = 10;
    private static final int PORTIONS_PER_FETCH = 5;

    private long bytesPerSecond;
    private double bytes;                                                  // negative while there is a debt
    private long filledNanos;
    private int savedBytes;                                                // three quarters of what was last taken
    private long uncountedPortions;

    /** Changes the rate. A debt is paid at the new one. */
    void setRate(long newBytesPerSecond, long nowNanos) {
        fill(nowNanos);
        bytesPerSecond = newBytesPerSecond;
    }

    /**
     * Returns how many bytes of one partition may be sent now; 0 if it must wait. When the portions of a Fetch are used up, the
     * result is 1, so that a partition still gets a batch if those before it have none.
     */
    int portion(long nowNanos) {
        fill(nowNanos);
        if (bytes <= savedBytes) {
            return 0;
        }
        return ++uncountedPortions > PORTIONS_PER_FETCH ? 1 : (int) Math.ceil((double) bytesPerSecond / PORTIONS_PER_SECOND);
    }

    void take(int count) {
        bytes -= count;
        savedBytes = count > 0 ? count - count / 4 : savedBytes;
        uncountedPortions = 0;
    }

    private void fill(long nowNanos) {
        var capacity = (double) bytesPerSecond + savedBytes;
        bytes = Math.min(capacity, bytes + (nowNanos - filledNanos) / NANOS_PER_SECOND * bytesPerSecond);
        filledNanos = nowNanos;
    }
}
