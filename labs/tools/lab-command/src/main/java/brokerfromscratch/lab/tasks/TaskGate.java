package brokerfromscratch.lab.tasks;

import brokerfromscratch.lab.NotJudged;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.OwnBrokerProject;
import brokerfromscratch.lab.course.TaskText;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.project.Stop;
import brokerfromscratch.lab.project.TaskState;
import brokerfromscratch.lab.rules.RulesReport;
import brokerfromscratch.lab.rules.RulesRun;
import brokerfromscratch.lab.rules.Verdict;
import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Tests the learner's answers before {@code lab start} goes on, and says what is in the way. */
record TaskGate(LearnerContext context, Stop here) {
    /** Returns true if all tasks are settled. An answer whose step is green is, but its failing quick test is named. */
    boolean letsPass() throws IOException {
        var passed = Passed.of(context);
        var project = passed.project();
        var unwritten = passed.pending().stream().filter(task -> project.state(task) != TaskState.READERS).toList();
        for (var task : unwritten) {
            var file = context.repository().show(context.course().ownBroker().sources().resolve(task.path()));
            say(project.state(task) == TaskState.OPEN ? "%s is not written yet: %s:%d"
                : "%s can't be found in %s. Was it renamed, or does it have a syntax error?", Verdict.titleOf(task), file,
                project.lineOf(task));
        }
        if (!unwritten.isEmpty()) {
            project.syntaxErrors().values().forEach(place -> say("%s has a syntax error: %s", place.fileAndLine(), place.text()));
            TaskText.of(unwritten.get(0), context.course()).printTo(context.terminal());
        } else if (!passed.unproven().isEmpty()) {
            test(passed);
        }
        var pending = Passed.of(context).pending();
        if (pending.isEmpty()) {
            sayMissing(passed, here::equals);
        } else {
            sayHowToGoOn(pending);
        }
        return pending.isEmpty();
    }

    private void test(Passed passed) throws IOException {
        var unproven = passed.unproven();
        var report = quickTest(unproven);
        passed.note(report);
        var now = Passed.of(context);
        var shown = unproven.stream().filter(task -> now.hasPassed(task) || !now.isSettled(task)).map(report::of).toList();
        if (!shown.isEmpty()) {
            new RulesReport(report.problem(), shown).lines().forEach(line -> say("%s", line));
        }
        sayFailures(unproven.stream().filter(now::isSettled).toList(), report);
        TaskHelp.whereToReadOn(TaskHelp.solvedIn(report, passed.project())).forEach(line -> say("%s", line));
        say("");
    }

    /** Runs the quick tests that these steps' answers haven't passed yet, so that the right ones count. */
    void testGreen(Predicate<Stop> isGreen) throws IOException {
        var passed = Passed.of(context);
        sayMissing(passed, isGreen);
        var tasks = passed.unproven().stream().filter(task -> isGreen.test(Stop.of(task))).toList();
        if (tasks.isEmpty()) {
            return;
        }
        try {
            var report = quickTest(tasks);
            passed.note(report);
            sayFailures(tasks, report);
        } catch (NotJudged e) {
            say("The quick tests didn't finish, so %s will run them.", LearnerContext.type("start"));
        }
    }

    private RulesReport quickTest(List<Piece> tasks) throws IOException {
        var lab = context.course().ownBrokerLab(here.lab());
        try (var tests = new RulesRun(context.repository(), lab.check(), lab::pieces)) {
            return tests.ofTasks(lab.sourceRoot(), tasks);
        }
    }

    private void sayFailures(List<Piece> settled, RulesReport report) {
        for (var task : settled.stream().filter(each -> report.of(each).kind() == Verdict.Kind.FAILED).toList()) {
            say("You can go on, but %s doesn't count yet, because it fails the quick test%n  \"%s\": %s",
                Verdict.titleOf(task), report.of(task).decisive().title(), quickTestsOf(task));
        }
    }

    /** A green step settles a task even if its method was renamed, and then no quick test has run. */
    private void sayMissing(Passed passed, Predicate<Stop> which) {
        passed.missing().stream().filter(task -> which.test(Stop.of(task))).map(Verdict::titleOf)
            .forEach(title -> say("%s is missing, so it wasn't tested. The quick tests know only our names.", title));
    }

    private void sayHowToGoOn(List<Piece> pending) {
        var task = pending.get(0);
        context.course().ownBroker().read().renamed().forEach((renaming, place) -> say(
            "%s: you have renamed %s to %s, but the quick tests know only our names.", place.fileAndLine(), renaming.to(),
            renaming.from()));
        say("You are at step %d of lab %d. You can move on once one of these passes:", here.step(), here.lab());
        say("  %-28sthe quick tests", quickTestsOf(task));
        say("  %-28sthe step's check, with Kafka's clients", LearnerContext.type("check", task.lab(), task.step()));
        say("Stuck? %s has a hint, and %s takes our answer to %s.", LearnerContext.type("hint"),
            LearnerContext.type("start --ours"),
            pending.stream().map(each -> each.task().method()).collect(Collectors.joining(" and ")));
        say("To restore the given code and any missing stub: %s", OwnBrokerProject.restoring(here, true));
    }

    private static String quickTestsOf(Piece task) {
        return LearnerContext.type("check", task.lab(), task.step(), RulesRun.OPTION);
    }

    private void say(String format, Object... values) {
        context.terminal().say(format, values);
    }
}
