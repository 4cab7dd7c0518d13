package brokerfromscratch.testkit.trial;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Function;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Lets JUnit run the learner's tests in a trial. Only one runs at a time, because Awaitility's defaults are static. */
final class TestRun implements TestExecutionListener, AutoCloseable {
    private static volatile TestRun current;

    private final Printed printed = Printed.fromNowOn();
    private final Trial trial = new Trial(false);
    private final Set<Enum<?>> started = new CopyOnWriteArraySet<>();
    private final Function<Enum<?>, Contestant> monitors;
    private final Turns turns;
    private final TestTime time;
    private volatile Throwable failure;

    /**
     * @param failure    null if the test has passed
     * @param showsBug   true if the monitor has broken its promise, whatever the test made of that
     * @param hasFault   true if a rule has matched
     * @param started    the versions that the test has asked for
     * @param endOffsets by the number of the partition
     */
    record Result(String story, String printed, Throwable failure, boolean showsBug, boolean hasFault, Set<Enum<?>> started,
            Map<Integer, Long> endOffsets) {}

    /** @param monitors returns the monitor that the test gets when it asks for a version */
    TestRun(Function<Enum<?>, Contestant> monitors, Turns.Pace pace) {
        this.monitors = monitors;
        turns = new Turns(trial, pace);
        time = new TestTime(turns);
        current = this;
    }

    static boolean isRunning() {
        return current != null;
    }

    static TestRun current() {
        return Objects.requireNonNull(current, "only a test may use this class");
    }

    Turns turns() {
        return turns;
    }

    TestTime time() {
        return time;
    }

    MonitorThread start(Enum<?> version) {
        started.add(version);
        return trial.start(monitors.apply(version), trial.settings());
    }

    /** A slow monitor may be stopped before it reaches a rule, so only with a fast one does that fail the test. */
    Result run(TestSearch.Case test, String heading) {
        launch(List.of(DiscoverySelectors.selectUniqueId(test.id())), this);
        var unmatched = trial.cluster().finishTest(true);
        if (failure == null && !unmatched.isEmpty() && turns.pace() == Turns.Pace.FAST) {
            failure = new AssertionError(unmatched.getFirst());
        }
        return new Result(trial.told(heading), printed.text(), failure, turns.hasBrokenPromise(), trial.traffic().faults() > 0,
            started, trial.ledger().endOffsets());
    }

    /** A {@code @Timeout} would depend on the computer's load. */
    void launch(List<? extends DiscoverySelector> tests, TestExecutionListener listener) {
        LauncherFactory.create().execute(LauncherDiscoveryRequestBuilder.request().selectors(tests)
            .configurationParameter("junit.jupiter.execution.timeout.mode", "disabled").build(), listener);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (failure == null && result.getStatus() == TestExecutionResult.Status.FAILED) {
            failure = result.getThrowable().orElse(null);
        }
    }

    @Override
    public void close() {
        try (printed; time) {
            trial.close();
        } finally {
            current = null;
        }
    }
}
