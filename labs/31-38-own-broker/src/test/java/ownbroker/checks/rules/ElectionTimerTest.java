package ownbroker.checks.rules;

import java.io.IOException;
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
    private static final long HOUR_MS = 3_600_000;

    private Yours election;

    @BeforeEach
    void start() throws IOException {
        Yours.need("Election", "checkTimer");
        election = Yours.create("Election", settings(1, 3));
        election.call("observe", 4);
        election.call("follow", 2);
        tell("Node 1 of 3 follows node 2 in term 4.");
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
        expect("leaderId()", -1, election.call("leaderId"), "Clients would still be sent to the silent node 2.");
    }

    @Test
    @Order(3)
    @DisplayName("an election gets time to finish")
    void getsTime() {
        var beganMs = nowMs();
        checkAfterDeadline();
        require(election.read("deadlineMs", Long.class) > beganMs, "The deadline is still in the past.",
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
        expectRole("CANDIDATE in term 6", "If all nodes are candidates and none tries again, there will never be a leader.");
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
        checkAfterDeadline();
        expectRole("LEADER in term 5", "Nobody sends a leader heartbeats, so its timer always runs out.");
    }

    @Test
    @Order(6)
    @DisplayName("a split vote isn't repeated forever")
    void randomTimeout() {
        tell("Two candidates split the vote, again and again.");
        var atLeastMs = Long.MIN_VALUE;                 // if all timeouts are equal, they lie between these two
        var atMostMs = Long.MAX_VALUE;
        for (int round = 0; round < 30 && atLeastMs <= atMostMs; round++) {
            var beforeMs = nowMs();
            election.write("deadlineMs", beforeMs - 1);
            election.call("checkTimer");
            atLeastMs = Math.max(atLeastMs, election.read("deadlineMs", Long.class) - nowMs());
            atMostMs = Math.min(atMostMs, election.read("deadlineMs", Long.class) - beforeMs);
        }
        require(atLeastMs > atMostMs, "Node 1 always waits equally long.", "Then both keep trying at the same moment.");
    }

    private void checkWithTimeLeft() {
        tell("A tick comes before its deadline.");
        election.write("deadlineMs", nowMs() + HOUR_MS);
        election.call("checkTimer");
    }

    private void checkAfterDeadline() {
        tell("A tick comes after its deadline.");
        election.write("deadlineMs", nowMs() - 1);
        election.call("checkTimer");
    }

    private void expectRole(String expected, String why) {
        expect("node 1", expected, election.call("role") + " in term " + election.call("term"), why);
    }

    private static long nowMs() {
        return (long) Yours.callStatic("State", "nowMs");
    }
}
