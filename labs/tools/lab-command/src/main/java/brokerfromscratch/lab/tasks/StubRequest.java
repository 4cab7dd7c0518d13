package brokerfromscratch.lab.tasks;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.OwnBrokerLab;
import brokerfromscratch.lab.course.TaskText;
import brokerfromscratch.lab.marks.SourceLimits;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.pieces.Task;
import brokerfromscratch.lab.project.Given;
import brokerfromscratch.lab.project.Pace;
import brokerfromscratch.lab.project.ReaderProject;
import brokerfromscratch.lab.project.Stop;
import brokerfromscratch.lab.project.TaskState;
import brokerfromscratch.lab.rules.RulesRun;
import brokerfromscratch.lab.rules.Verdict;
import java.io.IOException;
import java.util.List;
import java.util.TreeMap;

/** Turns the method of one task into its stub. The rest of the project stays, including the helpers of that answer. */
public record StubRequest(OwnBrokerLab lab, LearnerContext context) {
    /**
     * Performs {@code lab start --stub}, which replaces only an answer of ours.
     *
     * @param typed a task's id or method, such as {@code 33-original}, {@code originalOf} or {@code Sequences.originalOf}
     */
    public void run(String typed) throws IOException {
        var task = names().find(typed, "--stub needs one of these tasks");
        var project = projectWith(task);
        requireOurs(task, project);
        write(task, project, withStub(task, project));
    }

    /** Performs {@code lab reset TASK}, which also replaces the learner's own attempt, or a method that they have deleted. */
    public void reset(Piece task) throws IOException {
        var project = projectWith(task);
        var text = withStub(task, project);
        if (text.equals(project.files().get(task.path()))) {
            context.terminal().say("Nothing to do: %s still has its stub.", Verdict.titleOf(task));
        } else {
            write(task, project, text);
        }
    }

    private ReaderProject projectWith(Piece task) throws IOException {
        SourceLimits.require(lab.sourceRoot());
        new ProjectCheck(context).firstMishap().ifPresent(Mishap::refuse);
        var project = lab.shared().read();
        var isReached = project.state(task) != TaskState.ABSENT || project.position().has(task);
        if (!isReached || !project.files().containsKey(task.path())) {
            throw new LabException("your project doesn't have %s, which is a task of step %s"
                .formatted(Verdict.titleOf(task), Stop.of(task)));
        }
        project.renamed().forEach((renaming, place) -> {
            if (renaming.path().equals(task.path()) && renaming.to().equals(task.task().method())) {
                throw new LabException("nothing has changed, because %s seems to be called %s now, at %s. Rename it back first"
                    .formatted(renaming.to(), renaming.from(), place.fileAndLine()));
            }
        });
        return project;
    }

    private void requireOurs(Piece task, ReaderProject project) {
        var name = Verdict.titleOf(task);
        var reset = "To save a copy and begin this task again: " + LearnerContext.type("reset", task.task().typed());
        if (!project.syntaxErrors().isEmpty() && !project.hasSyntaxErrorIn(task)) {
            throw new LabException(project.syntaxErrors().values().iterator().next().fileAndLine()
                + " has a syntax error. Nothing has changed. Fix it first");
        } else if (project.state(task) == TaskState.ABSENT) {
            throw new LabException("nothing has changed, because %s is missing or has a syntax error.%n%s"
                .formatted(name, reset));
        }
        var isOwnAnswer = project.hasWorkIn(task) && project.given(task) != Given.ANSWER;
        if (isOwnAnswer || project.state(task) == TaskState.OPEN) {
            throw new LabException("nothing has changed, because %s at %s:%d is %s%s".formatted(name, task.file(),
                project.lineOf(task), project.state(task) == TaskState.OPEN ? "already open" : "your own answer",
                project.hasWorkIn(task) ? "." + System.lineSeparator() + reset : ""));
        }
    }

    /** Returns the new text of the task's file. A syntax error there must be in this very method. */
    private static String withStub(Piece task, ReaderProject project) {
        var error = project.syntaxErrors().get(task.path());
        if (error != null && !project.hasSyntaxErrorOnlyIn(task)) {
            throw new LabException(("nothing has changed, because %s has a syntax error, and resetting %s might remove other "
                + "code.%nFix or delete the broken lines, and try again")
                .formatted(error.fileAndLine(), Verdict.titleOf(task)));
        }
        var text = project.with(Given.STUB, List.of(task)).get(task.path());
        // A method that couldn't be parsed leaves its lines behind, empty.
        var endOfStub = "(" + Task.YOUR_TURN + task.task().method() + "\"\\);\\s*}\n)";
        return error == null ? text : text.replaceFirst(endOfStub + "\n+", "$1\n").replaceFirst(endOfStub + "\n}", "$1}");
    }

    private void write(Piece task, ReaderProject project, String text) throws IOException {
        var files = new TreeMap<>(project.files());
        files.put(task.path(), text);
        var record = Passed.of(context).asRecord();
        var terminal = context.terminal();
        var copy = lab.shared().write(project, files, lab, saved -> {
            lab.shared().save(record.withGiven(task, Given.STUB));
            context.progress().changeTasks(List.of(task), (any, old) -> old.withQuick(null).withGreen(""));
        });
        copy.ifPresent(folder -> terminal.say("A copy of all your sources is in%n  %s", context.repository().show(folder)));
        terminal.say("%s is a stub again. The rest of your project hasn't changed.", Verdict.titleOf(task));
        terminal.say("  open    %s:%d", context.repository().show(lab.sourceRoot().resolve(task.path())),
            lab.shared().read().lineOf(task));
        if (context.hasPace(Pace.TASKS)) {
            TaskText.of(task, context.course()).printTo(terminal);
        }
        terminal.say("  then    %s", LearnerContext.type("check", task.lab(), task.step(), RulesRun.OPTION));
        terminal.say("  book    %s    has the task in step %d", LearnerContext.type("book", task.lab()), task.step());
    }

    private TaskNames names() {
        return new TaskNames(lab.pieces().tasks());
    }
}
