package brokerfromscratch.playground.replication;

import static brokerfromscratch.playground.game.Finding.reached;
import static brokerfromscratch.playground.replication.NodeIds.NONE;

import brokerfromscratch.playground.game.Finding;
import brokerfromscratch.playground.game.Words;
import brokerfromscratch.playground.replication.ClusterSetup.Option;
import java.util.List;

/** Explains why a record was lost: who had it, what became of these copies, and which rule allowed that. */
record LostRecord(String letter, Promise promise, GameHistory history) {
    Finding explain() {
        var fate = history.of(letter);
        var had = promise.sceneOf(fate).holders(letter);
        var holders = (had.size() == 1 ? "only " : "") + Words.brokers(had);
        var isForgottenByAll = had.equals(List.copyOf(fate.forgottenBy));
        var powerCuts = isForgottenByAll ? "It was only in memory when the power went." : fate.forgottenInWords();
        return reached("When `" + letter + "` was " + promise.verb() + ", " + holders + " had it.", powerCuts, nextLeader())
            .withRule(rule(had));
    }

    private String nextLeader() {
        var leader = history.now().leadership().leader();
        if (leader == NONE) {
            return "";
        }
        var holders = history.now().holders(letter);
        var although = holders.isEmpty() ? "" : ", although " + Words.brokers(holders) + " still had it";
        return "Broker " + leader + " then led without it" + although + ".";
    }

    private String rule(List<Integer> had) {
        var setup = history.now().setup();
        var elections = history.elections.stream().filter(each -> each.passesOverHolderOf(letter)).toList();
        if (elections.stream().anyMatch(Election::isUnclean)) {
            return "With `unclean.leader.election.enable`, a leader that lacks records is preferred to no leader at all.";
        }
        if (history.of(letter).forgottenBy.size() > 1) {
            return "Copies in memory are safe only if their machines do not fail together, so put them in different zones.";
        }
        if (promise == Promise.ACKNOWLEDGED && had.size() == 1 && !setup.waitsForAll()) {
            return "With `acks=1`, an acknowledgement means only that one broker has the record.";
        }
        var wasAloneInSync = promise.sceneOf(history.of(letter)).leadership().isr().size() == 1;
        if (wasAloneInSync && setup.waitsForAll() && setup.number(Option.MINIMUM) == 1) {
            return "`acks=all` waits only for the brokers that are in sync, and with `min.insync.replicas=1`, one is enough.";
        }
        if (setup.minimum() == 1 && elections.stream().anyMatch(Election::isComparison)) {
            return "With `min.insync.replicas=1`, the controller relies on the last broker that was in sync.";
        }
        return "";
    }
}
