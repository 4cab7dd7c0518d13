package ownbroker.checks.rules;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("36")
@Tag("36-check-timer")
@DisplayName("Lab 36, step 2: Election.checkTimer")
class ElectionTimerTest extends Scenario {
    private Yours election;

    @BeforeEach
    void start() throws IOException {
        Yours.need("Election", "checkTimer");
        election = Yours.create("Election", settings(1, 5));
        election.call("observe", 4);
        election.call("follow", 2);
        tell("Node 1 of 5 follows node 2 in term 4.");
    }

    @Test
    @Order(1)
    @DisplayName("a node waits until its timer runs out")
    void waits() {
        checkWithTimeLeft();
        expectRole("FOLLOWER in term 4", "The next heartbeat may still come. An election would unseat a healthy leader.");
        tell("It sees a message of term 5, and knows no leader.");
        election.call("observe", 5);
        checkWithTimeLeft();
        expectRole("FOLLOWER in term 5", "Another node's election is under way, and needs time to finish.");
    }

    @Test
    @Order(2)
    @DisplayName("a follower that hears no leader begins an election")
    void begins() {
        checkAfterDeadline();
        expect("role()", "CANDIDATE", election.call("role"), "Only a candidate asks for votes.");
        expect("term()", 5, election.call("term"), "Term 4 has had its leader, and the others have used their votes in it.");
        expect("votedFor", 1, election.read("votedFor", Integer.class),
            "A candidate counts its own vote, so it mustn't be able to give that vote to another node, too.");
        expect("leaderId()", -1, election.call("leaderId"), election.call("leaderId").equals(2)
            ? "Clients would still be sent to the silent node 2." : "Clients would be sent to a node that hasn't won yet.");
    }

    @Test
    @Order(3)
    @DisplayName("an election gets time to finish")
    void getsTime() {
        checkAfterDeadline();
        require(election.read("deadlineMs", Long.class) > nowMs(), "The deadline is still in the past.",
            "The next tick would begin yet another election, before the votes for this one have arrived.");
        checkWithTimeLeft();
        expectRole("CANDIDATE in term 5", "The votes may still be on their way.");
    }

    @Test
    @Order(4)
    @DisplayName("an election without a winner is followed by another")
    void triesAgain() {
        checkAfterDeadline();
        tell("It collects a vote, but doesn't win.");
        election.<Long>byNode("supportedAtMs").put(3, nowMs());
        checkAfterDeadline();
        expectRole("CANDIDATE in term 6", election.read("deadlineMs", Long.class) < nowMs() && election.call("term").equals(5)
            ? "If all nodes are candidates and none tries again, there will never be a leader."
            : "The others have used their votes in term 5, so it can win only as a candidate in the next one.");
        expect("supportedAtMs", Map.of(), election.byNode("supportedAtMs"),
            "A vote is valid for only one term. setVote discards the old ones.");
    }

    @Test
    @Order(5)
    @DisplayName("a leader begins no election")
    void leaderStays() {
        checkAfterDeadline();
        tell("It wins, and leads.");
        election.call("become", Yours.constant("Election$Role", "LEADER"), 1);
        sandbox.pass(LONG_MS);
        List.of(2, 3).forEach(node -> support(election, node));
        checkAfterDeadline();
        expectRole("LEADER in term 5", "Nobody sends a leader heartbeats, so its timer always runs out.");
    }

    @Test
    @Order(6)
    @DisplayName("a split vote isn't repeated forever")
    void randomTimeout() {
        tell("Two candidates split the vote, again and again.");
        var timeouts = new HashSet<Long>();
        for (int round = 0; round < 30 && timeouts.size() < 2; round++) {
            checkAt(1);
            timeouts.add(election.read("deadlineMs", Long.class) - nowMs());
        }
        require(timeouts.size() > 1, "Node 1 always waits equally long.", "Then both keep trying at the same moment.");
    }

    @Test
    @Order(7)
    @DisplayName("an election begins exactly when one is needed, in generated situations")
    void generated() throws IOException {
        new ElectionSituations(this, "checkTimer").checkTimer();
    }

    private void checkWithTimeLeft() {
        tell("A tick comes before its deadline.");
        checkAt(-100);
    }

    private void checkAfterDeadline() {
        tell("A tick comes after its deadline.");
        checkAt(1);
    }

    private void checkAt(long msAfterDeadline) {
        sandbox.pass(Math.max(0, election.read("deadlineMs", Long.class) + msAfterDeadline - nowMs()));
        election.call("checkTimer");
    }

    private void expectRole(String expected, String why) {
        expect("node 1", expected, election.call("role") + " in term " + election.call("term"), why);
    }

    private long nowMs() {
        return sandbox.nowMs();
    }
}
