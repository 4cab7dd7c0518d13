package minibroker;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import minibroker.runtime.EventLoop;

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

    private final EventLoop loop;
    private final ArrayDeque<Waiting> remaining = new ArrayDeque<>();
    private boolean hasWaited;

    Steps(EventLoop loop) {
        this.loop = loop;
    }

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

    /** Runs the steps until one has to wait. The exception of a step is thrown from here, or else it ends the event loop. */
    void begin() {
        runNext();
        hasWaited = true;
    }

    private void runNext() {
        try {
            if (!remaining.isEmpty()) {
                remaining.remove().run(this::runNext);
            }
        } catch (IOException e) {
            fail(new UncheckedIOException(e.getMessage(), e));
        } catch (RuntimeException e) {
            fail(e);
        }
    }

    /** A step may continue inside the handler of a response, where an exception would only close that connection. */
    private void fail(RuntimeException failure) {
        if (!hasWaited) {
            throw failure;
        }
        loop.submit(() -> {
            throw failure;
        });
    }
}
