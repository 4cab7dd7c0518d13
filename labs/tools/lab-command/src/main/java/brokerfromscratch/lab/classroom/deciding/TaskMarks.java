package brokerfromscratch.lab.classroom.deciding;

import brokerfromscratch.lab.classroom.running.Grade;
import brokerfromscratch.lab.classroom.running.OurShare;
import brokerfromscratch.lab.tasks.TaskResult;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Turns a saved grade into the one that counts, which depends on whether its lab counts solved tasks or checks. */
public final class TaskMarks {

    private TaskMarks() {}

    public static Grade of(Grade saved, LabOptions options) {
        if (options.counting() == Counting.TASKS) {
            // The code around the tasks is meant to be ours, so our share of it says nothing about the author.
            return saved.hasResults() ? byTasks(saved.with(saved.notes(), OurShare.NONE), options.ownedTasks()) : saved;
        }
        return saved.state() != Grade.State.BY_TASKS ? saved
            : saved.showing(Grade.State.NOT_GRADED, List.of("its checks haven't run; grade it again with --no-tasks"), List.of());
    }

    private static Grade byTasks(Grade grade, OwnedTasks owned) {
        if (grade.tasks().isEmpty()) {
            return grade.showing(Grade.State.NOT_GRADED, List.of("an earlier release graded it without tasks; grade it again"),
                List.of());
        }
        var counted = grade.tasks().stream().filter(owned::includes).toList();
        var unjudged = counted.stream().filter(task -> !task.state().isJudged()).toList();
        var state = unjudged.isEmpty() ? Grade.State.BY_TASKS : Grade.State.NOT_GRADED;
        return grade.showing(grade.state() == Grade.State.RUN_AGAIN ? grade.state() : state,
            unjudged.isEmpty() ? List.of() : List.of(why(unjudged, counted)), counted);
    }

    private static String why(List<TaskResult> unjudged, List<TaskResult> counted) {
        return "Couldn't judge " + (unjudged.equals(counted) ? "any task: " + unjudged.get(0).remark() + "."
            : remarks(unjudged, TaskResult::method));
    }

    /** Returns each remark once, after the names of the tasks that have it. */
    public static String remarks(List<TaskResult> tasks, Function<TaskResult, String> name) {
        return tasks.stream().filter(task -> !task.remark().isEmpty())
            .collect(Collectors.groupingBy(TaskResult::remark, LinkedHashMap::new,
                Collectors.mapping(name, Collectors.joining(", "))))
            .entrySet().stream().map(each -> each.getValue() + ": " + each.getKey() + ".").collect(Collectors.joining(" "));
    }
}
