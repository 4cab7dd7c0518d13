package brokerfromscratch.lab.course;

import brokerfromscratch.lab.check.ExamRun;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Copies the small broker's finished labs and its exam between this computer's progress and the project's record, which Git
 * carries to other computers. Each milestone is taken over only once, so it never hides a check that fails here later.
 */
public record CarriedProgress(LearnerContext context) {
    private static final String ALL_LABS = "all-labs: green";       // they have passed in one run
    private static final String EXAM = "exam: passed";

    /** Adds to the record what was earned on this computer. */
    public void save() {
        var milestones = ofThisComputer();
        context.progress().noteCarried(milestones);
        context.course().ownBroker().changeEarned(earned -> {
            var all = new HashSet<>(earned.milestones());
            all.addAll(milestones);
            labs().stream().filter(lab -> all.contains(done(lab))).toList().forEach(lab -> all.remove(green(lab)));
            return earned.withMilestones(all);
        });
    }

    private Set<String> ofThisComputer() {
        var progress = context.progress();
        var milestones = new HashSet<String>();
        for (var lab : labs()) {
            var saved = progress.lab(lab.lab());
            if (saved.isFinished()) {
                milestones.add(done(lab));
            } else if (saved.hasResults() && saved.isGreenAlone(lab.file())) {
                milestones.add(green(lab));
            }
        }
        var last = progress.lab(ExamRun.LAB);
        if (last.isFinished() && last.isMomentGreen() && !last.isRepeatDue()) {
            milestones.add(ALL_LABS);
        }
        if (context.course().routes().stream().filter(Route::isFromScratch).anyMatch(route -> route.isFinalePassed(progress))) {
            milestones.add(EXAM);
        }
        return milestones;
    }

    /** Adds to this computer's progress what was earned on another. */
    public void load() {
        var news = new HashSet<>(context.course().ownBroker().record().earned().milestones());
        news.removeAll(context.progress().carried());
        var milestones = new Milestones(context.progress());
        for (var lab : labs()) {
            if (news.contains(done(lab)) || news.contains(green(lab))) {
                milestones.passedElsewhere(lab.file(), news.contains(done(lab)));
            }
        }
        if (news.contains(ALL_LABS)) {
            milestones.passedAgain(context.lab(ExamRun.LAB).file());
        }
        if (news.contains(EXAM)) {
            milestones.finalePassed(ExamRun.COMMAND);
        }
        context.progress().noteCarried(news);
    }

    private static String done(OwnBrokerLab lab) {
        return "lab-" + lab.lab() + ": done";
    }

    /** The lab's own checks have passed, but an earlier lab was skipped. */
    private static String green(OwnBrokerLab lab) {
        return "lab-" + lab.lab() + ": green";
    }

    private List<OwnBrokerLab> labs() {
        return context.course().ownBrokerLabs();
    }
}
