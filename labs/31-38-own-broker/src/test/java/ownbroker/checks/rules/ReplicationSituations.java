package ownbroker.checks.rules;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Generates journals that elections and crashes can leave behind, and builds a {@code Replication} that has one of them.
 * The answers of lab 37 stay in the finished broker, so their situations include what only lab 38 brings about.
 */
abstract class ReplicationSituations extends Situations {
    private static final int HEADER_BYTES = 12;
    private static final int CORRELATION_ID_AT = 4;

    final Yours journal;
    final MemoryFile file;
    /** From lab 38 on, each leader begins with an empty entry. */
    final boolean hasEmptyEntries;
    private final byte[] request = Scenario.request();
    private boolean hasLongRuns;

    /** Two journals of one cluster. They are equal up to some index, and have no term in common after it. */
    record Pair(Terms one, Terms other) {}

    ReplicationSituations(Scenario test, String task) throws IOException {
        super(test);
        Yours.need("Replication", task);
        var folder = test.newFolder();
        journal = test.closedLater(Yours.create("Journal", folder));
        file = MemoryFile.putInto(journal, folder);
        hasEmptyEntries = Yours.has("Replication", "hasCommittedIn");
    }

    Terms anyJournal() {
        hasLongRuns = dice.laterOneIn(8);
        var terms = Terms.NONE;
        // Java caches the boxes of small numbers, so only large ones show a comparison with ==.
        var term = dice.laterOneIn(4) ? 200 : 0;
        for (int runs = dice.size(0, 3); runs > 0; runs--) {
            term += dice.oneOf(1, 1, 2, 3);
            terms = terms.plus(term, runLength());
        }
        return terms;
    }

    int runLength() {
        return hasLongRuns && dice.oneIn(2) ? dice.oneOf(20, 70, 130, 260) : dice.size(1, 4);
    }

    Pair anyPair() {
        var one = anyJournal();
        var other = one;
        var term = one.last();
        for (int run = 0, runs = dice.size(0, 4); run < runs; run++) {
            term += run == 0 && term > 0 ? dice.oneOf(0, 0, 1, 2) : dice.oneOf(1, 1, 2);
            if (dice.oneIn(2)) {
                one = one.plus(term, runLength());
            } else {
                other = other.plus(term, runLength());
            }
        }
        return new Pair(one, other);
    }

    /** Returns a pair whose first journal is that of the current leader, and ends with its term. */
    Pair leaderAndFollower() {
        var pair = anyPair();
        var hasExtra = pair.one().commonWith(pair.other()) < pair.other().size();
        if (pair.one().size() > 0 && (!hasExtra || pair.one().last() > pair.other().last())) {
            return pair;
        }
        return new Pair(pair.one().plus(pair.other().last() + dice.oneOf(1, 1, 2), runLength()), pair.other());
    }

    /** Returns a count that the node with the first journal can know to be committed, given that the other journal exists. */
    int committedIn(Terms terms, Terms other) {
        var common = terms.commonWith(other);
        var count = dice.edgeOr(0, terms.size());
        return common == other.size() || terms.before(count) > other.last() ? count : Math.min(count, common);
    }

    /** Returns a node that doesn't lead now. It may have led one of the terms in its journal. */
    Yours follower(Terms terms, int committed) {
        var ledTerm = terms.size() > 0 && dice.laterOneIn(3) ? dice.oneOf(terms.all()) : -1;
        if (ledTerm != -1) {
            tell("This node was the leader of term %d.", ledTerm);
        }
        return node(terms, committed, dice.oneOf(3, 5), ledTerm);
    }

    /** All nodes use the same {@code Journal}, so only the last one works. */
    Yours node(Terms terms, int committed, int voters, int ledTerm) {
        journal.read("places", List.class).clear();
        file.setLength(0);
        var node = Yours.create("Replication", journal, Yours.create("State"), voters);
        for (int index = 0; index < terms.size(); index++) {
            var beginsLeading = terms.before(index + 1) == ledTerm && terms.before(index) != ledTerm;
            if (beginsLeading) {
                node.call("lead", ledTerm);
            }
            if (!beginsLeading || (int) journal.call("size") == index) {
                journal.call("append", entryAt(terms, index));
            }
        }
        node.write("committed", committed);
        journal.call("force");
        file.resetShortest();
        return node;
    }

    /** Does what {@code Journal.truncate} does, which lab 37 doesn't have yet. */
    void truncate(int index) {
        List<?> places = journal.read("places", List.class);
        places.subList(index, places.size()).clear();
        file.setLength((long) journal.call("end"));
    }

    Yours excerptOf(Terms terms, int start, int end, int committed) {
        var entries = new ArrayList<>(IntStream.range(start, end).mapToObj(index -> entryAt(terms, index).object()).toList());
        return Yours.create("Excerpt", start, terms.before(start), committed, entries);
    }

    Yours entryAt(Terms terms, int index) {
        return Yours.create("Entry", terms.before(index + 1), requestAt(terms, index));
    }

    /** Requests differ by their index only, because two leaders can get the same one from a client that retries. */
    byte[] requestAt(Terms terms, int index) {
        return isEmptyAt(terms, index) ? new byte[0] : ByteBuffer.wrap(request.clone()).putInt(CORRELATION_ID_AT, index).array();
    }

    private boolean isEmptyAt(Terms terms, int index) {
        return hasEmptyEntries && terms.before(index) != terms.before(index + 1);
    }

    /** Returns how many complete entries a file of this length has. */
    int entriesIn(Terms terms, int fileLength) {
        var end = 0;
        for (int index = 0; index < terms.size(); index++) {
            end += HEADER_BYTES + (isEmptyAt(terms, index) ? 0 : request.length);
            if (end > fileLength) {
                return index;
            }
        }
        return terms.size();
    }

    Terms stored() {
        var terms = new ArrayList<Integer>();
        for (int index = 0, size = (int) journal.call("size"); index < size; index++) {
            terms.add((int) journal.call("termAt", index));
        }
        return new Terms(terms);
    }

    /** Runs a call that may commit, and returns the node's new count. */
    int committedAfter(Yours node, Terms terms, Runnable call) {
        int before = (int) node.call("committed");
        var applied = sandbox.callsOf("State.apply");
        call.run();
        int after = (int) node.call("committed");
        if (before <= after && after <= terms.size()) {
            expect("the number of requests that it has applied", IntStream.range(before, after)
                .filter(index -> !isEmptyAt(terms, index)).count(), sandbox.callsOf("State.apply") - applied,
                "Each committed entry must reach the state exactly once. commitUpTo takes care of that.");
        }
        return after;
    }

    void expectUntouched(Yours node, Terms terms, int committed, String why) {
        expect("the journal", terms, stored(), why);
        expect("committed()", committed, node.call("committed"), why);
    }
}
