package brokerfromscratch.lab.learner;

import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.check.CheckResult;
import brokerfromscratch.lab.check.ExamRun;
import brokerfromscratch.lab.check.Fingerprint;
import brokerfromscratch.lab.check.LabReport;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.NextStep;
import brokerfromscratch.lab.course.OwnBrokerLab;
import brokerfromscratch.lab.course.Progress;
import brokerfromscratch.lab.course.Route;
import brokerfromscratch.lab.course.RouteEnd;
import brokerfromscratch.lab.project.Pace;
import brokerfromscratch.lab.tasks.Passed;
import java.util.stream.Collectors;

/** Saves the results of checks in the learner's progress. */
final class ProgressUpdate {
    private ProgressUpdate() {}

    static void examinationPassed(LearnerContext context) {
        context.progress().finalePassed(ExamRun.COMMAND);
        context.course().route(context.progress()).filter(Route::isFromScratch).ifPresent(route -> {
            context.terminal().say("");
            new RouteEnd(context, route).advice().forEach(context.terminal()::say);
        });
    }

    /** A lab whose checks have all passed is done, even if they ran as part of a later one. */
    static void earlierLabPassed(String lab, Progress progress, Terminal terminal) {
        progress.passedAgain(LearnerContext.of(progress, terminal).lab(lab).file());
    }

    /** If the code does not compile, nothing changes. */
    static void in(Progress progress, LabReport report, Terminal terminal) {
        if (report.problem() != null) {
            return;
        }
        var finished = progress.checked(report);
        var earlierLabs = report.ofMoment().stream().filter(CheckResult::isOfEarlierLab)
            .collect(Collectors.groupingBy(CheckResult::earlierLab));
        earlierLabs.values().removeIf(checks -> !checks.stream().allMatch(CheckResult::passed));
        earlierLabs.keySet().forEach(lab -> earlierLabPassed(lab, progress, terminal));
        var context = LearnerContext.of(progress, terminal);
        if (context.lab(report.lab().lab()) instanceof OwnBrokerLab lab && !context.hasPace(Pace.DESIGN)
                && report.sources().equals(Fingerprint.of(lab.sourceRoot()))) {
            Passed.of(context).noteGreen(stop -> earlierLabs.containsKey(String.valueOf(stop.lab()))
                || lab.lab().equals(String.valueOf(stop.lab())) && report.isGreen(stop.step()));
        }
        var moment = report.ofMoment();
        if (report.judge().isDecided(moment)) {
            finished |= progress.momentChecked(report.lab(), report.isMomentGreen());
        }
        if (finished) {
            var next = new NextStep(context).after(report.lab().lab());
            terminal.say("The lab is done. Read the end of its chapter: %s",
                LearnerContext.type("book", report.lab().lab()));
            NextStep.wrapped(next.strip()).lines().forEach(line -> terminal.say("%s", line));
        }
    }
}
