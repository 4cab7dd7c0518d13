package brokerfromscratch.lab.classroom.running;

import brokerfromscratch.lab.classroom.collecting.Submission;
import brokerfromscratch.lab.classroom.common.Points;
import brokerfromscratch.lab.classroom.common.TextFiles;
import brokerfromscratch.lab.classroom.platforms.Sender;
import brokerfromscratch.lab.tasks.TaskResult;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of one submission, as the grade book stores it.
 *
 * @param lab      {@code 02-segments}; empty if it is not known
 * @param scores   by step; empty if the checks did not run, which is not the same as no points
 * @param stretch  the steps whose points are optional
 * @param failures in words, the most important one first
 * @param notes    which its author may read, too
 * @param tasks    of this lab and those before it; empty outside labs 31 to 38, and in an older grade book
 * @param counted  the tasks that earn its points, if its lab counts tasks; otherwise empty. They are never saved
 */
public record Grade(Origin origin, String lab, State state, Map<Integer, Score> scores, List<Integer> stretch,
        List<String> failures, List<String> notes, Copies copies,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<TaskResult> tasks,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<TaskResult> counted, OurShare ourShare) {
    /** The key of the moment in {@link #scores}. */
    public static final int MOMENT = 0;

    public static final Comparator<Grade> BY_MERIT = Comparator.comparingInt(Grade::rank).thenComparingInt(Grade::rankInTie);

    public enum State {
        CORE_GREEN, INCOMPLETE, BY_TASKS, NOT_GRADED, RUN_AGAIN, MISSING, WAITING;

        public String inWords() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    public record Score(String title, int points, int maxPoints) {
        static final Score ZERO = new Score("", 0, 0);

        @JsonIgnore
        public boolean isGreen() {
            return points > 0 && points == maxPoints;
        }

        public String inWords() {
            return points + " of " + maxPoints;
        }

        Score plus(Score other) {
            return new Score("", points + other.points, maxPoints + other.maxPoints);
        }

        public Points asPoints() {
            return new Points(points, maxPoints);
        }
    }

    /**
     * Where a submission comes from.
     *
     * @param folder  the one that was graded
     * @param file    below that folder
     * @param signed  the name in a hand-in file; may be empty, as may its {@code time} and the number of the lab it was made for
     * @param hash    of all that is written in it
     * @param given   a hash of the record of what we had filled in; null before schema 3
     */
    public record Origin(String folder, String file, Sender sender, String name, String signed, String time, String madeFor,
            String hash, String given) {
        public static final Origin NONE = new Origin("", "", Sender.NONE, "", "", "", "", "", "");

        public static Origin of(Submission sent, String folder) {
            return new Origin(folder, sent.file(), sent.sender(), sent.who(), sent.sheet().name(), sent.sheet().time(),
                sent.madeFor().orElse(""), TextFiles.hash(sent.written().toString()),
                TextFiles.hash(sent.given() + " " + new TreeMap<>(sent.work().record().given())));
        }

        public boolean fromPlatform() {
            return sender.platform() != Sender.Platform.NONE;
        }

        /** Returns the folder or download in which it was found. */
        public String place() {
            return folder + "/" + file.substring(0, file.lastIndexOf('/') + 1);
        }
    }

    /**
     * For the instructor only.
     *
     * @param notes           about our finished code
     * @param fingerprints    of what is beyond starter and hints, by the name of the source
     * @param privateFailures the messages of a run that could read the instructor's own checks
     */
    public record Copies(List<String> notes, Map<String, String> fingerprints,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> privateFailures) {
        public static final Copies NONE = new Copies(List.of(), Map.of(), List.of());

        public Copies {
            privateFailures = Objects.requireNonNullElse(privateFailures, List.of());
        }
    }

    public Grade {
        tasks = tasks == null ? List.of() : tasks;
        counted = counted == null ? List.of() : counted;
        ourShare = ourShare == null ? OurShare.NONE : ourShare;
    }

    public Grade(Origin origin, String lab, State state, Map<Integer, Score> scores, List<Integer> stretch, List<String> failures,
            List<String> notes, Copies copies, List<TaskResult> tasks) {
        this(origin, lab, state, scores, stretch, failures, notes, copies, tasks, List.of(), OurShare.NONE);
    }

    public static Grade missing(String lab) {
        return without(Origin.NONE, lab, State.MISSING, "nothing was handed in");
    }

    public static Grade waiting(Origin origin, String lab) {
        return without(origin, lab, State.WAITING, "it arrived with the files of another lab, and isn't graded in this one yet");
    }

    static Grade without(Origin origin, String lab, State state, String why) {
        return new Grade(origin, lab, state, Map.of(), List.of(), List.of(why), List.of(), Copies.NONE, List.of());
    }

    public Grade with(List<String> newNotes, OurShare newShare) {
        return new Grade(origin, lab, state, scores, stretch, failures, newNotes, copies, tasks, counted, newShare);
    }

    public Grade withTasks(String newLab, List<TaskResult> newTasks) {
        return new Grade(origin, newLab, state, scores, stretch, failures, notes, copies, newTasks, counted, ourShare);
    }

    /** Returns true if both have the same sources, signers and record, whatever their files are called. */
    public boolean isSameVersion(Grade other) {
        var sender = origin.sender;
        var that = other.origin;
        var isSameSender = sender.id().equals(that.sender.id()) && (!sender.id().isEmpty() || origin.name.equals(that.name));
        var isSameSigning = Objects.equals(origin.signed, that.signed) && origin.time.equals(that.time);
        if (!Objects.equals(origin.hash, that.hash) || !isSameSender || !isSameSigning) {
            return false;
        }
        var hasRecord = origin.given != null;
        return !hasRecord || origin.given.equals(that.given) && origin.madeFor.equals(that.madeFor);
    }

    /** Keeps the earlier results of the same version if its new run was not completed, or has skipped the checks. */
    public Grade orEarlier(Grade old) {
        if (!old.hasResults() || old.state == State.RUN_AGAIN) {
            return this;
        }
        return switch (state) {
            case RUN_AGAIN, NOT_GRADED -> old;
            case BY_TASKS -> new Grade(origin, lab, old.state, old.scores, old.stretch, old.failures, notes, copies, tasks,
                counted, ourShare);
            case CORE_GREEN, INCOMPLETE, MISSING, WAITING -> this;
        };
    }

    /** Returns this grade without the results of its checks. */
    public Grade showing(State newState, List<String> why, List<TaskResult> newCounted) {
        return new Grade(origin, lab, newState, Map.of(), List.of(), why, notes, copies, tasks, newCounted, ourShare);
    }

    /** Returns false for a stray file, whose lab isn't known. */
    public boolean hasLab() {
        return !lab.isEmpty();
    }

    /** Returns {@code 02}, or an empty text if the lab isn't known. */
    public String labNumber() {
        return hasLab() ? lab.substring(0, 2) : "";
    }

    /** Returns the number of the lab that the file was made for. A clone names none, so it's the lab that it was graded for. */
    public String week() {
        return origin.madeFor.isEmpty() ? labNumber() : origin.madeFor;
    }

    @JsonIgnore
    public boolean isForItsLab() {
        return !hasLab() || week().equals(labNumber());
    }

    @JsonIgnore
    public boolean isLater() {
        return hasLab() && week().compareTo(labNumber()) > 0;
    }

    /** Returns true if there was nothing to check. */
    @JsonIgnore
    public boolean isRejected() {
        return state == State.NOT_GRADED && !hasResults();
    }

    /** Returns true if its checks or its quick tests have run. */
    public boolean hasResults() {
        return !scores.isEmpty() || !tasks.isEmpty();
    }

    public boolean countsTasks() {
        return !counted.isEmpty();
    }

    /** Returns the tasks that earn the points, or else this lab's own. */
    public List<TaskResult> tasksShown() {
        return countsTasks() ? counted : tasksOfLab();
    }

    public List<TaskResult> tasksOfLab() {
        return tasks.stream().filter(task -> lab.startsWith(task.lab())).toList();
    }

    /** Returns how many of the tasks shown are solved. Empty if none was found, as in another design. */
    public Optional<Score> taskScore() {
        var shown = tasksShown();
        return TaskResult.count(shown, TaskResult.State.NOT_FOUND) == shown.size() ? Optional.empty()
            : Optional.of(new Score("", (int) TaskResult.count(shown, TaskResult.State.SOLVED), shown.size()));
    }

    /** Returns the notes that its author may read, including those on our share. */
    public List<String> allNotes() {
        return Stream.concat(notes.stream(), ourShare.notes().stream()).toList();
    }

    public String firstFailure() {
        return failures.isEmpty() ? "" : failures.get(0);
    }

    public Optional<Score> score(int step) {
        return Optional.ofNullable(scores.get(step));
    }

    public Optional<Score> total() {
        return countsTasks() ? core() : sum(step -> true);
    }

    /** Returns the points of the core steps and the moment, which needs no other step; or else those of the tasks. */
    public Optional<Score> core() {
        return countsTasks() ? taskScore().filter(score -> score.points > 0 || state == State.BY_TASKS)
            : sum(step -> !stretch.contains(step));
    }

    public Optional<Score> optional() {
        return sum(stretch::contains);
    }

    public int maxCore() {
        return countsTasks() ? counted.size() : core().orElse(Score.ZERO).maxPoints;
    }

    public int maxOptional() {
        return optional().orElse(Score.ZERO).maxPoints;
    }

    private Optional<Score> sum(Predicate<Integer> steps) {
        return scores.isEmpty() ? Optional.empty()
            : Optional.of(scores.keySet().stream().filter(steps).map(scores::get).reduce(Score.ZERO, Score::plus));
    }

    /** Returns the points, and -1 if it was not graded. */
    public int rank() {
        return total().map(Score::points).orElse(countsTasks() ? 0 : -1);
    }

    /**
     * Between equal points for checks, more solved tasks win. Between equally many tasks, a complete verdict wins, unless that
     * would give a zero to somebody whose other hand-in couldn't be judged.
     */
    private int rankInTie() {
        if (!countsTasks()) {
            return taskScore().orElse(Score.ZERO).points();
        }
        return (state == State.BY_TASKS) == (rank() > 0) ? 1 : 0;
    }

    /** Returns {@code 7 of 7 core, 0 of 2 optional}, {@code 7 of 10 tasks solved}, or an empty text if it was not graded. */
    public String inParts() {
        return core().map(score -> score.inWords() + (countsTasks() ? " tasks solved" : " core")).orElse("")
            + optional().filter(score -> score.maxPoints > 0).map(score -> ", " + score.inWords() + " optional").orElse("");
    }

    /** Returns {@code 1 2 4}. */
    public String greenSteps() {
        return scores.keySet().stream().filter(step -> step != MOMENT && scores.get(step).isGreen()).map(String::valueOf)
            .collect(Collectors.joining(" "));
    }
}
