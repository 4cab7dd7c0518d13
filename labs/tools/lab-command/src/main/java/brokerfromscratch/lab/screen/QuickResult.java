package brokerfromscratch.lab.screen;

import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.rules.RulesReport;
import brokerfromscratch.lab.rules.Verdict;
import java.util.List;
import java.util.Optional;

/**
 * The quick tests of one save in {@code lab watch}.
 *
 * @param leftBehind the tasks of earlier steps that hadn't passed when a green step let the learner go on
 */
public record QuickResult(RulesReport report, List<Piece> leftBehind) {
    /** No test could run. */
    public static final QuickResult NONE = new QuickResult(new RulesReport(Optional.empty(), List.of()), List.of());

    public boolean hasRun() {
        return !report.verdicts().isEmpty();
    }

    /** Returns true if the code doesn't compile, or a task that the learner is working on is open or fails. */
    public boolean needsWork() {
        return current().exitCode() == 1;
    }

    /** Says which work is needed. The status line shows this even below a page that the learner has opened. */
    public String inWords() {
        if (!report.compiles()) {
            return "your code doesn't compile";
        }
        return current().has(Verdict.Kind.FAILED) ? "a quick test fails" : "a task is open";
    }

    public List<Piece> failing() {
        return report.verdicts().stream().filter(verdict -> verdict.kind() == Verdict.Kind.FAILED).map(Verdict::task).toList();
    }

    Optional<Verdict> verdictOn(Piece task) {
        return report.verdicts().stream().filter(verdict -> verdict.task().id().equals(task.id())).findFirst();
    }

    public boolean has(Piece task, Verdict.Kind kind) {
        return verdictOn(task).filter(verdict -> verdict.kind() == kind).isPresent();
    }

    private RulesReport current() {
        return new RulesReport(report.problem(),
            report.verdicts().stream().filter(verdict -> !leftBehind.contains(verdict.task())).toList());
    }
}
