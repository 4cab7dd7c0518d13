package brokerfromscratch.testkit.trial;

import java.time.Duration;

/** {@code lab} compiles the learner's calls of {@code Thread.sleep} as calls of this class, so that they take little time. */
public final class Sleeps {
    private static final long OF_MONITOR_MS = 2;

    private Sleeps() {}

    public static void sleep(Duration time) throws InterruptedException {
        sleep(time.toMillis());
    }

    /** A test sleeps to let the monitors work, and a monitor to let a fault pass. */
    public static void sleep(long millis) throws InterruptedException {
        if (TestRun.isOnThisThread()) {
            TestRun.current().sleep();
        } else {
            Thread.sleep(Math.min(millis, OF_MONITOR_MS));
        }
    }
}
