package minibroker.testing;

import java.time.Duration;

/**
 * A rule that is in force. If several rules fit a request, only the oldest one is used.
 *
 * <p>Assert {@link #hits}, or call {@link #await}: a test whose fault never happened passes for the wrong reason.
 *
 * <p>Only this project implements it. A release may add methods.
 */
public interface Fault {
    /** Returns how many requests this rule has been used for. An error counts when it is sent to the client. */
    int hits();

    /**
     * Waits until this rule has been used for all of its requests.
     *
     * @throws AssertionError if that takes more than 30 seconds; it names the clients and requests that the rule has seen
     */
    default void await() {
        await(TestCluster.TIMEOUT);
    }

    /** The same with another timeout. */
    void await(Duration timeout);

    /** Spares the requests that have not come yet. */
    void cancel();
}
