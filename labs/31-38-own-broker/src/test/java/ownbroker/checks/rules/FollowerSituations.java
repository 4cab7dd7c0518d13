package ownbroker.checks.rules;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Gives a follower excerpts from a leader's journal. The test knows that whole journal, and so knows what is safe. */
final class FollowerSituations extends ReplicationSituations {
    private Terms leader;
    private Terms own;
    private Yours node;
    private int committed;
    /** The highest count that the leader has sent. */
    private int announced;

    private record Sent(int start, int end, int committed, Yours excerpt) {}

    FollowerSituations(Scenario test, String task) throws IOException {
        super(test, task);
    }

    void fits() throws IOException {
        generate(400, () -> {
            begin();
            for (int left = dice.size(1, 4); left > 0; left--) {
                perhapsChangeLeader();
                var start = dice.oneIn(2) ? dice.edgeOr(0, leader.size())
                    : Math.max(0, Math.min(leader.size(), dice.oneOf(common(), own.size()) + dice.between(-1, 1)));
                var fits = start <= common();
                expect("fits", fits, node.call("fits", send(start).excerpt()),
                    fits ? "The two journals are equal before this start, and a NO only sends the leader further back."
                        : "The leader's journal and the follower's aren't equal before this start.");
                own = expectLeadersEntriesKept();
                expectNothingApplied();
            }
        });
    }

    void makeRoomFor() throws IOException {
        generate(500, () -> {
            begin();
            for (int left = dice.size(1, 3); left > 0; left--) {
                perhapsChangeLeader();
                var sent = send(dice.edgeOr(0, common()));
                node.call("makeRoomFor", sent.excerpt());
                own = expectLeadersEntriesKept();
                if (common() < Math.min(sent.end(), own.size())) {
                    expect("the journal", own.upTo(common()), own,
                        "The entry at index " + common() + " isn't the leader's, and store would leave it there.");
                }
                expectNothingApplied();
            }
        });
    }

    void store() throws IOException {
        generate(400, () -> {
            begin();
            for (int left = dice.size(1, 8); left > 0; left--) {
                perhapsChangeLeader();
                storeOne();
            }
            if (announced <= own.size() && common() == own.size() && dice.laterOneIn(3)) {
                storeEmptyEntry();
            }
        });
    }

    /** It isn't committed, because lab 37 can't apply it yet. */
    private void storeEmptyEntry() {
        var term = leader.last() + 1;
        tell("A new leader sends an entry of term %d for index %d. Its request has no bytes, as in lab 38.", term, own.size());
        var entry = Yours.create("Entry", term, new byte[0]).object();
        node.call("store", Yours.create("Excerpt", own.size(), own.last(), committed, new ArrayList<>(List.of(entry))));
        expect("the journal", own.plus(term, 1), stored(), "The leader counts on all entries up to the excerpt's end.");
        if (file.forcedLength() < file.length()) {
            fail("This entry wouldn't survive a power loss.", "The leader counts an empty entry like any other.");
        }
    }

    private void storeOne() {
        var sent = send(dice.edgeOr(0, common()));
        if (common() < Math.min(sent.end(), own.size())) {
            own = own.upTo(common());
            truncate(own.size());
            tell("The entries in its way are removed before store is called, as in lab 38. That leaves %s.", own);
        }
        var forces = sandbox.callsOf(Sandbox.FORCE);
        var nowCommitted = committedAfter(node, leader, () -> node.call("store", sent.excerpt()));
        expectStored(sent);
        if (sent.start() == sent.end() && sandbox.callsOf(Sandbox.FORCE) > forces) {
            fail("It has waited for the disk.", "A heartbeat has nothing to store, and ten of them arrive each second.");
        }
        expectBetween("committed()", Math.max(committed, Math.min(sent.committed(), sent.end())),
            Math.max(committed, Math.min(announced, common())), nowCommitted,
            nowCommitted < committed ? "An entry that was applied can't be undone, and would be applied a second time."
                : "The follower can be sure that these entries are committed, so its state must have them.",
            "It has applied an entry without knowing that this very entry is committed.");
        committed = nowCommitted;
    }

    private void expectStored(Sent sent) {
        if (sent.end() > own.size()) {
            expectNoneRemoved();
            expect("the journal", leader.upTo(sent.end()), stored(), "The leader counts on all entries up to the excerpt's end.");
            own = leader.upTo(sent.end());
        } else {
            own = expectLeadersEntriesKept();
        }
        for (int index = sent.start(); index < sent.end(); index++) {
            if (!Arrays.equals(requestAt(leader, index), (byte[]) journal.get("read", index).call("request"))) {
                fail("The entry at index " + index + " has another entry's request.", "All nodes must apply the same requests.");
            }
        }
        expectBetween("the entries that survive a power loss", sent.end(), own.size(), entriesIn(own, file.forcedLength()),
            "The leader has counted copies that were only in the page cache.", "");
    }

    private void begin() {
        var pair = leaderAndFollower();
        leader = pair.one();
        own = pair.other();
        committed = dice.edgeOr(0, common());
        announced = 0;
        tell("A follower has entries of the terms %s, and has applied %d. Its leader has %s.", own, committed, leader);
        node = follower(own, committed);
    }

    /** The next leader has all that is committed, but may lack any later entry. */
    private void perhapsChangeLeader() {
        if (dice.laterOneIn(5)) {
            var kept = leader.upTo(dice.edgeOr(Math.max(committed, announced), leader.size()));
            leader = kept.plus(leader.last() + dice.oneOf(1, 2), runLength());
            tell("Another node takes over as the leader, with %s.", leader);
        }
    }

    private int common() {
        return leader.commonWith(own);
    }

    /** Messages can be late, so an excerpt may be from any earlier moment of the leader's term. */
    private Sent send(int start) {
        var end = dice.oneIn(4) ? start : dice.edgeOr(start, leader.size());
        var leadersCount = committedIn(leader, own);
        announced = Math.max(announced, leadersCount);
        tell("It gets an excerpt: start %d, termBefore %d, committed %d, entries %s.", start, leader.before(start), leadersCount,
            new Terms(leader.all().subList(start, end)));
        return new Sent(start, end, leadersCount, excerptOf(leader, start, end, leadersCount));
    }

    /** Returns the journal, which may have lost only entries that aren't the leader's, and has no new ones. */
    private Terms expectLeadersEntriesKept() {
        var now = stored();
        if (now.size() < common()) {
            expect("the journal", own.upTo(common()), now, "It has removed entries that its leader may have counted.");
        }
        expectNoneRemoved();
        if (now.commonWith(own) < now.size()) {
            fail("The journal is now " + now + ".", "This call had nothing to append.");
        }
        return now;
    }

    private void expectNoneRemoved() {
        var fewest = entriesIn(own, file.shortestLength());
        if (fewest < common()) {
            fail("For a moment, the journal was " + own.upTo(fewest) + ".", "After a crash then, a counted copy would be gone.");
        }
        file.resetShortest();
    }

    private void expectNothingApplied() {
        expect("committed()", committed, node.call("committed"), "Applying entries is the job of store.");
    }
}
