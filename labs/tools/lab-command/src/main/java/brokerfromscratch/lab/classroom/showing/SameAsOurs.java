package brokerfromscratch.lab.classroom.showing;

import brokerfromscratch.lab.tasks.TaskResult;
import java.util.List;

/** Counts the solved tasks that have our code, apart from layout and comments. Only the instructor sees this. */
record SameAsOurs(List<TaskResult> tasks) {
    static final String CAUTION = "Nothing is deducted for an answer that is the same as ours: short answers often coincide.";

    /** Returns null if there are no tasks, or if a stored result doesn't say whether its task has our code. */
    Integer count() {
        return tasks.isEmpty() || !areAllCompared() ? null : methods().size();
    }

    /** Returns {@code 2 the same as ours}, or an empty text if there are no tasks. */
    String inWords() {
        return tasks.isEmpty() ? ""
            : methods().size() + " the same as ours" + (areAllCompared() ? "" : "; grade older hand-ins again to compare them");
    }

    /** Returns a sentence that names the answers, or an empty text if there are none. */
    String note() {
        return methods().isEmpty() ? ""
            : "%d the same as ours (short answers often coincide): %s.".formatted(methods().size(), String.join(", ", methods()));
    }

    private boolean areAllCompared() {
        return tasks.stream().filter(TaskResult::isSolved).allMatch(task -> task.sameAsOurs() != null);
    }

    private List<String> methods() {
        return tasks.stream().filter(TaskResult::hasOurCode).map(TaskResult::method).distinct().toList();
    }
}
