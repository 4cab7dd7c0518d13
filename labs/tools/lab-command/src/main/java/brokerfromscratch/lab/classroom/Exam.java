package brokerfromscratch.lab.classroom;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.check.Status;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.LabFile;
import brokerfromscratch.lab.learner.StarterFiles;
import brokerfromscratch.lab.marks.LessonRegion;
import brokerfromscratch.lab.marks.MarkedLayer;
import brokerfromscratch.lab.marks.OwnBrokerSource;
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
 * @param plan  all checks that earn a point
 */
record Exam(CourseLab lab, MarkedLayer layer, Map<String, String> extra, List<Outcome.Check> plan, Examiner examiner) {

    /** Fails if the extra checks do not pass with the finished code, because then they would be unfair to everybody. */
    static Exam of(CourseLab lab, Map<String, String> extra, Examiner examiner) throws IOException {
        var layer = lab.isOwnBroker() ? new MarkedLayer(List.of()) : MarkedLayer.read(lab);
        var steps = lab.file().steps().stream().map(LabFile.Step::number).collect(Collectors.toSet());
        var outcome = examiner.rehearsal(lab, lab.isOwnBroker() ? OwnBrokerSource.after(lab).files() : layer.starters(steps),
            extra);
        Optional.ofNullable(outcome.problem()).or(() -> failureIn(outcome, check -> check.status() == Status.FAILED))
            .ifPresent(why -> {
                throw new LabException("the checks of lab %s fail with the finished code. %s".formatted(lab.folder(), why));
            });
        return new Exam(lab, layer, extra, outcome.checks(), examiner);
    }

    /** A file that is missing is replaced by its starter, never by the finished one. */
    Grade grade(Submission submission, Grade.Origin origin) throws IOException {
        var sources = new TreeMap<>(StarterFiles.of(lab).texts());
        sources.putAll(submission.written());
        var outcome = examiner.outcome(lab, sources, extra);
        var core = steps().filter(step -> lab.file().step(step).kind() == LabFile.Kind.core).toList();
        var scores = new TreeMap<Integer, Grade.Score>();
        steps().forEach(step -> scores.put(step, score(step, outcome, isTheirs(step, submission))));
        var isCoreGreen = core.stream().map(scores::get).allMatch(Grade.Score::isGreen);
        scores.put(Grade.MOMENT, score(Grade.MOMENT, outcome, isCoreGreen));

        var state = outcome.isDoubtful() ? Grade.State.RUN_AGAIN : isCoreGreen ? Grade.State.CORE_GREEN : Grade.State.INCOMPLETE;
        return new Grade(origin, lab.folder(), state, scores, failures(outcome, core), notes(submission), copies(submission));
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

    private boolean isTheirs(int step, Submission submission) {
        return lab.isOwnBroker() || layer.regionsOf(step).stream().map(LessonRegion::file)
            .anyMatch(submission.written()::containsKey)
            && !(submission.given().contains(step) && hasFinishedCode(step, submission));
    }

    private boolean hasFinishedCode(int step, Submission submission) {
        if (lab.isOwnBroker()) {
            return hasOurFiles(step, submission);
        }
        return layer.regionsOf(step).stream()
            .allMatch(lesson -> bare(submission.written().getOrDefault(lesson.file(), "")).contains(bare(lesson.text())));
    }

    /** True if each of our files of a step is there, as it is after this lab or a later one. */
    private boolean hasOurFiles(int step, Submission submission) {
        var theirs = submission.written().values().stream().map(Exam::bare).collect(Collectors.toSet());
        return Course.of(lab.repository()).labs().stream()
            .filter(each -> each.isOwnBroker() && each.lab().compareTo(lab.lab()) >= 0)
            .map(OwnBrokerSource::after).anyMatch(ours -> Stream.of(lab.file().step(step).file().split(", "))
                .allMatch(name -> theirs.contains(bare(ours.files().get(lab.packageName() + "/" + name)))));
    }

    /** Removes blanks and the comments at the ends of lines. */
    private static String bare(String code) {
        return code.replaceAll("(?<!\\S)(//|#).*|\\s", "");
    }

    private List<String> notes(Submission submission) {
        Predicate<Integer> given = submission.given()::contains;
        Predicate<Integer> finished = step -> hasFinishedCode(step, submission);
        var missing = String.join(", ", submission.work().missing());
        return Stream.of(submission.notes().stream(),
            Stream.of("Missing or empty, and graded as not written: " + missing + ".").filter(any -> !missing.isEmpty()),
            note("No points for the finished code from `lab start --step`", given.and(finished)),
            note("Filled in by `lab start --step`, and changed since", given.and(finished.negate())))
            .flatMap(notes -> notes).toList();
    }

    /** Code can be the same by chance, so the instructor decides about copies. */
    private Grade.Copies copies(Submission submission) {
        var own = new OwnCode(known(submission));
        var fingerprints = new TreeMap<String, String>();
        submission.written().forEach((path, text) ->
            own.fingerprint(text).ifPresent(print -> fingerprints.put(StarterFiles.simple(path), print)));
        return new Grade.Copies(note("Contains the finished code", step -> !submission.given().contains(step)
            && hasFinishedCode(step, submission) && !mayBeFromHints(step, submission, own)).toList(), fingerprints);
    }

    /** Returns what a participant gets without copying. In Part VIII, anybody may begin with our broker. */
    private Stream<String> known(Submission submission) {
        var given = lab.isOwnBroker() ? Course.of(lab.repository()).labs().stream().filter(CourseLab::isOwnBroker)
            .flatMap(each -> OwnBrokerSource.after(each).files().values().stream())
            : layer.starters(Set.copyOf(submission.given())).values().stream();
        return Stream.concat(given, lab.file().steps().stream().flatMap(step -> step.hints().stream()).map(LabFile.Hint::text));
    }

    /** The marks of a lesson are only in our sources, and in no hint. */
    private boolean mayBeFromHints(int step, Submission submission, OwnCode own) {
        var finished = layer.regionsOf(step).stream().map(LessonRegion::text).collect(Collectors.joining("\n"));
        return !lab.isOwnBroker() && own.fingerprint(finished).isEmpty()
            && submission.written().values().stream().noneMatch(text -> text.contains("lesson::step" + step));
    }

    private Stream<String> note(String text, Predicate<Integer> which) {
        var steps = steps().filter(which).map(String::valueOf).toList();
        return steps.isEmpty() ? Stream.empty()
            : Stream.of("%s: %s %s.".formatted(text, steps.size() == 1 ? "step" : "steps", String.join(", ", steps)));
    }
}
