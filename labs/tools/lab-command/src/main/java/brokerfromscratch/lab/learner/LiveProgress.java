package brokerfromscratch.lab.learner;

import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.check.JobListener;
import brokerfromscratch.lab.check.LabReport;
import brokerfromscratch.lab.course.Progress;

/**
 * Tells the learner of labs 31 to 38 what is green while the checks go on. It saves that, too, so that the next run begins with
 * the next step even if this one is cancelled.
 */
class LiveProgress implements JobListener {
    private final Progress progress;
    private final Terminal terminal;

    /** Saves nothing if {@code progress} is null. */
    LiveProgress(Progress progress, Terminal terminal) {
        this.progress = progress;
        this.terminal = terminal;
    }

    @Override
    public void stepIsGreen(int step, LabReport soFar) {
        terminal.say("Step %d is green, after %.1f s.", step, soFar.seconds());
        if (progress != null) {
            ProgressUpdate.in(progress, soFar, terminal);
        }
    }

    @Override
    public void isStillGreen(String earlierLab) {
        terminal.say("%s is still green.", earlierLab);
        if (progress != null) {
            ProgressUpdate.earlierLabPassed(earlierLab.replace("Lab ", ""), progress, terminal);
        }
    }
}
