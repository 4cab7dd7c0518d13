package brokerfromscratch.lab.classroom.running;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.NotJudged;
import brokerfromscratch.lab.check.Status;
import brokerfromscratch.lab.classroom.collecting.Submission;
import brokerfromscratch.lab.course.AnswerKey;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.OwnBrokerLab;
import brokerfromscratch.lab.course.StarterFiles;
import brokerfromscratch.lab.project.Given;
import brokerfromscratch.lab.project.ProjectRecord;
import brokerfromscratch.lab.steps.LabFile;
import brokerfromscratch.lab.tasks.TaskResult;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gives points in one lab: one for each check that passes, as in {@code results.json}.
 *
 * @param extra the instructor's own checks
 * @param plan  all checks that earn a point; empty if only the tasks are judged
 */
public record LabScorer(CourseLab lab, AnswerKey key, Map<String, String> extra, List<Outcome.Check> plan,
        SubmissionRunner runner) {

    /** Fails if the extra checks do not pass with the finished code, because then they would be unfair to everybody. */
    public static LabScorer of(CourseLab lab, Map<String, String> extra, SubmissionRunner runner) throws IOException {
        var key = lab.answerKey();
        var outcome = runner.rehearsal(lab, key.finished(), extra);
        Optional.ofNullable(outcome.problem()).or(() -> failureIn(outcome, check -> check.status() == Status.FAILED))
            .ifPresent(why -> {
                throw new LabException("the checks of lab %s fail with the finished code. %s".formatted(lab.folder(), why));
            });
        return new LabScorer(lab, key, extra, outcome.checks(), runner);
    }

    /** Returns a scorer that skips the checks, which take minutes, and runs only the quick tests of the tasks. */
    public static LabScorer ofTasks(OwnBrokerLab lab, SubmissionRunner runner) {
        return new LabScorer(lab, lab.answerKey(), Map.of(), List.of(), runner);
    }

    /** Runs the checks on a submission. For a file that was not handed in, they use the starter, so it earns no points. */
    Grade grade(Submission submission, Grade.Origin origin) throws IOException {
        var sources = new TreeMap<>(lab.starters().texts());
        sources.putAll(submission.written());
        var tasks = lab instanceof OwnBrokerLab own ? runner.tasks(own, sources, submission.work().record())
            : SubmissionRunner.Tasks.NONE;
        var ourShare = ourShare(submission, tasks.results());
        if (plan.isEmpty()) {
            return new Grade(origin, lab.folder(), tasks.isDoubtful() ? Grade.State.RUN_AGAIN : Grade.State.BY_TASKS, Map.of(),
                List.of(), List.of(), notes(submission), copies(submission, List.of()), tasks.results(), List.of(), ourShare);
        }
        var whole = withAllChecks(sources);
        var outcome = extra.isEmpty() ? whole : forStudent(whole, sources);
        var core = steps().filter(step -> lab.file().step(step).kind() == LabFile.Kind.core).toList();
        Predicate<Integer> isTheirs = step -> !submission.given().contains(step)
            && key.isTheirs(step, submission.written(), false);
        var scores = new TreeMap<Integer, Grade.Score>();
        steps().forEach(step -> scores.put(step, score(step, outcome, isTheirs.test(step))));
        var isCoreGreen = core.stream().map(scores::get).allMatch(Grade.Score::isGreen);
        // A check that this system must skip costs its own point, but not the moment's.
        scores.put(Grade.MOMENT, score(Grade.MOMENT, outcome, core.stream().allMatch(isTheirs) && outcome.checks().stream()
            .allMatch(check -> !core.contains(check.step()) || check.status() == Status.PASSED || check.wasSkipped())));
        var ours = new FilledIn(lab.lab(), tasks.results());
        var hidden = failures(whole, core).stream().filter(failure -> !failures(outcome, core).contains(failure)).toList();
        var notes = Stream.concat(ours.note().stream(), notes(submission).stream()).toList();
        return new Grade(origin, lab.folder(), state(outcome, tasks, isCoreGreen && ours.note().isEmpty()), ours.deduct(scores),
            stretchSteps(lab), failures(outcome, core), notes, copies(submission, hidden), tasks.results(), List.of(), ourShare);
    }

    /** A student's page shows why a run wasn't judged, and their code can choose those words, too. */
    private Outcome withAllChecks(Map<String, String> sources) throws IOException {
        try {
            return runner.outcome(lab, sources, extra);
        } catch (NotJudged e) {
            throw extra.isEmpty() ? e : new NotJudged("the run with the instructor's checks wasn't completed", e);
        }
    }

    /** If one of our checks has failed, its message comes from a second run, which the instructor's checks aren't part of. */
    private Outcome forStudent(Outcome whole, Map<String, String> sources) throws IOException {
        Predicate<String> isOurs = name -> extra.keySet().stream()
            .noneMatch(path -> StarterFiles.simple(path).equals(name.replaceFirst("\\..*", "") + ".java"));
        var needsMessages = whole.problem() != null
            || whole.checks().stream().anyMatch(check -> !check.failure().isEmpty() && isOurs.test(check.name()));
        return whole.withMessagesOf(needsMessages ? runner.outcome(lab, sources, Map.of()) : Outcome.of(List.of()), plan, isOurs);
    }

    /** Sources that stop the checks can also stop the quick tests, and another run would not help. */
    private static Grade.State state(Outcome outcome, SubmissionRunner.Tasks tasks, boolean isCoreGreen) {
        if (outcome.isDoubtful() || tasks.isDoubtful() && outcome.problem() == null) {
            return Grade.State.RUN_AGAIN;
        }
        return isCoreGreen ? Grade.State.CORE_GREEN : Grade.State.INCOMPLETE;
    }

    public static List<Integer> stretchSteps(CourseLab lab) {
        return lab.file().steps().stream().filter(step -> step.kind() == LabFile.Kind.stretch).map(LabFile.Step::number).toList();
    }

    /** Returns the checks that have failed, and then the first reason of each core step that is open. */
    private static List<String> failures(Outcome outcome, List<Integer> core) {
        var failed = outcome.checks().stream().filter(check -> check.status() == Status.FAILED).toList();
        var open = core.stream().filter(step -> failed.stream().noneMatch(check -> check.step() == step))
            .flatMap(step -> failureIn(outcome, check -> check.status() != Status.PASSED && check.step() == step).stream());
        return Stream.of(Stream.ofNullable(outcome.problem()), failed.stream().map(Outcome.Check::failure), open)
            .flatMap(failures -> failures).distinct().toList();
    }

    private Stream<Integer> steps() {
        return lab.file().steps().stream().map(LabFile.Step::number);
    }

    private Grade.Score score(int step, Outcome outcome, boolean counts) {
        var names = plan.stream().filter(check -> check.step() == step).map(Outcome.Check::name).toList();
        var title = step == Grade.MOMENT ? Objects.toString(lab.file().moment(), "") : lab.file().step(step).title();
        return new Grade.Score(title, counts ? (int) names.stream().filter(outcome::passed).count() : 0, names.size());
    }

    private static Optional<String> failureIn(Outcome outcome, Predicate<Outcome.Check> which) {
        return outcome.checks().stream().filter(which).map(Outcome.Check::failure).findFirst();
    }

    private List<String> notes(Submission submission) {
        var missing = String.join(", ", submission.work().missing());
        return Stream.of(submission.notes().stream(),
            Stream.of("Missing or empty, so graded as not written: " + missing + ".").filter(any -> !missing.isEmpty()),
            note("No points for what `lab start --step` filled in, until `lab reset` reopens it", submission.given()::contains))
            .flatMap(notes -> notes).toList();
    }

    private OurShare ourShare(Submission submission, List<TaskResult> tasks) {
        if (!key.isPrinted()) {
            return OurShare.NONE;
        }
        Predicate<TaskResult> isReaders = task -> isLeftToReader(task, submission.work().record());
        var printed = steps().filter(step -> tasksAround(step, tasks).stream().noneMatch(isReaders))
            .filter(step -> key.hasFinishedCode(step, submission.written())).toList();
        return new OurShare(key.percentOurs(submission.written()).orElse(0L), tasks.stream().anyMatch(isReaders), printed);
    }

    /** Returns the tasks of a step. A step without any only provides code for the lab's other tasks, so it gets those. */
    private List<TaskResult> tasksAround(int step, List<TaskResult> tasks) {
        var ofLab = tasks.stream().filter(task -> task.lab().equals(lab.lab())).toList();
        var ofStep = ofLab.stream().filter(task -> task.step() == step).toList();
        return ofStep.isEmpty() ? ofLab : ofStep;
    }

    /** The record also knows about a task that a syntax error hides. Without it, our answer may be typed from the book. */
    private static boolean isLeftToReader(TaskResult task, ProjectRecord record) {
        var hasOwnAnswer = task.state().isWrittenByReader() && !task.hasOurCode();
        return hasOwnAnswer || task.state() == TaskResult.State.OPEN || record.given().get(task.id()) == Given.STUB;
    }

    /** Collects signs of copied code. They cost no points, because code can be the same by chance; the instructor decides. */
    private Grade.Copies copies(Submission submission, List<String> privateFailures) {
        var own = new OwnCode(submission.written().values().stream().allMatch(OwnCode::isTooShort) ? Stream.empty()
            : known(submission));
        var fingerprints = new TreeMap<String, String>();
        submission.written().forEach((path, text) ->
            own.fingerprint(text).ifPresent(print -> fingerprints.put(StarterFiles.simple(path), print)));
        return new Grade.Copies(note("Contains the finished code", step -> !submission.given().contains(step)
            && key.hasFinishedCode(step, submission.written())
            && !key.mayBeFromHints(step, submission.written(), code -> own.fingerprint(code).isEmpty())).toList(), fingerprints,
            privateFailures);
    }

    /** Returns what a participant gets without copying. */
    private Stream<String> known(Submission submission) {
        var given = key.free(Set.copyOf(submission.given()));
        return Stream.concat(given, lab.file().steps().stream().flatMap(step -> step.hints().stream()).map(LabFile.Hint::text));
    }

    private Stream<String> note(String text, Predicate<Integer> which) {
        return note(text, steps().filter(which).toList());
    }

    /** Returns the text with the steps after it, or nothing if there are none. */
    static Stream<String> note(String text, List<Integer> steps) {
        var numbers = steps.stream().map(String::valueOf).collect(Collectors.joining(", "));
        var noun = steps.size() == 1 ? "step" : "steps";
        return steps.isEmpty() ? Stream.empty() : Stream.of("%s: %s %s.".formatted(text, noun, numbers));
    }
}
