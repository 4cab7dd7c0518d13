package brokerfromscratch.lab.learner;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.course.LearnerContext;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "solution", description = {
    "Shows the finished code of a step, to compare it with yours or to go on when the hints were not enough.",
    "Example: ./lab solution 02 3"})
public final class SolutionCommand extends LearnerCommand {
    @Parameters(index = "0", arity = "0..1", paramLabel = "NN", description = "The lab (default: the current one).")
    private String typed;

    @Parameters(index = "1", arity = "0..1", paramLabel = "STEP", description = "The step (default: the first open one).")
    private String typedStep;

    @Override
    int at(LearnerContext context) throws IOException {
        var lab = context.labForStep("solution", typed, typedStep);
        if (!lab.hasSolution()) {
            throw new LabException("lab " + lab.folder() + " has no finished code to show");
        }
        var step = context.step(lab.file(), typedStep);
        context.terminal().say("Lab %s, step %d: %s", lab.folder(), step.number(), step.title());
        lab.showSolution(step, context);
        context.progress().solutionShown(lab.lab(), step.number());
        return 0;
    }
}
