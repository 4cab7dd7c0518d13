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
import java.util.stream.Stream;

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
     * Task by task, it also tests the earlier tasks that haven't passed as they are now. At the other paces, it leaves a compile
     * error to the checks.
     */
    QuickResult run() {
        if (lab == null) {
            return QuickResult.NONE;
        }
        var passed = Passed.of(context);
        var isAtTaskPace = context.hasPace(Pace.TASKS);
        var step = new Stop(Integer.parseInt(lab.lab()), context.step(lab.file(), null).number());
        var pending = isAtTaskPace ? passed.pending() : List.<Piece>of();
        var current = lab.pieces().tasks().stream().filter(task -> Stop.of(task).equals(step) || pending.contains(task)).toList();
        var leftBehind = passed.unproven().stream().filter(task -> isAtTaskPace && !current.contains(task)).toList();
        if (current.isEmpty() && leftBehind.isEmpty()) {
            return QuickResult.NONE;
        }
        var report = test(Stream.concat(current.stream(), leftBehind.stream()).toList());
        passed.note(report);
        var isShown = report.compiles() ? report.exitCode() != NotJudged.EXIT_CODE : isAtTaskPace;
        return isShown ? new QuickResult(report, leftBehind) : QuickResult.NONE;
    }

    private RulesReport test(List<Piece> tasks) {
        try {
            tests = tests == null ? new RulesRun(context.repository(), lab.check(), lab::pieces) : tests;
            return tests.ofTasks(lab.sourceRoot(), tasks);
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
