package brokerfromscratch.testkit.trial;

import java.util.List;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;

/**
 * What the exercise's {@code RunningMonitor} does while {@code lab} judges a test. For the version with the bug, it starts the
 * run's kind of monitor, which may be a correct one. So a test can tell monitors apart only by what they do.
 */
public class JudgedMonitor implements AutoCloseable {
    private final Turns turns = TestRun.current().turns();
    private final MonitorThread monitor;

    protected JudgedMonitor(Enum<?> version) {
        monitor = TestRun.current().start(version);
        turns.afterStart();
    }

    public List<String> processed() {
        return monitor.processed();
    }

    /** Spring's container also stops for a moment when it restarts. */
    public boolean hasCrashed() {
        return monitor.crash() != null || !turns.trial().await(() -> !monitor.hasCrashed());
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
        if (!turns.stop(monitor)) {
            throw new AssertionError("The monitor doesn't stop");
        }
    }
}
