package minibroker.security;

import static minibroker.runtime.TodoError.todo;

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
    public TokenBucket take(long count, long nowMs) {
        throw todo("Lab 27, step 3: what has flowed in since atMs, and what is left after this request?");
    }

    /** Returns the milliseconds from {@code atMs} until the debt is paid, rounded in either direction; 0 without a debt. */
    public int waitMs() {
        throw todo("Lab 27, step 3: how long does it take to pay the debt?");
    }
}
