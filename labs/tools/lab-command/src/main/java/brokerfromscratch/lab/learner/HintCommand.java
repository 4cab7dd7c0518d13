package brokerfromscratch.lab.learner;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.OwnBrokerLab;
import brokerfromscratch.lab.course.Paragraph;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.rules.RulesRun;
import brokerfromscratch.lab.steps.LabFile;
import brokerfromscratch.lab.tasks.Mishap;
import brokerfromscratch.lab.tasks.NextStep;
import brokerfromscratch.lab.tasks.Passed;
import brokerfromscratch.lab.tasks.ProjectCheck;
import brokerfromscratch.lab.tasks.TaskHelp;
import brokerfromscratch.lab.tasks.TaskRoute;
import java.io.IOException;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "hint", description = {
    "Shows the next hint for a step: first a question, then the idea, then almost the code. Hints are free.",
    "Task by task, it helps with the first task that is open or fails: first with a hint, and then with our answer.",
    "Example: ./lab hint 02 3"})
public final class HintCommand extends LearnerCommand {
    @Parameters(index = "0", arity = "0..1", paramLabel = "NN",
        description = "The lab (default: the current one).")
    private String typed;

    @Parameters(index = "1", arity = "0..1", paramLabel = "STEP", description = "The step (default: the first open one).")
    private String typedStep;

    @Option(names = "--all", description = "Show all hints again or at once, but no answer that you haven't seen.")
    private boolean all;

    @Override
    int at(LearnerContext context) throws IOException {
        context.suggestOwnStep("hint", typed, typedStep);
        var lab = context.existingLab(typed);
        ProjectCheck.before(lab, context).filter(any -> typedStep == null).ifPresent(Mishap::refuse);
        var step = context.step(lab.file(), typedStep);
        var terminal = context.terminal();
        var open = openTask(context, lab, typedStep == null ? null : step);
        var hints = open.map(task -> Hints.ofTask(context, task)).orElseGet(() -> Hints.ofStep(context, lab, step));
        var route = TaskRoute.through(lab, context);
        if (open.isEmpty() && hints.task() != null && typedStep == null && route.orElseThrow().stepIn(lab.lab()).isPresent()) {
            terminal.say("No task is open or failing.");
            NextStep.of(context).lines().forEach(terminal::say);
            return 0;
        }
        if (hints.all().isEmpty()) {
            throw new LabException("step %d of lab %s has no hints. Its solution: %s"
                .formatted(step.number(), lab.folder(), LearnerContext.type("solution", lab.lab(), step.number())));
        }
        var shown = hints.shown();
        show(hints, all || shown == hints.all().size() ? 0 : shown, all ? hints.harmless() : shown + 1, terminal);
        if (route.isEmpty() && lab instanceof OwnBrokerLab) {
            terminal.say("The guided way builds this step line by line: %s", LearnerContext.type("book", lab.lab()));
        }
        return 0;
    }

    /**
     * Task by task, returns the first task that is open or fails. It runs the quick tests if only they can tell.
     *
     * @param stepOrNull without one, any pending task counts for the lab that the project is in
     */
    static Optional<Piece> openTask(LearnerContext context, CourseLab lab, LabFile.Step stepOrNull) throws IOException {
        var route = TaskRoute.through(lab, context);
        if (route.isEmpty()) {
            return Optional.empty();
        }
        var own = (OwnBrokerLab) lab;
        var help = stepOrNull == null && route.get().stepIn(lab.lab()).isPresent() ? route.get().help()
            : new TaskHelp(context, task -> lab.lab().equals(String.valueOf(task.lab()))
                && (stepOrNull == null || stepOrNull.number() == task.step()));
        if (help.toTest().isEmpty()) {
            return help.choose(Optional.empty());
        }
        try (var tests = new RulesRun(context.repository(), own.check(), own::pieces)) {
            var passed = Passed.of(context);
            var report = tests.ofTasks(own.sourceRoot(), help.toTest());
            passed.note(report);
            return help.choose(Optional.of(report));
        }
    }

    /** Prints the hints from one index up to another, and what is left after them. */
    static void show(Hints hints, int from, int upTo, Terminal terminal) {
        var end = hints.reveal(upTo);
        terminal.say("%s", hints.title());
        for (int i = from; i < end; i++) {
            var hint = hints.all().get(i);
            terminal.say("%n%s%n%s", hints.heading(i), hint.level() == LabFile.Level.code ? Paragraph.asWritten("  ", hint.text())
                : Paragraph.indented("  ", hint.text()));
        }
        terminal.say("");
        hints.whatIsLeft(LearnerContext.type("hint", hints.lab().lab(), hints.step().number()))
            .forEach(line -> terminal.say("%s", line));
    }
}
