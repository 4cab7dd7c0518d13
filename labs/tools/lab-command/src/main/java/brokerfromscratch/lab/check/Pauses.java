package brokerfromscratch.lab.check;

import brokerfromscratch.lab.NotJudged;
import brokerfromscratch.lab.Signals;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;

/**
 * Notices whether this process stands still during one run of checks or quick tests, as it does after Ctrl-Z. The timeouts of
 * tests, clients and brokers expire meanwhile, so even right code can fail afterwards. Thread-safe.
 *
 * <p>SIGCONT proves a pause. Even the shortest one counts, because {@code fg} also wakes a node that a check has paused. A
 * computer's sleep sends no signal, and Windows has none, so a gap of more than five seconds on the clock counts, too.
 *
 * <p>Never use it in the process of the learner's code, where a long garbage collection would excuse a loop that eats memory.
 */
public final class Pauses implements AutoCloseable {
    /** Kafka's clients use this clock for their timeouts. Unlike {@code nanoTime}, it always counts a computer's sleep. */
    public static final LongSupplier WALL_CLOCK = System::currentTimeMillis;
    private static final long LONGEST_HARMLESS_MS = 5_000;
    private static final long PERIOD_MS = 50;
    /** A longer gap may be a pause whose signal is still on its way to the handler's thread. */
    private static final long LONGEST_USUAL_MS = 250;
    private static final long SIGNAL_DELAY_MS = 500;
    /** Each SIGCONT opens this latch for the runs that have begun, and leaves a closed one for later runs. */
    private static final AtomicReference<CountDownLatch> NEXT_RESUME = new AtomicReference<>(new CountDownLatch(1));

    private final CountDownLatch resume = NEXT_RESUME.get();
    private final LongSupplier clockMs;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private long lastReadMs;
    private volatile long longestMs;
    private volatile long signalDueNanos = System.nanoTime();

    private Pauses(LongSupplier clockMs) {
        this.clockMs = clockMs;
        lastReadMs = clockMs.getAsLong();
    }

    /** Keeps reading the clock on another thread, until it's closed. A pause shows as a gap between two readings. */
    public static Pauses fromNow(LongSupplier clockMs) {
        // A process has one handler for each signal, and other code may have replaced ours since the last run.
        Signals.handle("CONT", () -> NEXT_RESUME.getAndSet(new CountDownLatch(1)).countDown());
        var pauses = new Pauses(clockMs);
        pauses.timer.scheduleWithFixedDelay(pauses::readClock, PERIOD_MS, PERIOD_MS, TimeUnit.MILLISECONDS);
        return pauses;
    }

    /** Throws {@link NotJudged} if there has been a pause. Call it before reporting a failure. */
    public void requireNone() {
        readClock();                                // after a pause, the caller may run before the timer does
        if (wasResumed()) {
            throw new NotJudged("your code was not judged, because the run was paused, which can make right code fail. "
                + "Try again.");
        }
        if (longestMs > LONGEST_HARMLESS_MS) {
            throw new NotJudged(("your code was not judged: the run may have been paused for %d s, or the computer's clock "
                + "may have jumped. Either can make right code fail. Try again.").formatted(longestMs / 1_000));
        }
    }

    /** Waits for the signal only just after a gap, so that an ordinary failure isn't delayed. */
    private boolean wasResumed() {
        try {
            return resume.await(signalDueNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return resume.getCount() == 0;
        }
    }

    private synchronized void readClock() {
        var nowMs = clockMs.getAsLong();
        var gapMs = nowMs - lastReadMs;
        lastReadMs = nowMs;
        longestMs = Math.max(longestMs, gapMs);
        if (gapMs > LONGEST_USUAL_MS) {
            signalDueNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(SIGNAL_DELAY_MS);
        }
    }

    @Override
    public void close() {
        timer.shutdown();
    }
}
