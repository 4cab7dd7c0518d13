package brokerfromscratch.lab.tasks;

import brokerfromscratch.lab.check.CheckJob;
import brokerfromscratch.lab.check.ExamRun;
import brokerfromscratch.lab.check.LabReport;
import brokerfromscratch.lab.check.OutsideRun;
import brokerfromscratch.lab.course.CarriedProgress;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.EarlierProgress;
import brokerfromscratch.lab.course.LabStart;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.OwnBrokerLab;
import brokerfromscratch.lab.course.OwnBrokerProject;
import brokerfromscratch.lab.course.Progress;
import brokerfromscratch.lab.course.Route;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.project.Given;
import brokerfromscratch.lab.project.Pace;
import brokerfromscratch.lab.project.ProjectRecord;
import brokerfromscratch.lab.project.Stop;
import brokerfromscratch.lab.project.TaskState;
import brokerfromscratch.lab.rules.RulesReport;
import brokerfromscratch.lab.rules.Verdict;
import brokerfromscratch.lab.slips.GuidedWay;
import brokerfromscratch.lab.tasks.Outlook.Way;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Leads a learner through labs 31 to 38 task by task. It stops at each step that has a task, and at the end of each lab, where
 * {@code lab check} runs the stock clients. Where it goes next depends only on the project and its record.
 */
public final class TaskRoute {
    public static final String STILL_EMPTY = "Your project is still empty, so no check can pass yet.";

    private final LearnerContext context;
    private final Progress progress;
    private final OwnBrokerProject shared;

    private TaskRoute(LearnerContext context) {
        this.context = context;
        this.progress = context.progress();
        this.shared = context.course().ownBroker();
    }

    /** Returns the route for a command about this lab; empty at another pace, or for a lab of the large broker. */
    public static Optional<TaskRoute> through(CourseLab lab, LearnerContext context) {
        return lab instanceof OwnBrokerLab && context.hasPace(Pace.TASKS) ? Optional.of(new TaskRoute(context))
            : Optional.empty();
    }

    /** Returns the route for a command that names no lab; empty at another pace, or while the learner works elsewhere. */
    public static Optional<TaskRoute> current(LearnerContext context) {
        var progress = context.progress();
        var isFromScratch = context.course().route(progress).filter(Route::isFromScratch).isPresent();
        var lab = progress.current().filter(current -> !progress.lab(current).isFinished())
            .orElseGet(() -> isFromScratch ? String.valueOf(Stop.BEGINNING.lab()) : context.course().recommended(progress));
        return through(context.lab(lab), context);
    }

    /** Takes over the project's lab and what was earned with it, because Git may have brought it from another computer. */
    public static void followProject(LearnerContext context) {
        new EarlierProgress(context).convert();
        var shared = context.course().ownBroker();
        var record = shared.record();
        var isElsewhere = context.progress().current().map(lab -> isAtAnotherLab(record, lab))
            .orElseGet(() -> hasOnlyChosenSmallBroker(context));
        if (isElsewhere) {
            new LabStart(context.course().ownBrokerLab(shared.read().position().step().lab()), context).begin();
        }
        if (ProjectRecord.isIntactIn(shared.sources())) {
            context.progress().noteRecord(record);
        }
        new CarriedProgress(context).load();
    }

    private static boolean isAtAnotherLab(ProjectRecord record, String currentLab) {
        return currentLab.matches("3[1-8]") && record.bindsStep() && !currentLab.equals(String.valueOf(record.step().lab()));
    }

    private static boolean hasOnlyChosenSmallBroker(LearnerContext context) {
        var shared = context.course().ownBroker();
        var hasProject = ProjectRecord.in(shared.sources()).isPresent() || !shared.isEmpty();
        return hasProject && !context.course().hasChosenLargeBroker(context.progress());
    }

    /** Returns the job for a lab's own steps and moment. That is all the learner has to wait for. */
    public static CheckJob alone(CheckJob job) {
        return job.withJudge(((OutsideRun) job.judge()).withoutEarlierLabs());
    }

    /** Returns the advice for a lab whose own checks have passed after a jump. */
    public static String notDoneYet(String lab) {
        return "The lab will count as done once the earlier ones have passed: " + LearnerContext.type("check", lab);
    }

    // ---- where the learner is ----

    public Stop here() {
        return shared.read().position().step();
    }

    private Optional<Mishap> mishap() {
        return new ProjectCheck(context).firstMishap();
    }

    /** Returns the lab with the learner's next work. */
    String labInTurn() {
        return String.valueOf((hasPassedLab() && pending().isEmpty() ? next().orElse(here()) : here()).lab());
    }

    /** Returns the step of this lab that the project has reached; empty if the project is in another lab. */
    public Optional<Integer> stepIn(String lab) {
        return Optional.of(here()).filter(here -> String.valueOf(here.lab()).equals(lab) && here.step() > 0).map(Stop::step);
    }

    /** Returns the same step, unless the project has all the code of this lab. The later steps can't pass yet. */
    public Optional<Integer> lastCheckableStep(CourseLab lab) {
        return stepIn(lab.lab()).filter(step -> step < lab.file().steps().size());
    }

    /** Returns a sentence that says where the project is; empty if it has reached this step, or has none of our code. */
    public Optional<String> remarkIfBefore(Stop checked) {
        if (shared.isEmpty()) {
            return Optional.of(STILL_EMPTY);
        }
        return Optional.of(here()).filter(here -> !here.equals(Stop.BEGINNING) && here.comesBefore(checked))
            .map(GuidedWay::remarkOnLaterStep);
    }

    /**
     * Returns {@code 2 of 5 tasks}. It counts the learner's own answers that have passed their quick tests. A task without points
     * is left out if we have supplied its code.
     */
    public String tally(CourseLab lab) {
        var passed = Passed.of(context);
        var project = passed.project();
        var tasks = project.tasks().stream().filter(task -> String.valueOf(task.lab()).equals(lab.lab()))
            .filter(task -> task.task().earnsPoints() || !project.position().has(task) || project.given(task) == Given.STUB)
            .toList();
        return "%d of %d tasks".formatted(tasks.stream().filter(task -> project.state(task) == TaskState.READERS
            && project.given(task) != Given.ANSWER).filter(passed::hasPassed).count(), tasks.size());
    }

    /** Call this after a check, because a green step alone doesn't make its tasks count. */
    public void testGreenAnswers(LabReport report) throws IOException {
        if (report.problem() == null) {
            new TaskGate(context, here())
                .testGreen(stop -> report.lab().lab().equals(String.valueOf(stop.lab())) && report.isGreen(stop.step()));
        }
    }

    public List<Piece> pending() {
        return Passed.of(context).pending();
    }

    /** Returns the help for all pending tasks, and for those of this step, whose quick tests can fail although it is green. */
    public TaskHelp help() {
        var here = here();
        var pending = pending();
        return new TaskHelp(context, task -> pending.contains(task) || Stop.of(task).equals(here));
    }

    /** Returns true if {@link #goOn} would bring new code without waiting for a task. */
    public boolean canGoOn() {
        return mishap().isEmpty() && Set.of(Way.LACKS_CODE, Way.OPEN).contains(way());
    }

    /** Returns where the learner can go from a lab. Call it after the verdicts of these quick tests have been saved. */
    public Outlook outlook(CourseLab lab, RulesReport tested) {
        var way = way();
        return new Outlook(way, TaskHelp.solvedIn(tested, shared.read()),
            way == Way.TASK_PENDING ? Optional.empty() : example().inWords(), progress.lab(lab.lab()).isFinished(),
            way == Way.END_OF_LAB ? NextStep.of(context).offerAfter(lab.lab()) : "");
    }

    private Way way() {
        if (shared.read().isIncomplete()) {
            return Way.LACKS_CODE;
        }
        if (!pending().isEmpty()) {
            return Way.TASK_PENDING;
        }
        return next().isPresent() ? Way.OPEN : Way.END_OF_LAB;
    }

    /** Returns the tasks that would get our answers on the way to a later lab. */
    public List<Piece> skippedOnWayTo(OwnBrokerLab lab) {
        var project = shared.read();
        return project.tasks().stream().filter(task -> here().lab() < numberOf(lab) && task.lab() < numberOf(lab)
            && !project.hasWorkIn(task) && project.state(task) != TaskState.OURS && progress.task(task).savedIn() == null)
            .toList();
    }

    /** Returns this route's part of the {@link NextStep}. It never leads back, and is empty once all eight labs have passed. */
    Optional<String> advice() {
        var pending = pending();
        var mishap = mishap();
        if (mishap.isPresent()) {
            return mishap.map(found -> String.join(" ", found.lines()));
        } else if (shared.read().isIncomplete()) {
            return Optional.of("Your project lacks some of this step's code. Get it: " + LearnerContext.type("start"));
        } else if (!pending.isEmpty()) {
            var task = pending.get(0);
            var step = task.lab() == here().lab() ? String.valueOf(task.step()) : Stop.of(task).toString();
            return Optional.of("Your next task is %s, in step %s. Continue: %s. Stuck? %s".formatted(Verdict.titleOf(task), step,
                LearnerContext.type("watch"), LearnerContext.type("hint")));
        } else if (isAtEndOfLab() && !hasPassedLab()) {
            return Optional.of(example().before("Now let Kafka's own clients test your broker: " + LearnerContext.type("check")));
        }
        return next().map(stop -> redNow() + (hasTasks(stop) ? "Get your next task: " : "Get the rest of this lab's code: ")
            + LearnerContext.type("start")).map(start -> isAtEndOfLab() ? start : example().before(start)).or(this::beforeExam);
    }

    public ChapterExample example() {
        return new ChapterExample(context, here());
    }

    /** Returns a sentence about a finished lab that has failed since, or nothing. */
    private String redNow() {
        var saved = progress.lab(lab().lab());
        var red = isAtEndOfLab() && saved.isFinished() ? saved.redNow(lab().file()) : "";
        return red.isEmpty() ? "" : "The lab is done%s. For details: %s. ".formatted(red,
            saved.isGreenAlone(lab().file()) ? LearnerContext.type("check", lab().lab()) : LearnerContext.type("check"));
    }

    private Optional<String> beforeExam() {
        var isExamPassed = context.course().routes().stream().filter(Route::isFromScratch)
            .anyMatch(each -> each.isFinalePassed(progress));
        var isDue = progress.lab(lab().lab()).isRepeatDue() || context.course().afterRoute(progress).isPresent();
        return isExamPassed || !isDue ? Optional.empty() : Optional.of("Now check all eight labs together: %s. Then the exam: %s"
            .formatted(LearnerContext.type("check", lab().lab()), LearnerContext.type(ExamRun.COMMAND)));
    }

    /** Returns the next stop. It is empty while a lab waits for its check, and after the last lab. */
    private Optional<Stop> next() {
        var here = here();
        if (isAtEndOfLab() && !hasPassedLab()) {
            return Optional.empty();
        }
        // An empty project begins in the lab that the learner has opened.
        var opened = progress.current().map(context::lab).filter(lab -> lab instanceof OwnBrokerLab && shared.isEmpty());
        return stopAfter(opened.map(lab -> new Stop(numberOf(lab), 0)).orElse(here));
    }

    public Stop firstStopOf(CourseLab lab) {
        return stopAfter(new Stop(numberOf(lab), 0)).orElseThrow();
    }

    private Optional<Stop> stopAfter(Stop here) {
        return shared.pieces().all().stream().map(Stop::of).filter(here::comesBefore)
            .filter(stop -> hasTasks(stop) || isLastOfLab(stop)).findFirst();
    }

    private OwnBrokerLab lab() {
        return context.course().ownBrokerLab(here().lab());
    }

    /** The earlier labs needn't be done, because they may have been skipped. */
    private boolean hasPassedLab() {
        var saved = progress.lab(lab().lab());
        var isGreen = saved.isFinished() || saved.isGreenAlone(lab().file());
        return isAtEndOfLab() && isGreen;
    }

    private boolean isAtEndOfLab() {
        return isLastOfLab(here());
    }

    private boolean isLastOfLab(Stop stop) {
        return shared.pieces().of(stop.lab(), stop.step() + 1).isEmpty();
    }

    private boolean hasTasks(Stop stop) {
        return shared.pieces().of(stop.lab(), stop.step()).stream().anyMatch(Piece::isTask);
    }

    // ---- lab start ----

    /**
     * Brings the next stop's code, if the learner's tasks have passed. Otherwise it says what is left to do. If a file lacks
     * some of this step's code, it only adds that.
     *
     * @param withOurs go on in any case, with our answers for the tasks that don't pass
     */
    public void goOn(boolean withOurs) throws IOException {
        mishap().ifPresent(Mishap::refuse);
        var here = here();
        var typed = LearnerContext.type("start");
        if (withOurs) {
            new TaskStart(context, StartRequest.onward(next().orElse(here), true)).run(typed);
        } else if (shared.read().isIncomplete()) {
            new TaskStart(context, StartRequest.onward(here, false)).run(typed);
        } else {
            var hasPassed = new TaskGate(context, here).letsPass();
            if (hasPassed && next().isPresent()) {
                new TaskStart(context, StartRequest.onward(next().get(), false)).run(typed);
            } else {
                stayAt(here);
            }
        }
    }

    /** The same for a caller that has just run the quick tests itself. It does nothing unless {@link #canGoOn}. */
    public void goOnWithoutTests() throws IOException {
        if (canGoOn()) {
            var target = shared.read().isIncomplete() ? here() : next().orElseThrow();
            new TaskStart(context, StartRequest.onward(target, false)).run(LearnerContext.type("start"));
        }
    }

    /** The record changes only if it lacks something, as after an update, or if Git has merged it. */
    private void stayAt(Stop here) throws IOException {
        shared.save(Passed.of(context).asRecord().withPace(Pace.TASKS));
        new CarriedProgress(context).save();
        progress.started(String.valueOf(here.lab()));
        if (pending().isEmpty()) {
            NextStep.of(context).lines().forEach(context.terminal()::say);
        }
        TaskStartText.sayIfOutdated(context);
    }

    /** Brings the learner to a task, unless they have reached it. */
    public void catchUp(Piece task, boolean withOurs) throws IOException {
        mishap().ifPresent(Mishap::refuse);
        new CatchUp(context, task).run(withOurs);
    }

    /** Opens a lab that the learner has named. Only a step number takes the project back to an earlier lab. */
    public void open(OwnBrokerLab lab, Integer stepOrNull, boolean withOurs) throws IOException {
        var here = here();
        var typed = LearnerContext.type("start", lab.lab());
        if (stepOrNull != null) {
            var target = new Stop(numberOf(lab), lab.file().step(stepOrNull).number());
            new TaskStart(context, StartRequest.ofStep(target, withOurs)).run(typed + " " + stepOrNull);
            return;
        }
        mishap().ifPresent(Mishap::refuse);
        var hasWorkLeft = !hasPassedLab() || !pending().isEmpty();
        if (shared.isEmpty() || here.lab() < numberOf(lab)) {
            new TaskStart(context, StartRequest.onward(firstStopOf(lab), withOurs)).run(typed);
        } else if (here.lab() == numberOf(lab) && hasWorkLeft) {
            progress.started(String.valueOf(here.lab()));
            goOn(withOurs);
        } else {
            progress.started(String.valueOf(here.lab()));
            context.terminal().highlight("Your project already has all the code for lab %s, so nothing has changed.", lab.lab());
            context.terminal().highlight("To go back to one of its steps: %s STEP", typed);
            NextStep.of(context).lines().forEach(context.terminal()::say);
        }
    }

    private static int numberOf(CourseLab lab) {
        return Integer.parseInt(lab.lab());
    }
}
