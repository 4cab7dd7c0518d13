package brokerfromscratch.testkit.trial;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;

/** One run of a {@link Situation}. It fails with the trial's story as soon as the monitor breaks its promise. */
record Play(Trial trial, String heading) {
    private static final Duration REST = Duration.ofMillis(150);
    private static final int FEEDINGS = 3;

    /** Waits until the condition holds, which the monitor must live to see. */
    void runUntil(MonitorThread monitor, BooleanSupplier condition) {
        var holds = trial.await(orFailure(monitor, condition));
        requireNothingLost();
        if (monitor.hasEnded() || !holds && monitor.hasCrashed()) {
            monitor.stop();
            throw failure("the monitor keeps running", "it has stopped", monitor.crash());
        }
        if (!holds) {
            var left = trial.ledger().uncommitted();
            var got = "it does nothing for " + FixJudge.PATIENCE.toSeconds() + " seconds"
                + (left.isEmpty() ? "" : ", and hasn't committed " + left.getFirst());
            throw Verdicts.failure(trial.told(heading), "the monitor goes on", got,
                "If it only pauses, that may be right at work, but our tests need a shorter pause.", null);
        }
    }

    /** The same, with new readings whenever the monitor rests, because it may leave a failed commit to its next one. */
    void feedUntil(MonitorThread monitor, BooleanSupplier condition) throws ExecutionException, InterruptedException {
        for (var round = 0; round < FEEDINGS && !trial.await(orFailure(monitor, condition), REST); round++) {
            for (var partition = 0; partition < 2; partition++) {
                trial.topics().send(partition, "c" + (trial.ledger().size() + 1) + "=-18");
            }
        }
        runUntil(monitor, condition);
    }

    private BooleanSupplier orFailure(MonitorThread monitor, BooleanSupplier condition) {
        return () -> monitor.hasEnded() || isAnythingLost() || condition.getAsBoolean();
    }

    /** Waits until each reading is committed, and is either processed or, if it's bad, a dead letter. */
    void finish(MonitorThread monitor) {
        runUntil(monitor, trial.ledger()::isClosed);
        requireNone(trial.ledger().lost(), "nothing is lost", " is lost");
        requireNone(trial.ledger().givenUp(), "each good reading is processed", " has become a dead letter");
    }

    /** A dead letter may follow its commit by chance, so that only counts where a refusal makes it certain. */
    private List<String> committedTooEarly() {
        return trial.ledger().committedTooEarly().stream()
            .filter(reading -> !Ledger.isBad(reading) || trial.ledger().hasRefusedDeadLetter()).toList();
    }

    boolean isAnythingLost() {
        return !committedTooEarly().isEmpty();
    }

    void requireNothingLost() {
        requireNone(committedTooEarly(), "a reading is committed only once it's processed, or stored as a dead letter",
            " is committed without that");
    }

    private void requireNone(List<String> readings, String expected, String whatHappened) {
        if (!readings.isEmpty()) {
            throw failure(expected, readings.getFirst() + whatHappened, null);
        }
    }

    AssertionError failure(String expected, String got, Throwable causeOrNull) {
        return Verdicts.failure(trial.told(heading), expected, got, "", causeOrNull);
    }
}
