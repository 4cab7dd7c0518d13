package brokerfromscratch.lab.learner;

import brokerfromscratch.lab.WrongUse;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.OwnBrokerLab;
import brokerfromscratch.lab.course.Pace;
import brokerfromscratch.lab.course.StubRequest;
import brokerfromscratch.lab.course.TaskRoute;
import brokerfromscratch.lab.course.TaskStart;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "start", description = {
    "Starts a lab: shows its goal, the file and the line to open, and the next command.",
    "Without NN, it picks up where you left off. The other commands use this lab if you don't name one.",
    "With a step, it opens the lab there: the steps before it get the finished code, unless yours is green.",
    "In labs 31 to 38, it adds your next task if you work task by task. Otherwise, only --ours, --tasks and --stub change files.",
    "Example: ./lab start 02, ./lab start 02 --step 3, ./lab start --tasks, or ./lab start 33 3 --tasks"})
public final class StartCommand extends LearnerCommand {
    @Parameters(index = "0", arity = "0..1", paramLabel = "NN",
        description = "The lab: 2, 02, segments or 02-segments.")
    private String typed;

    @Parameters(index = "1", arity = "0..1", paramLabel = "STEP", description = "Begin at this step.")
    private Integer step;

    @Option(names = "--step", paramLabel = "N", description = "The same as STEP.")
    private Integer stepOption;

    @Option(names = "--ours", description = "Labs 31 to 38: save a copy of your sources and replace them with our program "
        + "as it stands before the step (default: step 1). Your progress is kept.")
    private boolean ours;

    @Option(names = "--tasks", description = "Labs 31 to 38: save a copy of your sources and take our program as it stands after "
        + "the step, with a stub for each of its tasks. Your answers are kept. With --ours, our answers replace any that "
        + "were never green. Without a step, it also sets your pace to task by task.")
    private boolean tasks;

    @Option(names = "--stub", paramLabel = "TASK", description = "Labs 31 to 38: save a copy of your sources and replace "
        + "our answer to one task, such as originalOf, with a stub. Nothing else changes.")
    private String stub;

    @Override
    int at(LearnerContext context) throws IOException {
        if (step != null && stepOption != null) {
            throw new WrongUse("name the step only once, with or without --step");
        }
        if (stub != null) {
            if (tasks || ours) {
                throw new WrongUse("--stub changes only one method, so use it without --tasks and --ours");
            }
            new StubRequest(context.course().ownBrokerLabs().get(0), context).run(stub);
            return 0;
        }
        var chosen = step == null ? stepOption : step;
        if (tasks && (typed != null || chosen != null) && !(lab(context) instanceof OwnBrokerLab)) {
            throw new WrongUse("--tasks is for labs 31 to 38, as in " + LearnerContext.type("start 33 3 --tasks"));
        }
        if (tasks && chosen == null) {
            new RouteChoice(context).choose(Pace.TASKS);
        }
        start(chosen, context);
        return 0;
    }

    private void start(Integer stepOrNull, LearnerContext context) throws IOException {
        if (typed == null && stepOrNull == null) {
            var route = tasks ? TaskRoute.through(context.course().ownBrokerLabs().get(0), context) : TaskRoute.current(context);
            if (route.isPresent()) {
                route.get().goOn(ours);
                return;
            }
        }
        var lab = lab(context);
        var route = TaskRoute.through(lab, context);
        if (route.isPresent()) {
            route.get().open((OwnBrokerLab) lab, stepOrNull, ours);
        } else if (tasks) {
            new TaskStart((OwnBrokerLab) lab, lab.file().step(stepOrNull).number(), context).run(ours);
        } else {
            lab.start(stepOrNull, ours, context);
        }
    }

    private CourseLab lab(LearnerContext context) {
        return context.existingLab(typed == null ? whereYouWere(context) : typed);
    }

    /** The current lab, unless it is finished. */
    private static String whereYouWere(LearnerContext context) {
        return context.progress().current().filter(lab -> !context.progress().lab(lab).isFinished())
            .orElseGet(() -> context.course().recommended(context.progress()));
    }
}
