package brokerfromscratch.lab.learner;

import brokerfromscratch.lab.OperatingSystem;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.check.LabReport;
import brokerfromscratch.lab.course.Progress;
import java.util.LinkedHashMap;

/** Saves the results of checks in the learner's progress. */
final class ProgressUpdate {
    private ProgressUpdate() {}

    /** If the code does not compile, nothing changes. */
    static void in(Progress progress, LabReport report, Terminal terminal) {
        if (report.problem() != null) {
            return;
        }
        var green = new LinkedHashMap<Integer, Boolean>();
        for (var step : report.lab().steps()) {
            var checks = report.ofStep(step.number());
            if (report.judge().isDecided(checks)) {
                green.put(step.number(), report.isGreen(step.number()));
            }
        }
        var finished = progress.checked(report.lab(), green);
        var moment = report.ofMoment();
        if (report.judge().isDecided(moment)) {
            finished |= progress.momentChecked(report.lab(), report.isMomentGreen());
        }
        if (finished) {
            terminal.say("The lab is done. The end of its chapter shows what to do next: %s book %s",
                OperatingSystem.labCommand(), report.lab().lab());
        }
    }
}
