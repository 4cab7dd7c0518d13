package brokerfromscratch.testkit.trial;

import static minibroker.runtime.TodoError.todo;

import brokerfromscratch.testkit.trial.TestRun.Result;
import brokerfromscratch.testkit.trial.TestSearch.Case;
import brokerfromscratch.testkit.trial.Turns.Pace;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Judges the learner's test for one bug. It must fail because of that bug and pass for every correct monitor, whether the monitor
 * is faster than the test or slower.
 *
 * @param version by which a test asks for the monitor with this bug
 * @param shipped that monitor, whatever the learner has fixed since
 * @param correct begin with the one that a test gets under Maven
 */
public record TestJudge(Enum<?> version, Contestant shipped, List<Contestant> correct) {
    /** The test that the exercise begins with. */
    private static final String GIVEN = "ordinary";
    private static final int ATTEMPTS = 3;

    public void judge() {
        var search = TestSearch.inChangedClasses(correct.getFirst());
        var cases = candidates(search.cases());
        Result missed = null;
        for (var test : cases) {
            var result = onBug(test);
            var hasStartedBug = result.started().contains(version);
            var hasFailedEarly = result.failure() != null && result.started().isEmpty();
            if (hasStartedBug && result.failure() != null || hasFailedEarly && names(test)) {
                requireRight(test, result, cases);
                return;
            }
            var isAttempt = result.hasFault() || result.showsBug() || !test.method().getName().equals(GIVEN);
            if (missed == null && isAttempt && (hasStartedBug || names(test) || hasFailedEarly)) {
                missed = result;
            }
        }
        if (missed == null) {
            throw todo("a test with @EnumSource(names = {\"%s\", \"CORRECT\"}). %s"
                .formatted(version, search.problem().orElse("Begin with a copy of " + GIVEN)));
        }
        throw missed.failure() == null ? failure(missed, "your test fails", "it passes", whyMissed(missed))
            : failure(missed, "your test fails because of the bug", "it fails for another reason: " + cause(missed),
                whyMissed(missed));
    }

    /**
     * Returns the cases that name this version, and then those that name none, because only a run shows which one they start.
     * Tests for fewer versions come first.
     */
    private List<Case> candidates(List<Case> all) {
        var named = all.stream().collect(Collectors.groupingBy(Case::method,
            Collectors.flatMapping(this::versionsOf, Collectors.toSet())));
        return all.stream().filter(test -> names(test) || versionsOf(test).findAny().isEmpty())
            .sorted(Comparator.<Case, Boolean>comparing(test -> !names(test))
                .thenComparing(test -> named.get(test.method()).size()).thenComparing(test -> test.method().toString()))
            .toList();
    }

    private Stream<String> versionsOf(Case test) {
        return Stream.of(version.getDeclaringClass().getEnumConstants()).map(Enum::name).filter(test.arguments()::contains);
    }

    private boolean names(Case test) {
        return test.arguments().contains(version.name());
    }

    /**
     * A client can hide a bug by rare chance. For example, Spring's template throws if the refusal is there before {@code send}
     * has returned. So a fault that has had no effect gets further attempts.
     */
    private Result onBug(Case test) {
        var result = run(test, shipped, Pace.FAST);
        for (var attempt = 1; attempt < ATTEMPTS && result.failure() == null && result.hasFault() && !result.showsBug()
                && result.started().contains(version); attempt++) {
            result = run(test, shipped, Pace.FAST);
        }
        return result;
    }

    /** The test gets the same arguments in every run, and a correct monitor for any other version than this one. */
    private Result run(Case test, Contestant monitor, Pace pace) {
        try (var run = new TestRun(asked -> asked == version ? monitor : correct.getFirst(), pace)) {
            return run.run(test, "Your test %s, with %s%s:".formatted(test.method().getName(), monitor.name(),
                pace == Pace.SLOW ? ", on a slow computer" : ""));
        }
    }

    private String whyMissed(Result result) {
        if (result.started().isEmpty()) {
            return "Your test " + (result.failure() == null ? "starts no" : "fails before it starts a") + " RunningMonitor.";
        }
        if (!result.started().contains(version)) {
            return "Your test starts %s, but never %s. Pass its parameter to RunningMonitor."
                .formatted(result.started().iterator().next(), version);
        }
        if (result.showsBug()) {
            return "You've made the bug happen, but your test doesn't notice it. What must be true in the end?";
        }
        return result.hasFault() ? "The monitor has kept its promise in spite of this fault, so its bug needs another situation."
            : "No request has failed, and the monitor has kept its promise.";
    }

    private void requireRight(Case test, Result onBug, List<Case> cases) {
        cases.stream().filter(each -> each == test || each.method().equals(test.method()) && names(each))
            .forEach(this::requireFair);
        if (!onBug.showsBug()) {
            throw failure(onBug, "your test fails because of the bug", "it fails for another reason: " + cause(onBug),
                "The monitor has kept its promise in this run, so the test must not fail.");
        }
        var onSlowBug = run(test, shipped, Pace.SLOW);
        if (onSlowBug.failure() == null) {
            throw failure(onSlowBug, "your test fails", "it passes",
                "Your test finds the bug only if the monitor is faster than the test, so with Maven it can pass. "
                    + whatToWaitFor(onSlowBug));
        }
        var onSlowCorrect = run(test, correct.getFirst(), Pace.SLOW);
        if (onSlowCorrect.failure() != null) {
            throw failure(onSlowCorrect, "your test passes", "it fails: " + cause(onSlowCorrect),
                "Your test passes only if the monitor is faster than the test, so with Maven it can fail. "
                    + whatToWaitFor(onSlowCorrect));
        }
    }

    private void requireFair(Case test) {
        for (var monitor : correct) {
            var result = run(test, monitor, Pace.FAST);
            if (result.failure() != null) {
                throw failure(result, "your test passes", "it fails: " + cause(result), whyUnfair(result));
            }
        }
    }

    private static String whatToWaitFor(Result result) {
        var commits = result.endOffsets().entrySet().stream()
            .map(end -> "topics.committed(\"monitors\", %d) == %d".formatted(end.getKey(), end.getValue()))
            .collect(Collectors.joining(" && "));
        return "When fault.await() returns, or a short sleep ends, the monitor may not have reacted yet. Before you assert or "
            + "close it, wait until it has crashed or committed: Topics.eventually().until(() -> monitor.hasCrashed()"
            + (commits.isEmpty() ? "" : " || " + commits) + ");";
    }

    private static String whyUnfair(Result result) {
        var message = String.valueOf(result.failure().getMessage());
        if (message.matches("(?s).*have come for the rule.*\\([1-9]\\d* of \\d+ so far.*")) {
            return "fault.await() waits for all of the rule's requests, and a monitor need not send that many. To wait for the "
                + "first one: Topics.eventually().until(() -> fault.hits() > 0);";
        }
        if (message.matches("(?s).*(have come for the rule|never matched).*")) {
            return "A rule can only hit a request that comes after it. Here, a monitor does all that it can before your next "
                + "line runs, so create the rule before the start or the reading that leads to its request.";
        }
        if (result.started().isEmpty()) {
            return "Your test fails before it starts a RunningMonitor. It gets the same version in every run.";
        }
        if (result.showsBug()) {
            return "Even a correct monitor doesn't get past this fault, so it can't show the bug. Choose one that the clients "
                + "expect, and that goes away by itself.";
        }
        return "This monitor keeps the promise. Test only that, and not one way to keep it: a monitor may repeat a reading, and "
            + "may either stop or retry when a dead letter is refused. It may also be faster than your next line, so wait until "
            + "it has crashed or committed, and assert what must be true then. Your test gets the same version in every run.";
    }

    private static String cause(Result result) {
        return Verdicts.inOneLine(result.failure());
    }

    private static AssertionError failure(Result result, String expected, String got, String advice) {
        System.out.print(result.printed());
        return Verdicts.failure(result.story(), expected, got, advice, result.failure());
    }
}
