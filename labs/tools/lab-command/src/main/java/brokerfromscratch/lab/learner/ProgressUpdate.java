package brokerfromscratch.lab.learner;

import brokerfromscratch.lab.check.ExamRun;
import brokerfromscratch.lab.check.Fingerprint;
import brokerfromscratch.lab.check.LabReport;
import brokerfromscratch.lab.course.CarriedProgress;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.Milestones;
import brokerfromscratch.lab.course.NextStep;
import brokerfromscratch.lab.course.OwnBrokerLab;
import brokerfromscratch.lab.course.Progress;
import brokerfromscratch.lab.course.Route;
import brokerfromscratch.lab.course.RouteEnd;
import brokerfromscratch.lab.project.Pace;
import brokerfromscratch.lab.tasks.Passed;
import brokerfromscratch.lab.tasks.TaskRoute;
import java.util.Optional;

/** Saves the results of a lab's checks in the learner's progress, and says what follows from them. */
final class ProgressUpdate {
    private final LearnerContext context;
    private final Progress progress;
    private final CourseLab lab;
    private boolean wasFinished;

    ProgressUpdate(LearnerContext context, CourseLab lab) {
        this.context = context;
        this.progress = context.progress();
        this.lab = lab;
        wasFinished = isFinished(lab);
    }

    static void examinationPassed(LearnerContext context) {
        new Milestones(context.progress()).finalePassed(ExamRun.COMMAND);
        new CarriedProgress(context).save();
        context.course().route(context.progress()).filter(Route::isFromScratch).ifPresent(route -> {
            context.terminal().say("");
            new RouteEnd(context, route).advice().forEach(context.terminal()::say);
        });
    }

    /** A lab whose checks have all passed is done, even if they ran as part of a later one. */
    void earlierLabPassed(String earlier) {
        new Milestones(progress).passedAgain(context.lab(earlier).file());
    }

    /** Saves what a complete or a running job has decided. If the code does not compile, nothing changes. */
    void save(LabReport report) {
        if (report.problem() != null) {
            return;
        }
        new Milestones(progress).checked(report);
        var earlierLabs = report.greenEarlierLabs();
        earlierLabs.forEach(this::earlierLabPassed);
        if (lab instanceof OwnBrokerLab && !context.hasPace(Pace.DESIGN)
                && report.sources().equals(Fingerprint.of(lab.sourceRoot()))) {
            Passed.of(context).noteGreen(stop -> earlierLabs.contains(String.valueOf(stop.lab()))
                || lab.lab().equals(String.valueOf(stop.lab())) && report.isGreen(stop.step()));
        }
        saveMoment(report);
        if (TaskRoute.through(lab, context).isPresent() && !report.isMomentRed()) {
            finishGreenLabs();
        }
        if (lab instanceof OwnBrokerLab) {
            new CarriedProgress(context).save();
        }
    }

    /** A run without the earlier labs leaves their last verdict as it is. */
    private void saveMoment(LabReport report) {
        var saved = progress.lab(lab.lab());
        if (report.judge().isDecided(report.ofMoment())) {
            new Milestones(progress).momentChecked(lab.file(), report.isMomentGreen(),
                report.isOwnMomentGreen() && !report.isMomentGreen());
        } else if (report.isOwnMomentGreen() && !saved.isMomentGreen() && !saved.isRepeatDue()) {
            new Milestones(progress).momentChecked(lab.file(), saved.isFinished(), true);
        }
    }

    /** Task by task, a lab whose own checks are green is done as soon as all earlier ones are. */
    private void finishGreenLabs() {
        for (var each : context.course().ownBrokerLabs().stream().filter(any -> !isFinished(any)).toList()) {
            if (!progress.lab(each.lab()).isGreenAlone(each.file())) {
                return;
            }
            new Milestones(progress).momentChecked(each.file(), true, true);
        }
    }

    void conclude(LabReport report, boolean isGreen) {
        save(report);
        sayWhatFollows(report, isGreen);
    }

    /** Says what comes next, if a job has ended green. Its result must have been saved. */
    void sayWhatFollows(LabReport report, boolean isGreen) {
        var terminal = context.terminal();
        var route = TaskRoute.through(lab, context);
        var isNewlyFinished = isGreen && !wasFinished && isFinished(lab);
        var ending = "Read the end of its chapter: " + LearnerContext.type("book", lab.lab());
        if (isNewlyFinished) {
            wasFinished = true;
            terminal.say("The lab is done. %s", ending);
        } else if (report.isAllGreen() && !isFinished(lab)) {
            terminal.say("%s%n%s", TaskRoute.notDoneYet(lab.lab()), ending);
        }
        var isAtEnd = isNewlyFinished || route.isPresent() && report.isAllGreen();
        route.filter(any -> isGreen).flatMap(TaskRoute::advice)
            .or(() -> Optional.of(lab.lab()).filter(any -> isAtEnd).map(new NextStep(context)::after))
            .ifPresent(next -> NextStep.wrapped(next.strip()).lines().forEach(line -> terminal.say("%s", line)));
    }

    private boolean isFinished(CourseLab any) {
        return progress.lab(any.lab()).isFinished();
    }
}
