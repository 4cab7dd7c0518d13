package brokerfromscratch.lab.tasks;

import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.project.Stop;
import java.util.Optional;

/**
 * What the learner has asked of {@code lab start}.
 *
 * @param namesStep true if they have typed the target's number
 * @param namedTask the task at which they want to be, if they have typed its name
 * @param withOurs  true to replace the answers that don't pass, and whatever else is in the way
 */
public record StartRequest(Stop target, boolean namesStep, Optional<Piece> namedTask, boolean withOurs) {
    /** {@code lab start} or {@code lab start 33}, for which the route chooses the step. */
    public static StartRequest onward(Stop target, boolean withOurs) {
        return new StartRequest(target, false, Optional.empty(), withOurs);
    }

    /** {@code lab start 33 2}. */
    public static StartRequest ofStep(Stop target, boolean withOurs) {
        return new StartRequest(target, true, Optional.empty(), withOurs);
    }

    /** {@code lab start onAccepted}. */
    static StartRequest ofTask(Piece task, boolean withOurs) {
        return new StartRequest(Stop.of(task), false, Optional.of(task), withOurs);
    }

    /** Returns true if the earlier tasks that are open or fail get our answers. */
    boolean wantsOurAnswers() {
        return withOurs || namedTask.isPresent();
    }
}
