package brokerfromscratch.lab.tasks;

import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.OwnBrokerProject;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.project.Stop;
import brokerfromscratch.lab.project.TaskState;
import brokerfromscratch.lab.rules.RulesReport;
import brokerfromscratch.lab.rules.RulesRun;
import brokerfromscratch.lab.rules.Verdict;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;

/** Tests the learner's answers before {@code lab start} goes on, and says what is in the way. */
record TaskGate(LearnerContext context, Stop here) {
    /** Returns true if all tasks have passed. An answer whose step is green has, but its failing quick test is named. */
    boolean letsPass() throws IOException {
        var passed = Passed.of(context);
        var project = passed.project();
        var unwritten = passed.pending().stream().filter(task -> project.state(task) != TaskState.READERS).toList();
        var untested = project.tasks().stream()
            .filter(task -> here.includes(task) && project.state(task) == TaskState.READERS && !passed.needsNoTest(task))
            .toList();
        for (var task : unwritten) {
            var file = context.repository().show(context.course().ownBroker().sources().resolve(task.path()));
            say(project.state(task) == TaskState.OPEN ? "%s is not written yet: %s:%d"
                : "%s can't be found in %s. Was it renamed, or does it have a syntax error?", Verdict.titleOf(task), file,
                project.lineOf(task));
        }
        if (unwritten.isEmpty() && !untested.isEmpty()) {
            test(untested, passed);
        }
        var pending = Passed.of(context).pending();
        if (!pending.isEmpty()) {
            sayHowToGoOn(pending);
        }
        return pending.isEmpty();
    }

    private void test(List<Piece> tasks, Passed passed) throws IOException {
        var lab = context.course().ownBrokerLab(here.lab());
        try (var tests = new RulesRun(context.repository(), lab.check(), lab::pieces)) {
            var report = tests.ofTasks(lab.sourceRoot(), tasks);
            var pending = passed.pending();
            if (!pending.isEmpty()) {
                new RulesReport(report.compileError(), pending.stream().map(report::of).toList()).lines()
                    .forEach(line -> say("%s", line));
            }
            for (var task : tasks.stream().filter(each -> !pending.contains(each)).toList()) {
                if (report.of(task).kind() == Verdict.Kind.FAILED) {
                    say("%s doesn't hold you back, because it has passed before, but it fails the quick test%n  \"%s\": %s",
                        Verdict.titleOf(task), report.of(task).decisive().title(), quickTestsOf(task));
                }
            }
            TaskHelp.whereToReadOn(TaskHelp.solvedIn(report, passed.project())).forEach(line -> say("%s", line));
            passed.note(report);
            say("");
        }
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
