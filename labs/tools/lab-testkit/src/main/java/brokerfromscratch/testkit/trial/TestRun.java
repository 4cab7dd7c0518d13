package brokerfromscratch.testkit.trial;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Objects;
import org.awaitility.Awaitility;
import org.awaitility.core.EvaluatedCondition;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Lets JUnit run one of the learner's tests in a trial. Only one runs at a time, because Awaitility's defaults are static. */
final class TestRun implements TestExecutionListener {
    /** Our monitors pause for at most a quarter of this. */
    private static final Duration PATIENCE = Duration.ofMillis(500);
    /** A test that sleeps so often while nothing can happen is in an endless loop. */
    private static final int MOST_IDLE_SLEEPS = 200;
    private static final String IN_VAIN = "it waits for something that never happens";
    private static volatile TestRun current;

    private final Trial trial;
    private final Thread thread = Thread.currentThread();
    private volatile Throwable failure;
    private volatile boolean hasRun;
    private volatile boolean isLastLook;
    private int idleSleeps;

    /**
     * @param failure    null if the test has passed
     * @param showsBug   true if the monitor has broken its promise, whatever the test made of that
     * @param hasFault   true if a rule has matched
     * @param hasMonitor true if the test has started a monitor
     */
    record Result(String story, Throwable failure, boolean showsBug, boolean hasFault, boolean hasMonitor) {}

    private TestRun(Trial trial) {
        this.trial = trial;
    }

    static TestRun current() {
        return Objects.requireNonNull(current, "only a test may use this class");
    }

    static boolean isOnThisThread() {
        var run = current;
        return run != null && run.thread == Thread.currentThread();
    }

    Trial trial() {
        return trial;
    }

    static Result of(Method test, Contestant contestant) {
        try (var trial = new Trial(contestant, PATIENCE)) {
            current = new TestRun(trial);
            var failure = current.execute(test);
            return new Result(trial.told("Your test " + test.getName() + ", with " + contestant.name() + ":"), failure,
                trial.hasBrokenPromise(), trial.traffic().faults() > 0, trial.hasStartedMonitor());
        } finally {
            current = null;
            Awaitility.reset();
        }
    }

    /** The test gets the same version in every trial: the first that it names. */
    private Throwable execute(Method test) {
        Awaitility.setDefaultTimeout(Duration.ofDays(1));
        Awaitility.setDefaultPollInterval(Duration.ofMillis(1));
        Awaitility.setDefaultConditionEvaluationListener(this::afterLook);
        var first = DiscoverySelectors.selectIteration(DiscoverySelectors.selectMethod(test.getDeclaringClass(), test), 0);
        LauncherFactory.create().execute(LauncherDiscoveryRequestBuilder.request().selectors(first).build(), this);
        var unmatched = trial.cluster().finishTest(true);
        if (failure == null && !hasRun) {
            return new AssertionError("JUnit skips it");
        }
        return failure == null && !unmatched.isEmpty() ? new AssertionError(unmatched.get(0)) : failure;
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        hasRun |= test.isTest();
        if (failure == null) {
            failure = result.getThrowable().orElse(null);
        }
    }

    private void afterLook(EvaluatedCondition<?> condition) {
        var wasLastLook = isLastLook;
        isLastLook = !condition.isSatisfied() && !wasLastLook && !trial.advance();
        if (wasLastLook && !condition.isSatisfied()) {
            throw new AssertionError(IN_VAIN);
        }
    }

    void sleep() {
        if (!trial.advance() && ++idleSleeps > MOST_IDLE_SLEEPS) {
            throw new AssertionError(IN_VAIN);
        }
    }
}
