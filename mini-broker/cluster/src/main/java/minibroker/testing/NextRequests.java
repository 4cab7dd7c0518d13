package minibroker.testing;

import java.time.Duration;

/**
 * Some of the requests that clients will send. Nothing happens to them before one of the last three methods is called.
 *
 * <p>Only this project implements it. A release may add methods.
 */
public interface NextRequests {
    /** Counts only the requests of the client with this {@code client.id}. A trailing {@code *} makes it a prefix. */
    NextRequests from(String clientId);

    /** Counts only the requests to this broker. */
    NextRequests to(int brokerId);

    /**
     * Counts only the requests that name this topic. If one names several, {@link #failWith} spares the others.
     *
     * @throws IllegalArgumentException if requests of this kind have no topics
     */
    NextRequests forTopic(String topic);

    /**
     * Answers each request with an error, and does not carry it out. With {@code acks=0}, the connection is closed instead.
     * A request whose response has no place for the error does not count, such as a Metadata that names no topic.
     *
     * @param error a name from Kafka's protocol, such as NOT_ENOUGH_REPLICAS or REBALANCE_IN_PROGRESS
     */
    Fault failWith(String error);

    /** Lets each request reach its broker later. The requests after it on the same connection wait, too. */
    Fault delayBy(Duration delay);

    /** Carries each request out, and then closes its connection in place of the response. {@code acks=0} does not count. */
    Fault loseResponse();
}
