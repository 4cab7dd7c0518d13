package brokerfromscratch.lab.course;

import brokerfromscratch.lab.check.Fingerprint;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.steps.LabFile;
import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** The learner's progress in one lab. Only {@link Progress} changes it; its file contains these fields. */
@JsonAutoDetect(fieldVisibility = JsonAutoDetect.Visibility.ANY, getterVisibility = JsonAutoDetect.Visibility.NONE,
    isGetterVisibility = JsonAutoDetect.Visibility.NONE)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public final class LabProgress {
    /** The edition of the lab in which the steps are green; null means 1. */
    Integer edition;
    /** The last edition before this one that the learner has finished; null if there is none. */
    Integer earlier;
    /** When the lab was opened, as text. */
    String started;
    /** When all core steps and the moment were green for the first time. */
    String finished;
    /** The steps that were green when they were last checked. */
    SortedSet<Integer> green = new TreeSet<>();
    /** The steps that have turned red after being green, for example because of a later stub. */
    SortedSet<Integer> wereGreen = new TreeSet<>();
    /** For each step, the fingerprint of the lab's sources at its last check, if it was saved. */
    SortedMap<Integer, String> checked = new TreeMap<>();
    /** The steps that {@code lab start --step} has filled in with the finished code. */
    SortedSet<Integer> given = new TreeSet<>();
    /** Those of them that got a comment in the sources, too. */
    SortedSet<Integer> givenWithComment = new TreeSet<>();
    /** The steps whose finished code {@code lab solution} has shown. */
    SortedSet<Integer> solutions = new TreeSet<>();
    /** True if the learner took our files in this lab, otherwise null. The code that {@code --tasks} gives doesn't count. */
    Boolean taken;
    boolean moment;

    /** True if a moment of labs 32 to 38 has passed, but the earlier labs' checks haven't passed after it. Otherwise null. */
    Boolean repeatDue;
    /** How many hints were shown, by step. */
    SortedMap<Integer, Integer> hints = new TreeMap<>();

    /** The same by a task's name, in labs 31 to 38. Our answer counts as the last hint. */
    SortedMap<String, Integer> taskHints = new TreeMap<>();

    LabProgress() {}

    /** The beginning of another edition. */
    LabProgress(int edition, LabProgress before) {
        this.edition = edition;
        this.earlier = before.finished == null ? before.earlier : Integer.valueOf(before.edition());
    }

    LabProgress withFinished(LabProgress other) {
        finished = finished == null ? other.finished : finished;
        earlier = earlier == null ? other.earlier : earlier;
        return this;
    }

    public int edition() {
        return edition == null ? 1 : edition;
    }

    /** The last edition before this one that the learner has finished; 0 if there is none. */
    public int earlierEdition() {
        return earlier == null ? 0 : earlier;
    }

    /** True if the lab was opened or checked. */
    public boolean isStarted() {
        return isOpened() || !checked.isEmpty();
    }

    /** The same, but false if the learner has only run a red check of it while they were in another lab. */
    boolean isOpened() {
        return started != null;
    }

    /**
     * True if all core steps and the moment have been green at some time. An earlier edition counts until the learner starts this
     * one.
     */
    public boolean isFinished() {
        return finished != null || earlier != null && !isStarted();
    }

    /** False if the learner has only looked at the lab. */
    public boolean hasResults() {
        return isFinished() || !green.isEmpty();
    }

    /** True if the learner's own code has ever passed a step. */
    boolean hasSolvedStep() {
        return isFinished() || !given.containsAll(green) || !given.containsAll(wereGreen);
    }

    public boolean isGreen(int step) {
        return green.contains(step);
    }

    public boolean wasEverGreen(int step) {
        return isGreen(step) || wereGreen.contains(step) || finished != null;
    }

    /** True if the last verdict on a step, green or not, was about the sources with this fingerprint. */
    boolean wasChecked(int step, String sources) {
        return !sources.equals(Fingerprint.UNKNOWN) && sources.equals(checked.get(step));
    }

    /** True if the step is green, and the code is the learner's. */
    public boolean isLearners(int step) {
        return isGreen(step) && !given.contains(step);
    }

    /** Returns the steps that {@code lab start --step} has filled in with the finished code. */
    public List<Integer> givenSteps() {
        return List.copyOf(given);
    }

    /** Returns those of them that only this file records. For the others, {@link FilledInSteps} asks the sources. */
    public List<Integer> givenWithoutComment() {
        return given.stream().filter(step -> !givenWithComment.contains(step)).toList();
    }

    public boolean wasSolutionShown(int step) {
        return solutions.contains(step);
    }

    public boolean wasOursTaken() {
        return Boolean.TRUE.equals(taken);
    }

    public boolean isMomentGreen() {
        return moment;
    }

    public boolean isRepeatDue() {
        return Boolean.TRUE.equals(repeatDue);
    }

    /** True if the lab's own steps and its own moment are green, whatever the earlier labs are. */
    public boolean isGreenAlone(LabFile lab) {
        return isCoreGreen(lab) && (moment || isRepeatDue());
    }

    public int hintsShown(int step) {
        return hints.getOrDefault(step, 0);
    }

    public int hintsShown(Piece task) {
        return taskHints.getOrDefault(task.name(), 0);
    }

    /** Returns {@code , but step 3 is red now} for a finished lab. Empty if its core steps and its moment are still green. */
    public String redNow(LabFile lab) {
        var red = lab.steps().stream().filter(step -> step.kind() == LabFile.Kind.core && !isGreen(step.number()))
            .map(step -> String.valueOf(step.number())).toList();
        if (red.isEmpty()) {
            return moment ? "" : ", but %s is red now".formatted(isRepeatDue() ? "an earlier lab's check" : "the moment");
        }
        return (red.size() == 1 ? ", but step %s is red now" : ", but steps %s are red now").formatted(String.join(", ", red));
    }

    /** True if every core step is green. */
    public boolean isCoreGreen(LabFile lab) {
        return lab.steps().stream().allMatch(step -> step.kind() != LabFile.Kind.core || isGreen(step.number()));
    }
}
