package brokerfromscratch.lab.course;

import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.NotJudged;
import brokerfromscratch.lab.answers.Given;
import brokerfromscratch.lab.answers.ReaderProject;
import brokerfromscratch.lab.answers.TaskState;
import brokerfromscratch.lab.course.TaskResult.State;
import brokerfromscratch.lab.marks.OwnBrokerSource;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.rules.RulesReport;
import brokerfromscratch.lab.rules.RulesRun;
import brokerfromscratch.lab.rules.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Judges the tasks of a lab and of the labs before it, each on its own. The quick tests run on a copy of the project, in which
 * our answers stand in for the other tasks that are open or wrong. Not thread-safe.
 */
public final class TaskJudge {
    private final OwnBrokerLab lab;
    private final Map<String, Given> given;
    private final Path work;
    private final List<Piece> tasks;
    private final Map<String, TaskResult> tested = new HashMap<>();         // by id
    private ReaderProject project;                                          // null if the sources exceed our limits
    private String whyUnread;

    /**
     * @param sources a folder such as {@code src/main/java}, which is only read
     * @param given   what {@code lab} gave for each task; empty if there is no record
     * @param work    a folder for temporary files
     */
    public TaskJudge(OwnBrokerLab lab, Path sources, Map<String, Given> given, Path work) throws IOException {
        this.lab = lab;
        this.given = given;
        this.work = work;
        tasks = lab.pieces().tasks().stream().filter(task -> task.lab() <= Integer.parseInt(lab.lab())).toList();
        try {
            project = lab.readProject(sources, given);
        } catch (LabException beyondLimits) {
            whyUnread = beyondLimits.getMessage();
        }
    }

    /**
     * Runs the quick tests of the tasks that the reader has written. Returns false if they could not finish, for example because
     * the computer is busy.
     */
    public boolean test() throws IOException {
        var written = project == null ? List.<Piece>of() : matching(tasks, task -> project.state(task) == TaskState.READERS);
        if (written.isEmpty()) {
            return true;
        }
        try (var tests = new RulesRun(lab.repository(), lab.check().withWork(work), lab::pieces)) {
            test(tests, written);
            return true;
        } catch (NotJudged e) {
            return false;
        }
    }

    private void test(RulesRun tests, List<Piece> written) throws IOException {
        var open = matching(lab.pieces().tasks(), task -> project.state(task) == TaskState.OPEN);
        var first = run(tests, written, open);
        if (first.compiles()) {
            enter(tests, first, open);
            return;
        }
        var error = String.join("\n", first.compileError());
        for (var suspect : matching(written, task -> error.contains(task.file()))) {
            var replaced = Stream.concat(open.stream(), Stream.of(suspect)).toList();
            var without = run(tests, matching(written, task -> task != suspect), replaced);
            if (without.compiles()) {
                tested.put(suspect.id(), TaskResult.of(suspect, State.FAILING, "it does not compile"));
                enter(tests, without, replaced);
                return;
            }
        }
        var unchanged = open.isEmpty() ? first : run(tests, written, List.of());    // our answer may need what was deleted
        if (unchanged.compiles()) {
            enter(tests, unchanged, List.of());
        } else {
            written.forEach(task -> tested.put(task.id(), TaskResult.of(task, State.NOT_TESTED, "the project does not compile")));
        }
    }

    /** One wrong answer can fail the tests of several tasks, so each of those is tested again without the others. */
    private void enter(RulesRun tests, RulesReport report, List<Piece> replaced) throws IOException {
        var failed = report.verdicts().stream().filter(verdict -> verdict.kind() == Verdict.Kind.FAILED).map(Verdict::task)
            .toList();
        for (var verdict : report.verdicts()) {
            var task = verdict.task();
            var alone = failed.size() < 2 || verdict.kind() != Verdict.Kind.FAILED ? report : run(tests, List.of(task),
                Stream.concat(replaced.stream(), failed.stream().filter(other -> other != task)).toList());
            tested.put(task.id(), resultOf(alone.compiles() ? alone.of(task) : verdict));
        }
    }

    private RulesReport run(RulesRun tests, List<Piece> toTest, List<Piece> replaced) throws IOException {
        return tests.ofTasks(Folders.fill(work.resolve("project/src/main/java"), project.withOurAnswers(replaced)), toTest);
    }

    private TaskResult resultOf(Verdict verdict) {
        var task = verdict.task();
        var test = verdict.decisive();
        return switch (verdict.kind()) {
            case PASSED -> TaskResult.of(task, State.SOLVED,
                given.get(task.id()) == Given.ANSWER ? "began as the course's answer" : "");
            case FAILED -> TaskResult.of(task, State.FAILING, "fails \"" + test.title() + "\"");
            case OPEN -> TaskResult.of(task, State.OPEN, "");
            case NEEDS_TASK -> TaskResult.of(task, State.NOT_TESTED, "its test needs " + Verdict.titleOf(test.stub()));
            case CANNOT_RUN -> TaskResult.of(task, State.NOT_TESTED, "its test can't run with this project");
        };
    }

    /** Returns a result for each task, in the order of the book. */
    public List<TaskResult> results() {
        if (project == null) {
            return tasks.stream().map(task -> TaskResult.of(task, State.NOT_FOUND, whyUnread)).toList();
        }
        var followsBook = lab.answerKey().percentOurs(project.files()).isPresent()
            || OwnBrokerSource.EMPTY.files().entrySet().containsAll(project.files().entrySet());
        return tasks.stream().map(task -> switch (project.state(task)) {
            case READERS -> tested.getOrDefault(task.id(), TaskResult.of(task, State.NOT_TESTED, "its test did not finish"));
            case OURS -> TaskResult.of(task, State.FILLED_IN_BY_US,
                given.containsKey(task.id()) ? "" : "the same code as in the book; it may have been typed");
            case OPEN -> TaskResult.of(task, State.OPEN, "");
            case ABSENT -> followsBook ? absent(task) : TaskResult.of(task, State.NOT_FOUND, "the project has another design");
        }).toList();
    }

    private TaskResult absent(Piece task) {
        if (project.syntaxErrors().containsKey(task.path())) {
            return TaskResult.of(task, State.NOT_FOUND, task.file() + " has a syntax error");
        }
        var isPassedOver = lab.pieces().tasks().stream()
            .anyMatch(later -> later.compareToStep(task.lab(), task.step()) > 0 && project.state(later) != TaskState.ABSENT);
        return isPassedOver ? TaskResult.of(task, State.NOT_FOUND, "the project continues without this method")
            : TaskResult.of(task, State.OPEN, "not reached yet");
    }

    private static List<Piece> matching(List<Piece> tasks, Predicate<Piece> which) {
        return tasks.stream().filter(which).toList();
    }
}
