package brokerfromscratch.testkit.trial;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** One run of a {@link Situation}. It fails with the trial's story as soon as the monitor breaks its promise. */
final class Play {
    private static final Duration REST = Duration.ofMillis(150);
    private static final int FEEDINGS = 3;

    private final Trial trial;
    private final Contestant contestant;
    private final String heading;
    private MonitorThread monitor;                  // the latest
    private int allowedStops;
    private BooleanSupplier hasHungDeadLetter = () -> false;

    Play(Trial trial, Contestant contestant, String heading) {
        this.trial = trial;
        this.contestant = contestant;
        this.heading = heading;
    }

    Trial trial() {
        return trial;
    }

    MonitorThread start() {
        return start(trial.settings());
    }

    MonitorThread start(ClientSettings settings) {
        return start(contestant, settings);
    }

    MonitorThread start(Contestant kind, ClientSettings settings) {
        monitor = trial.start(kind, settings);
        return monitor;
    }

    /** So often, a monitor that stops is started again, as Kubernetes would do. */
    void allowStops(int count) {
        allowedStops = count;
    }

    /** Waits until the condition holds, which the monitor must live to see. */
    void runUntil(BooleanSupplier condition) {
        var holds = trial.await(orFailure(condition));
        requireNothingLost();
        if (monitor.hasEnded() || (!holds || allowedStops > 0) && monitor.hasCrashed()) {
            monitor.stop();
            if (allowedStops-- == 0) {
                throw failure("the monitor keeps running", "it has stopped", monitor.crash());
            }
            trial.await(monitor::hasEnded);
            start();
            runUntil(condition);
        } else if (!holds) {
            requireKnownWaits();
            var left = trial.ledger().uncommitted();
            var got = "it does nothing for " + Trial.PATIENCE_WITH_FIX.toSeconds() + " seconds"
                + (left.isEmpty() ? "" : ", and hasn't committed " + left.getFirst());
            throw Verdicts.failure(trial.told(heading), "the monitor goes on", got,
                "Hours have passed on its clock, because lab skips sleeps, timeouts and back-offs. Only if it waits for another "
                    + "library's timer, which lab can't follow, may it still be right.", null);
        } else if (allowedStops > 0 && !condition.getAsBoolean()) {
            runUntil(condition);                    // Spring's container had only stopped in order to restart
        }
    }

    /** The same, with new readings whenever the monitor rests, because it may leave a failed commit to its next one. */
    void feedUntil(BooleanSupplier condition) throws ExecutionException, InterruptedException {
        for (var round = 0; round < FEEDINGS && !trial.await(orFailure(condition), REST); round++) {
            for (var partition = 0; partition < 2; partition++) {
                trial.topics().send(partition, "c" + (trial.ledger().size() + 1) + "=-18");
            }
        }
        runUntil(condition);
    }

    /** Returns a condition that also holds once the monitor has lost a reading or has stopped. */
    BooleanSupplier orFailure(BooleanSupplier condition) {
        return () -> monitor.hasEnded() || hasMadeAllowedStop() || isAnythingLost() || condition.getAsBoolean();
    }

    private boolean hasMadeAllowedStop() {
        return allowedStops > 0 && monitor.hasCrashed();
    }

    /** Waits until each reading is committed, and is either processed or, if it's bad or among these, a dead letter. */
    void finish(String... mayBeGivenUp) {
        runUntil(trial.ledger()::isClosed);
        requireNone(trial.ledger().lost(), "nothing is lost", " is lost");
        requireNone(trial.ledger().givenUp().stream().filter(reading -> !List.of(mayBeGivenUp).contains(reading)).toList(),
            "each good reading is processed", " has become a dead letter");
    }

    void countLateDeadLettersIf(BooleanSupplier hasHung) {
        hasHungDeadLetter = hasHung;
    }

    /** A dead letter may follow its commit by chance, so that only counts where a fault makes it certain. */
    private List<String> committedTooEarly() {
        var isCertain = hasHungDeadLetter.getAsBoolean() || trial.ledger().hasRefusedDeadLetter();
        return trial.ledger().committedTooEarly().stream().filter(reading -> isCertain || !Ledger.isBad(reading)).toList();
    }

    boolean isAnythingLost() {
        return !committedTooEarly().isEmpty();
    }

    void requireNothingLost() {
        requireNone(committedTooEarly(), "a reading is committed only once it's processed, or stored as a dead letter",
            " is committed without that");
    }

    /** Refuses a verdict if the monitor waits for real time to pass, because we don't know what it would do afterwards. */
    void requireKnownWaits() {
        trial.stillness().threads().filter(thread -> thread.getState() == Thread.State.TIMED_WAITING).map(Thread::getStackTrace)
            .filter(Play::isUnknownWait).findFirst().ifPresent(stack -> {
                var place = new Throwable();
                place.setStackTrace(stack);
                throw Verdicts.failure(trial.told(heading), "a monitor that lab can follow", "lab can't shorten this wait",
                    "Your fix may be right, but lab can't tell what it does when this time is over. Wait with Thread.sleep, or "
                        + "with the get of a Future. Closing an executor waits, too, so keep yours in a field.", place);
            });
    }

    /** In a wait that the trial's clock controls, the first frame outside the JDK is ours. */
    private static boolean isUnknownWait(StackTraceElement[] stack) {
        return Stream.of(stack).filter(frame -> !frame.getClassName().matches("(java|jdk|sun|org\\.awaitility)\\..*")).findFirst()
            .filter(Verdicts::isLearners).isPresent();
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
