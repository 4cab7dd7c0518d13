package brokerfromscratch.testkit.trial;

import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * A time in which something that a monitor needs fails or hangs. It lasts longer than a monitor would try before it gives a
 * reading up: hours on the trial's clock, and many attempts. Thread-safe.
 */
final class Outage implements AutoCloseable {
    /** A monitor that retries without polling is quick, so it gets more failures than the others. */
    private static final int MOST_FAILURES = 101;
    private static final int FAILURES_WITH_POLLS = 31;
    private static final Duration OF_HANG = Duration.ofSeconds(1);

    private final Trial trial;
    private final CountDownLatch end = new CountDownLatch(1);
    private int failures;                           // guarded by this, like the next ones
    private int pollsAtFirstFailure;
    private Stillness.Mark hangsSince;

    Outage(Trial trial) {
        this.trial = trial;
    }

    boolean isOver() {
        return end.getCount() == 0;
    }

    synchronized void countFailure() {
        if (failures++ == 0) {
            pollsAtFirstFailure = trial.consumerCalls().polls();
        }
        trial.clock().pass(TimeUnit.HOURS.toNanos(1));
    }

    /** Blocks the calling thread until the outage is over. Meanwhile, each timeout of the monitor expires. */
    void hang(String what) throws InterruptedIOException {
        synchronized (this) {
            if (hangsSince == null && !isOver()) {
                trial.story().tell("fault", what + " hangs for longer than any timeout");
                hangsSince = trial.stillness().mark();
                trial.clock().hurry(true);
            }
        }
        try {
            end.await();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    synchronized boolean hasHung() {
        return hangsSince != null;
    }

    synchronized boolean hasLastedLongEnough() {
        if (hasHung()) {
            return trial.stillness().hasIdled(OF_HANG, hangsSince);
        }
        var isPolling = trial.consumerCalls().polls() - pollsAtFirstFailure >= FAILURES_WITH_POLLS - 1;
        return failures >= (isPolling ? FAILURES_WITH_POLLS : MOST_FAILURES);
    }

    @Override
    public synchronized void close() {
        trial.clock().hurry(false);
        trial.story().note();
        end.countDown();
    }
}
