package brokerfromscratch.testkit.trial;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** {@code lab} compiles the learner's sleeps and pauses as calls of this class, so that they take little time. */
public final class Sleeps {
    private static final long OF_MONITOR_MS = 2;

    private Sleeps() {}

    public static void sleep(Duration time) throws InterruptedException {
        sleep(time.toMillis());
    }

    public static void sleep(TimeUnit unit, long time) throws InterruptedException {
        sleep(unit.toMillis(time));
    }

    /** A test sleeps to let the monitors work, and a monitor to let a fault pass. */
    public static void sleep(long millis) throws InterruptedException {
        if (TestRun.isOnThisThread()) {
            TestRun.current().sleep();
        } else {
            Thread.sleep(shortened(millis));
        }
    }

    /** Returns how long a monitor's pause takes in a trial. */
    public static long shortened(long millis) {
        return Math.min(millis, OF_MONITOR_MS);
    }

    public static Duration shortened(Duration pause) {
        return Duration.ofMillis(shortened(pause.toMillis()));
    }
}
