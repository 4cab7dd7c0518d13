package brokerfromscratch.lab.check;

import brokerfromscratch.lab.NotJudged;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Notices whether this process stands still during one run of checks or quick tests, as it does after Ctrl-Z. The timeouts of
 * tests, clients and brokers expire meanwhile, so even right code can fail afterwards. Thread-safe.
 *
 * <p>Never use it in the process of the learner's code, where a long garbage collection would excuse a loop that eats memory.
 */
public final class Pauses implements AutoCloseable {
    /** Kafka's clients use this clock for their timeouts. Unlike {@code nanoTime}, it always counts a computer's sleep. */
    public static final LongSupplier WALL_CLOCK = System::currentTimeMillis;
    private static final long LONGEST_HARMLESS_MS = 5_000;
    private static final long PERIOD_MS = 50;

    private final LongSupplier clockMs;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private long lastReadMs;
    private long longestMs;

    private Pauses(LongSupplier clockMs) {
        this.clockMs = clockMs;
        lastReadMs = clockMs.getAsLong();
    }

    /** Keeps reading the clock on another thread, until it's closed. A pause shows as a gap between two readings. */
    public static Pauses fromNow(LongSupplier clockMs) {
        var pauses = new Pauses(clockMs);
        pauses.timer.scheduleWithFixedDelay(pauses::readClock, PERIOD_MS, PERIOD_MS, TimeUnit.MILLISECONDS);
        return pauses;
    }

    /** Throws {@link NotJudged} if there has been a pause of more than five seconds. Call it before reporting a failure. */
    public synchronized void requireNone() {
        readClock();                                // after a pause, the caller may run before the timer does
        if (longestMs > LONGEST_HARMLESS_MS) {
            throw new NotJudged(("your code was not judged, because the run was paused for %d s, "
                + "which can make right code fail. Try again.").formatted(longestMs / 1_000));
        }
    }

    private synchronized void readClock() {
        var nowMs = clockMs.getAsLong();
        longestMs = Math.max(longestMs, nowMs - lastReadMs);
        lastReadMs = nowMs;
    }

    @Override
    public void close() {
        timer.shutdown();
    }
}
