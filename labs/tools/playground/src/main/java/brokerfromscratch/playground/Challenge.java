package brokerfromscratch.playground;

import brokerfromscratch.playground.ClusterScene.Node;
import brokerfromscratch.playground.Move.Kind;
import brokerfromscratch.playground.Setup.Option;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A goal, and what the reader may do to reach it.
 *
 * @param name     stands in addresses, so it must not change
 * @param goal     one line
 * @param opening  the first sentence, which names the settings that matter
 * @param chapter  the file name of the chapter that explains it, without its ending
 * @param solution the words of its moves. In a challenge that cannot be won, a good attempt
 * @param lesson   why the solution works
 * @param change   the one setting with which the same moves fail; empty if no moves succeed
 */
public record Challenge(String name, String title, String goal, String opening, String chapter, Setup setup, Rules rules,
        Predicate<Game> isReached, List<String> hints, String solution, String lesson, Optional<Change> change) {
    /**
     * The faults that are allowed. Sending, waiting and repairing always are.
     *
     * @param spared a broker that must be left alone, or {@link ClusterScene#NONE}
     * @param guide  the only moves, each after the effects of the one before; empty if the reader chooses
     */
    record Rules(List<Kind> faults, int mostKills, int mostPowerCuts, int spared, List<Prompt> guide) {
        static Rules of(Kind... faults) {
            return new Rules(List.of(faults), Game.MOST_MOVES, Game.MOST_MOVES, ClusterScene.NONE, List.of());
        }

        Rules withOneKill() {
            return new Rules(faults, 1, mostPowerCuts, spared, guide);
        }

        Rules withOnePowerCut() {
            return new Rules(faults, mostKills, 1, spared, guide);
        }

        Rules sparing(int broker) {
            return new Rules(faults, mostKills, mostPowerCuts, broker, guide);
        }

        Rules guidedBy(Prompt... prompts) {
            return new Rules(faults, mostKills, mostPowerCuts, spared, List.of(prompts));
        }

        boolean offers(Kind kind) {
            return kind == Kind.SEND || faults.contains(kind.fault());
        }
    }

    /** {@code before} is shown above the button, and {@code after} while its move has effects. Each fits one line of a phone. */
    record Prompt(String before, String label, String move, String after) {}

    /** {@code label} is on the button, and {@code effect} is shown after the same moves have failed. */
    record Change(Option option, String value, String label, String effect) {}

    boolean allows(Move move, Game game) {
        if (!rules.guide().isEmpty()) {
            var next = game.made().size();
            return game.isQuiet() && next < rules.guide().size() && rules.guide().get(next).move().equals(move.toString());
        }
        var made = game.made().stream().filter(each -> each.kind() == move.kind()).count();
        return rules.offers(move.kind()) && move.first() != rules.spared()
            && (move.kind() != Kind.KILL || made < rules.mostKills())
            && (move.kind() != Kind.POWER || made < rules.mostPowerCuts());
    }

    /** Returns true while the mere passing of time may still reach the goal. */
    boolean needsTime(Game game) {
        return isReached == Challenges.WRITES_STOP && game.wonAt() < 0 && game.scene().writes().isWaiting();
    }

    /** Returns how many words the picture needs; see {@link ClusterScene.Marks}. A guide adds them when they matter. */
    int words(ClusterScene scene) {
        return rules.guide().isEmpty() ? 3 : scene.nodes().stream().anyMatch(Node::isDown) ? 2
            : scene.node(1).log().isEmpty() ? 0 : 1;
    }

    public boolean canBeWon() {
        return change.isPresent();
    }

    /** Returns the request for the start of this challenge. */
    public String request() {
        return new Address(this, Address.USUAL_SEED, setup, List.of()).toString();
    }

    /** Returns the request that plays the solution. */
    public String solutionRequest() {
        return request() + solution;
    }
}
