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
        Awaitility.await().until(() -> monitor.crash() != null || condition.call());
        if (monitor.crash() != null) {
            throw new AssertionError("The monitor has crashed: " + monitor.crash(), monitor.crash());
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
