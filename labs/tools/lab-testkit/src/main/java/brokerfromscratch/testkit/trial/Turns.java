package brokerfromscratch.testkit.trial;

import java.time.Duration;

/**
 * Lets a learner's test and our monitors take turns, in one of the two extreme orders. Under Maven, the order is somewhere
 * between them, so a test that has the same result in both doesn't depend on a race. Only the test calls it.
 */
final class Turns {
    /** A monitor that retries never rests while a rule goes on refusing it. So the test gets its turn after so many faults. */
    private static final int FAULTS_IN_A_TURN = 12;
    private static final int MOST_FAULTS = 150;
    /** For a slow monitor, a test's sleep is worth one step per this time, but the first step takes longer. */
    private static final Duration STEP = Duration.ofMillis(100);
    static final Duration FIRST_STEP = Duration.ofSeconds(1);
    private static final Duration FIRST_STEP_AFTER_START = Duration.ofSeconds(2);

    enum Pace {
        /** The monitors do all that they can before the test's next line runs. */
        FAST,
        /** The monitors take a step only while the test waits, and no further than it waits. */
        SLOW
    }

    private final Trial trial;
    private final Pace pace;
    private int eventsAtLook;
    private Duration untilStep = FIRST_STEP;
    private boolean hasStalled;

    Turns(Trial trial, Pace pace) {
        this.trial = trial;
        this.pace = pace;
        shutGate();
    }

    Trial trial() {
        return trial;
    }

    Pace pace() {
        return pace;
    }

    private void shutGate() {
        if (pace == Pace.SLOW) {
            trial.gate().shut();
        }
    }

    /** Call this when the test has done something that gives the monitors work. */
    void afterAction() {
        untilStep = untilStep.compareTo(FIRST_STEP) > 0 ? untilStep : FIRST_STEP;
        if (pace == Pace.FAST) {
            settle();
        }
    }

    void afterStart() {
        afterAction();
        untilStep = FIRST_STEP_AFTER_START;
    }

    /** Call this when the test has got what it was waiting for. */
    void afterWait() {
        untilStep = FIRST_STEP;
    }

    /** Call this when the test has looked in vain. Returns false if another look would see the same, now and later. */
    boolean advance() {
        if (trial.gate().expectsEarlierStep()) {
            trial.await(() -> !trial.gate().expectsEarlierStep());
        }
        if (trial.story().events() == eventsAtLook) {
            trial.gate().releaseNext();
        }
        var hasAdvanced = trial.await(() -> trial.story().events() != eventsAtLook);
        settle();
        eventsAtLook = trial.story().events();
        return hasAdvanced && trial.traffic().faults() < MOST_FAULTS;
    }

    /** Returns false if nothing will happen any more. */
    boolean sleep(Duration time) {
        if (pace == Pace.FAST) {
            return advance();
        }
        for (untilStep = untilStep.minus(time); !untilStep.isPositive(); untilStep = untilStep.plus(STEP)) {
            if (!advance()) {
                untilStep = Duration.ZERO;
                return false;
            }
        }
        return true;
    }

    /** Waits until the monitors have done all that they can. */
    private void settle() {
        var ledger = trial.ledger();
        var traffic = trial.traffic();
        var faultsBefore = traffic.faults();
        while (trial.hasRunningMonitor() && !ledger.isClosed() && !trial.gate().isHolding()
                && !(traffic.hasDelayedRequest() && ledger.uncommitted().isEmpty())
                && traffic.faults() - faultsBefore < FAULTS_IN_A_TURN) {
            if (trial.isStill(Trial.PATIENCE_WITH_OURS)) {
                hasStalled |= !ledger.uncommitted().isEmpty() && !traffic.hasDelayedRequest();
                return;
            }
            Trial.pause();
        }
    }

    /** Returns false if the monitor doesn't stop. */
    boolean stop(MonitorThread monitor) {
        if (pace == Pace.SLOW) {
            trial.await(() -> false, TrialClock.BEFORE_WAKING);         // so that it's always stopped at the same step
            trial.gate().next().ifPresent(step -> trial.story().tell("test", "goes on before the monitor has " + step));
        }
        monitor.stop();
        trial.gate().open();
        trial.await(() -> monitor.hasEnded() || trial.traffic().faults() >= MOST_FAULTS);
        shutGate();
        afterAction();
        return monitor.hasEnded();
    }

    /** True if a monitor has lost a reading, or has ended or stalled although no dead letter was refused. */
    boolean hasBrokenPromise() {
        var ledger = trial.ledger();
        var hasLost = !ledger.committedTooEarly().isEmpty() && (trial.traffic().faults() > 0 || !ledger.lost().isEmpty());
        return hasLost || (hasStalled || trial.hasCrashedMonitor()) && !ledger.hasRefusedDeadLetter();
    }
}
