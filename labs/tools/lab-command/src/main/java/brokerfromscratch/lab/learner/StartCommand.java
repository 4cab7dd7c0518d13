package brokerfromscratch.lab.learner;

import brokerfromscratch.lab.course.LearnerContext;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "start", description = {
    "Starts a lab: shows its goal, the file and the line to open, and the next command.",
    "Without NN, it continues where you stopped. The other commands use this lab if you do not name one.",
    "With --step, it opens the lab at that step: the steps before it get the finished code, unless yours is green.",
    "Example: ./lab start 02, or ./lab start 02 --step 3"})
public final class StartCommand extends LearnerCommand {
    @Parameters(index = "0", arity = "0..1", paramLabel = "NN",
        description = "The lab: 2, 02, segments or 02-segments.")
    private String typed;

    @Option(names = "--step", paramLabel = "N", description = "Begin at this step.")
    private Integer step;

    @Option(names = "--ours", description = "Labs 32 to 38: fill your empty project with our code of the lab before.")
    private boolean ours;

    @Override
    int at(LearnerContext context) throws IOException {
        context.existingLab(typed == null ? whereYouWere(context) : typed).start(step, ours, context);
        return 0;
    }

    /** The current lab, unless it is finished. */
    private static String whereYouWere(LearnerContext context) {
        return context.progress().current().filter(lab -> !context.progress().lab(lab).isFinished())
            .orElseGet(() -> context.course().recommended(context.progress()));
    }
}
