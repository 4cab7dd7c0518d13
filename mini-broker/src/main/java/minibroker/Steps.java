package minibroker;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;

/**
 * Runs steps one after the other, although some of them must wait for the disk or for other brokers. The event loop must never
 * block, so such a step returns immediately, and calls {@code then} when it is done. With this class, the steps are written as a
 * list, and not as callbacks inside of callbacks. Loop thread only.
 */
final class Steps {
    /** A step that is done when it returns. */
    interface Immediate {
        void run() throws IOException;
    }

    /** A step that is done when it calls {@code then}, in this turn of the loop or in a later one. */
    interface Waiting {
        void run(Runnable then) throws IOException;
    }

    private final ArrayDeque<Waiting> remaining = new ArrayDeque<>();

    Steps run(Immediate step) {
        return await(then -> {
            step.run();
            then.run();
        });
    }

    Steps await(Waiting step) {
        remaining.add(step);
        return this;
    }

    /** Runs the steps until one has to wait. If a step throws an exception, the later ones never run. */
    void begin() {
        runNext();
    }

    private void runNext() {
        try {
            if (!remaining.isEmpty()) {
                remaining.remove().run(this::runNext);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }
}
