package brokerfromscratch.playground.replication;

import static brokerfromscratch.playground.game.Finding.missed;

import brokerfromscratch.playground.game.Finding;
import brokerfromscratch.playground.game.Words;
import brokerfromscratch.playground.replication.ClusterSetup.Option;
import java.util.Comparator;
import java.util.List;

/** Explains why a record does not count as lost: who has it, and which danger it has survived. */
record KeptRecord(String letter, GameHistory history) {
    /** The record with the fewest copies comes first; among equals, one that has been in danger. */
    static final Comparator<KeptRecord> CLOSEST_TO_LOSS = Comparator.comparingInt((KeptRecord each) -> each.holders().size())
        .thenComparing(each -> each.survivedDanger().isEmpty());

    Finding explain() {
        var now = history.now();
        if (!now.hasLeader()) {
            return Obstacles.toLeading(now).beginningWith(whereItIs());
        }
        var leader = now.leadership().leader();
        var lacking = now.brokers(node -> now.hasReplica(node.id()) && !node.has(letter));
        if (lacking.contains(leader)) {
            return missed(whereItIs(), "The leader lacks it, but has not told a consumer so yet.");
        }
        if (!survivedDanger().isEmpty()) {
            return missed(whereItIs(), survivedDanger());
        }
        if (!lacking.isEmpty()) {
            return missed(whereItIs(), Words.brokers(lacking, "lacks", "lack") + " it, but broker " + leader + " leads.");
        }
        return missed(whereItIs()).withRule(whyNeverInDanger());
    }

    private List<Integer> holders() {
        return history.now().holders(letter);
    }

    private String whereItIs() {
        if (holders().isEmpty()) {
            return "No broker has `" + letter + "` any more, but only a leader can show that it is lost.";
        }
        return Words.brokers(holders(), "still has", "still have") + " `" + letter + "`.";
    }

    /** Returns the danger in words, or an empty text. */
    private String survivedDanger() {
        var fate = history.of(letter);
        var setup = history.now().setup();
        if (!fate.forgottenBy.isEmpty()) {
            return Words.text(fate.forgottenInWords(), "Another copy survived.");
        }
        if (!fate.forcedBy.isEmpty()) {
            var reason = setup.isOn(Option.FLUSH) ? ", as `flush.messages=1` demands"
                : "; a start after a crash does that, for example";
            return Words.brokers(fate.forcedBy) + " had forced it to disk before the power cut" + reason + ".";
        }
        if (fate.timesTaken > 1) {
            return "The producer got no acknowledgement at first, so it sent the record again.";
        }
        if (!fate.copiedLateBy.isEmpty()) {
            var advice = setup.waitsForAll() ? "" : ", so stop the copies first";
            return "It was already on its way to " + Words.brokers(fate.copiedLateBy) + " when the leader died" + advice + ".";
        }
        var refetchedBy = holders().stream().filter(id -> history.hasLostCopy(letter, id)).toList();
        return refetchedBy.isEmpty() ? "" : Words.brokers(refetchedBy) + " fetched it again after the copy was lost.";
    }

    private String whyNeverInDanger() {
        if (!history.now().setup().waitsForAll() && holders().size() > 1) {
            return "Followers copy within milliseconds, unless you stop them.";
        }
        return history.hasMade(Action.KILL) ? "A kill removes nothing from a broker's files." : "";
    }
}
