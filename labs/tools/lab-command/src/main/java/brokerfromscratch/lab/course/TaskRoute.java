package brokerfromscratch.lab.course;

import brokerfromscratch.lab.answers.Given;
import brokerfromscratch.lab.answers.TaskState;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.rules.RulesRun;
import brokerfromscratch.lab.rules.Verdict;
import brokerfromscratch.lab.steps.LabFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Leads a learner through labs 31 to 38 task by task. It stops at each step that has a task, and at the end of each lab, where
 * {@code lab check} runs the stock clients. A task is settled by its quick test or by its step's check, whichever passes first.
 */
public final class TaskRoute {
    private final LearnerContext context;
    private final Progress progress;
    private final List<OwnBrokerLab> labs;

    private TaskRoute(LearnerContext context) {
        this.context = context;
        this.progress = context.progress();
        this.labs = context.course().ownBrokerLabs();
    }

    /** Returns the route for a command about this lab; empty at another pace, or for a lab of the large broker. */
    public static Optional<TaskRoute> through(CourseLab lab, LearnerContext context) {
        return lab instanceof OwnBrokerLab && context.progress().hasPace(Pace.TASKS) ? Optional.of(new TaskRoute(context))
            : Optional.empty();
    }

    /** Returns the route for a command that names no lab; empty at another pace, or while the learner works elsewhere. */
    public static Optional<TaskRoute> current(LearnerContext context) {
        var progress = context.progress();
        if (!progress.hasPace(Pace.TASKS)) {
            return Optional.empty();
        }
        var isFromScratch = context.course().route(progress).filter(Route::isFromScratch).isPresent();
        var lab = progress.current().filter(current -> !progress.lab(current).isFinished())
            .orElseGet(() -> isFromScratch ? context.course().ownBrokerLabs().get(0).lab()
                : context.course().recommended(progress));
        return through(context.lab(lab), context);
    }

    // ---- where the learner is ----

    /** Returns the step of this lab that the project has reached; empty if the project is in another lab. */
    public Optional<Integer> stepIn(String lab) {
        return progress.givenUpTo().filter(here -> String.valueOf(here.lab()).equals(lab)).map(Stop::step);
    }

    /** Returns the same step, unless the project has all the code of this lab. The later steps can't pass yet. */
    public Optional<Integer> lastCheckableStep(CourseLab lab) {
        return stepIn(lab.lab()).filter(step -> step < lab.file().steps().size());
    }

    /** Returns {@code 2 of 5 tasks}. */
    public String tally(CourseLab lab) {
        var tasks = allTasks().filter(task -> String.valueOf(task.lab()).equals(lab.lab())).toList();
        return "%d of %d tasks".formatted(tasks.stream().filter(progress::isProven).count(), tasks.size());
    }

    /** Returns true if {@link #goOn} would bring new code without running a test. */
    public boolean canGoOn() {
        return pending().isEmpty() && next().isPresent();
    }

    /** Returns the next thing to do; empty if the learner has finished the lab that the project is in. */
    public Optional<String> advice() {
        var pending = pending();
        if (!pending.isEmpty()) {
            var task = pending.get(0);
            return Optional.of("Your next task is %s, in step %d. Continue: %s. Stuck? %s".formatted(Verdict.titleOf(task),
                task.step(), LearnerContext.type("watch"), LearnerContext.type("hint")));
        }
        var here = progress.givenUpTo();
        if (here.isPresent() && isFinished(here.get().lab())) {
            return Optional.empty();
        }
        return next().map(stop -> (tasksAt(stop).isEmpty() ? "Get the rest of this lab's code: " : "Get your next task: ")
                + LearnerContext.type("start"))
            .or(() -> here.map(stop -> "Now let Kafka's own clients test your broker: "
                + LearnerContext.type("check", stop.lab())));
    }

    private List<Piece> pending() {
        return progress.givenUpTo().stream().flatMap(here -> tasksAt(here).stream())
            .filter(task -> progress.task(task).given() != Given.ANSWER && !progress.isStillProven(task)).toList();
    }

    /** Returns the next stop. It is empty while a lab waits for its check, and after the last lab. */
    private Optional<Stop> next() {
        var here = progress.givenUpTo().orElseGet(this::beginning);
        var open = labs.stream().filter(lab -> numberOf(lab) >= here.lab() && !isFinished(numberOf(lab))).findFirst();
        // Somebody who has finished all labs may have gone back, and needs the whole broker again for the exam.
        return nextIn(open.orElse(labs.get(labs.size() - 1)), here)
            .filter(stop -> open.isPresent() || progress.givenUpTo().isPresent());
    }

    /** Returns where a learner from another pace joins: in their current lab, unless their project is further. */
    private Stop beginning() {
        var current = labs.stream().filter(lab -> progress.current().equals(Optional.of(lab.lab()))).findFirst();
        return beforeLastTask(new Stop(numberOf(current.orElse(labs.get(0))), 0));
    }

    /** Returns the step before the last task that the project has, so that going on from there undoes nothing. */
    private Stop beforeLastTask(Stop earliest) {
        try {
            var project = labs.get(0).readProject(labs.get(0).sourceRoot(), progress.tasksGiven());
            return allTasks().filter(task -> project.state(task) != TaskState.ABSENT)
                .map(task -> new Stop(task.lab(), task.step() - 1)).filter(earliest::comesBefore)
                .reduce(earliest, (earlier, later) -> later);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Optional<Stop> nextIn(OwnBrokerLab lab, Stop here) {
        var steps = lab.file().steps().stream().map(LabFile.Step::number).map(step -> new Stop(numberOf(lab), step)).toList();
        var saved = progress.lab(lab.lab());
        var withTask = steps.stream().filter(stop -> !tasksAt(stop).isEmpty() && !saved.wasEverGreen(stop.step()));
        return Stream.concat(withTask, Stream.of(steps.get(steps.size() - 1))).filter(here::comesBefore).findFirst();
    }

    // ---- lab start ----

    /**
     * Brings the next stop's code, if the tasks of this one are settled. Otherwise it says what is left to do.
     *
     * @param withOurs go on in any case, with our answers for the tasks that aren't settled
     */
    public void goOn(boolean withOurs) throws IOException {
        if (!withOurs && !pending().isEmpty() && !passesNow()) {
            return;
        }
        var next = next().or(() -> progress.givenUpTo().filter(here -> withOurs && !pending().isEmpty()));
        if (next.isPresent()) {
            var isSameStep = next.equals(progress.givenUpTo());
            new TaskStart(labOf(next.get()), next.get().step(), context, isSameStep).run(withOurs);
        } else {
            context.terminal().say("%s", new NextStep(context).asParagraph());
        }
    }

    /** Opens a lab that the learner has named. Only a step number takes the project back to an earlier lab. */
    public void open(OwnBrokerLab lab, Integer stepOrNull, boolean withOurs) throws IOException {
        var here = progress.givenUpTo().orElseGet(() -> beforeLastTask(new Stop(0, 0)));
        if (stepOrNull != null) {
            new TaskStart(lab, lab.file().step(stepOrNull).number(), context).run(withOurs);
        } else if (here.lab() < numberOf(lab)) {
            new TaskStart(lab, nextIn(lab, here).orElseThrow().step(), context).run(withOurs);
        } else if (here.lab() == numberOf(lab) && !isFinished(here.lab())) {
            progress.started(lab.lab());
            goOn(withOurs);
        } else {
            context.terminal().say("Your project already has all the code for lab %s, so nothing has changed.", lab.lab());
            context.terminal().say("To go back to one of its steps: %s", LearnerContext.type("start", lab.lab(), "STEP"));
            context.terminal().say("%s", new NextStep(context).asParagraph());
        }
    }

    /** Runs the quick tests of the pending tasks, unless one is still a stub. If they don't pass, it tells the learner. */
    private boolean passesNow() throws IOException {
        var tasks = pending();
        var lab = labOf(progress.givenUpTo().orElseThrow());
        var project = lab.readProject(lab.sourceRoot(), progress.tasksGiven());
        var stubs = tasks.stream().filter(task -> project.state(task) == TaskState.OPEN).toList();
        var terminal = context.terminal();
        for (var task : stubs) {
            terminal.say("%s is not written yet: %s:%d", Verdict.titleOf(task),
                context.repository().show(lab.sourceRoot().resolve(task.path())), project.lineOf(task));
        }
        if (stubs.isEmpty()) {
            try (var tests = new RulesRun(context.repository(), lab.check(), lab::pieces)) {
                var report = tests.ofTasks(lab.sourceRoot(), tasks);
                report.lines().forEach(line -> terminal.say("%s", line));
                progress.quickTested(report);
            }
        }
        terminal.say("");
        if (!pending().isEmpty()) {
            sayHowToGoOn(lab, tasks.get(0).step());
        }
        return pending().isEmpty();
    }

    private void sayHowToGoOn(OwnBrokerLab lab, int step) {
        var terminal = context.terminal();
        terminal.say("You are at step %d of lab %s. You can move on once one of these passes:", step, lab.lab());
        terminal.say("  %-28sthe quick tests", LearnerContext.type("check", lab.lab(), step, RulesRun.OPTION));
        terminal.say("  %-28sthe step's check, with Kafka's clients", LearnerContext.type("check", lab.lab(), step));
        terminal.say("Stuck? %s has a hint, and %s takes our answer to %s.", LearnerContext.type("hint"),
            LearnerContext.type("start --ours"),
            pending().stream().map(task -> task.task().method()).collect(Collectors.joining(" and ")));
    }

    private List<Piece> tasksAt(Stop stop) {
        return allTasks().filter(task -> task.compareToStep(stop.lab(), stop.step()) == 0).toList();
    }

    private Stream<Piece> allTasks() {
        return labs.get(0).pieces().tasks().stream();
    }

    private boolean isFinished(int lab) {
        return progress.lab(String.valueOf(lab)).isFinished();
    }

    private OwnBrokerLab labOf(Stop stop) {
        return labs.stream().filter(lab -> numberOf(lab) == stop.lab()).findFirst().orElseThrow();
    }

    private static int numberOf(OwnBrokerLab lab) {
        return Integer.parseInt(lab.lab());
    }
}
