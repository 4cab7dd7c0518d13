package brokerfromscratch.lab.classroom;

import brokerfromscratch.lab.tasks.TaskResult;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns saved grades into those that the tables show, if some labs count solved tasks instead of checks.
 *
 * <p><b>Invariant:</b> no task counts twice. A hand-in also has the tasks of all earlier labs, so each task counts in the first
 * lab of the grade book that includes it:
 *
 * <pre>
 *   labs in the book   tasks that count in lab 33
 *   33                 those of labs 31 to 33
 *   31, 32, 33         those of lab 33
 * </pre>
 *
 * <p>If an earlier lab joins the book later, a lab keeps its marks until it is graded again. The two then overlap, and
 * {@link Term} counts each task once in the totals.
 *
 * @param labs    those that count tasks, such as {@code 33-own-disk}
 * @param settled for each of them that isn't being graded, its {@link #previous} lab as of its last run
 */
record TaskMarks(List<Grade> saved, Set<String> labs, Map<String, String> settled) {
    List<Grade> grades() {
        return saved.stream().map(grade -> labs.contains(grade.lab()) ? byTasks(grade) : byChecks(grade)).toList();
    }

    /** Returns the rows that schema 1 doesn't store: those in an earlier lab of people who got further than the others. */
    List<Grade> impliedBySchema1() {
        return labs.stream().sorted().flatMap(this::fromLaterLabs).map(grade -> grade.with(null)).toList();
    }

    private Stream<Grade> fromLaterLabs(String lab) {
        var ofLab = saved.stream().filter(grade -> grade.lab().equals(lab)).map(Grade::origin).toList();
        var places = ofLab.stream().map(Grade.Origin::place).collect(Collectors.toSet());
        var names = ofLab.stream().map(Grade.Origin::name).collect(Collectors.toSet());
        return saved.stream().filter(grade -> !grade.tasks().isEmpty() && grade.lab().compareTo(lab) > 0)
            .filter(grade -> places.contains(grade.origin().place()) && !names.contains(grade.origin().name()))
            .map(grade -> grade.asEarlier(lab));
    }

    /** Returns the lab after which this lab's counted tasks begin, or an empty text if all count. */
    String previous(String lab) {
        return settled.getOrDefault(lab, saved.stream().filter(other -> other.state() != Grade.State.NOT_GRADED).map(Grade::lab)
            .filter(other -> other.compareTo(lab) < 0).max(Comparator.naturalOrder()).orElse(""));
    }

    private Grade byTasks(Grade grade) {
        if (!grade.hasResults()) {
            return grade;
        } else if (grade.tasks().isEmpty()) {
            return grade.showing(Grade.State.NOT_GRADED, List.of("an earlier release graded it without tasks; grade it again"),
                List.of());
        }
        var previous = previous(grade.lab());
        var counted = grade.tasks().stream().filter(task -> task.lab().compareTo(previous) > 0).toList();
        var unjudged = counted.stream().filter(task -> !task.state().isJudged()).toList();
        var state = unjudged.isEmpty() ? Grade.State.BY_TASKS : Grade.State.NOT_GRADED;
        return grade.showing(grade.state() == Grade.State.RUN_AGAIN ? grade.state() : state,
            unjudged.isEmpty() ? List.of() : List.of(why(unjudged, counted)), counted);
    }

    private static String why(List<TaskResult> unjudged, List<TaskResult> counted) {
        return "Couldn't judge " + (unjudged.equals(counted) ? "any task: " + unjudged.get(0).remark() + "."
            : TaskTable.remarks(unjudged, TaskResult::method));
    }

    private static Grade byChecks(Grade grade) {
        return grade.state() != Grade.State.BY_TASKS ? grade
            : grade.showing(Grade.State.NOT_GRADED, List.of("its checks haven't run; grade it again with --no-tasks"),
                List.of());
    }
}
