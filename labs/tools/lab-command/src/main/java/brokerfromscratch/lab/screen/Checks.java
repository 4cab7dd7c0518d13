package brokerfromscratch.lab.screen;

import brokerfromscratch.lab.check.CheckJob;
import brokerfromscratch.lab.check.CheckResult;
import brokerfromscratch.lab.check.LabReport;
import brokerfromscratch.lab.check.Problem;
import brokerfromscratch.lab.check.Status;
import java.util.Optional;

/**
 * How far the checks of one save have come.
 *
 * @param running empty once they have ended
 * @param wanted  how many of them run if none fails
 */
public record Checks(LabReport report, Optional<CheckResult> running, long wanted) {
    /** The parts of a run, in their order. */
    public enum Part { STEPS, MOMENT, EARLIER_LABS, ENDED }

    public static Checks of(CheckJob job, LabReport report, Optional<CheckResult> running) {
        return new Checks(report, running, report.checks().stream().filter(job::wants).count());
    }

    public Part part() {
        if (running.isEmpty()) {
            return Part.ENDED;
        }
        if (running.get().isOfEarlierLab()) {
            return Part.EARLIER_LABS;
        }
        return running.get().isMoment() ? Part.MOMENT : Part.STEPS;
    }

    public Optional<Integer> lastGreenStep() {
        return report.greenSteps().stream().reduce((first, second) -> second);
    }

    public Optional<String> lastGreenLab() {
        return report.greenEarlierLabs().stream().reduce((first, second) -> second);
    }

    /** Returns true once this run has shown that the problem of an earlier save is gone. */
    public boolean disproves(Problem earlier) {
        // The compiler runs before the first check, but a manifest is read during it.
        return report.problem() == null && (earlier.kind() != Problem.Kind.FILE_UNREADABLE || ended() > 0);
    }

    long ended() {
        return report.checks().stream().filter(check -> check.status() != Status.NOT_RUN).count();
    }

    public Optional<CheckResult> failure() {
        return report.checks().stream().filter(check -> check.status() != Status.NOT_RUN && !check.passed()).findFirst();
    }

    boolean isRed() {
        return report.problem() != null || failure().isPresent();
    }
}
