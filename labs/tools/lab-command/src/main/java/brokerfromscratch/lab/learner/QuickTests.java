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
import brokerfromscratch.lab.screen.QuickResult;
import brokerfromscratch.lab.tasks.Passed;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** Runs the quick tests of the learner's step for {@code lab watch}, before its checks. Only one thread may call {@link #run}. */
final class QuickTests implements AutoCloseable {
    private final LearnerContext context;
    private final boolean isWanted;
    private volatile RulesRun tests;                // null until the first run; its process stays warm, even for the next lab

    /** @param leftBehind the earlier tasks that haven't passed as they are now, but don't hold the learner up */
    record Choice(List<Piece> current, List<Piece> leftBehind) {
        static Choice in(OwnBrokerLab lab, LearnerContext context) {
            var passed = Passed.of(context);
            var isAtTaskPace = context.hasPace(Pace.TASKS);
            var step = new Stop(Integer.parseInt(lab.lab()), context.step(lab.file(), null).number());
            var pending = isAtTaskPace ? passed.pending() : List.<Piece>of();
            var current = lab.pieces().tasks().stream().filter(task -> Stop.of(task).equals(step) || pending.contains(task))
                .toList();
            var leftBehind = passed.unproven().stream().filter(task -> isAtTaskPace && !current.contains(task)).toList();
            return new Choice(current, leftBehind);
        }

        List<Piece> all() {
            return Stream.concat(current.stream(), leftBehind.stream()).toList();
        }
    }

    QuickTests(String commandOrNull, LearnerContext context) {
        this.context = context;
        isWanted = commandOrNull == null;
    }

    /** Only task by task does it report a compile error. At the other paces, it leaves that to the checks. */
    QuickResult run(CourseLab watched) {
        if (!isWanted || !(watched instanceof OwnBrokerLab lab) || context.hasPace(Pace.DESIGN)) {
            return QuickResult.NONE;
        }
        var passed = Passed.of(context);
        var choice = Choice.in(lab, context);
        if (choice.all().isEmpty()) {
            return QuickResult.NONE;
        }
        var report = test(lab, choice.all());
        if (passed.project().files().equals(lab.shared().read().files())) {
            passed.note(report);                    // otherwise, the compiler may have seen either version
        }
        var hasNews = report.exitCode() != NotJudged.EXIT_CODE || report.hasUntested();
        var isShown = report.compiles() ? hasNews : context.hasPace(Pace.TASKS);
        return isShown ? new QuickResult(report, choice.leftBehind()) : QuickResult.NONE;
    }

    private RulesReport test(OwnBrokerLab lab, List<Piece> tasks) {
        try {
            if (tests == null) {
                // Outside the learner's project, because on Windows, mvn clean can't delete the folder of a running process.
                var job = lab.check().withWork(context.repository().root().resolve("target/lab"));
                tests = new RulesRun(context.repository(), job, lab::pieces);
            }
            return tests.ofTasks(lab.sourceRoot(), tasks);
        } catch (IOException e) {
            throw NotJudged.byDisk(e);
        }
    }

    @Override
    public void close() {
        if (tests != null) {
            tests.close();
        }
    }
}
