package brokerfromscratch.testkit.trial;

import static minibroker.runtime.TodoError.todo;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;

/** Judges the learner's fix of one monitor. Its situations run side by side, and the first in the list that fails is told. */
public final class FixJudge {
    /** A monitor that does nothing for this long has given up. */
    static final Duration PATIENCE = Duration.ofSeconds(3);

    private FixJudge() {}

    /** @param type the learner's class */
    public static void judge(Class<?> type, Contestant monitor, List<Situation> situations) throws Throwable {
        if (!Verdicts.changedClasses().contains(type.getName())) {
            throw todo("the fix in " + type.getSimpleName() + ".java");
        }
        try (var threads = Executors.newCachedThreadPool()) {
            var runs = situations.stream().map(situation -> threads.submit(() -> {
                play(situation, monitor);
                return null;
            })).toList();
            try {
                for (var run : runs) {
                    run.get();
                }
            } catch (ExecutionException e) {
                throw e.getCause();
            } finally {
                threads.shutdownNow();
            }
        }
    }

    public static void play(Situation situation, Contestant monitor) throws Exception {
        try (var trial = new Trial(monitor, PATIENCE)) {
            trial.topics().empty();
            situation.script().run(new Play(trial, "Our test, with " + monitor.name() + ": " + situation.title()));
        }
    }
}
