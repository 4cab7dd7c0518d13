package brokerfromscratch.playground.game;

/**
 * Decides whether a challenge is won, and explains why or why not.
 *
 * @param <H> what a board knows about its game so far
 */
@FunctionalInterface
public interface Goal<H> {
    /** Judges the game after a move or a step. The words of a miss are shown only when nothing more happens without a move. */
    Finding check(H history);
}
