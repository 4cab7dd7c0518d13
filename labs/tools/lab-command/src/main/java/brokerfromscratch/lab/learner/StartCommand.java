package brokerfromscratch.lab.learner;

import brokerfromscratch.lab.WrongUse;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.OwnBrokerLab;
import brokerfromscratch.lab.course.OwnBrokerProject;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.project.Pace;
import brokerfromscratch.lab.project.Stop;
import brokerfromscratch.lab.tasks.Mishap;
import brokerfromscratch.lab.tasks.NextStep;
import brokerfromscratch.lab.tasks.ProjectCheck;
import brokerfromscratch.lab.tasks.StartRequest;
import brokerfromscratch.lab.tasks.StubRequest;
import brokerfromscratch.lab.tasks.TaskNames;
import brokerfromscratch.lab.tasks.TaskRoute;
import brokerfromscratch.lab.tasks.TaskStart;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "start", description = {
    "Starts a lab: shows its goal, the file and the line to open, and the next command.",
    "Without NN, it picks up where you left off, or at a terminal begins the recommended route. The other commands use this lab.",
    "With a step, it opens the lab there: the steps before it get the finished code, unless yours is green.",
    "In labs 31 to 38, task by task, it adds the next step's code to your project. A later lab or step jumps ahead, with our",
    "answers to the tasks you skip. The current step or an earlier one restores the given code. It always saves a copy first.",
    "A task's name catches up: it chooses that pace and goes forward to the task, with our answers to earlier ones that are",
    "open or fail. If you're already there or further on, no source changes.",
    "At the other paces, only --ours, --tasks and --stub change files.",
    "Example: ./lab start 02, ./lab start 02 --step 3, ./lab start --tasks, or ./lab start onAccepted"})
public final class StartCommand extends LearnerCommand {
    @Parameters(index = "0", arity = "0..1", paramLabel = "NN|TASK",
        description = "The lab: 2, 02, segments or 02-segments. Or a task: onAccepted or Replication.onAccepted.")
    private String typed;

    @Parameters(index = "1", arity = "0..1", paramLabel = "STEP", description = "Begin at this step.")
    private Integer step;

    @Option(names = "--step", paramLabel = "N", description = "The same as STEP.")
    private Integer stepOption;

    @Option(names = "--ours", description = "Labs 31 to 38. Task by task: take our answers to the tasks that don't pass, and "
        + "our code where yours is in the way. At the other paces: replace your sources with our program as it stands before "
        + "the step (default: step 1).")
    private boolean ours;

    @Option(names = "--tasks", description = "Labs 31 to 38: go task by task. With a step, do so only this once; --ours then "
        + "replaces the answers that have never passed.")
    private boolean tasks;

    @Option(names = "--stub", paramLabel = "TASK", description = "Labs 31 to 38: replace "
        + "our answer to one task, such as originalOf, with a stub. Nothing else changes. For your own answer, use "
        + "./lab reset TASK.")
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
        var task = TaskNames.inPlaceOfLab(typed, context.course());
        if (task.isPresent()) {
            catchUp(task.get(), chosen, context);
            return 0;
        }
        var namesPlace = typed != null || chosen != null;
        if (tasks && namesPlace && !(lab(context) instanceof OwnBrokerLab)) {
            throw new WrongUse("--tasks is for labs 31 to 38, as in " + LearnerContext.type("start 33 3 --tasks"));
        }
        var isFirstStart = !namesPlace && context.progress().isUndecided();
        tasks |= isFirstStart && context.terminal().isInteractive() && context.isNewcomer();
        if (tasks && chosen == null) {
            new RouteChoice(context).choose(Pace.TASKS);
        }
        start(chosen, context);
        return 0;
    }

    private void catchUp(Piece task, Integer stepOrNull, LearnerContext context) throws IOException {
        if (stepOrNull != null) {
            throw new WrongUse("a task needs no step: " + LearnerContext.type("start", typed));
        }
        new RouteChoice(context).choose(Pace.TASKS);
        TaskRoute.through(context.course().ownBrokerLab(task.lab()), context).orElseThrow().catchUp(task, ours);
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
        if (lab instanceof OwnBrokerLab && ProjectCheck.isRecordLost(context)) {
            if (stepOrNull == null) {
                ProjectCheck.before(lab, context).ifPresent(Mishap::refuse);
            }
            new RouteChoice(context).choose(Pace.TASKS);        // the pace was lost with the record
        }
        var route = TaskRoute.through(lab, context);
        if (route.isPresent()) {
            route.get().open((OwnBrokerLab) lab, stepOrNull, ours);
        } else if (tasks) {
            var target = new Stop(Integer.parseInt(lab.lab()), lab.file().step(stepOrNull).number());
            new TaskStart(context, StartRequest.ofStep(target, ours)).run(OwnBrokerProject.restoring(target, false));
        } else {
            open(lab, stepOrNull, context);
        }
    }

    /** A lab's opening is longer than a screen, so a remark stands both before and after it. */
    private void open(CourseLab lab, Integer stepOrNull, LearnerContext context) throws IOException {
        Optional.ofNullable(stepOrNull).ifPresent(lab.file()::step);        // fails before the remark promises anything
        var remark = Stream.concat(whatItChooses(lab, context).stream(), whatItPasses(lab, context).stream()).toList();
        if (!remark.isEmpty()) {
            context.terminal().say("%s%n", String.join(System.lineSeparator(), remark));
        }
        lab.start(stepOrNull, ours, context);
        if (!remark.isEmpty()) {
            context.terminal().say("%n%s", String.join(System.lineSeparator(), remark));
        }
    }

    private static List<String> whatItChooses(CourseLab lab, LearnerContext context) {
        var course = context.course();
        var route = course.routeChosenBy(lab.lab(), context.progress()).map(each -> "This puts you on " + each.title());
        if (lab instanceof OwnBrokerLab && context.pace().isEmpty() && course.ownBroker().isUnbegun()) {
            return List.of(route.orElse("This begins the small broker") + ", at a pace where you write it all.",
                "We recommend going task by task, in half the time: " + LearnerContext.type("start --tasks"));
        }
        if (!context.isNewcomer()) {
            return List.of();
        }
        return route.map(chosen -> List.of(chosen + ".", NextStep.INVITATION)).orElse(List.of(NextStep.INVITATION));
    }

    /** Without a name, this command opens a lab even if the next step is something else. */
    private List<String> whatItPasses(CourseLab lab, LearnerContext context) {
        return Optional.of(context).filter(any -> typed == null).map(NextStep::of)
            .filter(next -> next.lab().isEmpty() && next.kind() != NextStep.Kind.BEGINNING)
            .map(next -> List.of("This opens lab %s, for later.".formatted(lab.lab()), next.summary())).orElse(List.of());
    }

    private CourseLab lab(LearnerContext context) {
        return context.existingLab(typed == null ? whereYouWere(context) : typed);
    }

    /** Returns the current lab, unless it is finished. If the next step is no lab, it returns one that is still to do. */
    private static String whereYouWere(LearnerContext context) {
        return context.progress().current().filter(lab -> !context.progress().lab(lab).isFinished())
            .or(() -> NextStep.of(context).lab()).orElseGet(() -> context.course().recommended(context.progress()));
    }
}
