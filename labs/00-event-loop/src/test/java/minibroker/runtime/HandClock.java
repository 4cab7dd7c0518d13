package minibroker.runtime;

import java.util.concurrent.TimeUnit;

/** A clock that a check moves by hand. Like {@link System#nanoTime}, it can begin with any number, also a negative one. */
final class HandClock implements Clock {
    private long nanos;

    HandClock(long startNanos) {
        this.nanos = startNanos;
    }

    HandClock() {
        this(TimeUnit.DAYS.toNanos(-5));
    }

    void passMs(long ms) {
        passNanos(TimeUnit.MILLISECONDS.toNanos(ms));
    }

    void passNanos(long more) {
        nanos += more;
    }

    /** Somebody sets the time of day back, so code that measures with it fails. */
    @Override
    public long wallMs() {
        return -TimeUnit.NANOSECONDS.toMillis(nanos);
    }

    @Override
    public long nanos() {
        return nanos;
    }
}
