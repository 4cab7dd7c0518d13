package brokerfromscratch.lab.learner;

import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.check.JobListener;
import brokerfromscratch.lab.check.LabReport;
import brokerfromscratch.lab.check.ReportText;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.LearnerContext;
import java.util.List;
import java.util.Optional;

/**
 * Prints what is known about a lab while its checks go on, and then the rest of the report. It saves each result, too, so that
 * cancelling a run loses none.
 */
class LiveProgress implements JobListener {
    private final LearnerContext context;
    private final CourseLab lab;
    private final Terminal terminal;
    private final Optional<ProgressUpdate> update;
    private boolean isStoryTold;

    /** @param saves false if the sources aren't the learner's, or if the caller saves the results */
    LiveProgress(LearnerContext context, CourseLab lab, boolean saves) {
        this.context = context;
        this.lab = lab;
        this.terminal = context.terminal();
        this.update = saves ? Optional.of(new ProgressUpdate(context, lab)) : Optional.empty();
    }

    @Override
    public void stepIsGreen(int step, LabReport soFar) {
        terminal.say("Step %d is green, after %.1f s.", step, soFar.seconds());
        update.ifPresent(each -> each.save(soFar));
    }

    @Override
    public void earlierLabsBegin(LabReport soFar) {
        update.ifPresent(each -> each.save(soFar));
        isStoryTold = true;
        say(ReportText.story(soFar, lab.home()));
        terminal.say("Now the earlier labs' checks run again ...");
    }

    @Override
    public void isStillGreen(String earlierLab) {
        terminal.say("Lab %s is still green.", earlierLab);
        update.ifPresent(each -> each.earlierLabPassed(earlierLab));
    }

    /** Prints the report of a job that has ended. The other parameters are those of {@link ReportText#lines}. */
    void sayReport(LabReport report, boolean all, boolean part) {
        var style = new ReportText.Style(terminal.showsBlocks(), unfolds());
        say(new ReportText(isStoryTold ? report.withoutStory() : report, lab.home(), style).lines(all, part));
    }

    /** Returns true if the reader has asked for the folded requirements. */
    boolean unfolds() {
        return false;
    }

    void conclude(LabReport report, boolean isGreen) {
        update.ifPresent(each -> {
            each.conclude(report, isGreen);
            ProgressUpdate.sayNextStep(context, Optional.of(lab), isGreen);
        });
    }

    private void say(List<String> lines) {
        lines.forEach(line -> terminal.say("%s", line));
    }
}
