package ownbroker;

import static ownbroker.Requests.HOUR_MS;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Node;
import org.junit.platform.commons.support.ReflectionSupport;
import ownbroker.Message.Kind;

/** Node 1 of a cluster, without sockets or threads. The test plays the other nodes and decides when a timeout ends. */
final class RaftNode {
    final State state = new State();
    final Raft raft;
    final Election election;

    /** Starts a follower with this journal, in the term of its last entry. */
    RaftNode(int voters, String terms) throws IOException {
        raft = ReflectionSupport.newInstance(Raft.class, Journals.settings(Journals.folderWith(terms), voters), state);
        election = PrivateFields.read(raft, "election");
        election.observe(endOf(terms).termBefore());
    }

    /** Returns the leader of three nodes in term 1. Its empty entry is committed. */
    static RaftNode leader() throws IOException {
        var node = new RaftNode(3, "");
        node.win();
        node.replicateTo(2);
        return node;
    }

    /** Returns a message from a node with this journal. */
    static Message message(Kind kind, int sender, int term, String terms) {
        return new Message(kind, new Node(sender, "127.0.0.1", 0), term, endOf(terms));
    }

    private static Excerpt endOf(String terms) {
        var lastTerm = terms.isEmpty() ? 0 : terms.charAt(terms.length() - 1) - '0';
        return new Excerpt(terms.length(), lastTerm, 0, List.of());
    }

    /** Returns this node's answer. */
    Message receive(Message message) {
        var answer = ReflectionSupport.findMethod(Raft.class, "answer", Message.class).orElseThrow();
        return (Message) ReflectionSupport.invokeMethod(answer, raft, message);
    }

    /** Returns this node's answer to an APPEND from node 2. */
    Message receiveAppend(int term, Excerpt excerpt) {
        return receive(new Message(Kind.APPEND, new Node(2, "127.0.0.1", 0), term, excerpt));
    }

    /** Delivers an answer. If it counts as support, that lasts until {@link #expireSupport}. */
    void receiveAnswer(Message sent, Message answer) {
        times(election, "askedAtMs").put(answer.sender().id(), State.nowMs() + HOUR_MS);
        raft.onAnswer(sent, answer);
    }

    void receiveAnswer(Message sent, int peer, Kind kind) {
        receiveAnswer(sent, message(kind, peer, sent.term(), ""));
    }

    /** Ends the election timeout, and returns a request for votes in the new term. */
    Message campaign() {
        PrivateFields.write(election, "deadlineMs", State.nowMs() - 1);
        election.tick();
        return message(Kind.VOTE, 1, raft.term(), "");
    }

    /** Wins the next term among three nodes. */
    void win() {
        receiveAnswer(campaign(), 2, Kind.YES);
    }

    /** Lets a follower accept the leader's next message. */
    void replicateTo(int peer) {
        receiveAnswer(raft.nextFor(peer), peer, Kind.YES);
    }

    void expireSupport() {
        synchronized (state) {
            times(election, "supportedAtMs").replaceAll((peer, atMs) -> State.nowMs() - HOUR_MS);
        }
    }

    /** Makes the last messages of these nodes old, and those of the others recent. */
    void silence(List<Integer> peers) {
        times(raft, "lastMessageAtMs").replaceAll((peer, atMs) -> peers.contains(peer) ? atMs - 2 * HOUR_MS : atMs + HOUR_MS);
    }

    private static Map<Integer, Long> times(Object owner, String field) {
        return PrivateFields.read(owner, field);
    }
}
