package ownbroker.checks.rules;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Takes one {@code Election} through what its cluster can do to it. It uses only given methods, so no task needs another. */
abstract class ElectionPlay extends Situations {
    static final int NOBODY = -1;

    /** When each node's support began, in this term. */
    final Map<Integer, Long> supportedAtMs = new HashMap<>();
    Yours election;
    int self;
    List<Integer> others;
    long timeoutMs;
    private final Map<List<Integer>, Yours> settingsByIds = new HashMap<>();
    private Yours settings;
    private Vote saved;

    record Vote(int term, int candidate) {
        @Override
        public String toString() {
            return (candidate == NOBODY ? "none" : "node " + candidate) + " in term " + term;
        }
    }

    ElectionPlay(Scenario test, String task) {
        super(test);
        Yours.need("Election", task);
        sandbox.after("Election.setVote", () -> saved = vote());
    }

    void begin(int voters) throws IOException {
        var ids = Clusters.anyIds(dice, voters);
        self = dice.oneOf(ids.get(0), ids.get(voters - 1));
        others = ids.stream().filter(id -> id != self).toList();
        var key = List.of(self, ids.get(0), voters);
        if (!settingsByIds.containsKey(key)) {
            settingsByIds.put(key, test.settings(self, ids));
        }
        settings = settingsByIds.get(key);
        sandbox.voteFiles().clear();
        saved = new Vote(0, NOBODY);
        tell("Node %d of %d starts in term 0.", self, voters);
        start();
    }

    private void start() {
        election = Yours.create("Election", settings);
        timeoutMs = election.read("TIMEOUT_MS", Long.class);
        if (!Yours.has("Election", "save")) {
            election.call("setVote", saved.term(), saved.candidate());
        }
        supportedAtMs.clear();
        chooseDeadline();
    }

    /** Replaces the timer's random choice with one that is the same in every run. */
    void chooseDeadline() {
        election.write("deadlineMs", sandbox.nowMs() + timeoutMs + dice.edgeOr(0, (int) timeoutMs - 1));
    }

    /** Lets one thing happen that is possible in the node's role. */
    void anyEvent() {
        if (is("CANDIDATE") && !dice.oneIn(3)) {
            collectVote();
        } else if (dice.laterOneIn(6)) {
            tell("It restarts.");
            start();
        } else if (is("LEADER") && dice.oneIn(2)) {
            tell("It loses its majority, and steps down.");
            become("FOLLOWER", NOBODY);
            chooseDeadline();
        } else if (vote().term() > 0 && vote().candidate() == NOBODY && dice.oneIn(2)) {
            var candidate = dice.oneOf(others);
            tell("It votes for node %d.", candidate);
            election.call("setVote", vote().term(), candidate);
            chooseDeadline();
        } else if (!is("LEADER") && vote().term() > 0 && leaderId() == NOBODY && dice.oneIn(3)) {
            var leader = dice.oneOf(others);
            tell("It follows node %d.", leader);
            election.call("follow", leader);
            chooseDeadline();
        } else {
            seeHigherTerm();
        }
    }

    void seeHigherTerm() {
        var wasLeader = is("LEADER");
        var term = vote().term() + (dice.laterOneIn(8) ? 200 : dice.oneOf(1, 1, 3));
        tell("It sees a message of term %d.", term);
        election.call("observe", term);
        supportedAtMs.clear();
        if (wasLeader) {
            chooseDeadline();
        }
    }

    void campaign() {
        election.call("setVote", vote().term() + 1, self);
        become("CANDIDATE", NOBODY);
        supportedAtMs.clear();
        chooseDeadline();
        tell("It becomes a candidate in term %d.", vote().term());
    }

    private void collectVote() {
        var missing = (others.size() + 1) / 2 - supportedAtMs.size();
        var voters = dice.shuffled(others).stream().filter(id -> !supportedAtMs.containsKey(id));
        voters.limit(dice.oneIn(2) ? 1 : missing).toList().forEach(id -> support(id, 0));
        if (2 * (1 + supportedAtMs.size()) > others.size() + 1) {
            lead();
        }
    }

    void lead() {
        tell("It leads.");
        election.call("lead");
    }

    /** From lab 38 on, support counts from the question, which is this much earlier than the answer. */
    void support(int node, long delayMs) {
        if (Yours.has("Election", "noteAsking")) {
            election.call("noteAsking", node);
            sandbox.pass(delayMs);
            supportedAtMs.put(node, sandbox.nowMs() - delayMs);
            tell(delayMs == 0 ? "Node %d supports it." : "Node %d supports it, but its answer takes %d ms.", node, delayMs);
        } else {
            supportedAtMs.put(node, sandbox.nowMs());
            tell("Node %d supports it.", node);
        }
        election.call("noteSupport", node);
    }

    void become(String role, int leader) {
        election.call("become", Yours.constant("Election$Role", role), leader);
    }

    boolean is(String role) {
        return role().equals(role);
    }

    String role() {
        return election.call("role").toString();
    }

    int leaderId() {
        return election.read("leaderId", Integer.class);
    }

    long deadlineMs() {
        return election.read("deadlineMs", Long.class);
    }

    Vote vote() {
        return new Vote(election.read("term", Integer.class), election.read("votedFor", Integer.class));
    }

    void expectSaved() {
        expect("the vote that went through setVote", vote(), saved,
            "From step 3 on, setVote saves the vote. Without it, the node could restart and vote again in this term.");
    }

    /** Returns a test that the vote, the role and the leader are still what they are now. */
    Runnable staysAsItIs(String why) {
        var vote = vote();
        var role = role();
        var leaderId = leaderId();
        return () -> {
            expect("role()", role, role(), why);
            expect("its vote", vote, vote(), why);
            expect("leaderId", leaderId, leaderId(), why);
            expectSaved();
        };
    }
}
