package brokerfromscratch.lab.learner;

import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.rules.RulesReport;
import brokerfromscratch.lab.rules.Verdict;
import java.util.List;

/**
 * The quick tests of one save in {@code lab watch}.
 *
 * @param leftBehind the tasks of earlier steps that hadn't passed when a green step let the learner go on
 */
record QuickResult(RulesReport report, List<Piece> leftBehind) {
    /** No test could run. */
    static final QuickResult NONE = new QuickResult(new RulesReport(List.of(), List.of()), List.of());

    boolean hasRun() {
        return !report.verdicts().isEmpty();
    }

    /** Returns true if the code doesn't compile, or a task that the learner is working on is open or fails. */
    boolean needsWork() {
        return current().exitCode() == 1;
    }

    /** Says which work is needed. The status line shows this even below a page that the learner has opened. */
    String inWords() {
        if (!report.compiles()) {
            return "your code doesn't compile";
        }
        return current().has(Verdict.Kind.FAILED) ? "a quick test fails" : "a task is open";
    }

    List<Piece> failing() {
        return report.verdicts().stream().filter(verdict -> verdict.kind() == Verdict.Kind.FAILED).map(Verdict::task).toList();
    }

    /** Returns the lines for the screen. The story of a task that was left behind waits until the current ones pass. */
    List<String> lines() {
        if (!hasRun()) {
            return List.of();
        }
        return needsWork() ? current().lines() : report.lines();
    }

    private RulesReport current() {
        return new RulesReport(report.compileError(),
            report.verdicts().stream().filter(verdict -> !leftBehind.contains(verdict.task())).toList());
    }
}
