package minibroker.testing;

import java.time.Duration;

/**
 * A rule that is in force. If several rules fit a request, only the oldest one is used.
 *
 * <p>A test whose fault never happened would pass for the wrong reason. So a rule that has never matched fails its test, unless
 * you call {@link #cancel} or {@link #optional}. To be sure that it was used for all of its requests, call {@link #await}.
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

    /** Spares the requests that have not come yet. The test may pass even if the rule has never matched. */
    void cancel();

    /** Lets the test pass even if this rule never matches, and returns the rule, which stays in force. */
    Fault optional();
}
