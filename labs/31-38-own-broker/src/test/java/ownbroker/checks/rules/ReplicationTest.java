package ownbroker.checks.rules;

import java.io.IOException;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("Lab 37: copying and committing")
@Tag("37")
class ReplicationTest extends Scenario {
    @Test
    @Order(1)
    @DisplayName("a proposal is stored, and its client waits")
    void proposal() throws IOException {
        var leader = leader("1 5", 3);
        tell("A client proposes a request.");
        var forces = sandbox.callsOf(Sandbox.FORCE);
        var response = (Future<?>) leader.call("propose", request());
        expect("the journal", "1 5 5", termsOf(leader), "propose appends one entry of the leader's term.");
        require(sandbox.callsOf(Sandbox.FORCE) > forces, "It hasn't forced the entry.", "The leader counts as a copy, too.");
        require(leader.byNode("waiting").get(2) == response, "waiting has the indexes " + leader.byNode("waiting").keySet(),
            "The client waits for the entry at index 2.");
        expect("isDone()", false, response.isDone(), "No follower has the entry yet.");
        tell("Node 2 confirms two entries. Later, node 1 wins term 7.");
        leader.byNode("next").put(2, 2);
        leader.byNode("matching").put(2, 2);
        leader.call("lead", 7);
        expect("next and matching", "{} {}", leader.byNode("next") + " " + leader.byNode("matching"),
            "Another leader may have replaced node 2's entries in between.");
    }

    @Test
    @Order(2)
    @DisplayName("a new leader guesses that a follower has everything")
    void firstGuess() throws IOException {
        var leader = leader("4 4 5 7", 3);
        leader.write("committed", 1);
        tell("It has committed one entry, and knows nothing about node 2.");
        var excerpt = leader.get("excerptFor", 2);
        expect("the first excerpt", "from 4 to 4", rangeOf(excerpt), "It starts at the end of the journal, and has no entries.");
        expect("termBefore()", 7, excerpt.call("termBefore"), "That is the term of the entry before start.");
        expect("committed()", 1, excerpt.call("committed"), "Followers learn from this number what they may apply.");
        tell("After a refusal, next is 3.");
        leader.byNode("next").put(2, 3);
        expect("the excerpt", "from 3 to 3", rangeOf(leader.get("excerptFor", 2)), "Entries follow only after a YES.");
        expect("termBefore()", 5, leader.get("excerptFor", 2).call("termBefore"), "That is the term of the entry before start.");
        var end = leader.get("journalEnd");
        expect("journalEnd()", "4 7 1", end.call("start") + " " + end.call("termBefore") + " " + end.call("committed"),
            "These are the journal's size, its last term, and the number of committed entries.");
        tell("Node 2 is believed to have everything, but hasn't confirmed it.");
        leader.byNode("next").put(2, 4);
        expect("isUpToDate(2)", false, leader.call("isUpToDate", 2), "next is only a guess.");
        tell("Node 2 confirms all four entries. Clients propose three requests of 600,000 bytes.");
        leader.byNode("matching").put(2, 4);
        IntStream.range(0, 3).forEach(any -> leader.call("propose", (Object) new byte[600_000]));
        expect("the excerpt", "from 4 to 6", rangeOf(leader.get("excerptFor", 2)), "It ends once it has EXCERPT_BYTES.");
    }

    @Test
    @Order(3)
    @DisplayName("a follower accepts only what continues its journal")
    void accepts() throws IOException {
        var follower = follower("1 1");
        expect("accept", false, send(follower, 3, 2, 0, "2"), "That would leave a gap at index 2.");
        expect("accept", false, send(follower, 2, 2, 0, "2"), "Its entry before start has the term 1.");
        expect("accept", true, send(follower, 2, 1, 0, "2 2"), "This excerpt starts exactly where its journal ends.");
        expect("the journal", "1 1 2 2", termsOf(follower), "It appends all entries that it lacks.");
        expect("committed()", 0, follower.call("committed"), "The leader hasn't committed anything.");
        expect("accept", true, send(follower, 1, 1, 4, "1 2"), "A late message still fits.");
        expect("the journal", "1 1 2 2", termsOf(follower), "A late message neither adds nor removes entries.");
        expect("committed()", 3, follower.call("committed"), "It applies what is committed, but only up to the excerpt's end.");
    }

    @Test
    @Order(4)
    @Tag("37-on-refused")
    @DisplayName("a leader finds the end of a short journal quickly")
    void shortJournal() throws IOException {
        var why = "The follower's answer says where its journal ends, and it might lack a million entries.";
        search("1 1 2 2 2 2 2 2", "1 1", 2, why);
        search("1 1 1 1", "", 2, why);
    }

    @Test
    @Order(5)
    @Tag("37-on-refused")
    @DisplayName("a leader goes back to where two different journals agree")
    void differentJournal() throws IOException {
        var why = "Each refusal must lead to an earlier start, however long the follower's journal is.";
        search("1 1 1 3 3", "1 1 1 2 2 2", 4, why);
        search("1 1 1 3 3 3", "1 1 1 2", 4, why);
    }

    @Test
    @Order(6)
    @Tag("37-on-refused")
    @DisplayName("a follower that refuses no longer counts as a copy")
    void refusalForgets() throws IOException {
        var leader = leader("1 1 1", 3);
        leader.byNode("matching").put(2, 3);
        leader.byNode("next").put(2, 3);
        tell("Node 2 has confirmed all three. Now it refuses a heartbeat, and its journal has one entry.");
        leader.call("onRefused", 2, leader.call("excerptFor", 2), 1);
        require(leader.<Integer>byNode("matching").getOrDefault(2, 0) == 0, "matching is " + leader.byNode("matching"),
            "A refusal confirms nothing, so the leader no longer knows which entries node 2 has.");
    }

    @Test
    @Order(7)
    @Tag("37-on-accepted")
    @DisplayName("after a YES, the leader continues where that excerpt ended")
    void continues() throws IOException {
        var leader = leader("1 1 1", 3);
        for (int count = 0; count <= 3; count++) {
            confirm(leader, 2, count);
            expect("the next excerpt", "from " + count + " to 3", rangeOf(leader.get("excerptFor", 2)),
                "excerptFor starts at next, and sends entries only to a follower that is in matching.");
            expect("isUpToDate(2)", count == 3, leader.call("isUpToDate", 2), "matching says how many entries node 2 has.");
        }
    }

    @Test
    @Order(8)
    @Tag("37-on-accepted")
    @DisplayName("two of three nodes commit an entry, and its client gets the response")
    void commits() throws IOException {
        var leader = leader("1 1", 3);
        tell("A client proposes a third entry while an excerpt is on its way.");
        var response = (Future<?>) leader.call("propose", request());
        confirm(leader, 2, 2);
        expect("committed()", 2, leader.call("committed"), "Nodes 1 and 2 have two entries. Only the leader has the third.");
        confirm(leader, 3, 3);
        expect("committed()", 3, leader.call("committed"), "Nodes 1 and 3 have all three entries.");
        expect("isDone()", true, response.isDone(), "commitUpTo applies an entry, and completes the future of its index.");
    }

    @Test
    @Order(9)
    @Tag("37-on-accepted")
    @DisplayName("four or five nodes need three copies")
    void largerCluster() throws IOException {
        for (int voters = 4; voters <= 5; voters++) {
            startOver();
            var leader = leader("1 1 1", voters);
            confirm(leader, 4, 0);
            confirm(leader, 2, 3);
            confirm(leader, 2, 3);
            expect("committed()", 0, leader.call("committed"), "Only nodes 1 and 2 have any entries, which is no majority.");
            confirm(leader, 3, 2);
            expect("committed()", 2, leader.call("committed"), "Nodes 1, 2 and 3 all have the first two entries.");
        }
    }

    @Test
    @Order(10)
    @Tag("37-on-accepted")
    @DisplayName("an entry that a later leader could still replace isn't committed")
    void figure8() throws IOException {
        var leader = leader("1 2 4", 3);
        tell("Node 3 is away, with [1 3].");
        confirm(leader, 2, 2);
        expect("committed()", 0, leader.call("committed"),
            "The entry of term 2 is on a majority, but node 3 could still win node 2's vote and replace it.");
        confirm(leader, 2, 3);
        expect("committed()", 3, leader.call("committed"), "Node 2's journal now shows that it has followed this leader.");
    }

    @Test
    @Order(11)
    @Tag("37-on-refused")
    @DisplayName("a leader finds where the journals agree, in generated situations")
    void generatedRefusals() throws IOException {
        new RefusalSituations(this).onRefused();
    }

    @Test
    @Order(12)
    @Tag("37-on-accepted")
    @DisplayName("a leader commits what is safe, and no more, in generated situations")
    void generatedAcceptances() throws IOException {
        new AcceptanceSituations(this).onAccepted();
    }

    private void search(String ofLeader, String ofFollower, int maxRefusals, String why) throws IOException {
        Yours.need("Replication", "onRefused");
        startOver();
        var leader = leader(ofLeader, 3);
        var follower = follower(ofFollower).part("journal");
        var sent = leader.get("excerptFor", 2);
        for (int refusals = 1; isRefused(sent, follower); refusals++) {
            tell("It refuses an excerpt with start %s.", sent.call("start"));
            require(refusals <= maxRefusals, "That makes " + refusals + " refusals.", why);
            leader.call("onRefused", 2, sent, follower.call("size"));
            int next = leader.<Integer>byNode("next").getOrDefault(2, (int) leader.call("size"));
            require(next >= 0, "next is " + next, "No excerpt can start before index 0.");
            require(next < (int) sent.call("start"), "next is " + next, "Each refusal must lead to an earlier start.");
            require(next > 0 || ofFollower.isEmpty(), "next is 0", "The leader would send its whole journal again.");
            sent = leader.get("excerptFor", 2);
        }
    }

    /** Stands in for the follower's tasks, which may still be open. */
    private static boolean isRefused(Yours sent, Yours journal) {
        int start = (int) sent.call("start");
        return start > (int) journal.call("size") || !journal.call("termAt", start - 1).equals(sent.call("termBefore"));
    }

    private static String rangeOf(Yours excerpt) {
        return "from " + excerpt.call("start") + " to " + excerpt.call("end");
    }
}
