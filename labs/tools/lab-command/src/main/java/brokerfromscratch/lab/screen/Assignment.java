package brokerfromscratch.lab.screen;

import brokerfromscratch.lab.course.TaskText;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.project.Stop;
import brokerfromscratch.lab.steps.LabFile;
import java.util.List;
import java.util.Optional;

/**
 * What the learner has to write, task by task. It contains no verdict, so it stays on the screen while a save is tested.
 *
 * @param tasks those of the step and any earlier ones that haven't passed
 * @param focus the task that the screen showed before this save. Only a verdict replaces it, so a typo can't
 */
public record Assignment(LabFile lab, int step, List<Item> tasks, Optional<Piece> focus) {
    /** @param isPending true if the learner can't go on without this task */
    public record Item(Piece piece, LabFile lab, TaskText text, boolean isPending) {}

    public Stop stop() {
        return new Stop(Integer.parseInt(lab.lab()), step);
    }

    boolean isOfStep(Item task) {
        return Stop.of(task.piece()).equals(stop());
    }

    /** Keeps the focus of an earlier assignment, unless the project has moved to another step. */
    public Assignment following(Assignment earlier) {
        return stop().equals(earlier.stop()) ? focusedOn(earlier.focus) : this;
    }

    Assignment focusedOn(Optional<Piece> task) {
        return new Assignment(lab, step, tasks, task);
    }
}
