package minibroker.runtime;

import java.util.concurrent.TimeUnit;

/** The real clock, plus the time by which a test has advanced it. */
final class AdvancedClock implements Clock {
    private long aheadNanos;

    void advanceSeconds(int seconds) {
        aheadNanos += TimeUnit.SECONDS.toNanos(seconds);
    }

    @Override
    public long wallMs() {
        return TimeUnit.NANOSECONDS.toMillis(nanos());
    }

    @Override
    public long nanos() {
        return System.nanoTime() + aheadNanos;
    }
}
