package ownbroker.checks.rules;

import java.io.IOException;
import java.util.TreeSet;

/** The rules of an election's three tasks. No call comes exactly at a deadline, so it may count either way. */
final class ElectionSituations extends ElectionPlay {
    /** A longer timer is safe, but it must not leave the cluster without a leader for long. */
    private static final int MAX_TIMEOUTS = 30;
    private static final int LOST_ELECTIONS = 25;

    ElectionSituations(Scenario test, String task) {
        super(test, task);
    }

    void checkTimer() throws IOException {
        generate(300, () -> {
            begin(Clusters.anySize(dice));
            if (dice.laterOneIn(40)) {
                stayCutOff();
                return;
            }
            for (int left = dice.size(1, 8); left > 0; left--) {
                while (dice.oneIn(2)) {
                    anyEvent();
                }
                tick();
            }
        });
    }

    private void stayCutOff() {
        tell("It can't reach any other node for a long time.");
        for (int count = 1; count <= LOST_ELECTIONS; count++) {
            sandbox.pass(deadlineMs() + 1 - sandbox.nowMs());
            tell("A tick comes just after deadline number %d.", count);
            expectElection();
        }
    }

    private void tick() {
        var untilMs = deadlineMs() + dice.oneOf(-900, -99, -1, 1, 1, 99, 5_000, 120_000);
        sandbox.pass(Math.max(0, untilMs - sandbox.nowMs()));
        var lateMs = sandbox.nowMs() - deadlineMs();
        if (is("LEADER")) {
            others.forEach(id -> support(id, 0));
        }
        tell("A tick comes %d ms %s its deadline.", Math.abs(lateMs), lateMs < 0 ? "before" : "after");
        if (is("LEADER") || lateMs < 0) {
            expectNoElection();
        } else {
            expectElection();
        }
    }

    private void expectNoElection() {
        var isLeader = is("LEADER");
        var deadlineMs = deadlineMs();
        var unchanged = staysAsItIs(isLeader ? "This leader is healthy. Nobody sends it heartbeats, so its timer always runs out."
            : "A heartbeat or a vote may still come in time.");
        election.call("checkTimer");
        unchanged.run();
        expectSupporters();
        if (!isLeader && deadlineMs() != deadlineMs) {
            fail("The tick has moved the deadline.", "Ticks come ten times a second, so the timer would mean nothing.");
        }
        election.write("deadlineMs", deadlineMs);
    }

    private void expectElection() {
        var term = vote().term();
        election.call("checkTimer");
        expect("role()", "CANDIDATE", role(), "Its timer has run out. If no node acts then, there will never be a leader.");
        expect("its vote", new Vote(term + 1, self), vote(), "A candidate needs the next term, and counts its own vote in it.");
        expectSaved();
        expect("leaderId", NOBODY, leaderId(), "Clients are sent to this node, but nobody leads the new term yet.");
        supportedAtMs.clear();
        expectSupporters();
        expectTimerRestarted("The next election would begin before this one has had its time.");
    }

    void voteFor() throws IOException {
        generate(300, () -> {
            begin(Clusters.anySize(dice));
            seeHigherTerm();
            for (int left = dice.size(2, 10); left > 0; left--) {
                if (dice.oneIn(6)) {
                    campaign();
                }
                if (dice.oneIn(2)) {
                    anyEvent();
                }
                var votedFor = vote().candidate();
                ask(others.contains(votedFor) && dice.oneIn(3) ? votedFor : dice.oneOf(others));
            }
        });
    }

    private void ask(int candidate) {
        // With less than one timeout left, any restart moves the deadline.
        sandbox.pass(Math.max(0, deadlineMs() + dice.oneOf(-(int) timeoutMs + 1, -300, -1, 50) - sandbox.nowMs()));
        var before = vote();
        var deadlineMs = deadlineMs();
        var leaderId = leaderId();
        var unchanged = staysAsItIs("Refusing a vote changes nothing.");
        tell("Node %d asks for its vote, %d ms %s its own deadline.", candidate, Math.abs(deadlineMs - sandbox.nowMs()),
            deadlineMs > sandbox.nowMs() ? "before" : "after");
        var isGranted = (boolean) election.call("voteFor", candidate);
        var mayGrant = before.candidate() == NOBODY || before.candidate() == candidate;
        // Once the term has a leader, nobody needs the vote any more.
        if (!mayGrant || leaderId == NOBODY) {
            expect("voteFor(" + candidate + ")", mayGrant, isGranted,
                !mayGrant ? "Its vote has gone to node " + before.candidate() + ", so this term could get two leaders."
                    : before.candidate() == NOBODY ? "Its vote was still free." : "Its first answer may have been lost.");
        }
        tell("It says %s.", isGranted ? "yes" : "no");
        if (isGranted) {
            expectGranted(before, candidate, leaderId, deadlineMs);
            return;
        }
        unchanged.run();
        expectSupporters();
        if (deadlineMs() != deadlineMs) {
            fail("The refusal has moved its deadline.", "A candidate that cannot win would decide when this node may try.");
        }
    }

    private void expectGranted(Vote before, int candidate, int leaderId, long deadlineMs) {
        expect("its vote", new Vote(before.term(), candidate), vote(), "It must remember whom it has supported in this term.");
        expectSaved();
        expect("role()", "FOLLOWER", role(), "Giving a vote makes a node neither a candidate nor a leader.");
        if (leaderId() != NOBODY) {
            expect("leaderId", leaderId, leaderId(), "The candidate hasn't won yet, so clients must not be sent to it.");
        }
        if (before.candidate() == NOBODY || deadlineMs() != deadlineMs) {
            expectTimerRestarted("It could begin the next election before the candidate has had time to win this one.");
        }
    }

    void hasMajority() throws IOException {
        generate(400, () -> {
            begin(Clusters.anySize(dice));
            campaign();
            for (int left = dice.size(2, 24); left > 0; left--) {
                if (is("LEADER") && dice.laterOneIn(6)) {
                    campaignAfterRival();
                } else if (dice.oneIn(3)) {
                    passSomeSupport();
                } else if (Yours.has("Election", "noteAsking") && dice.oneIn(5)) {
                    var node = dice.oneOf(others);
                    tell("It asks node %d, which doesn't answer.", node);
                    election.call("noteAsking", node);
                } else {
                    support(dice.oneOf(others), dice.laterOneIn(4) ? dice.oneOf(20, 1_500) : 0);
                }
                askForMajority();
            }
        });
    }

    /** This takes less time than support lasts, so an answer must not carry any into the new term. */
    private void campaignAfterRival() {
        seeHigherTerm();
        test.pass(deadlineMs() + 1 - sandbox.nowMs());
        campaign();
    }

    private void passSomeSupport() {
        var recent = supportedAtMs.values().stream().filter(atMs -> leftMs(atMs) > 1).sorted().toList();
        var ms = recent.isEmpty() || dice.oneIn(2) ? dice.oneOf(100, 700, 1_300)
            : leftMs(dice.oneOf(recent)) + dice.oneOf(-1, 1);
        tell("%d ms pass.", ms);
        sandbox.pass(ms);
    }

    private long leftMs(long atMs) {
        return atMs + election.read("SUPPORT_LASTS_MS", Long.class) - sandbox.nowMs();
    }

    private void askForMajority() {
        var voters = others.size() + 1;
        var least = 1 + supportedAtMs.values().stream().filter(atMs -> leftMs(atMs) > 0).count();
        // A candidate may count an old vote, because the voter can't take it back.
        var most = 1 + supportedAtMs.values().stream().filter(atMs -> leftMs(atMs) >= 0 || is("CANDIDATE")).count();
        var deadlineMs = deadlineMs();
        var unchanged = staysAsItIs("hasMajority only answers a question. Its callers act on the answer.");
        var hasMajority = (boolean) election.call("hasMajority");
        if (hasMajority ? 2 * most <= voters : 2 * least > voters) {
            expect("hasMajority()", !hasMajority, hasMajority, "It can count on " + least + " of " + voters + " nodes. "
                + (hasMajority ? "The others could think the same of themselves." : "The others are too few to have a leader."));
        }
        unchanged.run();
        expect("the change of its deadline", 0L, deadlineMs() - deadlineMs, "hasMajority only answers a question.");
        if (hasMajority && is("CANDIDATE")) {
            lead();
        } else if (!hasMajority && is("LEADER")) {
            tell("It steps down.");
            campaign();
        }
    }

    /** Ignores old support, which hasMajority may have removed. */
    private void expectSupporters() {
        if (!is("FOLLOWER")) {
            var expected = new TreeSet<>(supportedAtMs.keySet());
            var found = new TreeSet<>(election.byNode("supportedAtMs").keySet());
            supportedAtMs.forEach((id, atMs) -> {
                if (sandbox.nowMs() - atMs >= 2 * timeoutMs) {
                    expected.remove(id);
                    found.remove(id);
                }
            });
            expect("its supporters", expected, found, "A vote counts throughout its own term, and in no other.");
        }
    }

    private void expectTimerRestarted(String why) {
        expectBetween("the ms until its deadline", timeoutMs, MAX_TIMEOUTS * timeoutMs, deadlineMs() - sandbox.nowMs(), why,
            "If this election fails, the cluster has no leader for all that time.");
        chooseDeadline();
    }
}
