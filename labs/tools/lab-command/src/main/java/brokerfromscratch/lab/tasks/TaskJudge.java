package brokerfromscratch.lab.tasks;

import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.NotJudged;
import brokerfromscratch.lab.check.Pauses;
import brokerfromscratch.lab.check.Sandbox;
import brokerfromscratch.lab.course.OwnBrokerLab;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.project.Given;
import brokerfromscratch.lab.project.Pace;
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
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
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
    private final Set<String> broken = new HashSet<>();                     // paths of the files that ours stand in for
    private ReaderProject project;                                          // null if the sources exceed our limits
    private Sandbox sandbox = Sandbox.NONE;
    private String whyUnread;
    private String whyUntested = "its test did not finish";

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
        tasks = lab.pieces().tasks().stream().filter(task -> task.lab() <= Integer.parseInt(lab.lab()))
            .filter(task -> task.task().earnsPoints()).toList();
    }

    /** Runs the code in this sandbox. */
    public TaskJudge in(Sandbox sandbox) {
        this.sandbox = sandbox.reading(List.of(work));
        return this;
    }

    /**
     * Runs the quick tests of the tasks that the reader has written. Returns false if they could not finish, for example because
     * the run was paused or the computer is busy.
     */
    public boolean test() throws IOException {
        try {
            solvedOf(project == null ? List.of() : matching(tasks, this::isReaders));
            return true;
        } catch (NotJudged e) {
            whyUntested = e.reason();
            return false;
        }
    }

    /** Only the record can show that an answer is ours. Equal code can't, because short answers often coincide. */
    private boolean isReaders(Piece task) {
        var isAnswered = project.state(task) == TaskState.READERS || project.state(task) == TaskState.OURS;
        return isAnswered && project.given(task) != Given.ANSWER;
    }

    /** Tests some of the reader's answers, and returns those that pass. */
    List<Piece> solvedOf(List<Piece> written) throws IOException {
        if (!written.isEmpty()) {
            try (var tests = new RulesRun(lab.repository(), lab.check().withWork(work), lab::pieces, Pauses.WALL_CLOCK,
                    sandbox)) {
                test(tests, written);
            }
        }
        return matching(written, task -> tested.get(task.id()).state() == State.SOLVED);
    }

    /** Returns true if an answer that {@link #solvedOf} has tested is wrong, or doesn't compile. */
    boolean hasFailed(Piece task) {
        return tested.get(task.id()).state() == State.FAILING;
    }

    private void test(RulesRun tests, List<Piece> written) throws IOException {
        var untested = matching(lab.pieces().tasks(), task -> !written.contains(task) && switch (project.state(task)) {
            case OPEN -> true;
            case READERS -> !isReaders(task) || !tasks.contains(task);
            case OURS, ABSENT -> false;
        });
        // Our answers may need something that the reader has deleted, so the second attempt does without them.
        for (var replaced : new LinkedHashSet<>(List.of(untested, List.<Piece>of()))) {
            var report = run(tests, written, replaced);
            if (report.compiles()) {
                enter(tests, report, replaced);
                return;
            }
        }
        testDespiteErrors(tests, written);
    }

    /** Finds the files that don't compile even with our answers, and then tests each answer in the other files alone. */
    private void testDespiteErrors(RulesRun tests, List<Piece> written) throws IOException {
        var all = lab.pieces().tasks();
        var withOurs = run(tests, List.of(), all);
        while (!withOurs.compiles() && fileOfError(withOurs).filter(broken::add).isPresent()) {
            withOurs = run(tests, List.of(), all);
        }
        for (var task : written) {
            var alone = !withOurs.compiles() || broken.contains(task.path()) ? null
                : run(tests, List.of(task), matching(all, other -> other != task));
            if (alone != null && alone.compiles()) {
                tested.put(task.id(), resultOf(alone.of(task)));
            } else if (alone != null && broken.isEmpty()) {
                tested.put(task.id(), TaskResult.of(task, State.FAILING, "it does not compile"));
            } else {
                tested.put(task.id(), TaskResult.of(task, State.NOT_TESTED, "the project does not compile"));
            }
        }
    }

    private Optional<String> fileOfError(RulesReport report) {
        return Pattern.compile("[\\p{L}\\w$]+\\.java").matcher(String.join("\n", report.compileError())).results()
            .flatMap(name -> project.files().keySet().stream().filter(path -> ("/" + path).endsWith("/" + name.group())))
            .findFirst();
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
        var files = new TreeMap<>(project.with(Given.ANSWER, replaced));
        var step = project.position().step();
        broken.forEach(path -> files.compute(path, (any, text) -> lab.pieces().programAfter(step.lab(), step.step()).get(path)));
        return tests.ofTasks(Folders.fill(work.resolve("project/src/main/java"), files), toTest);
    }

    private TaskResult resultOf(Verdict verdict) {
        var task = verdict.task();
        var test = verdict.decisive();
        return switch (verdict.kind()) {
            case PASSED -> TaskResult.solved(task, project.equalsOurAnswer(task));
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
        var hasOwnDesign = hasOwnDesign();
        return tasks.stream().map(task -> switch (project.state(task)) {
            case READERS -> isReaders(task) ? verdictOn(task) : TaskResult.of(task, State.FILLED_IN_BY_US, TaskResult.CHANGED);
            case OURS -> isReaders(task) ? verdictOn(task) : TaskResult.of(task, State.FILLED_IN_BY_US, "");
            case OPEN -> TaskResult.of(task, State.OPEN, "");
            case ABSENT -> hasOwnDesign ? TaskResult.of(task, State.NOT_FOUND, "the project has another design") : absent(task);
        }).toList();
    }

    private TaskResult verdictOn(Piece task) {
        return tested.getOrDefault(task.id(), TaskResult.of(task, State.NOT_TESTED, whyUntested));
    }

    /** Returns the ids of the tasks that have our code, but no record of who put it there. It may be typed from the book. */
    public Set<String> asInBook() {
        return tasks.stream().filter(task -> project != null && project.state(task) == TaskState.OURS && isReaders(task))
            .map(Piece::id).collect(Collectors.toSet());
    }

    /** A design of one's own can also continue from our code, or replace it while the record still names a step. */
    private boolean hasOwnDesign() {
        var step = project.position().step();
        var reached = matching(project.tasks(), task -> step.includes(task) && task.task().earnsPoints());
        var hasLostAll = reached.size() > 1 && project.syntaxErrors().isEmpty()
            && reached.stream().allMatch(task -> project.state(task) == TaskState.ABSENT);
        var hasLeftOurDesign = step.equals(Stop.BEGINNING) || project.record().pace() == Pace.DESIGN || hasLostAll;
        return hasLeftOurDesign && project.hasOwnCode();
    }

    private TaskResult absent(Piece task) {
        var step = project.position().step();
        if (step.includes(task) && project.given(task) == Given.ANSWER) {
            return TaskResult.of(task, State.FILLED_IN_BY_US, TaskResult.CHANGED);
        } else if (step.includes(task) && project.syntaxErrors().containsKey(task.path())) {
            return TaskResult.of(task, State.NOT_FOUND, task.file() + " has a syntax error");
        }
        var wasGiven = step.includes(task) && project.given(task) != null;
        var isPassedOver = Stop.of(task).comesBefore(step) || wasGiven;
        return isPassedOver ? TaskResult.of(task, State.NOT_FOUND, "the project continues without this method")
            : TaskResult.of(task, State.OPEN, "not reached yet");
    }

    private static List<Piece> matching(List<Piece> tasks, Predicate<Piece> which) {
        return tasks.stream().filter(which).toList();
    }
}
