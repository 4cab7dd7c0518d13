package brokerfromscratch.playground.game;

import brokerfromscratch.playground.game.Board.Controls;
import brokerfromscratch.playground.game.Board.Offer;
import brokerfromscratch.playground.game.Board.Thing;
import java.util.List;
import java.util.Optional;

/** Leads through a first challenge. It offers one move at a time, each after the one before has had all its effects. */
public record Guide(List<Prompt> prompts) {
    /** The reader chooses the moves. */
    public static final Guide NONE = new Guide(List.of());
    /** What a guide shows at its end. */
    public static final Controls FINISHED = new Controls(List.of(), List.of(), "", true);

    /** {@code before} is shown beside the button, and {@code after} while its move has effects. Each fits one line of a phone. */
    public record Prompt(String before, String label, String move, String after) {
        public Controls controls(boolean isQuiet, List<Thing> things) {
            return new Controls(List.of(new Offer(label, "", move, false)), things, isQuiet ? before : after, true);
        }
    }

    public boolean isEmpty() {
        return prompts.isEmpty();
    }

    /** Returns the prompt of the move that still has effects, or else that of the next move, if there is one. */
    public Optional<Prompt> current(int movesMade, boolean isQuiet) {
        var index = isQuiet ? movesMade : Math.max(0, movesMade - 1);
        return index < prompts.size() ? Optional.of(prompts.get(index)) : Optional.empty();
    }

    public boolean allows(String move, int movesMade, boolean isQuiet) {
        return isEmpty() || isQuiet && current(movesMade, true).filter(prompt -> prompt.move().equals(move)).isPresent();
    }
}
