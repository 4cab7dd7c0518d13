package brokerfromscratch.lab.learner;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.OwnBrokerLab;
import brokerfromscratch.lab.course.Paragraph;
import brokerfromscratch.lab.steps.LabFile;
import brokerfromscratch.lab.tasks.TaskRoute;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "hint", description = {
    "Shows the next hint for a step: first a question, then the idea, then almost the code. Hints are free.",
    "Example: ./lab hint 02 3"})
public final class HintCommand extends LearnerCommand {
    @Parameters(index = "0", arity = "0..1", paramLabel = "NN",
        description = "The lab (default: the current one).")
    private String typed;

    @Parameters(index = "1", arity = "0..1", paramLabel = "STEP", description = "The step (default: the first open one).")
    private String typedStep;

    @Option(names = "--all", description = "Show all hints for the step.")
    private boolean all;

    @Override
    int at(LearnerContext context) {
        var chosen = context.labForStep("hint", typed, typedStep);
        var lab = chosen.file();
        var step = context.step(lab, typedStep);
        var hints = context.hints(chosen, step);
        if (hints.isEmpty()) {
            throw new LabException("step %d of lab %s has no hints. Its solution: %s"
                .formatted(step.number(), lab.folder(), LearnerContext.type("solution", lab.lab(), step.number())));
        }
        var shown = Math.min(hints.size(), context.progress().lab(lab.lab()).hintsShown(step.number()));
        var again = all || shown == hints.size();
        var upTo = again ? hints.size() : shown + 1;
        context.terminal().say("Lab %s, step %d: %s", lab.folder(), step.number(), step.title());
        for (int i = again ? 0 : shown; i < upTo; i++) {
            show(hints.get(i), i + 1, context);
        }
        context.progress().hintsShown(lab.lab(), step.number(), upTo);
        context.terminal().say("");
        context.terminal().say("%s", whatIsLeft(lab, step, hints.size() - upTo));
        if (TaskRoute.through(chosen, context).isPresent()) {
            context.terminal().say("To use our answer instead: %s", LearnerContext.type("start --ours"));
        } else if (chosen instanceof OwnBrokerLab) {
            context.terminal().say("The guided way builds this step line by line: %s", LearnerContext.type("book", lab.lab()));
        }
        return 0;
    }

    private static void show(LabFile.Hint hint, int number, LearnerContext context) {
        context.terminal().say("");
        context.terminal().say("%s", heading(hint, number));
        context.terminal().say("%s", hint.level() == LabFile.Level.code ? Paragraph.asWritten("  ", hint.text())
            : Paragraph.indented("  ", hint.text()));
    }

    static String heading(LabFile.Hint hint, int number) {
        return "Hint " + number + ", " + switch (hint.level()) {
            case question -> "a question";
            case idea -> "the idea";
            case code -> "almost the code";
        };
    }

    /** Returns the text for a window of any width: each paragraph is one line, unless it was arranged by hand. */
    static List<String> paragraphs(LabFile.Hint hint) {
        var isArranged = hint.level() == LabFile.Level.code || hint.text().contains("\n ");
        var text = isArranged ? hint.text() : hint.text().replaceAll("(?<=.)\n(?=.)", " ");
        return Paragraph.asWritten("  ", text).lines().toList();
    }

    private static String whatIsLeft(LabFile lab, LabFile.Step step, int left) {
        return left == 0
            ? "There are no more hints for this step. Still stuck? " + LearnerContext.type("solution", lab.lab(), step.number())
            : "%d more: %s".formatted(left, LearnerContext.type("hint", lab.lab(), step.number()));
    }
}
