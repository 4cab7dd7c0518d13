package brokerfromscratch.lab.course;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.WrongUse;
import brokerfromscratch.lab.answers.Given;
import brokerfromscratch.lab.answers.ReaderProject;
import brokerfromscratch.lab.answers.TaskState;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.rules.Verdict;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Performs {@code lab start --stub}: our answer to one task becomes a stub, and the rest of the project stays. */
public record StubRequest(OwnBrokerLab lab, LearnerContext context) {
    /** @param typed a task's id or method, such as {@code 33-original}, {@code originalOf} or {@code Sequences.originalOf} */
    public void run(String typed) throws IOException {
        var task = named(typed);
        var project = lab.readProject(lab.sourceRoot(), context.progress().tasksGiven());
        requireOurs(task, project);
        var files = new StarterFiles(lab, project.withStub(task));
        new OwnBrokerStep(lab, task.step(), context).write(files, List.of(task.path()));
        context.progress().changeTasks(List.of(task), (any, old) -> TaskRecord.of(Given.STUB, task.step()));
        var terminal = context.terminal();
        terminal.say("%s is a stub again. The rest of your project hasn't changed.", Verdict.titleOf(task));
        terminal.say("  open    %s:%d", context.repository().show(files.path(task.path())), project.lineOf(task));
        terminal.say("  then    %s", LearnerContext.type("check", task.lab(), task.step()));
        terminal.say("  book    %s    has the task at piece %d", LearnerContext.type("book", task.lab()), task.number());
    }

    private Piece named(String typed) {
        var tasks = lab.pieces().tasks();
        var found = tasks.stream().filter(task -> Stream.of(task.id(), task.task().method(), Verdict.titleOf(task))
            .anyMatch(typed::equalsIgnoreCase)).toList();
        if (found.size() != 1) {
            throw new WrongUse(Paragraph.indented("", "--stub needs one of these tasks: "
                + (found.isEmpty() ? tasks : found).stream().map(Verdict::titleOf).collect(Collectors.joining(", "))));
        }
        return found.get(0);
    }

    private static void requireOurs(Piece task, ReaderProject project) {
        var name = Verdict.titleOf(task);
        if (project.syntaxErrors().containsKey(task.path())) {
            throw new LabException("%s:%d has a syntax error. Nothing has changed. Fix it first"
                .formatted(task.file(), project.syntaxErrors().get(task.path())));
        } else if (project.state(task) == TaskState.ABSENT) {
            throw new LabException("your project doesn't have %s. Use --tasks first to get our code for step %d.%d or later"
                .formatted(name, task.lab(), task.step()));
        } else if (project.state(task) != TaskState.OURS) {
            throw new LabException("nothing has changed, because %s at %s:%d is %s".formatted(name, task.file(),
                project.lineOf(task), project.state(task) == TaskState.OPEN ? "already open" : "your own answer"));
        }
    }
}
