package brokerfromscratch.testkit.story;

import java.util.List;

/**
 * A property of the code, tested by running steps in a simulation.
 *
 * @param <S> one step: an immutable value, usually a record. It contains everything it needs ("append 3 records of 40
 *     bytes"), so that it still makes sense when the steps before it are left out
 */
public interface SeededStory<S> {
    /** Returns the steps for a seed. The same seed must always give the same steps. */
    List<S> steps(long seed);

    /**
     * Runs any list of such steps in a new simulation, and checks the property on the way. A step that is impossible at its
     * place, such as the restart of a running broker, must be ignored.
     *
     * @throws AssertionError if the property does not hold; any other exception is a failure, too
     */
    void play(List<S> steps, SimulatedStage stage) throws Exception;

    /**
     * Returns a simpler step, which takes the place of this one in the report of a failure if the run still fails: for example one
     * in which only time passes. Returns the same step if there is none.
     */
    default S simpler(S step) {
        return step;
    }

    /** Returns the lines that repeat a run in {@code lab jshell}; none if that is not possible. */
    default List<String> commands(long seed, List<S> steps) {
        return List.of();
    }

    /** Returns a short description of the step for the report of a failure. */
    default String describe(S step) {
        return step.toString();
    }
}
