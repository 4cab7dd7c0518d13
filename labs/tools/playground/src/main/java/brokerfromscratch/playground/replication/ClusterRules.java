package brokerfromscratch.playground.replication;

import static brokerfromscratch.playground.replication.NodeIds.NONE;

import brokerfromscratch.playground.game.Game;
import brokerfromscratch.playground.game.Guide;
import brokerfromscratch.playground.game.Guide.Prompt;
import java.util.List;

/**
 * The faults that are allowed. Sending, waiting and repairing always are.
 *
 * @param spared a broker that must be left alone, or {@link NodeIds#NONE}
 */
record ClusterRules(List<Action> faults, int mostKills, int mostPowerCuts, int spared, Guide guide) {
    static ClusterRules of(Action... faults) {
        return new ClusterRules(List.of(faults), Game.MOST_MOVES, Game.MOST_MOVES, NONE, Guide.NONE);
    }

    ClusterRules withOneKill() {
        return new ClusterRules(faults, 1, mostPowerCuts, spared, guide);
    }

    ClusterRules withOnePowerCut() {
        return new ClusterRules(faults, mostKills, 1, spared, guide);
    }

    ClusterRules sparing(int broker) {
        return new ClusterRules(faults, mostKills, mostPowerCuts, broker, guide);
    }

    ClusterRules guidedBy(Prompt... prompts) {
        return new ClusterRules(faults, mostKills, mostPowerCuts, spared, new Guide(List.of(prompts)));
    }

    boolean offers(Action action) {
        return action == Action.SEND || faults.contains(action.fault());
    }

    /** Returns why a move that is offered must not follow these, or an empty text. */
    String objection(Move move, List<Move> made) {
        var timesMade = made.stream().filter(each -> each.action() == move.action()).count();
        if (move.first() == spared) {
            return "This challenge leaves it alone.";
        }
        if (move.action() == Action.KILL && timesMade >= mostKills) {
            return "You have used your one kill.";
        }
        if (move.action() == Action.POWER && timesMade >= mostPowerCuts) {
            return "You have used your one power cut.";
        }
        return "";
    }
}
