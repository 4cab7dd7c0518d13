package brokerfromscratch.testkit.trial;

import static minibroker.runtime.TodoError.todo;

import java.lang.reflect.Method;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Judges the learner's test for one bug. It must fail because of that bug, and pass for every correct monitor.
 *
 * @param version the monitor's name in {@code @EnumSource}
 * @param shipped the monitor with its bug, whatever the learner has fixed since
 */
public record TestJudge(Enum<?> version, Contestant shipped, List<Contestant> correct) {
    /** The test that the exercise begins with. */
    private static final String GIVEN = "ordinary";
    private static final int ATTEMPTS = 3;

    public void judge() {
        TestRun.Result missed = null;
        for (var test : tests()) {
            var result = onBug(test);
            if (result.failure() != null) {
                requireRight(test, result);
                return;
            }
            if (missed == null && (result.hasFault() || result.showsBug() || !test.getName().equals(GIVEN))) {
                missed = result;
            }
        }
        if (missed == null) {
            throw todo("a test with @EnumSource(names = {\"%s\", \"CORRECT\"}). Begin with a copy of %s"
                .formatted(version, GIVEN));
        }
        throw Verdicts.failure(missed.story(), "your test fails", "it passes", whyMissed(missed), null);
    }

    /**
     * A client can hide a bug by rare chance. For example, Spring's template throws if the refusal is there before {@code send}
     * has returned. So a fault that has had no effect gets further attempts.
     */
    private TestRun.Result onBug(Method test) {
        var result = TestRun.of(test, shipped);
        for (var attempt = 1; attempt < ATTEMPTS && result.failure() == null && result.hasFault() && !result.showsBug();
                attempt++) {
            result = TestRun.of(test, shipped);
        }
        return result;
    }

    private static String whyMissed(TestRun.Result result) {
        if (!result.hasMonitor()) {
            return "Your test starts no RunningMonitor.";
        }
        if (result.showsBug()) {
            return "You've made the bug happen, but your test doesn't notice it. What must be true in the end?";
        }
        return result.hasFault() ? "The monitor has kept its promise in spite of this fault, so its bug needs another situation."
            : "No request has failed, and the monitor has kept its promise.";
    }

    private void requireRight(Method test, TestRun.Result onBug) {
        for (var monitor : correct) {
            var result = TestRun.of(test, monitor);
            if (result.failure() != null) {
                throw Verdicts.failure(result.story(), "your test passes", "it fails: " + Verdicts.inOneLine(result.failure()),
                    whyUnfair(result), result.failure());
            }
        }
        if (!onBug.showsBug()) {
            throw Verdicts.failure(onBug.story(), "your test fails because of the bug",
                "it fails for another reason: " + Verdicts.inOneLine(onBug.failure()),
                "The monitor has kept its promise in this run, so the test must not fail.", onBug.failure());
        }
    }

    private static String whyUnfair(TestRun.Result result) {
        if (String.valueOf(result.failure().getMessage()).matches("(?s).*(have come for the rule|never matched).*")) {
            return "A rule can only hit a request that comes after it. Here, a monitor does all that it can before your next "
                + "line runs, so create the rule before the start or the reading that leads to its request.";
        }
        if (!result.hasMonitor()) {
            return "Your test fails before it starts a RunningMonitor. It gets the same version in every run.";
        }
        if (result.showsBug()) {
            return "Even a correct monitor doesn't get past this fault, so it can't show the bug. Choose one that the clients "
                + "expect, and that goes away by itself.";
        }
        return "This monitor keeps the promise. Test only that, and not one way to keep it: a monitor may repeat a reading, and "
            + "may either stop or retry when a dead letter is refused. Your test gets the same version in every run.";
    }

    /** Returns the tests that name this monitor. Those that name the fewest others come first. */
    private List<Method> tests() {
        return Verdicts.changedClasses().stream().flatMap(name -> ReflectionSupport.tryToLoadClass(name).toOptional().stream())
            .flatMap(TestJudge::withNested).flatMap(type -> Stream.of(type.getDeclaredMethods()))
            .filter(method -> AnnotationSupport.isAnnotated(method, ParameterizedTest.class))
            .filter(method -> versionsOf(method).contains(version.name()))
            .sorted(Comparator.<Method>comparingInt(method -> versionsOf(method).size()).thenComparing(Method::toString))
            .toList();
    }

    private static Stream<Class<?>> withNested(Class<?> type) {
        return Stream.concat(Stream.of(type), Stream.of(type.getDeclaredClasses()).flatMap(TestJudge::withNested));
    }

    private List<String> versionsOf(Method test) {
        var all = Stream.of(version.getDeclaringClass().getEnumConstants()).map(Enum::name).toList();
        return AnnotationSupport.findRepeatableAnnotations(test, EnumSource.class).stream()
            .flatMap(source -> all.stream().filter(name -> source.names().length == 0
                || List.of(source.names()).contains(name) != (source.mode() == EnumSource.Mode.EXCLUDE))).toList();
    }
}
