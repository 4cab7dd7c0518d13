package brokerfromscratch.recording;

import java.util.List;
import java.util.stream.IntStream;

/**
 * The same events, played with one rule or with several. All runs have equally many steps, so that a reader can switch at each.
 *
 * @param runs the naive rule is the first
 */
public record Recording(String title, List<Run> runs) {
    /** @param rule the label of the switch */
    public record Run(String rule, List<Step> steps) {
        /** Returns the picture of a step, in which the changes since the step before are marked. */
        public String svg(int step) {
            return steps.get(step).isQuestion() ? svg(step - 1)
                : steps.get(step).scene().svg(steps.get(Math.max(0, step - 1)).scene());
        }
    }

    /**
     * A picture and its sentence. A question is a step with choices. It has the scene of the step before, and the next step
     * answers it.
     *
     * @param sentence plain text, with names between backticks
     * @param isStill  true if it is also shown where nothing can move
     */
    public record Step(Scene scene, String sentence, List<Choice> choices, boolean isStill) {
        public boolean isQuestion() {
            return !choices.isEmpty();
        }
    }

    public Recording {
        if (runs.stream().map(run -> run.steps().size()).distinct().count() != 1) {
            throw new IllegalStateException("the runs must have equally many steps");
        }
    }

    public Recording(String title, Run... runs) {
        this(title, List.of(runs));
    }

    /** Returns the first step at which the runs show something different, or 0 if they never do. */
    public int fork() {
        return IntStream.range(0, runs.get(0).steps().size()).filter(this::differsAt).findFirst().orElse(0);
    }

    private boolean differsAt(int step) {
        return runs.stream().map(run -> run.steps().get(step).scene().facts()).distinct().count() > 1;
    }

    /** Returns the steps of a run that are stills. What all runs have in common is shown only with the first. */
    public List<Integer> stills(Run run) {
        return IntStream.range(0, run.steps().size()).filter(step -> run.steps().get(step).isStill())
            .filter(step -> run == runs.get(0) || differsAt(step)).boxed().toList();
    }
}
