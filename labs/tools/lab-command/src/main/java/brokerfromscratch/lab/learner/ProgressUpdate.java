package brokerfromscratch.lab.learner;

import brokerfromscratch.lab.check.ChallengeRun;
import brokerfromscratch.lab.check.ExamRun;
import brokerfromscratch.lab.check.Fingerprint;
import brokerfromscratch.lab.check.LabReport;
import brokerfromscratch.lab.course.CarriedProgress;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.Milestones;
import brokerfromscratch.lab.course.OwnBrokerLab;
import brokerfromscratch.lab.course.Progress;
import brokerfromscratch.lab.project.Pace;
import brokerfromscratch.lab.tasks.FinaleAdvice;
import brokerfromscratch.lab.tasks.NextStep;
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

    static void examinationPassed(LearnerContext context, boolean isOfProject) {
        new Milestones(context.progress()).finalePassed(ExamRun.COMMAND);
        new CarriedProgress(context).save();
        context.terminal().say("");
        FinaleAdvice.afterExam(context, isOfProject).forEach(context.terminal()::say);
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
        sayIfDone(report, isGreen);
    }

    /** Leads to the end of the chapter if a job has completed the lab. Its result must have been saved. */
    void sayIfDone(LabReport report, boolean isGreen) {
        var ending = "Read the end of its chapter: " + LearnerContext.type("book", lab.lab());
        if (isGreen && !wasFinished && isFinished(lab)) {
            wasFinished = true;
            context.terminal().say("The lab is done. %s", ending);
        } else if (report.isAllGreen() && !isFinished(lab)) {
            context.terminal().say("%s%n%s", TaskRoute.notDoneYet(lab.lab()), ending);
        }
        if (isGreen && report.isAllGreen() && isFinished(lab) && lab instanceof OwnBrokerLab) {
            context.terminal().say("%s", ChallengeRun.offerAfter(lab.lab()));
        }
    }

    /**
     * Ends a check with the next step. After a failure, that must be code to write in the checked lab, because any other step
     * would lead away from that failure. A newcomer is always told where the course begins.
     *
     * @param checked empty after a check of several labs
     */
    static void sayNextStep(LearnerContext context, Optional<CourseLab> checked, boolean isGreen) {
        var next = NextStep.of(context);
        if (isGreen || next.kind() == NextStep.Kind.CODE && next.lab().equals(checked.map(CourseLab::lab))) {
            context.terminal().say("");
            next.lines().forEach(context.terminal()::say);
        } else if (context.isNewcomer()) {
            context.terminal().say("%n%s", NextStep.INVITATION);
        }
    }

    private boolean isFinished(CourseLab any) {
        return progress.lab(any.lab()).isFinished();
    }
}
