package brokerfromscratch.testkit.trial;

import java.util.List;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;

/**
 * What the exercise's {@code RunningMonitor} does while {@code lab} judges a test. It starts the trial's kind of monitor,
 * whichever version the test names, so a test can tell monitors apart only by what they do.
 */
public class JudgedMonitor implements AutoCloseable {
    private final Trial trial = TestRun.current().trial();
    private final MonitorThread monitor = trial.start();

    protected JudgedMonitor() {
        trial.settle();
    }

    public List<String> processed() {
        return monitor.processed();
    }

    public boolean hasCrashed() {
        return monitor.hasCrashed();
    }

    public void runUntil(Callable<Boolean> condition) {
        Awaitility.await().until(() -> hasCrashed() || condition.call());
        if (hasCrashed()) {
            var crash = monitor.crash();
            throw new AssertionError(crash == null ? "The listener has stopped" : "The monitor has crashed: " + crash, crash);
        }
    }

    @Override
    public void close() {
        monitor.stop();
        if (!trial.await(monitor::hasEnded)) {
            throw new AssertionError("The monitor doesn't stop");
        }
        trial.settle();
    }
}
