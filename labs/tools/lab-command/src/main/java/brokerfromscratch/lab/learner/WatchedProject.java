package brokerfromscratch.lab.learner;

import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.check.CheckJob;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.OwnBrokerLab;
import brokerfromscratch.lab.course.TaskText;
import brokerfromscratch.lab.project.Stop;
import brokerfromscratch.lab.screen.Assignment;
import brokerfromscratch.lab.screen.QuickResult;
import brokerfromscratch.lab.tasks.Mishap;
import brokerfromscratch.lab.tasks.NextStep;
import brokerfromscratch.lab.tasks.Outlook;
import brokerfromscratch.lab.tasks.Passed;
import brokerfromscratch.lab.tasks.ProjectCheck;
import brokerfromscratch.lab.tasks.TaskRoute;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The project that {@code lab watch} judges. Task by task, it follows the key n, Git, and {@code lab start} in another terminal.
 */
final class WatchedProject {
    /** Git and lab write one file after the other, so the project doesn't fit its record for a moment. */
    private static final long SETTLE_MS = 500;

    private final LearnerContext context;
    private final CourseLab lab;
    private final Optional<TaskRoute> route;        // empty unless the learner goes task by task
    private final String command;                   // null for the learner's Java sources
    private final Optional<Stop> firstStop;
    private final Map<String, TaskText> texts = new ConcurrentHashMap<>();      // by the task's id

    interface Start {
        void runOn(TaskRoute route) throws IOException;
    }

    WatchedProject(LearnerContext context, CourseLab lab, String commandOrNull) {
        this.context = context;
        this.lab = lab;
        command = commandOrNull;
        route = routeNow();
        firstStop = route.map(TaskRoute::here);
    }

    private Optional<TaskRoute> routeNow() {
        return TaskRoute.through(lab, context).filter(any -> command == null);
    }

    LearnerContext context() {
        return context;
    }

    /** Returns the route if the learner goes task by task, and their project is in this lab. */
    Optional<TaskRoute> routeIn(CourseLab watched) {
        return route.filter(each -> each.stepIn(watched.lab()).isPresent());
    }

    boolean isTaskByTask() {
        return route.isPresent();
    }

    boolean isInOtherLanguage() {
        return command != null;
    }

    boolean hasChangedPace() {
        return routeNow().isPresent() != isTaskByTask();
    }

    /** Returns the lab that the learner has named until the project moves, and then the project's. */
    CourseLab lab() {
        var stop = route.map(TaskRoute::here);
        return stop.equals(firstStop) ? lab : context.course().ownBrokerLab(stop.orElseThrow().lab());
    }

    /** Task by task, the job checks only the project's step, or at the end of a lab only that lab. */
    CheckJob job(CourseLab checked) {
        if (route.isEmpty()) {
            return checked.check(command, false, false);
        }
        return route.get().lastCheckableStep(checked)
            .map(step -> checked.check().withOnly(Set.of(CheckJob.step(step))).withMoment(CheckJob.When.NEVER))
            .orElseGet(() -> TaskRoute.alone(checked.check(null, false, false)));
    }

    /** Call this only task by task. */
    Assignment assignment() {
        var now = (OwnBrokerLab) lab();
        var pending = Passed.of(context).pending();
        var tasks = QuickTests.Choice.in(now, context).all().stream()
            .map(task -> new Assignment.Item(task, context.course().ownBrokerLab(task.lab()).file(),
                texts.computeIfAbsent(task.id(), any -> TaskText.of(task, context.course())), pending.contains(task)));
        return new Assignment(now.file(), context.step(now.file(), null).number(), tasks.toList(), Optional.empty());
    }

    Outlook outlook(QuickResult quick) {
        return route.map(each -> each.outlook(lab(), quick.report())).orElse(Outlook.NONE);
    }

    boolean canGoOn() {
        route.ifPresent(any -> TaskRoute.followProject(context));       // a pull may have finished the lab
        return route.filter(TaskRoute::canGoOn).isPresent();
    }

    /** Returns the lab of the next step, if this one is done. Task by task, {@link #canGoOn} leads through the small broker. */
    Optional<CourseLab> nextLab() {
        var number = lab().lab();
        return NextStep.of(context).lab().filter(next -> !next.equals(number) && context.progress().lab(number).isFinished())
            .map(context::existingLab).filter(next -> route.isEmpty() || !(next instanceof OwnBrokerLab));
    }

    /** Runs a form of {@code lab start}, and returns its lines instead of printing them. */
    static List<Terminal.Said> quietly(Start start, LearnerContext context) throws IOException {
        var said = new ArrayList<Terminal.Said>();
        var quiet = new LearnerContext(context.repository(), context.course(), context.progress(), Terminal.recording(said));
        start.runOn(TaskRoute.through(context.course().ownBrokerLabs().get(0), quiet).orElseThrow());
        return said;
    }

    /** Takes over what a pull may have brought. Returns what the learner has to sort out before anything is tested. */
    Optional<Mishap> look() {
        if (route.isEmpty()) {
            return Optional.empty();
        }
        if (ProjectCheck.before(lab, context).isPresent()) {
            letSettle();
        }
        TaskRoute.followProject(context);
        return ProjectCheck.before(lab, context);
    }

    private static void letSettle() {
        try {
            Thread.sleep(SETTLE_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();     // the learner has left
        }
    }
}
