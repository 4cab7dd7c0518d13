package brokerfromscratch.lab.tasks;

import brokerfromscratch.lab.pieces.Piece;
import java.util.List;
import java.util.Optional;

/**
 * Where the learner can go after a verdict.
 *
 * @param solved  their own answers that have just passed
 * @param example the sentence that leads to the step's example
 * @param advice  what to offer at {@link Way#END_OF_LAB} once the lab is green
 */
public record Outlook(Way way, List<Piece> solved, Optional<String> example, boolean isLabFinished, String advice) {
    /** Before a verdict, nothing is on offer. */
    public static final Outlook NONE = new Outlook(Way.TASK_PENDING, List.of(), Optional.empty(), false, "");

    /** What {@code lab start} would find. */
    public enum Way {
        /** It would add the code that this step lacks. */
        LACKS_CODE,
        TASK_PENDING,
        /** The lab's checks haven't passed yet, or it's the last lab. */
        END_OF_LAB,
        OPEN
    }
}
