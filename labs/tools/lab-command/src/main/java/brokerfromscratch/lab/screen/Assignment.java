package brokerfromscratch.lab.screen;

import brokerfromscratch.lab.course.TaskText;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.project.Stop;
import brokerfromscratch.lab.steps.LabFile;
import java.util.List;

/**
 * What the learner has to write, task by task. It contains no verdict, so it stays on the screen while a save is tested.
 *
 * @param tasks those of the step and any earlier ones that haven't passed
 */
public record Assignment(LabFile lab, int step, List<Item> tasks) {
    /** @param isPending true if the learner can't go on without this task */
    public record Item(Piece piece, LabFile lab, TaskText text, boolean isPending) {}

    public Stop stop() {
        return new Stop(Integer.parseInt(lab.lab()), step);
    }
}
