package ownbroker;

import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.utils.Utils;

/**
 * Everything that clients have stored. Only {@link #apply} changes it, and the same requests in
 * the same order give the same state. This object is also the program's only lock.
 */
final class State {
    private static final long TICK_MS = 100;

    private final Topics topics = new Topics();
    private final Offsets offsets = new Offsets(topics);

    Offsets offsets() {
        return offsets;
    }

    Topics topics() {
        return topics;
    }

    /** Carries out a change, and returns its response. It uses no clock and no random number. */
    ApiMessage apply(Request request) {
        // The threads in await continue only when we release the lock, so they see the change.
        notifyAll();
        return switch (request.api()) {
            case CREATE_TOPICS -> topics.create(request);
            case PRODUCE -> topics.produce(request);
            case DELETE_TOPICS -> {
                var response = topics.delete(request);
                offsets.forgetDeletedTopics();
                yield response;
            }
            case OFFSET_COMMIT -> offsets.commit(request);
            default -> throw new IllegalStateException(request.api() + " is not a change");
        };
    }

    /** Releases the lock until something changes, at most for this time. It can return early. */
    void await(long maxMs) {
        try {
            wait(Math.max(1, maxMs));
        } catch (InterruptedException e) {
            throw new IllegalStateException("nothing in this program interrupts a thread", e);
        }
    }

    /** Returns a time that only moves forward, whatever happens to the computer's clock. */
    static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /** Starts a thread that runs this task with the lock, ten times a second. */
    void everyTick(Runnable task) {
        new Thread(() -> {
            while (true) {
                Utils.sleep(TICK_MS);
                synchronized (this) {
                    task.run();
                }
            }
        }).start();
    }
}
