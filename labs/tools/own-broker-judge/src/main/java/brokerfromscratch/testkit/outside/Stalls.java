package brokerfromscratch.testkit.outside;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * Adds up the time in which this process stood still, for example because the computer was swapping. The nodes' timers keep
 * running meanwhile, but no client of the check can send or read anything. Thread-safe.
 */
final class Stalls {
    /** Half of the shortest timeout that a member has in lab 35. */
    static final long HARMFUL_MS = 750;
    private static final Duration INTERVAL = Duration.ofMillis(20);
    /** A shorter delay is ordinary scheduling or garbage collection. */
    private static final long SHORTEST_MS = 200;

    private final LongSupplier clockMs;
    private long lastSeenMs;
    private long totalMs;

    Stalls(LongSupplier clockMs) {
        this.clockMs = clockMs;
        lastSeenMs = clockMs.getAsLong();
    }

    /** Keeps reading the clock in a thread of its own, until the returned action is run. */
    Runnable start() {
        var thread = new Thread(() -> {
            while (!Thread.currentThread().isInterrupted()) {
                totalMs();
                LockSupport.parkNanos(INTERVAL.toNanos());
            }
        }, "measures stalls");
        thread.setDaemon(true);
        thread.start();
        return thread::interrupt;
    }

    /** Reads the clock, too, because after a stall the caller may run before the measuring thread does. */
    synchronized long totalMs() {
        var nowMs = clockMs.getAsLong();
        if (nowMs - lastSeenMs >= SHORTEST_MS) {
            totalMs += nowMs - lastSeenMs;
        }
        lastSeenMs = nowMs;
        return totalMs;
    }
}
