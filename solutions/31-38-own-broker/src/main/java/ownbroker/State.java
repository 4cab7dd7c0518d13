package ownbroker;

import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * All that clients have stored. Only {@link #apply} changes it, and the same requests in the same order give the same state.
 *
 * <p>This object is also the only lock of the program. Each thread holds it while it reads or changes anything that is shared.
 */
final class State {
    private static final long TICK_MS = 100; // since::35

    private final Topics topics = new Topics();
    private final Offsets offsets = new Offsets(topics); // since::34

    Topics topics() {
        return topics;
    }

    // since::34
    Offsets offsets() {
        return offsets;
    }

    // end::34
    // tag::apply[]
    /** Carries out a request that changes something, and returns its response. It uses no clock and no random number. */
    ApiMessage apply(Request request) {
        notifyAll();            // the threads in await continue when we release the lock, and see the change // since::33
        return switch (request.api()) {
            case CREATE_TOPICS -> topics.create(request);
            case PRODUCE -> topics.produce(request); // since::32
            case OFFSET_COMMIT -> offsets.commit(request); // since::34
            default -> throw new IllegalStateException("broken invariant: " + request.api() + " changes nothing");
        };
    }
    // end::apply[]
    // since::33

    /** Releases the lock until something changes, but at most for this time. It can also return without a reason. */
    void await(long maxMs) {
        try {
            wait(Math.max(1, maxMs));
        } catch (InterruptedException e) {
            throw new IllegalStateException("broken invariant: nobody interrupts these threads", e);
        }
    }

    /** Returns a time that only moves forward, whatever happens to the computer's clock. */
    static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
    // end::33
    // since::35

    /** Runs a task with the lock, ten times in a second. */
    void everyTick(Runnable task) {
        Executors.newSingleThreadScheduledExecutor().scheduleWithFixedDelay(() -> {
            synchronized (this) {
                task.run();
            }
        }, TICK_MS, TICK_MS, TimeUnit.MILLISECONDS);
    }
    // end::35
}
