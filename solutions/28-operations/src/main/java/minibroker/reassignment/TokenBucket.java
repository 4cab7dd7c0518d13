package minibroker.reassignment;

/**
 * Limits the average number of bytes per second. The bucket fills at that rate, and holds the bytes of one second. A batch cannot
 * be split, so more may be taken than the bucket has. Nothing is allowed then until the debt is paid.
 *
 * <p>The time is an argument, in nanoseconds of a clock that does not jump. Kafka measures the rate of the last 11 seconds.
 */
final class TokenBucket {
    private static final double NANOS_PER_SECOND = 1e9;

    /** One Fetch can name many partitions, and each is allowed a portion before any is counted. So portions must be small. */
    private static final int PORTIONS_PER_SECOND = 10;

    private long bytesPerSecond;
    private double bytes;                                                  // negative while there is a debt
    private long filledNanos;

    /** Changes the rate. A debt is paid at the new one. */
    void setRate(long newBytesPerSecond, long nowNanos) {
        fill(nowNanos);
        bytesPerSecond = newBytesPerSecond;
    }

    /** Returns how many bytes of one partition may be sent now; 0 if it must wait. */
    int portion(long nowNanos) {
        fill(nowNanos);
        return bytes <= 0 ? 0 : (int) Math.ceil((double) bytesPerSecond / PORTIONS_PER_SECOND);
    }

    void take(int count) {
        bytes -= count;
    }

    private void fill(long nowNanos) {
        bytes = Math.min(bytesPerSecond, bytes + (nowNanos - filledNanos) / NANOS_PER_SECOND * bytesPerSecond);
        filledNanos = nowNanos;
    }
}
