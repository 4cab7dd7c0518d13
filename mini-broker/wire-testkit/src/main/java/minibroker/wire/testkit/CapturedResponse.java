package minibroker.wire.testkit;

import java.util.function.Consumer;
import minibroker.wire.Responder;
import org.apache.kafka.common.requests.AbstractResponse;

/**
 * Stores the response to one request instead of sending it. Throws an {@link AssertionError} for everything that the
 * contract of {@link Responder} forbids, and also if the handler sends no response or closes the connection. Not
 * thread-safe.
 */
public final class CapturedResponse implements Responder {
    private static final Runnable NOTHING = () -> {};

    private final Consumer<AbstractResponse> listener;
    private AbstractResponse response;
    private Runnable whenSent = NOTHING;
    private Runnable whenGone = NOTHING;

    public CapturedResponse() {
        this(response -> {});
    }

    /** @param listener receives the response immediately */
    public CapturedResponse(Consumer<AbstractResponse> listener) {
        this.listener = listener;
    }

    public boolean isThere() {
    /** Returns true if there is a response. */
        return response != null;
    }

    /** Returns the response. Throws an {@link AssertionError} if there is none yet. */
    @SuppressWarnings("unchecked")
    public <R extends AbstractResponse> R response() {
        if (!isThere()) {
            throw new AssertionError("there is no response yet");
        }
        return (R) response;
    }

    /** Simulates that the connection has sent the response. */
    public void sent() {
        response();
        whenSent.run();
        whenSent = NOTHING;
    }

    /** Simulates that the connection was closed before there was a response. */
    public void gone() {
        whenGone.run();
        whenGone = NOTHING;
    }

    @Override
    public void reply(AbstractResponse answer) {
        reply(answer, NOTHING);
    }

    @Override
    public void reply(AbstractResponse answer, Runnable left) {
        if (isThere()) {
            throw new AssertionError("a second response: " + answer.data() + " after " + response.data());
        }
        response = answer;
        whenSent = left;
        whenGone = NOTHING;
        listener.accept(answer);
    }

    @Override
    public void whenGone(Runnable forget) {
        if (!isThere()) {
            whenGone = forget;
        }
    }

    @Override
    public void noReply() {
        throw new AssertionError("expected a response, but the handler sends none");
    }

    @Override
    public void close(String why) {
        throw new AssertionError("the handler closed the connection instead of answering: " + why);
    }
}
