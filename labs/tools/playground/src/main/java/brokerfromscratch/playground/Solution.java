package brokerfromscratch.playground;

import brokerfromscratch.playground.Game.Step;
import brokerfromscratch.recording.Recording;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The solution of a challenge, played on the real brokers, for the book's build.
 *
 * @param start the answer for the start of the challenge, so that a page can show it before it has loaded the brokers
 * @param moves the moves in words
 */
public record Solution(String start, Recording recording, String moves) {
    /** Ends the title of a solution that has the wrong result. The book's tests look for it. */
    public static final String UNEXPECTED = " the goal with this broker";

    /** Plays the solution. A wrong result is only named in the title, so that a reader who has changed a rule can still play. */
    public static Solution of(Challenge challenge) {
        var address = Address.parse(challenge.solutionRequest());
        var game = new Game(address);
        var start = new Answer(game).json(false);
        address.moves().forEach(game::play);
        var isWon = game.wonAt() >= 0;
        var title = (challenge.canBeWon() ? "A solution" : "An attempt")
            + (isWon == challenge.canBeWon() ? "" : (isWon ? " that reaches" : " that misses") + UNEXPECTED);
        var steps = game.history().subList(0, isWon ? game.wonAt() + 1 : game.history().size());
        var stills = stills(steps);
        var run = new Recording.Run("", steps.stream().map(step ->
            new Recording.Step(step.scene(), step.news().sentence(), List.of(), stills.contains(step))).toList());
        return new Solution(start, new Recording(title, run),
            game.made().stream().map(Solution::inWords).collect(Collectors.joining(", ")));
    }

    /** Returns the last step, and the last one before it at which the producer was told something, or else a move was made. */
    private static List<Step> stills(List<Step> steps) {
        var turn = steps.size() - 2;
        while (turn > 1 && steps.get(turn).news().messages().stream().noneMatch(sent -> sent.to() == ClusterScene.PRODUCER)) {
            turn--;
        }
        return List.of(steps.get(turn), steps.get(steps.size() - 1));
    }

    private static String inWords(Move move) {
        return switch (move.kind()) {
            case SEND -> "send a record";
            case POWER -> "cut the power of broker " + move.first();
            case ISOLATE -> "cut off broker " + move.first();
            case CUT -> "cut the link between " + Words.ends(move.link());
            case LOSE_RESPONSE -> "lose the next response";
            default -> move.toString().replace("-", " broker ");
        };
    }
}
