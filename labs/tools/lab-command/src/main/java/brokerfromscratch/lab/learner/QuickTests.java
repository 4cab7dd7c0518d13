package brokerfromscratch.lab.learner;

import brokerfromscratch.lab.NotJudged;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.OwnBrokerLab;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.project.Pace;
import brokerfromscratch.lab.project.Stop;
import brokerfromscratch.lab.rules.RulesReport;
import brokerfromscratch.lab.rules.RulesRun;
import brokerfromscratch.lab.rules.Verdict;
import brokerfromscratch.lab.tasks.Passed;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;

/** Runs the quick tests of the learner's step for {@code lab watch}, before its checks. Only one thread may call {@link #run}. */
final class QuickTests implements AutoCloseable {
    private final LearnerContext context;
    private final OwnBrokerLab lab;                 // null if there are no quick tests for this learner
    private volatile RulesRun tests;                // null until the first run; its process stays warm

    QuickTests(CourseLab lab, String commandOrNull, LearnerContext context) {
        this.context = context;
        this.lab = lab instanceof OwnBrokerLab own && commandOrNull == null && !context.hasPace(Pace.DESIGN) ? own
            : null;
    }

    /**
     * Task by task, it also tests the earlier tasks that were reopened or edited. Returns nothing if there is no task, or if no
     * test could run. The checks report a compile error themselves.
     */
    Optional<RulesReport> run() {
        if (lab == null) {
            return Optional.empty();
        }
        var passed = Passed.of(context);
        var step = new Stop(Integer.parseInt(lab.lab()), context.step(lab.file(), null).number());
        var pending = context.hasPace(Pace.TASKS) ? passed.pending() : List.<Piece>of();
        var tasks = lab.pieces().tasks().stream().filter(task -> Stop.of(task).equals(step) || pending.contains(task)).toList();
        if (tasks.isEmpty()) {
            return Optional.empty();
        }
        try {
            tests = tests == null ? new RulesRun(context.repository(), lab.check(), lab::pieces) : tests;
            var report = tests.ofTasks(lab.sourceRoot(), tasks);
            passed.note(report);
            return Optional.of(report).filter(any -> report.compiles() && report.exitCode() != NotJudged.EXIT_CODE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns true if the step's checks would only find the same stub again, in code that the learner hasn't typed. */
    boolean saysAll(RulesReport report) {
        return context.hasPace(Pace.TASKS) && report.has(Verdict.Kind.OPEN);
    }

    @Override
    public void close() {
        if (tests != null) {
            tests.close();
        }
    }
}
