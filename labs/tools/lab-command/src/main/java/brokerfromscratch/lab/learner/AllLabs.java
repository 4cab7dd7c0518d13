package brokerfromscratch.lab.learner;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.OperatingSystem;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.check.CheckEngine;
import brokerfromscratch.lab.check.LabReport;
import brokerfromscratch.lab.check.Pauses;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.LayerLab;
import brokerfromscratch.lab.course.LearnerCode;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.Progress;
import brokerfromscratch.lab.demo.WholeBroker;
import brokerfromscratch.lab.steps.LabFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** {@code lab check --mine}: checks all labs that the learner has started, and then runs all of that code together. */
final class AllLabs {
    private final Repository repository;
    private final Terminal terminal;
    private final Progress progress;
    private final List<LayerLab> started;

    AllLabs(Repository repository, Terminal terminal) {
        this.repository = repository;
        this.terminal = terminal;
        this.progress = Progress.of(repository);
        this.started = Course.of(repository).layerLabs().stream().filter(CourseLab::exists)
            .filter(lab -> progress.lab(lab.lab()).isStarted() || progress.lab(lab.lab()).isFinished())
            .toList();
    }

    /** Returns true if all labs are green so far, and their code works together. */
    boolean check() throws IOException, InterruptedException {
        if (started.isEmpty()) {
            throw new LabException("--mine checks the large broker's labs, such as lab 02, and you haven't started one");
        }
        var allGreen = true;
        try (var engine = CheckEngine.open(repository)) {
            for (var lab : started.stream().filter(lab -> progress.lab(lab.lab()).isStarted()).toList()) {
                engine.keepSpare();                     // the next process starts while this lab is checked
                allGreen &= isGreen(engine.check(lab.check()), lab);
            }
        }
        terminal.say("");
        return workTogether() && allGreen;
    }

    private boolean isGreen(LabReport report, CourseLab lab) {
        var red = report.lab().steps().stream().filter(step -> step.kind() == LabFile.Kind.core)
            .map(LabFile.Step::number).filter(step -> !report.isGreen(step)).map(String::valueOf).toList();
        var result = report.problem() != null ? "cannot be checked"
            : !red.isEmpty() ? (red.size() == 1 ? "not green: step " : "not green: steps ") + String.join(", ", red)
            : report.isMomentRed() ? "the moment is not green" : "green";
        var isGreen = result.equals("green");
        terminal.tell(lab.lab(), "%-16s %s%s", lab.name(), result,
            isGreen ? "" : ". For details: " + OperatingSystem.labCommand() + " check " + lab.lab());
        new ProgressUpdate(LearnerContext.of(progress, terminal), lab).conclude(report, isGreen);
        return isGreen;
    }

    private boolean workTogether() throws IOException, InterruptedException {
        var mine = LearnerCode.of(repository, started);
        if (!mine.hasAny()) {
            terminal.say("No Java step is green yet, so there is none of your code to run in a complete broker.");
            return false;
        }
        mine.inWords().forEach(line -> terminal.say("%s", line));
        terminal.say("Now let's run it all together: Kafka clients use three brokers with your code, "
            + "and one broker is killed ...");
        var whole = new WholeBroker(repository);
        var problems = problemsOf(whole, mine);
        if (problems.isEmpty()) {
            terminal.say("It works together: no acknowledged line was lost, and every word was counted.");
            return true;
        }
        terminal.say("It does not work together:");
        problems.forEach(problem -> terminal.say("  %s", problem));
        terminal.say("%s", likelyCause(whole));
        return false;
    }

    private static List<String> problemsOf(WholeBroker whole, LearnerCode code) throws IOException, InterruptedException {
        try (var pauses = Pauses.fromNow(Pauses.WALL_CLOCK)) {
            var problems = whole.problemsWith(code.classPath());
            if (!problems.isEmpty()) {
                pauses.requireNone();
            }
            return problems;
        }
    }

    /** Replaces the code of one lab after the other by the finished code, until the brokers work. */
    private String likelyCause(WholeBroker whole) throws IOException, InterruptedException {
        terminal.say("Looking for the cause by swapping in the finished code, one lab at a time ...");
        for (var suspect : started) {
            var others = new ArrayList<>(started);
            others.remove(suspect);
            var isUsed = LearnerCode.of(repository, List.of(suspect)).hasAny();
            if (isUsed && problemsOf(whole, LearnerCode.of(repository, others)).isEmpty()) {
                return "The likely cause is your code from lab %s: with the finished code in its place, everything works."
                    .formatted(suspect.folder());
            }
        }
        return "No single lab is the cause. Labs in use: " + started.stream().map(CourseLab::folder)
            .collect(Collectors.joining(", "));
    }
}
