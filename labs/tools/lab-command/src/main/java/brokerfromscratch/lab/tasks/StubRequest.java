package brokerfromscratch.lab.tasks;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.OwnBrokerLab;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.project.Given;
import brokerfromscratch.lab.project.ReaderProject;
import brokerfromscratch.lab.project.Stop;
import brokerfromscratch.lab.project.TaskState;
import brokerfromscratch.lab.rules.RulesRun;
import brokerfromscratch.lab.rules.Verdict;
import java.io.IOException;
import java.util.List;

/** Performs {@code lab start --stub}: our answer to one task becomes a stub, and the rest of the project stays. */
public record StubRequest(OwnBrokerLab lab, LearnerContext context) {
    /** @param typed a task's id or method, such as {@code 33-original}, {@code originalOf} or {@code Sequences.originalOf} */
    public void run(String typed) throws IOException {
        var task = new TaskNames(lab.pieces().tasks()).find(typed, "--stub needs one of these tasks");
        new ProjectCheck(context).firstMishap().ifPresent(Mishap::refuse);
        var project = lab.shared().read();
        requireOurs(task, project);
        var record = Passed.of(context).asRecord();
        var terminal = context.terminal();
        lab.shared().write(project, project.with(Given.STUB, List.of(task)), lab)
            .ifPresent(copy -> terminal.say("A copy of all your sources is in%n  %s", context.repository().show(copy)));
        lab.shared().save(record.withGiven(task, Given.STUB));
        context.progress().changeTasks(List.of(task), (any, old) -> old.withQuick(null).withGreen(""));
        terminal.say("%s is a stub again. The rest of your project hasn't changed.", Verdict.titleOf(task));
        terminal.say("  open    %s:%d", context.repository().show(lab.sourceRoot().resolve(task.path())), project.lineOf(task));
        terminal.say("  then    %s", LearnerContext.type("check", task.lab(), task.step(), RulesRun.OPTION));
        terminal.say("  book    %s    has the task in step %d", LearnerContext.type("book", task.lab()), task.step());
    }

    private static void requireOurs(Piece task, ReaderProject project) {
        var name = Verdict.titleOf(task);
        if (!project.syntaxErrors().isEmpty()) {
            throw new LabException(project.syntaxErrors().values().iterator().next().fileAndLine()
                + " has a syntax error. Nothing has changed. Fix it first");
        } else if (project.state(task) == TaskState.ABSENT) {
            throw new LabException("your project doesn't have %s, which is a task of step %s".formatted(name, Stop.of(task)));
        }
        var isOwnAnswer = project.hasWorkIn(task) && project.given(task) != Given.ANSWER;
        if (isOwnAnswer || project.state(task) == TaskState.OPEN) {
            throw new LabException("nothing has changed, because %s at %s:%d is %s".formatted(name, task.file(),
                project.lineOf(task), project.state(task) == TaskState.OPEN ? "already open" : "your own answer"));
        }
    }
}
