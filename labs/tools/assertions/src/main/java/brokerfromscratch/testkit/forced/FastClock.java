package brokerfromscratch.testkit.forced;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Runs code whose clock jumps by ten minutes each time it is read, and whose sleeps end immediately. So code that gives up after
 * some time does so immediately, and the check need not wait. Code that only reads the clock, for example for its log, works as
 * before.
 */
public final class FastClock {
    private static final AtomicLong NOW_MS = new AtomicLong();
    private static final long JUMP_MS = 600_000;

    private FastClock() {}

    /** Runs a new object of this class. All classes of its package read this clock in place of the system's. */
    public static void run(Class<? extends Runnable> scenario) {
        RewrittenClasses.ofPackage(scenario, _ -> true, new TimedCalls(ShortSleeps.class, FastClock.class, Set.of())::in)
            .run(scenario);
    }

    /** Takes the place of {@link System#currentTimeMillis}. In a {@link SlowResponse}, only waits make it jump. */
    public static long currentTimeMillis() {
        var skippedMs = SlowResponse.skippedMs();
        return skippedMs.isPresent() ? System.currentTimeMillis() + skippedMs.getAsLong() : NOW_MS.addAndGet(JUMP_MS);
    }

    /** Takes the place of {@link System#nanoTime}. */
    public static long nanoTime() {
        return TimeUnit.MILLISECONDS.toNanos(currentTimeMillis());
    }

    /** Takes the place of {@link Clock#millis}. */
    public static long millis(Clock any) {
        return currentTimeMillis();
    }

    /** Takes the place of {@link Clock#instant}. */
    public static Instant instant(Clock any) {
        return Instant.ofEpochMilli(currentTimeMillis());
    }

    /** Returns the argument for {@link Instant#now(Clock)}, and for the same method of other classes. */
    public static Clock clock() {
        return Clock.fixed(Instant.ofEpochMilli(currentTimeMillis()), ZoneOffset.UTC);
    }
}
