package brokerfromscratch.book.scripts;

import static brokerfromscratch.recording.Choice.right;
import static brokerfromscratch.recording.Choice.wrong;

import brokerfromscratch.recording.Recorder;
import brokerfromscratch.recording.Recording;
import brokerfromscratch.recording.Recording.Run;
import brokerfromscratch.testkit.quorum.QuorumByHand;

/** Chapter 18: a majority has a record of an old epoch. These are the moves of {@code lab break 18}. */
final class OldEpoch {
    private static final String QUESTION = "Node 3 lacks the record `a`, and starts an election. Can it win?";

    private OldEpoch() {}

    static Recording lost() {
        return new Recording("Nodes 1 and 3 take turns as the leader", run(true), run(false));
    }

    private static Run run(boolean isNaive) {
        var nodes = new QuorumByHand(isNaive);
        var recorder = new Recorder(wanted -> nodes.scene());
        nodes.elect(1);
        recorder.step("Node 1 is elected. Each leader begins its epoch with a record `*` that changes nothing.",
            "1 leads epoch 1; 1 has *1");
        nodes.write("a");
        recorder.step("Node 1 writes the record `a`. Nobody has fetched yet.", "1 has *1 a1; 2 has nothing; 3 has nothing");
        nodes.elect(3);
        recorder.still("Only node 1 has `a`. Node 3 wins with the vote of node 2, and begins its own epoch with a `*`.",
            "1 has *1 a1; 2 has nothing; 3 leads epoch 2; 3 has *2; 2 to 3: vote");
        nodes.elect(1);
        recorder.still("Before anybody fetches from node 3, node 1 wins again. Node 2 is still empty, and votes for it.",
            "1 leads epoch 3; 1 has *1 a1 *3; 2 has nothing; 2 to 1: vote");
        nodes.fetch(2);
        recorder.step("Node 2 fetches the first record. Two of three nodes have it, "
            + (isNaive ? "so the leader commits it." : "but it is of an old epoch, so the leader waits."),
            "2 has *1; committed: " + (isNaive ? "*" : "nothing"));
        nodes.fetch(2);
        recorder.still("Node 2 fetches `a`. Two of three nodes have it, "
            + (isNaive ? "so the leader commits it, and tells its client." : "but the leader still commits nothing."),
            "2 has *1 a1; committed: " + (isNaive ? "* a" : "nothing"));
        recorder.ask(QUESTION,
            right("Yes, it wins", "A voter compares the last epochs first: node 3 has 2, and node 2 only 1."),
            wrong("No, it gets no vote", "Node 1 refuses. But the log of node 2 ends with epoch 1, and that of node 3 with 2."));
        nodes.elect(3);
        recorder.still("Node 2 votes for node 3, which now leads without `a`. "
            + (isNaive ? "A committed record is lost." : "But `a` was never committed, so no client relies on it."),
            "2 to 3: vote; 3 leads epoch 4; 3 has *2 *4; " + (isNaive ? "lost: * a" : "committed: nothing"));
        return recorder.run(isNaive ? "Naive rule" : "Raft's rule");
    }

    static Recording safe() {
        var nodes = new QuorumByHand(false);
        var recorder = new Recorder(wanted -> nodes.scene());
        nodes.elect(1);
        nodes.write("a");
        nodes.elect(3);
        nodes.elect(1);
        nodes.fetch(2);
        nodes.fetch(2);
        recorder.step("Back before the last election: two nodes have `a`, but only the leader has a record of epoch 3.",
            "1 leads epoch 3; 1 has *1 a1 *3; 2 has *1 a1; 3 has *2; committed: nothing");
        nodes.fetch(2);
        recorder.still("Node 2 fetches once more. Now a majority has a record of epoch 3, and the leader commits all three.",
            "2 has *1 a1 *3; 1 has high watermark 3; committed: * a *");
        recorder.ask(QUESTION,
            wrong("Yes, it wins", "It could before this fetch. Now the log of node 2 ends with epoch 3, too."),
            right("No, it gets no vote", "Every majority now includes a node with a record of epoch 3."));
        nodes.elect(3);
        recorder.still("Node 3 gets no vote, because both other logs end with a later epoch. No leader can be without `a`.",
            "1 to 3: no vote; 2 to 3: no vote; 1 leads epoch 3; lost: nothing");
        return new Recording("One more fetch makes the record safe", recorder.run(""));
    }
}
