package minibroker.testing;

/**
 * A rule that is in force. If several rules fit a request, only the oldest one is used.
 *
 * <p>Assert {@link #hits}, or call {@link #await}: a test whose fault never happened passes for the wrong reason.
 */
public interface Fault {
    /** Returns how many requests this rule has been used for. */
    int hits();

    /**
     * Waits until this rule has been used for all of its requests.
     *
     * @throws AssertionError if that takes more than 30 seconds
     */
    void await();

    /** Spares the requests that have not come yet. */
    void cancel();
}
