package ownbroker.checks.rules;

import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Asks a node what it can conclude from its journal after a change of leader. */
final class FailoverSituations extends ReplicationSituations {
    FailoverSituations(Scenario test, String task) throws IOException {
        super(test, task);
    }

    void isNewerThan() throws IOException {
        generate(600, () -> {
            var pair = anyPair();
            var voter = pair.one();
            var candidate = pair.other();
            var committed = committedIn(voter, candidate);
            var candidateCommitted = committedIn(candidate, voter);
            tell("The voter has entries of the terms %s, and has applied %d.", voter, committed);
            var node = follower(voter, committed);
            // The voter can have won an election without its last entry only if that entry wasn't committed yet.
            if (candidateCommitted < voter.size() && candidateCommitted <= voter.commonWith(candidate) && dice.laterOneIn(4)) {
                leadInVain(node, Math.max(voter.last(), candidate.last()) + 1);
            }
            tell("The candidate has %s, and has applied %d.", candidate, candidateCommitted);
            var size = candidate.size();
            if (size > 0 && dice.laterOneIn(10)) {
                size = dice.oneOf(100_000, 50_000_000);
                tell("More entries of its last term make that %d in all.", size);
            }
            var isNewer = voter.last() == candidate.last() ? voter.size() > size : voter.last() > candidate.last();
            var otherEnd = Yours.create("Excerpt", size, candidate.last(), candidateCommitted, List.of());
            expect("isNewerThan", isNewer, node.call("isNewerThan", otherEnd),
                isNewer ? "The voter has an entry that the candidate lacks, and it may be committed without the voter knowing."
                    : "The candidate can't lack a committed entry of the voter's. Such refusals can leave a cluster leaderless.");
            expectUntouched(node, voter, committed, "Comparing two journals changes neither.");
        });
    }

    /** Leaves the journal as it is, but the node's other fields have a term that none of its entries has. */
    private void leadInVain(Yours node, int term) {
        tell("It has led term %d, but the next leader has replaced that term's entry with an older one.", term);
        int size = (int) node.call("size");
        node.call("lead", term);
        truncate(size);
        node.read("waiting", Map.class).clear();
    }

    /** One node is asked again and again, while it applies entries, gets new ones, and sees new terms. */
    void hasCommittedIn() throws IOException {
        generate(400, () -> {
            var terms = anyJournal();
            var committed = dice.edgeOr(0, terms.size());
            var term = terms.last() + dice.oneOf(0, 0, 0, 1, 2);
            var node = follower(terms, committed);
            for (int left = dice.size(1, 8); left > 0; left--) {
                askIfReady(node, terms, committed, term);
                if (dice.oneIn(2) && committed < terms.size()) {
                    committed = dice.edgeOr(committed + 1, terms.size());
                    node.write("committed", committed);
                } else if (term == 0 || dice.oneIn(3)) {
                    term += dice.oneOf(1, 2);
                } else {
                    terms = append(node, terms, term);
                }
            }
        });
    }

    private void askIfReady(Yours node, Terms terms, int committed, int term) {
        tell("It's term %d. The node has entries of the terms %s, and has applied %d of them.", term, terms, committed);
        var isReady = node.call("hasCommittedIn", term);
        var mustBeReady = committed > 0 && terms.before(committed) == term;
        // If the next entry is the first of this term, the node has all earlier ones, so it may already say yes.
        var mayBeReady = committed > 0 && committed < terms.size() && terms.before(committed + 1) == term;
        if (mustBeReady || !mayBeReady) {
            expect("hasCommittedIn(" + term + ")", mustBeReady, isReady,
                mustBeReady ? "Nothing that an earlier leader committed can be missing, so it keeps clients waiting for nothing."
                    : "An earlier leader may have committed more than this node has applied.");
        }
        expect("committed()", committed, node.call("committed"), "Asking must not apply anything.");
        expect("size()", terms.size(), node.call("size"), "Asking must not change the journal.");
    }

    private Terms append(Yours node, Terms terms, int term) {
        if (term > terms.last() && dice.oneIn(2)) {
            tell("It wins term %d.", term);
            node.call("lead", term);
            return stored();
        }
        var longer = terms.plus(term, 1);
        journal.call("append", Yours.create("Entry", term, requestAt(longer, terms.size())));
        return longer;
    }
}
