package brokerfromscratch.recording;

import brokerfromscratch.recording.Recording.Run;
import brokerfromscratch.recording.Recording.Step;
import java.util.ArrayList;
import java.util.List;

/** Collects the steps of one run. It takes a sentence only together with a claim, and only if the claim is true. */
public final class Recorder {
    private final Stage stage;
    private final List<Step> steps = new ArrayList<>();

    public Recorder(Stage stage) {
        this.stage = stage;
    }

    /**
     * Adds the first moment at which the claim is true.
     *
     * @param claim what the sentence says, as {@link Scene#facts} with a semicolon between them
     * @throws IllegalStateException if there is no such moment
     */
    public void step(String sentence, String claim) {
        add(sentence, claim, false);
    }

    /** Adds a step that is also printed on paper. Its sentence must make sense after the still before it. */
    public void still(String sentence, String claim) {
        add(sentence, claim, true);
    }

    private void add(String sentence, String claim, boolean isStill) {
        var claimed = List.of(claim.split("; "));
        var scene = stage.next(each -> each.facts().containsAll(claimed));
        var wrong = claimed.stream().filter(fact -> !scene.facts().contains(fact)).toList();
        if (!wrong.isEmpty()) {
            throw new IllegalStateException("the code does not do what step %d says: %s%n  not true  %s%n  true      %s"
                .formatted(steps.size() + 1, sentence, String.join("; ", wrong), String.join("; ", scene.facts())));
        }
        steps.add(new Step(scene, sentence, List.of(), isStill));
    }

    /**
     * Stops the player with a question about the next steps, whose claims must prove the answer.
     *
     * @throws IllegalArgumentException if no choice is right, or one has no explanation of its own
     */
    public void ask(String question, Choice... choices) {
        var all = List.of(choices);
        var explanations = all.stream().map(Choice::why).filter(why -> !why.isBlank()).distinct().count();
        if (explanations < all.size() || all.stream().noneMatch(Choice::isRight)) {
            throw new IllegalArgumentException("a question needs a right choice, and a reason for each choice: " + question);
        }
        steps.add(new Step(steps.get(steps.size() - 1).scene(), question, all, false));
    }

    public Run run(String rule) {
        return new Run(rule, List.copyOf(steps));
    }
}
