package minibroker.quorum;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import minibroker.record.BatchBuilder;
import minibroker.runtime.EventLoop;
import org.apache.kafka.common.protocol.Errors;

/**
 * The leader's part: answers the fetches of the followers, and finds out what is committed and which voters are gone. It ends
 * with its epoch.
 *
 * <pre>
 *   append ──▶ log ──▶ waiting fetches are answered ──▶ followers force the records and fetch again
 *                                                                    │
 *   applied ◀── high watermark ◀── LeaderState: on a majority? ◀─────┘
 * </pre>
 */
final class Leader {
    /** The port of a process that is ending may still accept a connection, and an older connection may still seem open. */
    private static final int ATTEMPTS_AFTER_CLOSE = 3;

    private record WaitingFetch(FetchPosition position, Consumer<FetchAnswer> reply, EventLoop.Timer timer) {}

    private final RaftNode node;
    private final QuorumConfig config;
    private final int nodeId;
    private final int epoch;
    private final QuorumLog log;
    private final EventLoop loop;
    private final LeaderState state;
    private final long epochStartOffset;
    private final Map<Integer, Long> lastCaughtUpMs = new TreeMap<>();
    private final Map<Integer, Presence> presences = new TreeMap<>();         // since the last request of each voter
    private final List<WaitingFetch> waiting = new ArrayList<>();
    private EventLoop.Timer watch;

    /** Begins an epoch: writes its first record, and tells the other voters. */
    Leader(RaftNode node, QuorumConfig config, QuorumLog log, EventLoop loop) {
        this.node = node;
        this.config = config;
        this.nodeId = config.nodeId();
        this.epoch = node.state().epoch();
        this.log = log;
        this.loop = loop;
        this.epochStartOffset = log.end().offset();
        this.state = new LeaderState(nodeId, List.copyOf(config.voters().keySet()), epochStartOffset, node.nowMs());
        writeFirstRecord();
        watchVoters();
    }

    /** A control record of type 2 (LeaderChangeMessage), which says who leads. Nobody applies it. */
    private void writeFirstRecord() {
        var key = new byte[] {0, 0, 0, 2};
        var value = new byte[] {0, 0, (byte) (nodeId >> 24), (byte) (nodeId >> 16), (byte) (nodeId >> 8), (byte) nodeId, 1, 1, 0};
        var batch = BatchBuilder.startingAt(log.end().offset()).leaderEpoch(epoch).control()
                .append(node.wallMs(), key, value).build();
        if (log.append(batch, epoch) != Errors.NONE) {
            loop.submit(this::resign);                   // the disk is full: another node may have more luck
        }
    }

    private void resign() {
        node.state().resign(node.nowMs());
        node.settle();
    }

    int epoch() {
        return epoch;
    }

    /** Returns the offset of the record with which the epoch begins. */
    long epochStartOffset() {
        return epochStartOffset;
    }

    LeaderState state() {
        return state;
    }

    /** Returns when the log of a follower was last as long as the leader's, or -1. */
    long lastCaughtUpMs(int follower) {
        return lastCaughtUpMs.getOrDefault(follower, -1L);
    }

    /** Commits what is on a majority by now, and answers the followers that have waited for that or for new records. */
    void advance() {
        log.force();
        state.stored(nodeId, log.forcedEnd());
        log.commit(state.highWatermark());
        release(this::hasNews, answer(LogMatch.matching()));
    }

    private boolean hasNews(FetchPosition position) {
        return position.logEnd().offset() < log.end().offset() || position.highWatermark() < state.highWatermark();
    }

    private FetchAnswer answer(LogMatch match) {
        return new FetchAnswer(Errors.NONE, epoch, nodeId, state.highWatermark(), match);
    }

    /** Answers some of the waiting fetches. */
    private void release(Predicate<FetchPosition> which, FetchAnswer answer) {
        var ready = waiting.stream().filter(fetch -> which.test(fetch.position())).toList();
        waiting.removeAll(ready);
        for (var fetch : ready) {
            fetch.timer().cancel();
            fetch.reply().accept(answer);
        }
    }

    /**
     * Answers a follower of this epoch: immediately if its log differs or something is new, otherwise within {@code maxWaitMs}.
     */
    void fetch(FetchPosition position, int maxWaitMs, Consumer<FetchAnswer> reply) {
        requested(position.followerId());
        var match = LogMatch.compare(log, position.logEnd());
        if (match.kind() != LogMatch.Kind.MATCHING) {
            reply.accept(answer(match));
            return;
        }
        state.stored(position.followerId(), position.logEnd().offset());
        if (position.logEnd().equals(log.end()) && config.voters().containsKey(position.followerId())) {
            lastCaughtUpMs.put(position.followerId(), node.nowMs());
        }
        var timer = loop.schedule(maxWaitMs, () -> release(position::equals, answer(match)));
        waiting.add(new WaitingFetch(position, reply, timer));               // advance() answers it if there is news
    }

    // ---- who is there ----

    /** Notes a request of another node, which outdates all other evidence about it. */
    void requested(int follower) {
        state.requested(follower, node.nowMs());
        presences.remove(follower);
    }

    Presence presence(int voter) {
        return presences.getOrDefault(voter, Presence.PRESENT);
    }

    /** Connects to a voter that has closed its connection, to find out whether its process has ended. */
    void disconnected(int voter) {
        if (config.voters().containsKey(voter)) {
            presences.putIfAbsent(voter, Presence.DISCONNECTED);
            loop.submit(() -> announce(voter, ATTEMPTS_AFTER_CLOSE));         // not now: this broker may be closing its network
        }
    }

    private void announce(int voter, int attempts) {
        var lastRequestMs = state.voter(voter).lastRequestMs();
        node.requests().announce(voter, epoch, nodeId, (answer, presence) -> {
            if (answer != null) {
                node.learn(answer.epoch(), answer.leaderId());
            }
            if (node.leader() != this || state.voter(voter).lastRequestMs() != lastRequestMs) {
                return;
            }
            if (presence != Presence.PRESENT) {
                presences.put(voter, presence);
                node.settle();
            } else if (answer == null && attempts > 1) {
                announce(voter, attempts - 1);
            }
        });
    }

    /** Tells silent voters who leads, and gives up if a majority stays silent: it may have elected another leader. */
    private void watchVoters() {
        var timeoutMs = config.timeouts().fetchMs();
        watch = loop.schedule(timeoutMs / 4, this::watchVoters);
        if (!state.hasMajoritySince(node.nowMs() - 3L * timeoutMs / 2)) {
            resign();
            return;
        }
        for (int id : config.voters().keySet()) {
            var voter = state.voter(id);
            var isSilent = voter.endOffset() == LeaderState.UNKNOWN || node.nowMs() - voter.lastRequestMs() > timeoutMs / 2;
            if (id != nodeId && isSilent) {
                announce(id, 1);
            }
        }
    }

    /** Ends the leadership. The followers that wait are told to look for another leader. */
    void stop() {
        watch.cancel();
        release(all -> true, FetchAnswer.refused(Errors.NOT_LEADER_OR_FOLLOWER, node.state()));
    }
}
