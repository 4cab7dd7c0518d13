package brokerfromscratch.playground.game;

import brokerfromscratch.playground.game.Board.Verdict;
import brokerfromscratch.playground.game.Game.Step;
import brokerfromscratch.recording.Recording;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The solution of a challenge, played on the real brokers, for the book's build.
 *
 * @param start  the answer for the start of the challenge, so that a page can show it before it has loaded the brokers
 * @param moves  the moves in words
 * @param lesson the verdict of this game
 */
public record Solution(String start, Recording recording, String moves, String lesson) {
    /** Ends the title of a solution that has the wrong result. The book's tests look for it. */
    public static final String UNEXPECTED = " that misses the goal with this broker";

    /** Plays the solution. A wrong result is only named in the title, so that a reader who has changed a rule can still play. */
    public static Solution of(Challenge challenge) {
        var game = new Game(Address.of(challenge), false);
        var start = new Answer(game).json(false);
        Address.moves(challenge, challenge.solution()).forEach(game::play);
        var moves = game.made().stream().map(move -> challenge.inWords(move).orElseThrow()).collect(Collectors.joining(", "));
        return new Solution(start, recording(game), moves, game.verdict().map(Solution::lesson).orElse(""));
    }

    private static Recording recording(Game game) {
        var steps = game.isWon() ? game.history().subList(0, game.wonAt() + 1) : game.history();
        var stills = stills(steps);
        return new Recording(title(game), new Recording.Run("", steps.stream()
            .map(step -> new Recording.Step(step.scene(), step.sentence(), List.of(), stills.contains(step))).toList()));
    }

    private static String title(Game game) {
        if (!game.challenge().hasGoal()) {
            return "An example";
        }
        return game.isWon() ? "A solution" : "A solution" + UNEXPECTED;
    }

    private static String lesson(Verdict verdict) {
        return verdict.inKafka().isEmpty() ? verdict.text() : verdict.text() + " In Kafka: " + verdict.inKafka();
    }

    /** Returns the two steps that paper shows: the reader's last move, and the end. */
    private static List<Step> stills(List<Step> steps) {
        var last = steps.size() - 1;
        var moves = steps.subList(0, last).stream().filter(step -> step.steps() == 0).toList();
        return List.of(moves.get(moves.size() - 1), steps.get(last));
    }
}
