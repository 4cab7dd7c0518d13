package minibroker.wire;

import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.kafka.common.requests.AbstractResponse;

/**
 * Takes the response to one request. A handler calls exactly one of {@code reply}, {@code noReply} and {@code close}, and
 * calls it once. If the connection is closed before, it need not call any. Loop thread only.
 */
public interface Responder {
    void reply(AbstractResponse response);

    /** Like {@link #reply(AbstractResponse)}; {@code whenSent} runs when the response was sent or the connection is closed. */
    void reply(AbstractResponse response, Runnable whenSent);

    /** Ends a request that has no response: Produce with {@code acks=0}. The connection's next request is handled then. */
    void noReply();

    /** Closes the connection, with the reason in the log. This is how a broker reports an error if {@code acks=0}. */
    void close(String why);

    /**
     * Gives back the memory of the request before the reply: its records may be overwritten. For requests that may wait long.
     */
    default void releaseRequest() {}

    /**
     * Sets what to do if the connection is closed before the reply, or the request fails. It is for requests that may wait long.
     * A reply after that has no effect.
     */
    default void whenGone(Runnable forget) {}

    /**
     * Runs a step of this request: a timer, a later portion or a callback. If the step throws, the request ends with an error,
     * and its further steps are skipped. Without this, the exception would stop the broker, or fail the request whose turn it is.
     * A {@link WrappingResponder} passes this call on, until it reaches the {@link RequestGuard}.
     */
    default void guard(Runnable step) {
        step.run();
    }

    /** Returns a callback that runs in the {@link #guard}. */
    default <T> Consumer<T> guarded(Consumer<T> callback) {
        return result -> guard(() -> callback.accept(result));
    }

    /** The same for a callback with two arguments. */
    default <T, U> BiConsumer<T, U> guarded(BiConsumer<T, U> callback) {
        return (first, second) -> guard(() -> callback.accept(first, second));
    }

    /** Adds an action for the case that a step throws before the reply, for example to cancel a timer. */
    default void whenFailed(Consumer<Throwable> listener) {}
}
