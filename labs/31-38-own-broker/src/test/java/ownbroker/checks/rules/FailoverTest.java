package ownbroker.checks.rules;

import java.io.IOException;
import java.util.concurrent.Future;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("Lab 38: changing the leader")
@Tag("38")
class FailoverTest extends Scenario {
    @Test
    @Order(1)
    @DisplayName("a new leader appends an entry of its own term")
    void emptyEntry() throws IOException {
        Yours.need("Replication", "hasCommittedIn");
        var node = follower("1 1");
        tell("It wins term 5.");
        node.call("lead", 5);
        expect("the journal", "1 1 5", termsOf(node), "Without the empty entry, it can never commit the old ones.");
        expect("the bytes of its request", 0, ((byte[]) node.part("journal").get("read", 2).call("request")).length,
            "applyTo skips an entry only if it's empty.");
    }

    @Test
    @Order(2)
    @Tag("38-has-committed")
    @DisplayName("a node is ready when it has applied all that earlier leaders committed")
    void ready() throws IOException {
        expectReady("", 0, 0, false, "It has just started, and hasn't heard from any leader.");
        expectReady("1 1", 0, 3, false, "It has just started, and has applied nothing.");
        expectReady("1 1", 2, 3, false, "It has applied its whole journal, but an earlier leader may have committed more.");
        expectReady("1 1 2 3 3", 2, 3, false, "It has stored entries of term 3, but hasn't even applied the one of term 2.");
        expectReady("1 1 2 2 3", 3, 3, false, "The leader of term 2 may have committed both of its entries.");
        expectReady("1 1 2 3 3", 4, 3, true, "Nothing older is missing. A busy node always has entries left to apply.");
        expectReady("1 1 2 3 3 3", 5, 3, true, "It was ready before, and has only applied more since.");
        expectReady("1 1 2 3 3", 5, 3, true, "It has applied everything.");
        expectReady("1", 1, 1, true, "The first leader's empty entry is committed, and there was no earlier leader.");
        expectReady("1 1 2 3 3", 4, 4, false, "The leader of term 3 may have committed the last entry, too.");
    }

    @Test
    @Order(3)
    @Tag("38-is-newer")
    @DisplayName("a voter refuses a candidate that may lack a committed entry")
    void staleCandidate() throws IOException {
        compare("1 1 1", "1 1", true, "The voter's last entry may be committed.");
        compare("1 1 2", "1 1 1 1", true, "The entry of term 2 may be committed, and the longer journal lacks it.");
        compare("1 3", "1 2", true, "The entry of term 3 may be committed.");
        compare("1 2 4", "1 3", true, "The entry of term 4 may be committed, and with it the one of term 2.");
        compare("1", "", true, "The voter's entry may be committed.");
    }

    @Test
    @Order(4)
    @Tag("38-is-newer")
    @DisplayName("a voter accepts all other candidates")
    void goodCandidate() throws IOException {
        compare("1 2", "1 2", false, "If equal journals refused each other, a healthy cluster could elect nobody.");
        compare("", "", false, "A new cluster must be able to elect its first leader.");
        compare("1 1", "1 1 1", false, "The candidate has everything that the voter has.");
        compare("1 1 1 1", "1 1 2", false, "Term 2 was won without the voter's last two entries, so they were never committed.");
    }

    @Test
    @Order(5)
    @Tag("38-make-room")
    @DisplayName("a follower gives up the entries that its leader doesn't have")
    void removes() throws IOException {
        expectRoom("1 1 1", 2, 1, "2", "1 1", "The leader has a different entry at index 2.");
        expectRoom("1 1 1 1", 2, 1, "2", "1 1", "Its entry at index 3 continues a journal that the leader doesn't have.");
        expectRoom("1 1 1 1", 1, 1, "1 2 2", "1 1", "The journals agree at the excerpt's first entry, but not at its second.");
        expectRoom("1 3", 1, 1, "2 4", "1", "The leader's entry wins, even against one with a higher term.");
        expectRoom("1 1", 0, 0, "2", "", "Even the first entry may never have been committed.");
    }

    @Test
    @Order(6)
    @Tag("38-make-room")
    @DisplayName("a follower keeps every entry that its leader may have counted")
    void keeps() throws IOException {
        var why = "This message may be late. Since then, the leader may have counted all five entries, and acknowledged them.";
        expectRoom("1 1 2 2 2", 1, 1, "1 2", "1 1 2 2 2", why);
        expectRoom("1 1 2 2 2", 2, 1, "", "1 1 2 2 2", why);
        expectRoom("1 1", 1, 1, "1 2 2", "1 1", "If it removed index 1 and crashed, a counted copy would be gone.");
        expectRoom("1 1", 2, 1, "2", "1 1", "The follower merely lacks one entry.");
    }

    @Test
    @Order(7)
    @DisplayName("a follower replaces entries that its leader doesn't have")
    void truncates() throws IOException {
        Yours.need("Journal", "truncate");
        var follower = follower("1 1 1 1");
        send(follower, 1, 1, 0, "1");
        expect("the journal", "1 1 1 1", termsOf(follower), "An entry with the same term stays, and so do those after it.");
        send(follower, 1, 1, 0, "1 2");
        expect("the journal", "1 1 2", termsOf(follower), "The first entry with another term goes, and so do those after it.");
    }

    @Test
    @Order(8)
    @DisplayName("a client never gets the response to another leader's entry")
    void replacedEntry() throws IOException {
        Yours.need("Election", "noteAsking");
        var leader = leader("1", 3);
        tell("A client waits for index 1, and node 1 is replaced.");
        var response = (Future<?>) leader.call("propose", request());
        send(leader, 1, 1, 2, "2");
        expect("isDone()", false, response.isDone(), "Its request was removed, so accept must drop the waiting futures.");
    }

    @Test
    @Order(9)
    @DisplayName("an answer from before a pause doesn't keep a leader in office")
    void lateSupport() throws IOException {
        Yours.need("Election", "noteAsking");
        var election = candidate(3);
        support(election, 2);
        election.call("lead");
        tell("It leads, sends node 2 a heartbeat, and is paused.");
        election.call("noteAsking", 2);
        pass(LONG_MS);
        tell("It wakes up, and reads the answer.");
        election.call("noteSupport", 2);
        expect("leaderId()", -1, election.call("leaderId"), "That support is old, so node 1 would serve stale reads.");
    }

    @Test
    @Order(10)
    @Tag("38-has-committed")
    @DisplayName("a node is ready neither early nor late, in generated situations")
    void generatedReadiness() throws IOException {
        new FailoverSituations(this, "hasCommittedIn").hasCommittedIn();
    }

    @Test
    @Order(11)
    @Tag("38-is-newer")
    @DisplayName("a voter refuses exactly the right candidates, in generated situations")
    void generatedVotes() throws IOException {
        new FailoverSituations(this, "isNewerThan").isNewerThan();
    }

    @Test
    @Order(12)
    @Tag("38-make-room")
    @DisplayName("a follower removes exactly what is in the way, in generated situations")
    void generatedRoom() throws IOException {
        new FollowerSituations(this, "makeRoomFor").makeRoomFor();
    }

    private void expectReady(String terms, int committed, int term, boolean expected, String why) throws IOException {
        startOver();
        tell("It's term %d. A node has entries of the terms [%s], and has applied %d of them.", term, terms, committed);
        var node = replication(terms, 3);
        node.call("commitUpTo", committed);
        expect("hasCommittedIn(" + term + ")", expected, node.call("hasCommittedIn", term), why);
    }

    private void expectRoom(String terms, int start, int termBefore, String sent, String left, String why) throws IOException {
        startOver();
        var follower = follower(terms);
        follower.call("makeRoomFor", excerpt(start, termBefore, 0, sent));
        expect("the journal", "[" + left + "]", "[" + termsOf(follower) + "]", why);
    }

    private void compare(String ofVoter, String ofCandidate, boolean expected, String why) throws IOException {
        startOver();
        tell("The voter has entries of the terms [%s], and the candidate has [%s].", ofVoter, ofCandidate);
        var otherEnd = replication(ofCandidate, 3).call("journalEnd");
        expect("isNewerThan", expected, replication(ofVoter, 3).call("isNewerThan", otherEnd), why);
    }
}
