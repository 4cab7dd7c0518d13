package brokerfromscratch.lab.tasks;

import brokerfromscratch.lab.project.Stop;

/**
 * What the learner has asked of {@code lab start}.
 *
 * @param namesStep true if they have typed the target's number
 * @param withOurs  true to replace the answers that don't pass, and whatever else is in the way
 */
public record StartRequest(Stop target, boolean namesStep, boolean withOurs) {
    /** {@code lab start} or {@code lab start 33}, for which the route chooses the step. */
    public static StartRequest onward(Stop target, boolean withOurs) {
        return new StartRequest(target, false, withOurs);
    }

    /** {@code lab start 33 2}. */
    public static StartRequest ofStep(Stop target, boolean withOurs) {
        return new StartRequest(target, true, withOurs);
    }

    /** Returns true if the earlier tasks that are open or fail get our answers. */
    boolean wantsOurAnswers() {
        return withOurs;
    }
}
