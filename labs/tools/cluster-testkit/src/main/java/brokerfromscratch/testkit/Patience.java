package brokerfromscratch.testkit;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/**
 * Waits for a condition. On a busy computer, time counts only as much as a thread gets of a core, because all else is late, too.
 */
public final class Patience {
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long SAMPLE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private Patience() {
    }

    /**
     * Begins a wait of Awaitility, whose usual ten seconds are stretched by how busy the computer is now. Unlike
     * Awaitility's own waits, it ends when the thread is interrupted, as happens in a check whose broker has died.
     *
     * @param what is waited for; the failure names it
     */
    public static ConditionFactory await(String what) {
        return await(what, Duration.ofSeconds(10));
    }

    /** The same with another time than ten seconds. */
    public static ConditionFactory await(String what, Duration onIdleComputer) {
        return Awaitility.await(what).atMost(Duration.ofMillis((long) (onIdleComputer.toMillis() / shareOfCore())))
            .failFast("the wait was interrupted", () -> Thread.currentThread().isInterrupted());
    }

    /** Returns false if the condition has not become true in what would be this time on an idle computer. */
    public static boolean atMost(Duration time, BooleanSupplier condition) {
        var counted = 0L;
        var since = System.nanoTime();
        while (!condition.getAsBoolean()) {
            var passed = System.nanoTime() - since;
            if (passed >= Math.min(PERIOD_NANOS, time.toNanos())) {
                counted += (long) (passed * shareOfCore());
                since = System.nanoTime();
                if (counted >= time.toNanos() * 0.9) {
                    return condition.getAsBoolean();
                }
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        return true;
    }

    /** Returns false if the condition has not become true in this time by the clock. */
    public static boolean byTheClock(Duration time, BooleanSupplier condition) {
        var deadline = System.nanoTime() + time.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0) {
                return false;
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        return true;
    }

    /** Calculates for a moment, and returns which part of that time this thread was running. */
    public static double shareOfCore() {
        var threads = ManagementFactory.getThreadMXBean();
        var began = System.nanoTime();
        var cpuBefore = threads.getCurrentThreadCpuTime();
        var cpu = 0L;
        while (cpu < SAMPLE_NANOS) {
            cpu = threads.getCurrentThreadCpuTime() - cpuBefore;
        }
        return Math.min(1, (double) cpu / (System.nanoTime() - began));
    }
}
