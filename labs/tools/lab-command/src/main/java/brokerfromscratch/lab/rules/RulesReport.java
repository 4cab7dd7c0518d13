package brokerfromscratch.lab.rules;

import brokerfromscratch.lab.NotJudged;
import brokerfromscratch.lab.check.Problem;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.rules.Verdict.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of a {@link RulesRun}.
 *
 * @param problem  empty if the project compiles
 * @param verdicts the tests of printed code, if a whole lab was tested, and then the tasks
 */
public record RulesReport(Optional<Problem> problem, List<Verdict> verdicts) {
    private static final String INDENT = " ".repeat(10);

    public boolean compiles() {
        return problem.isEmpty();
    }

    public List<String> compileError() {
        return problem.map(Problem::lines).orElse(List.of());
    }

    public boolean has(Kind kind) {
        return verdicts.stream().anyMatch(verdict -> verdict.kind() == kind);
    }

    public boolean hasUntested() {
        return verdicts.stream().anyMatch(Verdict::isUntested);
    }

    /** @param task one of those that were tested */
    public Verdict of(Piece task) {
        return verdicts.stream().filter(verdict -> verdict.task() != null && verdict.task().id().equals(task.id())).findFirst()
            .orElseThrow();
    }

    /** Returns 0 if all tests that could run have passed, 3 if none could run, and otherwise 1. */
    public int exitCode() {
        if (!compiles() || has(Kind.FAILED) || has(Kind.OPEN) || has(Kind.NEEDS_TASK)) {
            return 1;
        }
        return tests(Kind.PASSED).isEmpty() ? NotJudged.EXIT_CODE : 0;
    }

    /** Returns true if no test could run, and none is for a task that the project has been given. */
    public boolean isAllForLater() {
        return exitCode() == NotJudged.EXIT_CODE && !hasUntested();
    }

    /** Returns what {@code lab check --rules} prints. */
    public List<String> lines() {
        if (!compiles()) {
            return Stream.concat(Stream.of(problem.get().heading()), problem.get().details().stream()).toList();
        }
        var skipped = tests(Kind.CANNOT_RUN);
        if (isAllForLater()) {
            return skipped.isEmpty() ? List.of("There is no quick test for this.")
                : List.of("No test could run: the first one " + needOf(skipped) + ", as written in the guided way.",
                    "If you use your own design, leave out --rules.");
        }
        var lines = new ArrayList<String>();
        var firstFailure = verdicts.stream().filter(verdict -> verdict.kind() == Kind.FAILED).findFirst().orElse(null);
        for (var verdict : verdicts.stream().filter(this::hasOwnLine).toList()) {
            lines.add(verdict.inWords());
            if (verdict == firstFailure || verdict.task() != null && verdict.kind() == Kind.FAILED) {
                verdict.decisive().story().forEach(line -> lines.add(INDENT + line));
            }
        }
        var later = verdicts.stream().filter(verdict -> verdict.task() != null && !hasOwnLine(verdict)).toList();
        if (!later.isEmpty()) {
            lines.add(later.stream().map(Verdict::title).collect(Collectors.joining(", ", "later   ", "")));
        }
        lines.add(summary(skipped));
        if (hasUntested()) {
            lines.add("The quick tests know only our names and parameters.");
        }
        return lines;
    }

    /** Returns the compile error, or the failed tests with their stories. */
    public String failures() {
        var failed = verdicts.stream().filter(verdict -> verdict.kind() == Kind.FAILED)
            .flatMap(verdict -> Stream.concat(Stream.of(verdict.inWords()), verdict.decisive().story().stream()));
        return Stream.concat(compileError().stream(), failed).collect(Collectors.joining("\n"));
    }

    /** A test of printed code that met a stub adds nothing if that task is listed as open. */
    private boolean hasOwnLine(Verdict verdict) {
        var isRepetition = verdict.task() == null && verdict.kind() == Kind.NEEDS_TASK
            && verdicts.stream().filter(other -> other.kind() == Kind.OPEN)
                .anyMatch(other -> other.decisive().stub() == verdict.decisive().stub());
        return verdict.kind() == Kind.CANNOT_RUN ? verdict.isUntested() : !isRepetition;
    }

    private String summary(List<Verdict.Test> skipped) {
        var waiting = tests(Kind.OPEN).size() + tests(Kind.NEEDS_TASK).size();
        var missing = verdicts.stream().filter(Verdict::isUntested).map(verdict -> verdict.decisive().story().get(0)).toList();
        var later = skipped.stream().filter(test -> !missing.contains(needOf(List.of(test)))).toList();
        return tests(Kind.PASSED).size() + " passed, " + tests(Kind.FAILED).size() + " failed"
            + (waiting == 0 ? "" : ", " + waiting + " waiting for your code")
            + (missing.isEmpty() ? "" : ", " + (skipped.size() - later.size()) + " skipped")
            + (later.isEmpty() ? "" : ", " + later.size() + " not reached yet. The next one " + needOf(later)) + ".";
    }

    private static String needOf(List<Verdict.Test> skipped) {
        return skipped.get(0).story().stream().findFirst().orElse("was skipped");
    }

    /** Returns the tests that ended this way, in the order in which they ran. */
    private List<Verdict.Test> tests(Kind kind) {
        return verdicts.stream().flatMap(verdict -> verdict.tests().stream()).filter(test -> test.kind() == kind).toList();
    }
}
