package minibroker.quorum;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import minibroker.election.QuorumState;
import minibroker.election.Vote;
import minibroker.runtime.Environment;
import minibroker.runtime.EventLoop;
import minibroker.runtime.StateChange;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One node of the quorum: connects {@link QuorumState} with the disk, the clock and the other nodes, and gives the log to the
 * leader's or the follower's part.
 *
 * <pre>
 *   an event ──▶ QuorumState, QuorumLog ──▶ settle: save the vote ──▶ ask for votes │ lead │ fetch ──▶ commit
 * </pre>
 *
 * <p>Every event ends with {@link #settle}, which does whatever the new state requires, the durable part first. So no event
 * needs to know what else might have to happen. Loop thread only. Kafka: {@code KafkaRaftClient}.
 */
final class RaftNode {
    private static final Logger LOG = LoggerFactory.getLogger(RaftNode.class);
    private static final long SAVE_AGAIN_MS = 1_000;
    private static final int TURN_OF_OTHERS_MS = 50;

    private final Environment env;
    private final EventLoop loop;
    private final List<Integer> voters;
    private final QuorumState state;
    private final VotingRights rights;
    private final QuorumStateFile file;
    private final QuorumLog log;
    private final QuorumRequests requests;
    private final Follower follower;
    private final Runnable onProgress;
    private final QuorumConfig config;
    private final int nodeId;
    private final DuplicateLeader duplicate;
    private Leader leader;                              // null unless this node leads
    private int askedBallot;
    private boolean hasAsked;
    private EventLoop.Timer timer;
    private boolean settling;
    private boolean isSaved;                            // the vote and the epoch are on disk
    private long turnOfOthersEndsMs;

    /** @param onProgress is called after each event, because the leader, the epoch or the high watermark may have changed */
    RaftNode(QuorumConfig config, QuorumRequests requests, QuorumStateFile file, QuorumLog log,
            CommittedMetadata committed, Environment env, EventLoop loop, Runnable onProgress) throws IOException {
        this.env = env;
        this.loop = loop;
        this.nodeId = config.nodeId();
        this.voters = List.copyOf(config.voters().keySet());
        this.config = config;
        this.duplicate = new DuplicateLeader(config.timeouts());
        this.file = file;
        this.log = log;
        this.onProgress = onProgress;
        this.requests = requests;
        var saved = file.read();
        this.state = new QuorumState(nodeId, voters, config.timeouts(), env.random(), saved.epoch(), saved.votedId(), nowMs());
        this.rights = new VotingRights(config, file.readIsLost());
        this.turnOfOthersEndsMs = nowMs();
        this.follower = new Follower(this, log, committed, loop, config.timeouts().fetchMs());
    }

    int nodeId() {
        return nodeId;
    }

    long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(env.clock().nanos());
    }

    /** Returns the time of day, for timestamps. */
    long wallMs() {
        return env.clock().wallMs();
    }

    QuorumState state() {
        return state;
    }

    VotingRights rights() {
        return rights;
    }

    Memory memory() {
        return rights.memory(state.epoch(), log.end());
    }

    QuorumRequests requests() {
        return requests;
    }

    /** Returns the leader's part, or null if this node does not lead. */
    Leader leader() {
        return leader;
    }

    /** Returns the highest high watermark that a leader has reported, or {@link LeaderState#UNKNOWN}. */
    long knownHighWatermark() {
        return leader != null ? leader.state().highWatermark() : follower.leaderHighWatermark();
    }

    /** Returns true if the other nodes go on without this one, because its disk rejects their records or their new epoch. */
    boolean isLeftBehind() {
        return leader == null && follower.isLeftBehind();
    }

    // ---- events ----

    /** Brings everything in line with the current state. Must be called after each event. */
    void settle() {
        if (!settling) {                                // otherwise, the call that is running notices every change
            StateChange.run("a step of the quorum", this::settleNow);
        }
    }

    private void settleNow() {
        settling = true;
        try {
            stopLeading();
            rights.copied(log.highWatermark(), knownHighWatermark());
            isSaved = saveVote();
            if (!isSaved) {
                if (state.leaderId() != QuorumState.NOBODY) {
                    follower.setLeftBehind(true);
                }
                return;
            }
            startLeading();
            askVoters();
            if (leader != null) {
                leader.advance();
            } else if (rights.mayFetch()) {
                follower.fetch();
            }
        } finally {
            settling = false;
        }
        scheduleTick();
        onProgress.run();
    }

    /** With a full disk, a node takes no part in the quorum until its vote is saved. */
    private boolean saveVote() {
        try {
            file.saveIsLost(rights.isLost());
            file.save(state);
            return true;
        } catch (IOException e) {
            LOG.warn("cannot save the vote, trying again: {}", e.getMessage());
            cancelTimer();
            timer = loop.schedule(SAVE_AGAIN_MS, this::settle);
            return false;
        }
    }

    private void stopLeading() {
        if (leader != null && (!state.isLeader() || leader.epoch() != state.epoch())) {
            leader.stop();
            leader = null;
        }
    }

    private void startLeading() {
        if (leader == null && state.isLeader()) {
            leader = new Leader(this, config, log, loop);
            follower.setLeftBehind(false);              // only a node with all committed records is elected
        }
    }

    /** A node with a lost memory needs the responses even if it knows the leader, so it does not wait for its first ballot. */
    private void askVoters() {
        var ballot = state.ballot();
        var isDue = ballot != askedBallot && state.isAsking() || rights.isLost() && !hasAsked;
        askedBallot = ballot;
        if (isDue) {
            hasAsked = true;
            var request = voteRequest();
            voters.stream().filter(voter -> voter != nodeId).forEach(voter ->
                    requests.vote(voter, request, (response, memory) -> answered(voter, ballot, response, memory)));
        }
    }

    /** A node that only needs the responses asks in epoch 0. Otherwise a blank node would take it for a founder. */
    private Vote.Request voteRequest() {
        var onlyNeedsResponses = rights.isLost() && !(state.isAsking() && rights.mayElect(log.end()));
        return onlyNeedsResponses ? new Vote.Request(nodeId, 0, log.end(), true) : state.request(log.end());
    }

    private void answered(int voter, int ballot, Vote.Response response, Memory memory) {
        endIfAnotherProcessLeads(response);
        rights.responded(voter, memory, state.epoch());
        var counts = response.granted() && rights.mayElect(log.end());
        state.answered(voter, ballot, new Vote.Response(response.epoch(), response.leaderId(), counts), nowMs());
        settle();
    }

    private void endIfAnotherProcessLeads(Vote.Response response) {
        if (response.leaderId() == nodeId && !state.isLeader() && duplicate.isProvenBy(response.epoch(), nowMs())) {
            var why = new IOException("another process leads the quorum with it. Give each broker a node.id and a data directory "
                    + "of its own");
            loop.submit(() -> {
                throw new UncheckedIOException("this broker cannot use the id " + nodeId, why);
            });
        }
    }

    private void scheduleTick() {
        cancelTimer();
        timer = state.isLeader() ? null : loop.schedule(state.deadlineMs() - nowMs(), () -> {
            state.tick(nowMs());
            settle();
        });
    }

    private void cancelTimer() {
        if (timer != null) {
            timer.cancel();
        }
    }

    // ---- requests of other nodes ----

    void vote(Vote.Request request, Consumer<Vote.Response> reply) {
        if (VotingRights.hasHistory(request.logEnd())) {
            rights.metHistory(state.epoch());
        }
        var response = rights.mayElect(request.logEnd())
                ? state.vote(request, log.end(), nowMs()) : state.reject(request, nowMs());
        settle();
        if (isSaved) {                                  // otherwise a restart could forget the vote, and give it to another node
            reply.accept(response);
        }
    }

    /** Reports what another node knows about the leader. Returns what this node knows now. */
    Vote.Response learn(int epoch, int leaderId) {
        rights.metHistory(state.epoch());
        var isStranger = leaderId != QuorumState.NOBODY && !voters.contains(leaderId);      // we have no address to follow it
        if (!isStranger && !isSecondLeader(epoch, leaderId)) {
            state.learn(epoch, leaderId, nowMs());
        }
        settle();
        return new Vote.Response(state.epoch(), state.leaderId(), false);
    }

    /** Returns true if this node knows another leader of that epoch, and then ends it. */
    boolean isSecondLeader(int epoch, int leaderId) {
        var known = state.leaderId();
        if (epoch != state.epoch() || leaderId == known || leaderId == QuorumState.NOBODY || known == QuorumState.NOBODY) {
            return false;
        }
        SplitHistory.end(loop, "both node %d and node %d were elected in epoch %d".formatted(known, leaderId, epoch));
        return true;
    }

    /** Answers a follower, immediately or when there is news. */
    void fetch(FetchPosition position, int maxWaitMs, Consumer<FetchAnswer> reply) {
        rights.metHistory(state.epoch());
        state.learn(position.epoch(), QuorumState.NOBODY, nowMs());
        settle();
        if (leader == null) {
            reply.accept(FetchAnswer.refused(Errors.NOT_LEADER_OR_FOLLOWER, state));
        } else if (position.epoch() < state.epoch()) {
            reply.accept(FetchAnswer.refused(Errors.FENCED_LEADER_EPOCH, state));
        } else {
            leader.fetch(position, maxWaitMs, reply);
            settle();
        }
    }

    /**
     * Appends a batch if this node leads in {@code epoch} and the log ends at {@code offset}. {@code NONE} does not mean that the
     * batch is committed.
     */
    Errors append(int epoch, long offset, ByteBuffer batch) {
        if (leader == null || state.epoch() != epoch) {
            return Errors.NOT_LEADER_OR_FOLLOWER;
        }
        if (log.end().offset() != offset) {
            return Errors.INVALID_UPDATE_VERSION;
        }
        var error = log.append(batch, epoch);
        loop.submit(this::settle);
        if (error == Errors.KAFKA_STORAGE_ERROR) {
            state.resign(nowMs());                      // the disk is full; another node may have room
            return Errors.NOT_LEADER_OR_FOLLOWER;
        }
        return error;
    }

    /**
     * Does the same for another node. If its batch comes too late, because this node was quicker, the other node decides again.
     * This node then waits a moment with its own changes. Otherwise a busy leader would keep all others from making any.
     */
    Errors appendForAnother(int epoch, long offset, ByteBuffer batch) {
        var error = append(epoch, offset, batch);
        turnOfOthersEndsMs = nowMs() + (error == Errors.INVALID_UPDATE_VERSION ? TURN_OF_OTHERS_MS : 0);
        return error;
    }

    /** Returns how long this node must wait with its own changes; 0 or less if it need not. */
    long turnOfOthersMs() {
        return leader == null ? 0 : turnOfOthersEndsMs - nowMs();
    }
}
