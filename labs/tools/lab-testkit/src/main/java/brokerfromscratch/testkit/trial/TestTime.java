package brokerfromscratch.testkit.trial;

import brokerfromscratch.testkit.forced.TimedCall;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.EvaluatedCondition;

/** Turns the sleeps of a learner's test, and its waits with Awaitility, into turns of the monitors. Only the test calls it. */
final class TestTime implements AutoCloseable {
    static final Set<String> METHODS = Stream.of("atMost", "timeout", "pollDelay", "during", "pollInterval")
        .map("org/awaitility/core/ConditionFactory."::concat).collect(Collectors.toSet());
    private static final Duration FOREVER = Duration.ofDays(1);
    private static final Duration POLL = Duration.ofMillis(1);
    /** A test that sleeps so long while nothing can happen is in an endless loop. */
    private static final Duration MOST_IDLE_TIME = JudgedTopics.TIMEOUT;
    /** A sleep counts as at least the first and at most the second, so that it takes a loop to reach that time. */
    private static final long SHORTEST_IDLE_NANOS = Duration.ofMillis(10).toNanos();
    private static final long LONGEST_IDLE_NANOS = Duration.ofMillis(300).toNanos();
    private static final int MOST_LOOKS_IN_VAIN = 20;
    private static final String IN_VAIN = "it waits for something that never happens";

    private final Turns turns;
    private volatile long skippedNanos;
    private volatile boolean isImpatient;
    private volatile int looksInVain;
    private long idleNanos;

    TestTime(Turns turns) {
        this.turns = turns;
        Awaitility.setDefaultTimeout(FOREVER);
        Awaitility.setDefaultPollInterval(POLL);
        Awaitility.setDefaultConditionEvaluationListener(this::afterLook);
    }

    /** The test's clock shows the sleeps as they are written, however long the monitors have taken. */
    long epochNanos() {
        return TrialTime.realEpochNanos() + skippedNanos;
    }

    Object timed(TimedCall call) throws Throwable {
        if (call.kind() == TimedCall.Kind.SLEEP) {
            sleep(call.nanos());
            return null;
        }
        if (!METHODS.contains(call.owner() + "." + call.name()) || !call.hasTime()) {
            return call.proceed();
        }
        return switch (call.name()) {
            case "atMost", "timeout" -> {
                isImpatient = turns.pace() == Turns.Pace.SLOW && call.nanos() < Turns.FIRST_STEP.toNanos();
                yield call.proceedWith(FOREVER.toNanos());
            }
            case "pollDelay", "during" -> {
                sleep(call.nanos());
                yield call.proceedWith(0);
            }
            default -> call.proceedWith(POLL.toNanos());
        };
    }

    private synchronized void sleep(long nanos) {
        var began = System.nanoTime();
        if (!turns.sleep(Duration.ofNanos(nanos))) {
            idleNanos += Math.clamp(nanos, SHORTEST_IDLE_NANOS, LONGEST_IDLE_NANOS);
        }
        if (idleNanos > MOST_IDLE_TIME.toNanos()) {
            throw new AssertionError(IN_VAIN);
        }
        skippedNanos += Math.min(nanos, FOREVER.toNanos()) - (System.nanoTime() - began);
    }

    /** A test may expect Awaitility's own exception. But if it ignores all exceptions, only an error ends its wait. */
    private void afterLook(EvaluatedCondition<?> condition) {
        if (condition.isSatisfied()) {
            looksInVain = 0;
            isImpatient = false;
            turns.afterWait();
        } else if (isImpatient) {
            isImpatient = false;
            throw new ConditionTimeoutException("it waits for less than a second");
        } else {
            looksInVain = turns.advance() ? 0 : looksInVain + 1;
            if (looksInVain > MOST_LOOKS_IN_VAIN) {
                throw new AssertionError(IN_VAIN);
            }
            if (looksInVain > 1) {
                throw new ConditionTimeoutException(IN_VAIN);
            }
        }
    }

    @Override
    public void close() {
        Awaitility.reset();
    }
}
