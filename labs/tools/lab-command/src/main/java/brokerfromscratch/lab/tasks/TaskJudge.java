package brokerfromscratch.lab.tasks;

import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.NotJudged;
import brokerfromscratch.lab.course.OwnBrokerLab;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.project.Given;
import brokerfromscratch.lab.project.ReaderProject;
import brokerfromscratch.lab.project.Stop;
import brokerfromscratch.lab.project.TaskState;
import brokerfromscratch.lab.rules.RulesReport;
import brokerfromscratch.lab.rules.RulesRun;
import brokerfromscratch.lab.rules.Verdict;
import brokerfromscratch.lab.tasks.TaskResult.State;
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
    private final Path work;
    private final List<Piece> tasks;
    private final Map<String, TaskResult> tested = new HashMap<>();         // by id
    private ReaderProject project;                                          // null if the sources exceed our limits
    private String whyUnread;

    /**
     * @param sources a folder such as {@code src/main/java}, which is only read
     * @param given   what {@code lab} gave for each task, in case the sources have no record
     * @param work    a folder for temporary files
     */
    public TaskJudge(OwnBrokerLab lab, Path sources, Map<String, Given> given, Path work) throws IOException {
        this(lab, null, work);
        try {
            project = lab.shared().read(sources, given);
        } catch (LabException beyondLimits) {
            whyUnread = beyondLimits.getMessage();
        }
    }

    TaskJudge(OwnBrokerLab lab, ReaderProject project, Path work) {
        this.lab = lab;
        this.project = project;
        this.work = work;
        tasks = lab.pieces().tasks().stream().filter(task -> task.lab() <= Integer.parseInt(lab.lab())).toList();
    }

    /**
     * Runs the quick tests of the tasks that the reader has written. Returns false if they could not finish, for example because
     * the computer is busy.
     */
    public boolean test() throws IOException {
        try {
            solvedOf(project == null ? List.of() : matching(tasks, task -> project.state(task) == TaskState.READERS));
            return true;
        } catch (NotJudged e) {
            return false;
        }
    }

    /** Tests some of the reader's answers, and returns those that pass. */
    List<Piece> solvedOf(List<Piece> written) throws IOException {
        if (!written.isEmpty()) {
            try (var tests = new RulesRun(lab.repository(), lab.check().withWork(work), lab::pieces)) {
                test(tests, written);
            }
        }
        return matching(written, task -> tested.get(task.id()).state() == State.SOLVED);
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
        return tests.ofTasks(Folders.fill(work.resolve("project/src/main/java"), project.with(Given.ANSWER, replaced)), toTest);
    }

    private TaskResult resultOf(Verdict verdict) {
        var task = verdict.task();
        var test = verdict.decisive();
        return switch (verdict.kind()) {
            case PASSED -> TaskResult.of(task, State.SOLVED,
                project.given(task) == Given.ANSWER ? "began as the course's answer" : "");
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
        var followsBook = !project.position().step().equals(Stop.BEGINNING) || !project.hasOwnCode();
        return tasks.stream().map(task -> switch (project.state(task)) {
            case READERS -> tested.getOrDefault(task.id(), TaskResult.of(task, State.NOT_TESTED, "its test did not finish"));
            case OURS -> TaskResult.of(task, State.FILLED_IN_BY_US,
                project.given(task) != null ? "" : "the same code as in the book; it may have been typed");
            case OPEN -> TaskResult.of(task, State.OPEN, "");
            case ABSENT -> followsBook ? absent(task) : TaskResult.of(task, State.NOT_FOUND, "the project has another design");
        }).toList();
    }

    private TaskResult absent(Piece task) {
        if (project.syntaxErrors().containsKey(task.path())) {
            return TaskResult.of(task, State.NOT_FOUND, task.file() + " has a syntax error");
        }
        var isPassedOver = Stop.of(task).comesBefore(project.position().step());
        return isPassedOver ? TaskResult.of(task, State.NOT_FOUND, "the project continues without this method")
            : TaskResult.of(task, State.OPEN, "not reached yet");
    }

    private static List<Piece> matching(List<Piece> tasks, Predicate<Piece> which) {
        return tasks.stream().filter(which).toList();
    }
}
