package brokerfromscratch.lab.classroom;

import brokerfromscratch.lab.tasks.TaskResult;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of one submission, as the grade book stores it.
 *
 * @param lab      {@code 02-segments}; empty if it is not known
 * @param scores   by step; empty if the checks did not run, which is not the same as no points
 * @param stretch  the steps whose points are optional; null in the file of an older grade book
 * @param failures in words, the most important one first
 * @param notes    which its author may read, too
 * @param tasks    of this lab and those before it; empty outside labs 31 to 38, and in an older grade book
 * @param counted  the tasks that earn its points, if {@link TaskMarks} has made it; otherwise empty. They are never saved
 * @param filing   null in a row that was graded into a grade book of schema 1
 */
record Grade(Origin origin, String lab, State state, Map<Integer, Score> scores, List<Integer> stretch, List<String> failures,
        List<String> notes, Copies copies, @JsonInclude(JsonInclude.Include.NON_EMPTY) List<TaskResult> tasks,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<TaskResult> counted,
        @JsonInclude(JsonInclude.Include.NON_NULL) Filing filing) {
    /** The key of the moment in {@link #scores}. */
    static final int MOMENT = 0;

    /** Follows the number in the note on our share of a project. Saved grade books contain these words, so don't change them. */
    static final String PERCENT_OURS = "% of the project's longer lines are ours.";

    /** Precedes that number if the project has tasks that we haven't filled in. */
    static final String AROUND_TASKS = "The course provides the code around the tasks, so ";

    /** Begins the note on a hand-in file for an earlier lab. Saved grade books contain these words, too. */
    static final String MADE_FOR = "The hand-in file was made for lab ";

    static final Comparator<Grade> BY_MERIT = Comparator.comparingInt(Grade::rank).thenComparingInt(Grade::rankInTie);

    enum State {
        CORE_GREEN, INCOMPLETE, BY_TASKS, NOT_GRADED, RUN_AGAIN, MISSING;

        String inWords() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    record Score(String title, int points, int maxPoints) {
        static final Score ZERO = new Score("", 0, 0);

        @JsonIgnore
        boolean isGreen() {
            return points > 0 && points == maxPoints;
        }

        String inWords() {
            return points + " of " + maxPoints;
        }

        Score plus(Score other) {
            return new Score("", points + other.points, maxPoints + other.maxPoints);
        }

        /** Rounds down, so that 100 means all points. */
        int percent() {
            return maxPoints == 0 ? 0 : 100 * points / maxPoints;
        }
    }

    /**
     * Where a submission comes from.
     *
     * @param folder the one that was graded
     * @param file   below that folder
     * @param signed the name in a hand-in file; may be empty, as may its {@code time}
     * @param hash   of all that is written in it
     */
    record Origin(String folder, String file, Sender sender, String name, String signed, String time, String hash) {
        static final Origin NONE = new Origin("", "", Sender.NONE, "", "", "", "");

        static Origin of(Submission sent, String folder) {
            return new Origin(folder, sent.file(), sent.sender(), sent.who(), sent.sheet().name(), sent.sheet().time(),
                TextFiles.hash(sent.written().toString()));
        }

        boolean fromPlatform() {
            return sender.platform() != Sender.Platform.NONE;
        }

        /** Returns true if both are the same hand-in, wherever it lies. */
        boolean isSameWork(Origin other) {
            return name.equals(other.name) && time.equals(other.time) && Objects.equals(hash, other.hash);
        }

        /** Returns the folder or download in which it was found. */
        String place() {
            return folder + "/" + file.substring(0, file.lastIndexOf('/') + 1);
        }
    }

    /**
     * For the instructor only.
     *
     * @param notes        about our finished code
     * @param fingerprints of what is beyond starter and hints, by the name of the source
     */
    record Copies(List<String> notes, Map<String, String> fingerprints) {
        static final Copies NONE = new Copies(List.of(), Map.of());
    }

    Grade {
        tasks = tasks == null ? List.of() : tasks;
        counted = counted == null ? List.of() : counted;
    }

    Grade(Origin origin, String lab, State state, Map<Integer, Score> scores, List<Integer> stretch, List<String> failures,
            List<String> notes, Copies copies) {
        this(origin, lab, state, scores, stretch, failures, notes, copies, List.of(), List.of(), null);
    }

    static Grade missing(String lab) {
        return without(Origin.NONE, lab, State.MISSING, "nothing was handed in");
    }

    static Grade without(Origin origin, String lab, State state, String why) {
        return new Grade(origin, lab, state, Map.of(), List.of(), List.of(why), List.of(), Copies.NONE);
    }

    Grade withStretch(List<Integer> steps) {
        return new Grade(origin, lab, state, scores, steps, failures, notes, copies, tasks, counted, filing);
    }

    Grade withNotes(List<String> first) {
        var all = Stream.concat(first.stream(), notes.stream()).toList();
        return new Grade(origin, lab, state, scores, stretch, failures, all, copies, tasks, counted, filing);
    }

    Grade with(Filing newFiling) {
        return new Grade(origin, lab, state, scores, stretch, failures, notes, copies, tasks, counted, newFiling);
    }

    /** Returns this grade without the points of some of the tasks that count. */
    Grade withOpen(Predicate<TaskResult> which, String why) {
        var lost = counted.stream().filter(which).toList();
        UnaryOperator<List<TaskResult>> opened = all -> all.stream().map(task -> !lost.contains(task) ? task
            : new TaskResult(task.id(), task.step(), task.method(), TaskResult.State.OPEN, why)).toList();
        return lost.isEmpty() ? this
            : new Grade(origin, lab, state, scores, stretch, failures, notes, copies, opened.apply(tasks),
                opened.apply(counted), filing);
    }

    Grade withChecksOf(Grade other) {
        return new Grade(origin, lab, other.state, other.scores, other.stretch, other.failures, notes, copies, tasks, counted,
            filing);
    }

    /** Returns this grade without the results of its checks. */
    Grade showing(State newState, List<String> why, List<TaskResult> newCounted) {
        return new Grade(origin, lab, newState, Map.of(), List.of(), why, notes, copies, tasks, newCounted, filing);
    }

    /** Returns a grade for an earlier lab, with the tasks up to that lab. */
    Grade asEarlier(String other) {
        return new Grade(origin, other, state == State.RUN_AGAIN ? state : State.BY_TASKS, Map.of(), List.of(), List.of(),
            List.of("From the hand-in for lab " + lab + "."), Copies.NONE,
            tasks.stream().filter(task -> task.lab().compareTo(other) < 0).toList(), List.of(), Filing.claimed(labNumber()));
    }

    /** Returns {@code 02}, or an empty text if the lab isn't known. */
    String labNumber() {
        return lab.isEmpty() ? "" : lab.substring(0, 2);
    }

    /** Returns the number of the lab that the file was made for. A row without a filing knows only an earlier one. */
    String madeFor() {
        return filing != null ? filing.madeFor() : noteOnLab().replaceAll("\\D", "");
    }

    @JsonIgnore
    boolean isForItsLab() {
        return madeFor().isEmpty() || madeFor().equals(labNumber());
    }

    Filing.Use use() {
        return filing == null ? Filing.Use.ALWAYS : filing.use();
    }

    /** Returns the number of the lab whose roster says who made the file. */
    String teamsOf() {
        return filing == null ? labNumber() : filing.teamsOf();
    }

    /** Returns true if there was nothing to check. */
    @JsonIgnore
    boolean isRejected() {
        return state == State.NOT_GRADED && !hasResults();
    }

    /** Returns true if its checks or its quick tests have run. */
    boolean hasResults() {
        return !scores.isEmpty() || !tasks.isEmpty();
    }

    boolean countsTasks() {
        return !counted.isEmpty();
    }

    /** Returns the tasks that earn the points, or else this lab's own. */
    List<TaskResult> tasksShown() {
        return countsTasks() ? counted : tasksOfLab();
    }

    List<TaskResult> tasksOfLab() {
        return tasks.stream().filter(task -> lab.startsWith(task.lab())).toList();
    }

    /** Returns how many of the tasks shown are solved. Empty if none was found, as in another design. */
    Optional<Score> taskScore() {
        var shown = tasksShown();
        return TaskResult.count(shown, TaskResult.State.NOT_FOUND) == shown.size() ? Optional.empty()
            : Optional.of(new Score("", (int) TaskResult.count(shown, TaskResult.State.SOLVED), shown.size()));
    }

    /** Returns a text that is the same for all people in one download. Another week's can lie in the same place. */
    String download() {
        return lab + " " + teamsOf() + " " + origin.place();
    }

    /** Returns the note that says how much of a small broker is our code, or an empty text. */
    String ourShare() {
        return notes.stream().filter(note -> note.endsWith(PERCENT_OURS)).findFirst().orElse("");
    }

    /** Returns the note that names the earlier lab for which the file was made, or an empty text. */
    String noteOnLab() {
        return notes.stream().filter(note -> note.startsWith(MADE_FOR)).findFirst().orElse("");
    }

    String firstFailure() {
        return failures.isEmpty() ? "" : failures.get(0);
    }

    Optional<Score> score(int step) {
        return Optional.ofNullable(scores.get(step));
    }

    Optional<Score> total() {
        return countsTasks() ? core() : sum(step -> true);
    }

    /** Returns the points of the core steps and the moment, which needs no other step; or else those of the tasks. */
    Optional<Score> core() {
        return countsTasks() ? taskScore().filter(score -> score.points > 0 || state == State.BY_TASKS)
            : sum(step -> !stretch.contains(step));
    }

    Optional<Score> optional() {
        return sum(stretch::contains);
    }

    private Optional<Score> sum(Predicate<Integer> steps) {
        return scores.isEmpty() ? Optional.empty()
            : Optional.of(scores.keySet().stream().filter(steps).map(scores::get).reduce(Score.ZERO, Score::plus));
    }

    /** Returns the points, and -1 if it was not graded. */
    int rank() {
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

    /** Returns {@code 7 of 9}, or else the state. */
    String result() {
        return total().map(Score::inWords).orElse(state.inWords());
    }

    /** Returns {@code 7 of 7 core, 0 of 2 optional}, {@code 7 of 10 tasks solved}, or an empty text if it was not graded. */
    String inParts() {
        return core().map(score -> score.inWords() + (countsTasks() ? " tasks solved" : " core")).orElse("")
            + optional().filter(score -> score.maxPoints > 0).map(score -> ", " + score.inWords() + " optional").orElse("");
    }

    /** Returns {@code 1 2 4}. */
    String greenSteps() {
        return scores.keySet().stream().filter(step -> step != MOMENT && scores.get(step).isGreen()).map(String::valueOf)
            .collect(Collectors.joining(" "));
    }
}
