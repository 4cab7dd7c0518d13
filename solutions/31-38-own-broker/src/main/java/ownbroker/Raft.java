package ownbroker;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import ownbroker.Election.Role;
import ownbroker.Message.Kind;

/** A cluster of several nodes. This class decides which messages to send, and handles them. */
final class Raft implements Cluster {
    private static final long HEARTBEAT_MS = 100;
    private static final long ABSENT_AFTER_MS = 3_000;

    private final Node self;
    private final State state;
    private final List<Integer> nodeIds;
    private final Map<Integer, Node> knownNodes = new TreeMap<>();
    private final Map<Integer, Long> lastMessageAtMs = new HashMap<>();
    private final Map<Integer, Integer> journalSizes = new HashMap<>();
    private final Election election;
    private final Replication replication;
    /** How much was committed when this process first heard from a leader, or -1 until then. */
    private int committedAtStart = -1;

    private Raft(Settings settings, State state) throws IOException {
        this.self = settings.self();
        this.state = state;
        this.nodeIds = List.copyOf(settings.voters().keySet());
        var journal = new Journal(settings.logDir(), true);
        this.replication = new Replication(journal, state, nodeIds.size());
        this.election = new Election(settings);
        knownNodes.put(self.id(), self);
    }

    static Raft start(Settings settings, State state) throws IOException {
        var raft = new Raft(settings, state);
        var ownAddress = settings.voters().get(raft.self.id());
        Server.start(ownAddress, bytes -> raft.answer(Message.decode(bytes)).toBytes());
        settings.voters().forEach((id, address) -> {
            if (id != raft.self.id()) {
                new Thread(new Peer(id, address, raft)).start();
            }
        });
        state.everyTick(raft.election::tick);
        return raft;
    }

    /** Waits until it is time to send something to this node, and returns it. */
    Message nextFor(int peer) {
        synchronized (state) {
            var deadlineMs = State.nowMs() + HEARTBEAT_MS;
            while (State.nowMs() < deadlineMs && !hasNewsFor(peer)) {
                state.await(deadlineMs - State.nowMs());
            }
            election.noteAsking(peer);
            return switch (election.role()) {
                case FOLLOWER -> message(Kind.HELLO);
                case CANDIDATE -> message(Kind.VOTE);
                case LEADER -> new Message(Kind.APPEND, self, term(), replication.excerptFor(peer));
            };
        }
    }

    private boolean hasNewsFor(int peer) {
        return election.role() == Role.LEADER && !replication.isUpToDate(peer);
    }

    private Message message(Kind kind) {
        return new Message(kind, self, term(), replication.journalEnd());
    }

    private Message answer(Message message) {
        synchronized (state) {
            observe(message);
            var isAccepted = message.term() == term() && switch (message.kind()) {
                case VOTE -> onVote(message);
                case APPEND -> onAppend(message);
                case HELLO, YES, NO -> false;
            };
            return message(isAccepted ? Kind.YES : Kind.NO);
        }
    }

    private boolean onVote(Message message) {
        if (replication.isNewerThan(message.excerpt())) {
            return false;
        }
        return election.voteFor(message.sender().id());
    }

    private boolean onAppend(Message message) {
        if (committedAtStart == -1) {
            committedAtStart = message.excerpt().committed();
        }
        // Catching up can take seconds, so the election timer restarts after it.
        var isAccepted = replication.accept(message.excerpt());
        election.follow(message.sender().id());
        return isAccepted;
    }

    void onAnswer(Message sent, Message answer) {
        synchronized (state) {
            observe(answer);
            if (sent.term() != term()) {
                return;
            }
            var peer = answer.sender().id();
            if (sent.kind() == Kind.VOTE && answer.kind() == Kind.YES) {
                election.noteSupport(peer);
                if (election.hasWon()) {
                    election.lead();
                    replication.lead(term());
                }
            }
            if (sent.kind() == Kind.APPEND && election.role() == Role.LEADER) {
                election.noteSupport(peer);
                if (answer.kind() == Kind.YES) {
                    replication.onAccepted(peer, sent.excerpt());
                } else {
                    replication.onRefused(peer, sent.excerpt(), answer.excerpt().end());
                }
            }
        }
    }

    /** Notes what any message tells us, whatever its kind. */
    private void observe(Message message) {
        knownNodes.put(message.sender().id(), message.sender());
        lastMessageAtMs.put(message.sender().id(), State.nowMs());
        journalSizes.put(message.sender().id(), message.excerpt().end());
        election.observe(message.term());
    }

    @Override
    public ApiMessage commit(Request request) {
        var response = replication.propose(request.bytes());
        var proposedIn = term();
        while (!response.isDone()) {
            if (!isLeader() || term() != proposedIn) {
                // The outcome is unknown, because the next leader may still commit this entry.
                throw Errors.NOT_LEADER_OR_FOLLOWER.exception();
            }
            state.await(HEARTBEAT_MS);
        }
        return response.join().orElseThrow(Errors.UNKNOWN_SERVER_ERROR::exception);
    }

    @Override
    public List<Integer> nodeIds() {
        return nodeIds;
    }

    @Override
    public List<Node> nodes() {
        var present = knownNodes.values().stream().filter(this::isPresent).toList();
        // If most nodes seem absent, we may be the one that is cut off. Clients must try them all.
        return present.size() > nodeIds.size() / 2 ? present : List.copyOf(knownNodes.values());
    }

    private boolean isPresent(Node node) {
        return node.id() == self.id()
            || State.nowMs() - lastMessageAtMs.get(node.id()) < ABSENT_AFTER_MS;
    }

    @Override
    public int leaderId() {
        // Until this term's first commit, our state may lack what earlier leaders have committed.
        if (!replication.hasCommittedIn(term())) {
            return NOBODY;
        }
        if (replication.committed() < committedAtStart) {
            return NOBODY;
        }
        return election.leaderId();
    }

    @Override
    public int term() {
        return election.term();
    }

    @Override
    public int journalSize(int nodeId) {
        return nodeId == self.id() ? replication.size() : journalSizes.getOrDefault(nodeId, -1);
    }

    @Override
    public int committed() {
        return replication.committed();
    }

    @Override
    public boolean isLeader() {
        return leaderId() == self.id();
    }
}
