package ownbroker.checks.rules;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.Node;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("Lab 36: messages and elections")
@Tag("36")
class ElectionTest extends Scenario {
    @Test
    @Order(1)
    @DisplayName("a message is the same after toBytes and parse")
    void message() {
        Yours.need("Message", "toBytes");
        var fields = new ArrayList<Object>(List.of(new Node(2, "127.0.0.1", 9192)));
        if (Yours.has("Message", "kind")) {
            fields.add(0, Yours.type("Message$Kind").getEnumConstants()[1]);
            fields.add(7);
        }
        if (Yours.has("Message", "excerpt")) {
            fields.add(Yours.create("Excerpt", 5, 4, 3, List.of()));
        }
        var message = Yours.create("Message", fields.toArray());
        tell("A message is written and read again.");
        expect("parse", message.object(), message.call("parse", message.call("toBytes")), "Both need the same order of fields.");
        if (Yours.has("Message", "excerpt")) {
            var entries = List.of(Yours.create("Entry", 6, new byte[] {1, 2, 3}).object(),
                Yours.create("Entry", 8, new byte[0]).object());
            fields.set(3, Yours.create("Excerpt", 5, 4, 3, entries));
            message = Yours.create("Message", fields.toArray());
            expect("the entries", "[6: [1, 2, 3], 8: []]", entriesIn(message.get("parse", message.call("toBytes"))),
                "Each entry needs its term and its request.");
        }
    }

    @Test
    @Order(2)
    @DisplayName("a new node knows three ids, but only its own address")
    void newNode() throws IOException {
        var raft = raft(2);
        tell("Node 2 of 3 starts.");
        expect("nodeIds()", List.of(1, 2, 3), raft.call("nodeIds"), "The ids come from Settings.voters.");
        expect("the ids in nodes()", List.of(2), known(raft), "The constructor notes the node's own address.");
    }

    @Test
    @Order(3)
    @DisplayName("after one exchange, two nodes know each other")
    void exchange() throws IOException {
        var first = raft(1);
        var second = raft(2);
        var sent = first.call("nextFor", 2);
        first.call("onAnswer", sent, second.call("answer", sent));
        tell("Node 1 sends a message, and node 2 answers.");
        expect("the nodes that 2 knows", List.of(1, 2), known(second), "answer must observe the message.");
        expect("the nodes that 1 knows", List.of(1, 2), known(first), "onAnswer must observe the answer.");
    }

    @Test
    @Order(4)
    @DisplayName("only a higher term or a leader turns a candidate into a follower")
    void higherTerm() throws IOException {
        var election = voter(settings(1, 3));
        campaign(election);
        tell("It becomes a candidate in term 5, and sees another message of that term.");
        election.call("observe", 5);
        expect("role()", "CANDIDATE", election.call("role"), "observe ignores an equal term.");
        tell("It sees a message of term 7.");
        election.call("observe", 7);
        expect("role and term", "FOLLOWER 7", election.call("role") + " " + election.call("term"), "A higher term always wins.");
        expect("votedFor", -1, election.read("votedFor", Integer.class), "Each term has a new vote.");
        tell("It sees a late message of term 6.");
        election.call("observe", 6);
        expect("term()", 7, election.call("term"), "observe ignores a lower term.");
        if (Yours.has("Election", "follow")) {
            campaign(election);
            pass(LONG_MS);
            tell("It's a candidate in term 8 when a heartbeat of that term arrives from node 3.");
            election.call("follow", 3);
            expect("role and leader", "FOLLOWER 3", election.call("role") + " " + election.call("leaderId"), "Node 3 has won.");
            expectFullTimeout(election, "follow must restart the timer, or this node would unseat a healthy leader.");
        }
    }

    @Test
    @Order(5)
    @Tag("36-vote")
    @DisplayName("a node votes for one candidate per term")
    void oneVote() throws IOException {
        var election = voter(settings(1, 3));
        ask(election, 2, true, "Its vote was still free.");
        ask(election, 3, false, "Nodes 2 and 3 would both have a majority in term 4.");
        ask(election, 2, true, "The first answer may have been lost, and the vote still belongs to node 2.");
        expect("term()", 4, election.call("term"), "Voting doesn't begin a new term.");
        tell("It sees a message of term 5.");
        election.call("observe", 5);
        ask(election, 3, true, "Each term has a new vote.");
        tell("It becomes a candidate in term 6.");
        campaign(election);
        ask(election, 2, false, "A candidate has voted for itself.");
    }

    @Test
    @Order(6)
    @Tag("36-vote")
    @DisplayName("giving a vote restarts the timer, and refusing one doesn't")
    void timer() throws IOException {
        var election = voter(settings(1, 3));
        long earlierMs = election.read("deadlineMs", Long.class) - LONG_MS;
        election.write("deadlineMs", earlierMs);
        ask(election, 2, true, "Its vote was still free.");
        require(election.read("deadlineMs", Long.class) > earlierMs, "The timer was not restarted.",
            "Node 1 could begin the next election before node 2 has had time to win this one.");
        election.write("deadlineMs", earlierMs);
        ask(election, 3, false, "Nodes 2 and 3 would both have a majority in term 4.");
        require(election.read("deadlineMs", Long.class) == earlierMs, "The refusal restarted the timer.",
            "A candidate that cannot win asks ten times a second, and would keep node 1 from trying.");
    }

    @Test
    @Order(7)
    @Tag("36-vote")
    @DisplayName("a vote goes through setVote")
    void throughSetVote() throws IOException {
        var election = voter(settings(1, 3));
        var before = sandbox.callsOf("Election.setVote");
        ask(election, 2, true, "Its vote was still free.");
        require(sandbox.callsOf("Election.setVote") > before, "setVote was not called.",
            "From step 3 on, it saves the vote. Without it, node 1 could restart and vote again in term 4.");
    }

    @Test
    @Order(8)
    @Tag("36-recent-majority")
    @DisplayName("a candidate wins as soon as no rival can")
    void majority() throws IOException {
        Yours.need("Election", "SUPPORT_LASTS_MS");
        for (int voters = 3; voters <= 5; voters++) {
            startOver();
            var election = candidate(voters);
            for (int votes = 1; votes <= voters; votes++) {
                if (votes > 1) {
                    support(election, votes);
                }
                expect("hasWon()", 2 * votes > voters, election.call("hasWon"),
                    "With its own vote, it has %d of %d. ".formatted(votes, voters)
                        + (2 * votes > voters ? "No rival can get as many." : "A rival could get just as many."));
            }
        }
    }

    @Test
    @Order(9)
    @DisplayName("a vote counts only in its own term")
    void lateVote() throws IOException {
        Yours.need("Election", "hasWon");
        var first = raft(1);
        var second = raft(2);
        var election = first.part("election");
        campaign(election);
        var sent = first.call("nextFor", 2);
        campaign(election);
        first.call("onAnswer", sent, second.call("answer", sent));
        tell("Node 1 asks for a vote in term 1. When node 2's answer arrives, it is a candidate in term 2.");
        expect("role()", "CANDIDATE", election.call("role"), "onAnswer must ignore the answers of an earlier election.");
        sent = first.call("nextFor", 2);
        var answer = second.get("answer", sent);
        first.call("onAnswer", sent, answer);
        tell("It asks again in term 2, and node 2 answers %s.", answer.call("kind"));
        expect("role()", "LEADER", election.call("role"), "Node 2 should say YES, and two of three votes are enough.");
    }

    @Test
    @Order(10)
    @DisplayName("a vote survives a restart")
    void restart() throws IOException {
        Yours.need("Election", "save");
        var settings = settings(1, 3);
        ask(voter(settings), 2, true, "Its vote was still free.");
        tell("Node 1 restarts.");
        var election = Yours.create("Election", settings);
        expect("term()", 4, election.call("term"), "setVote saves the term, and the constructor reads it.");
        ask(election, 3, false, "It has voted twice. voteFor must go through setVote, and the constructor must read the vote.");
        ask(election, 2, true, "The constructor must read for whom it has voted.");
    }

    @Test
    @Order(11)
    @Tag("36-recent-majority")
    @DisplayName("a leader has a majority exactly as long as enough nodes answer")
    void supportExpires() throws IOException {
        Yours.need("Election", "SUPPORT_LASTS_MS");
        var election = candidate(5);
        List.of(2, 3, 4).forEach(node -> support(election, node));
        election.call("lead");
        tell("It leads.");
        pass(LONG_MS);
        List.of(2, 3).forEach(node -> support(election, node));
        pass(1_100);
        expect("hasMajority()", true, election.call("hasMajority"), "Nodes 1, 2 and 3 are still a majority, without node 4.");
        pass(LONG_MS);
        support(election, 2);
        expect("hasMajority()", false, election.call("hasMajority"), "Nodes 3, 4 and 5 are silent, and may have another leader.");
    }

    @Test
    @Order(12)
    @DisplayName("a leader without a majority steps down")
    void stepsDown() throws IOException {
        Yours.need("Election", "SUPPORT_LASTS_MS");
        var election = candidate(3);
        support(election, 2);
        election.call("lead");
        tell("It leads.");
        election.call("tick");
        expect("role and leader", "LEADER 1", election.call("role") + " " + election.call("leaderId"), "It has a majority.");
        pass(LONG_MS);
        election.call("tick");
        expect("role()", "FOLLOWER", election.call("role"), "tick must ask hasMajority, and then restart the timer.");
        expect("leaderId()", -1, election.call("leaderId"), "It must stop sending clients to itself.");
        pass(LONG_MS);
        election.call("tick");
        expect("role()", "CANDIDATE", election.call("role"), "tick must also call checkTimer.");
        election.call("lead");
        pass(LONG_MS);
        tell("It has won again, and now sees a message of term 9.");
        election.call("observe", 9);
        expect("leaderId()", -1, election.call("leaderId"), "It doesn't know yet who leads term 9.");
        expectFullTimeout(election, "A leader's timer ran out long ago, so observe must restart it.");
    }

    @Test
    @Order(13)
    @Tag("36-vote")
    @DisplayName("a node votes safely, and minds its timer, in generated situations")
    void generatedVotes() throws IOException {
        new ElectionSituations(this, "voteFor").voteFor();
    }

    @Test
    @Order(14)
    @Tag("36-recent-majority")
    @DisplayName("a node knows whether it has a majority, in generated situations")
    void generatedSupport() throws IOException {
        new ElectionSituations(this, "SUPPORT_LASTS_MS").hasMajority();
    }

    private Yours voter(Yours settings) {
        Yours.need("Election", "observe");
        var election = Yours.create("Election", settings);
        expectFullTimeout(election, "A node that has just started must give the leader time to reach it.");
        election.call("observe", 4);
        tell("Node 1 of 3 is a follower in term 4, and hasn't voted.");
        return election;
    }

    private void expectFullTimeout(Yours election, String why) {
        long leftMs = election.read("deadlineMs", Long.class) - sandbox.nowMs();
        require(leftMs >= election.read("TIMEOUT_MS", Long.class), "Its deadline is in " + leftMs + " ms.", why);
    }

    private void ask(Yours election, int candidate, boolean expected, String why) {
        tell("Node %d asks for its vote.", candidate);
        expect("voteFor(" + candidate + ")", expected, election.call("voteFor", candidate), why);
    }

    private static List<String> entriesIn(Yours message) {
        return ((List<?>) message.get("excerpt").call("entries")).stream().map(entry -> new Yours(entry, entry))
            .map(entry -> entry.call("term") + ": " + Arrays.toString((byte[]) entry.call("request"))).toList();
    }

    private static List<Integer> known(Yours raft) {
        return ((List<?>) raft.call("nodes")).stream().map(node -> ((Node) node).id()).toList();
    }
}
