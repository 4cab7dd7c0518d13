package minibroker.runtime;

import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Decides which unexpected exceptions are logged. A client repeats a request that fails, so the log shows each stack trace once
 * a minute, and a frequent failure doesn't hide a rare one. Loop thread only.
 */
final class FailureLimit {
    static final int MOST_FAILURES = 20;

    private final Set<String> logged = new LinkedHashSet<>();      // in this minute
    private long minuteBeganNanos;

    /** Returns true if this failure should be logged, and then counts it. */
    boolean admits(Throwable failure, long nowNanos) {
        if (logged.isEmpty() || nowNanos - minuteBeganNanos >= ClosingLog.INTERVAL_NANOS) {
            logged.clear();
            minuteBeganNanos = nowNanos;
        }
        return logged.size() < MOST_FAILURES && logged.add(failure.getClass() + Arrays.toString(failure.getStackTrace()));
    }
}
