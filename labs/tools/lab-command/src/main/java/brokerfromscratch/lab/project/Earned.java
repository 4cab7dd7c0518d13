package brokerfromscratch.lab.project;

import brokerfromscratch.lab.pieces.Piece;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a reader has achieved with a project. It spares them from repeating work on another computer; grading doesn't read it.
 *
 * @param passes     usually one per task. After a merge in Git, a task can have those of both sides
 * @param milestones whole lines of the record, such as {@code lab-31: done}
 */
public record Earned(Set<Pass> passes, Set<String> milestones) {
    public static final Earned NOTHING = new Earned(Set.of(), Set.of());

    /** The record has these names, in lower case. */
    public enum Kind {
        /** The answer has passed its quick tests. */
        PASSED,
        /** The reader may go on with it, usually because its step was green. Its quick tests have failed, or haven't run. */
        GREEN
    }

    /** @param checksum that of the answer, so a pass doesn't count for an edited one */
    public record Pass(String taskId, Kind kind, String checksum) {}

    public boolean has(Piece task, Kind kind, String checksum) {
        return passes.contains(new Pass(task.id(), kind, checksum));
    }

    public boolean hasAny(Piece task) {
        return passes.stream().anyMatch(pass -> pass.taskId.equals(task.id()));
    }

    /** A new pass replaces the task's earlier ones. */
    public Earned with(Piece task, Kind kind, String checksum) {
        if (has(task, kind, checksum)) {
            return this;
        }
        var changed = new HashSet<>(without(task).passes);
        changed.add(new Pass(task.id(), kind, checksum));
        return new Earned(changed, milestones);
    }

    public Earned without(Piece task) {
        return new Earned(passes.stream().filter(pass -> !pass.taskId.equals(task.id())).collect(Collectors.toSet()), milestones);
    }

    public Earned withMilestones(Set<String> others) {
        return new Earned(passes, others);
    }
}
