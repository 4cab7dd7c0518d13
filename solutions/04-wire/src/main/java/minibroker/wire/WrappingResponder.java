package minibroker.wire;

import java.util.function.Consumer;

/** A responder that wraps another one. It passes on the calls that don't end the request, so that they reach the guard. */
public interface WrappingResponder extends Responder {
    /** Returns the wrapped responder. */
    Responder client();

    @Override
    default void releaseRequest() {
        client().releaseRequest();
    }

    @Override
    default void whenGone(Runnable forget) {
        client().whenGone(forget);
    }

    @Override
    default void guard(Runnable step) {
        client().guard(step);
    }

    @Override
    default void whenFailed(Consumer<Throwable> listener) {
        client().whenFailed(listener);
    }
}
