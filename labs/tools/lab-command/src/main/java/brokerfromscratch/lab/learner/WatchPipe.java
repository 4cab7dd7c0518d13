package brokerfromscratch.lab.learner;

import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.check.LabReport;
import brokerfromscratch.lab.check.ReportText;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.project.Stop;
import brokerfromscratch.lab.rules.RulesReport;
import brokerfromscratch.lab.screen.Checks;
import brokerfromscratch.lab.screen.Findings;
import brokerfromscratch.lab.tasks.NextStep;
import brokerfromscratch.lab.tasks.TaskHelp;
import java.time.LocalTime;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Prints what is new in the findings of {@code lab watch}, for a pipe, a file or a screen reader. */
final class WatchPipe {
    private final WatchedProject project;
    private final LearnerContext context;
    private final Terminal terminal;
    private CourseLab lab;
    private ProgressUpdate update;
    private LiveProgress live;
    private long savedAtMs;

    WatchPipe(WatchedProject project) {
        this.project = project;
        context = project.context();
        terminal = context.terminal();
        begin(project.lab());
    }

    private void begin(CourseLab next) {
        lab = next;
        update = new ProgressUpdate(context, lab);
        terminal.say("Checking %s whenever you save. In a second terminal: %s. Ctrl-C stops this.", lab.folder(),
            project.routeIn(lab).isPresent() ? LearnerContext.type("hint") : LearnerContext.type("hint", lab.lab()));
    }

    /** @param atMs when the file was written, in milliseconds since the epoch */
    void saved(long atMs) {
        savedAtMs = atMs;
        live = new LiveProgress(context, lab, false);       // the judge saves the results
    }

    /** Receives more findings about the latest save. */
    void found(Findings before, Findings found) {
        if (!before.quick().hasRun() && found.quick().hasRun() && found.quick().report().compiles()) {
            sayQuickTests(found.quick().report());          // the checks print a compile error
        }
        found.checks().ifPresent(checks -> sayProgress(before, checks));
        switch (found.stage()) {
            case TESTING -> follow(found.assignment().stop());
            case BLOCKED -> say("Nothing was tested", found.remarks());
            case NOT_JUDGED -> say(found.remarks().get(0), List.of());
            case WAITING -> live.waitsForOtherCommand();
            case CHECKED -> sayReport(found);
            case MOVING, CHECKING, TESTED -> { }
        }
    }

    /** Git or {@code lab start} may have taken the project on to another lab. */
    private void follow(Stop stop) {
        var now = context.course().ownBrokerLab(stop.lab());
        if (!now.lab().equals(lab.lab())) {
            context.progress().started(now.lab());
            terminal.say("%nYour project is now at step %s.", stop);
            begin(now);
        }
    }

    private void sayQuickTests(RulesReport quick) {
        say("The quick tests", quick.lines());
        TaskHelp.whereToReadOn(TaskHelp.solvedIn(quick, context.course().ownBroker().read())).forEach(terminal::say);
        project.routeIn(lab).filter(route -> route.canGoOn() || quick.exitCode() == 0)
            .flatMap(route -> route.canGoOn() ? Optional.of(NextStep.of(context).summary()) : route.example().inWords())
            .ifPresent(terminal::say);
    }

    private void sayProgress(Findings before, Checks checks) {
        var report = checks.report();
        var earlier = before.checks().map(Checks::report);
        if (report.isFromOutside()) {
            var told = earlier.map(LabReport::greenSteps).orElse(List.of());
            report.greenSteps().stream().filter(step -> !told.contains(step)).forEach(step -> live.stepIsGreen(step, report));
        }
        if (checks.part() == Checks.Part.MOMENT && before.part() != checks.part()) {
            terminal.say("");
            ReportText.beforeMoment(report, lab.home(), terminal.showsBlocks()).forEach(terminal::say);
            terminal.say("%s  All core steps are green, %s. Running the moment ...", now(), sinceSave());
        } else if (checks.part() == Checks.Part.EARLIER_LABS && before.part() != checks.part()) {
            live.earlierLabsBegin(report);
        }
        var toldLabs = earlier.map(LabReport::greenEarlierLabs).orElse(List.of());
        report.greenEarlierLabs().stream().filter(each -> !toldLabs.contains(each)).forEach(live::isStillGreen);
    }

    private void sayReport(Findings found) {
        var report = found.checked().orElseThrow().report();
        say(sinceSave(), List.of());
        live.sayReport(report, false, false);
        found.remarks().forEach(terminal::say);
        update.sayIfDone(report, report.isAllGreen());
        if (report.isAllGreen()) {
            ProgressUpdate.sayNextStep(context, Optional.of(lab), true);
        } else if (context.isNewcomer()) {
            terminal.say(NextStep.INVITATION);
        }
    }

    private void say(String heading, List<String> lines) {
        terminal.say("%n%s  %s", now(), heading);
        lines.forEach(terminal::say);
    }

    private static String now() {
        return LocalTime.now().format(Findings.TIME);
    }

    private String sinceSave() {
        return String.format(Locale.ROOT, "%.2f s after the change", (System.currentTimeMillis() - savedAtMs) / 1e3);
    }
}
