package brokerfromscratch.testkit.trial;

import static minibroker.runtime.TodoError.todo;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;

/**
 * Judges the learner's fix of one monitor. Its situations run side by side, and the first in the list that fails is played again
 * alone. So the verdict has only that one's output, and situations that share a static field or a pool can't fail each other.
 */
public final class FixJudge {
    private static final int SIDE_BY_SIDE = 6;

    /** @param isLoss true if a reading was lost, which no other situation can have caused */
    private record Suspect(Situation situation, AssertionError failure, boolean isLoss) {}

    private FixJudge() {}

    /** @param type the learner's class */
    public static void judge(Class<?> type, Contestant monitor, List<Situation> situations) throws Throwable {
        if (!Verdicts.changedClasses().contains(type.getName())) {
            throw todo("the fix in " + type.getSimpleName() + ".java");
        }
        TrialClock.takeStrayThread();
        var suspect = firstSuspect(situations, monitor);
        if (suspect.isPresent()) {
            play(suspect.get().situation(), monitor);
            if (suspect.get().isLoss()) {
                throw suspect.get().failure();
            }
        }
        if (suspect.isPresent() || TrialClock.takeStrayThread()) {
            for (var situation : situations) {
                play(situation, monitor);
            }
        }
    }

    /** The first situation runs alone, because it loads the classes for all of them. */
    private static Optional<Suspect> firstSuspect(List<Situation> situations, Contestant monitor) throws Throwable {
        try (var _ = Printed.fromNowOn(); var threads = Executors.newFixedThreadPool(SIDE_BY_SIDE)) {
            try {
                var first = attempt(situations.getFirst(), monitor);
                if (first.isPresent()) {
                    return first;
                }
                for (var run : situations.stream().skip(1).map(each -> threads.submit(() -> attempt(each, monitor))).toList()) {
                    if (run.get().isPresent()) {
                        return run.get();
                    }
                }
                return Optional.empty();
            } catch (ExecutionException e) {
                throw e.getCause();
            } finally {
                threads.shutdownNow();
            }
        }
    }

    public static void play(Situation situation, Contestant monitor) throws Exception {
        var suspect = attempt(situation, monitor);
        if (suspect.isPresent()) {
            throw suspect.get().failure();
        }
    }

    private static Optional<Suspect> attempt(Situation situation, Contestant monitor) throws Exception {
        try (var trial = new Trial(true)) {
            var play = new Play(trial, monitor, "Our test, with " + monitor.name() + ": " + situation.title());
            try {
                trial.topics().empty();
                situation.script().run(play);
                return Optional.empty();
            } catch (AssertionError failure) {
                return Optional.of(new Suspect(situation, failure, play.isAnythingLost()));
            }
        }
    }
}
