package minibroker.security;

/**
 * The bytes that a client may still use under its quota. The bucket fills at a constant rate, until it is full.
 *
 * <p><b>Invariant:</b> a client that waits as it is told gets no more than one full bucket and its last request beyond its rate.
 *
 * @param bytesPerSecond how fast it fills; at least 1
 * @param capacity       the most bytes that it can hold
 * @param bytes          what it held at {@code atMs}; a negative number is a debt
 */
public record TokenBucket(long bytesPerSecond, double capacity, double bytes, long atMs) {
    /**
     * Returns the bucket after a request. The request has been served already, so it can take more than the bucket holds.
     *
     * @param count the bytes of the request; may be 0
     * @param nowMs not before {@code atMs}
     */
    // tag::take[]
    public TokenBucket take(long count, long nowMs) {
        // lesson::step3[todo="what has flowed in since atMs, and what is left after this request?"]
        var refilled = Math.min(capacity, bytes + bytesPerSecond * ((nowMs - atMs) / 1000.0));
        return new TokenBucket(bytesPerSecond, capacity, refilled - count, nowMs);
        // end::step3
    }
    // end::take[]

    /** Returns the milliseconds from {@code atMs} until the debt is paid, rounded in either direction; 0 without a debt. */
    // tag::wait[]
    public int waitMs() {
        // lesson::step3[todo="how long does it take to pay the debt?"]
        return (int) Math.max(0, -bytes * 1000 / bytesPerSecond);
        // end::step3
    }
    // end::wait[]
}
