package brokerfromscratch.testkit.forced;

import java.time.Duration;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Runs code that waits for a slow response, although no real time passes. Sleeps and waits with a timeout, for a latch for
 * example, end immediately until their times add up to the delay. The clock of the code shows this time, too. All later waits are
 * real, so a mock that responds when its caller waits does so only then.
 */
public final class SlowResponse {
    private static final ThreadLocal<SlowResponse> CURRENT = new ThreadLocal<>();
    private static final Set<String> WAITS = Set.of("await", "get", "poll", "tryAcquire", "orTimeout", "completeOnTimeout");

    private final long delayNanos;
    private long skippedNanos;

    private SlowResponse(Duration delay) {
        delayNanos = delay.toNanos();
    }

    /** Runs a new object of this class, with a copy of its package. */
    public static void run(Duration delay, Class<? extends Runnable> scenario) {
        CURRENT.set(new SlowResponse(delay));
        try {
            RewrittenClasses.ofPackage(scenario, _ -> true, new TimedCalls(SlowResponse.class, FastClock.class, Set.of())::in)
                .run(scenario);
        } finally {
            CURRENT.remove();
        }
    }

    /** Returns the time that this thread has skipped; empty unless it is in {@link #run}. */
    static OptionalLong skippedMs() {
        var current = CURRENT.get();
        return current == null ? OptionalLong.empty() : OptionalLong.of(TimeUnit.NANOSECONDS.toMillis(current.skippedNanos));
    }

    /** Returns how many nanoseconds to wait in place of this timeout. */
    public static long realNanos(long timeout, TimeUnit unit) {
        var current = CURRENT.get();
        var nanos = unit.toNanos(timeout);
        if (current == null || nanos <= 0) {
            return nanos;
        }
        var remaining = current.delayNanos - current.skippedNanos;
        current.skippedNanos += Math.min(nanos, remaining);
        return nanos < remaining ? 0 : nanos;
    }

    /** Called by rewritten code. A mock's future counts its timeouts itself, because a call of {@code get} makes it respond. */
    static Object timed(TimedCall call) throws Throwable {
        var isSkipped = call.kind() == TimedCall.Kind.SLEEP
            || WAITS.contains(call.name()) && !call.owner().equals("java/util/concurrent/Future");
        return isSkipped ? call.proceedWith(realNanos(call.nanos(), TimeUnit.NANOSECONDS)) : call.proceed();
    }
}
