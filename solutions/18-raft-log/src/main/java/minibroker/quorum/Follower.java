package minibroker.quorum;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import minibroker.election.OffsetAndEpoch;
import minibroker.election.QuorumState;
import minibroker.runtime.EventLoop;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The follower's part: sends one fetch after the other to the leader, and gives the answers to {@link FollowerRules}.
 */
final class Follower {
    private static final Logger LOG = LoggerFactory.getLogger(Follower.class);
    private static final int RETRY_MS = 100;

    private final RaftNode node;
    private final QuorumLog log;
    private final FollowerRules rules;
    private final CommittedMetadata committed;
    private final EventLoop loop;
    private final long retryLeftBehindMs;
    private long leaderHighWatermark = LeaderState.UNKNOWN;
    private long failedAt = -1;                         // where the log ended at the last disk error
    private boolean isLeftBehind;
    private boolean busy;                               // a request, a pause or a snapshot is in progress

    Follower(RaftNode node, QuorumLog log, CommittedMetadata committed, EventLoop loop, int fetchTimeoutMs) {
        this.node = node;
        this.log = log;
        this.rules = new FollowerRules(log, id -> loadSnapshot(node.state().leaderId(), id, new ByteArrayOutputStream()));
        this.committed = committed;
        this.loop = loop;
        this.retryLeftBehindMs = 2L * fetchTimeoutMs;
    }

    long leaderHighWatermark() {
        return leaderHighWatermark;
    }

    /** Returns true from when the disk rejects a committed record or a leader's epoch, until the log has caught up. */
    boolean isLeftBehind() {
        return isLeftBehind;
    }

    void setLeftBehind(boolean isLeftBehind) {
        this.isLeftBehind = isLeftBehind;
    }

    /** Sends the next request, if there is a leader and everything received so far is on disk. */
    // tag::fetch[]
    void fetch() {
        var end = rules.nextFetch();
        var leaderId = node.state().leaderId();
        if (busy || leaderId == QuorumState.NOBODY || end.isEmpty()) {
            return;
        }
        busy = true;
        var epoch = node.state().epoch();
        var position = new FetchPosition(node.nodeId(), epoch, end.get(), log.highWatermark());
        node.requests().fetch(leaderId, position, (answer, records) -> {
            busy = false;
            answered(epoch, answer, records);
            node.settle();
        });
    }
    // end::fetch[]

    /** @param answer null if there is none */
    private void answered(int epoch, FetchAnswer answer, ByteBuffer records) {
        if (answer != null && node.isSecondLeader(answer.epoch(), answer.leaderId())) {
            pause();
            return;
        }
        // tag::answered[]
        var state = node.state();
        if (answer != null) {
            state.learn(answer.epoch(), answer.leaderId(), node.nowMs());
        }
        if (state.epoch() != epoch || state.isLeader()) {
            return;                                     // too late
        }
        if (answer == null || answer.error() != Errors.NONE) {
            state.leaderGone(node.nowMs());
            pause();
            return;
        }
        state.leaderAnswered(node.nowMs());
        try {
            rules.follow(answer.match(), records, answer.highWatermark());
            leaderHighWatermark = Math.max(leaderHighWatermark, answer.highWatermark());
            isLeftBehind &= lacksCommitted(answer.highWatermark());
        } catch (IOException e) {
            diskFailed(e, answer.highWatermark());
        }
        // end::answered[]
    }

    /** Fetches the rest of a snapshot. If that fails, the next fetch begins again, perhaps with a newer one. */
    private void loadSnapshot(int leaderId, OffsetAndEpoch id, ByteArrayOutputStream received) {
        busy = true;
        node.requests().fetchSnapshot(leaderId, node.state().epoch(), id, received.size(), (bytes, totalBytes) -> {
            if (bytes == null || !bytes.hasRemaining()) {
                pause();
                return;
            }
            var part = new byte[bytes.remaining()];
            bytes.get(part);
            received.writeBytes(part);
            if (received.size() < totalBytes) {
                loadSnapshot(leaderId, id, received);
                return;
            }
            busy = false;
            install(id, ByteBuffer.wrap(received.toByteArray()));
            node.settle();
        });
    }

    private void install(OffsetAndEpoch id, ByteBuffer content) {
        try {
            committed.install(id, content);
        } catch (IOException e) {
            diskFailed(e, id.offset());
        }
    }

    /** A node that is left behind falls silent. So the leader sends it a request, and the response tells it the reason. */
    private void diskFailed(IOException why, long highWatermark) {
        var wasLeftBehind = isLeftBehind;
        isLeftBehind = lacksCommitted(highWatermark);
        if (failedAt != log.end().offset() || isLeftBehind != wasLeftBehind) {
            LOG.error("cannot store the metadata{}; trying again until the disk works: {}",
                    isLeftBehind ? ", so this broker serves no clients" : "", why.toString());
        }
        failedAt = log.end().offset();
        pause(isLeftBehind ? retryLeftBehindMs : RETRY_MS);
    }

    /** A new leader knows no high watermark at first, so its answer can't show that this node has caught up. */
    private boolean lacksCommitted(long highWatermark) {
        return highWatermark == LeaderState.UNKNOWN ? isLeftBehind : log.end().offset() < highWatermark;
    }

    private void pause() {
        pause(RETRY_MS);
    }

    private void pause(long pauseMs) {
        busy = true;
        loop.schedule(pauseMs, () -> {
            busy = false;
            fetch();
        });
    }
}
