package brokerfromscratch.lab.learner;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.WrongUse;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.OwnBrokerLab;
import brokerfromscratch.lab.course.OwnBrokerStep;
import brokerfromscratch.lab.pieces.Piece;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "solution", description = {
    "Shows a step's finished code, so you can compare it with yours or move on when the hints aren't enough.",
    "In labs 31 to 38, it shows everything the step changes in our broker, and where to find the complete program.",
    "Task by task and without STEP, it shows only our answer to the task that is open or fails.",
    "Example: ./lab solution 02 3, ./lab solution 38 3 --take, or ./lab solution 31 1 --take Frames.java"})
public final class SolutionCommand extends LearnerCommand {
    @Parameters(index = "0", arity = "0..1", paramLabel = "NN", description = "The lab (default: the current one).")
    private String typed;

    @Parameters(index = "1", arity = "0..1", paramLabel = "STEP", description = "The step (default: the first open one).")
    private String typedStep;

    @Option(names = "--take", arity = "0..*", paramLabel = "FILE", description = "Labs 31 to 38: save a copy of your sources "
        + "and take our program as it stands after the step, or just the files you name. Your progress is kept.")
    private List<String> take;

    @Override
    int at(LearnerContext context) throws IOException {
        var lab = context.existingLab(typed);
        if (!lab.hasSolution()) {
            throw new LabException("lab " + lab.folder() + " has no finished code to show");
        }
        var step = context.step(lab.file(), typedStep);
        var task = take == null && typedStep == null ? HintCommand.openTask(context, lab, null) : Optional.<Piece>empty();
        if (task.isPresent()) {
            HintCommand.show(Hints.ofTask(context, task.get()), 1, 2, context.terminal());
        } else if (take == null) {
            context.terminal().say("Lab %s, step %d: %s", lab.folder(), step.number(), step.title());
            lab.showSolution(step, context);
            context.progress().solutionShown(lab.lab(), step.number());
        } else if (lab instanceof OwnBrokerLab own && typedStep != null) {
            new OwnBrokerStep(own, step.number(), context).takeAfter(take);
        } else {
            throw new WrongUse("--take needs a lab from 31 to 38 and a step, as in "
                + LearnerContext.type("solution 33 2 --take"));
        }
        context.suggestOwnStep("solution", typed, typedStep);       // last, because a solution can fill the screen
        return 0;
    }
}
