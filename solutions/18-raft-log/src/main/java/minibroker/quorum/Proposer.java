package minibroker.quorum;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import minibroker.election.QuorumState;
import minibroker.record.BatchBuilder;
import minibroker.record.BatchHeader;
import minibroker.runtime.EventLoop;
import org.apache.kafka.common.protocol.Errors;

/**
 * Sends this node's change of metadata to the leader, and finds out whether it was committed. There is one change at a time.
 *
 * <pre>
 *   propose ──▶ batch for offset n ──▶ leader: does the log end at n? ──▶ log ──▶ committed at n: this batch or another one?
 *                                                                                     │                    │
 *   whenCommitted ◀───────────────────────────────────────────────────────────────── NONE       INVALID_UPDATE_VERSION
 * </pre>
 *
 * <p><b>Invariant:</b> a proposal is decided when the log is committed at the offset for which it was made. Either it is there,
 * or another batch is, and then it can never be. So a proposal may be sent again whenever a connection or a leader fails: the
 * log accepts only one of the copies.
 */
final class Proposer {
    private static final int RETRY_MS = 50;
    private static final int TIMEOUT_MS = 10_000;
    private static final int NOT_SENT = -1;

    /** The batch contains {@link #proposerId} and {@code number}, so that it is recognised in the log. */
    private record Proposal(int number, long offset, List<byte[]> records, Consumer<Errors> then, EventLoop.Timer timeout) {}

    private final RaftNode node;
    private final EventLoop loop;
    private final long proposerId;                      // differs in each process
    private int proposals;
    private Proposal proposal;                          // null if there is none
    private int sentInEpoch;

    Proposer(RaftNode node, EventLoop loop, long proposerId) {
        this.node = node;
        this.loop = loop;
        this.proposerId = proposerId;
    }

    /** Proposes records that were decided with knowledge of the log before {@code offset}. */
    void propose(long offset, List<byte[]> records, Consumer<Errors> whenCommitted) {
        if (proposal != null) {
            throw new IllegalStateException("broken invariant: a second proposal before the first one was answered");
        }
        var withoutMajority = loop.schedule(TIMEOUT_MS, () -> finish(Errors.REQUEST_TIMED_OUT));
        proposal = new Proposal(proposals++, offset, records, whenCommitted, withoutMajority);
        sentInEpoch = NOT_SENT;
        loop.submit(this::send);
    }

    /** Decides the proposal, if this committed batch is at its offset or after it. */
    void batchApplied(BatchHeader header) {
        if (proposal != null && proposal.offset() < header.nextOffset()) {
            var isOurs = header.producerId() == proposerId && header.baseSequence() == proposal.number();
            finish(isOurs ? Errors.NONE : Errors.INVALID_UPDATE_VERSION);
        }
    }

    /** Continues after an event of the quorum, which may have brought a new leader or a snapshot. */
    void progress(long appliedOffset) {
        if (proposal != null && proposal.offset() < appliedOffset) {
            finish(Errors.REQUEST_TIMED_OUT);           // a snapshot covers its offset, so the result is unknown
        }
        send();
    }

    private void finish(Errors error) {
        var finished = proposal;
        proposal = null;
        finished.timeout().cancel();
        finished.then().accept(error);
    }

    /** Sends the proposal to the leader, once in each epoch. */
    private void send() {
        if (proposal == null || sentInEpoch == node.state().epoch() || node.state().leaderId() == QuorumState.NOBODY) {
            return;
        }
        sentInEpoch = node.state().epoch();
        var sent = proposal;
        if (node.leader() == null) {
            node.requests().propose(node.state().leaderId(), batch(), error -> answered(sent, error));
        } else if (node.turnOfOthersMs() > 0) {
            later(sent, node.turnOfOthersMs(), this::sendAgain);
        } else {
            answered(sent, node.append(sentInEpoch, sent.offset(), batch()));
        }
    }

    private void sendAgain() {
        sentInEpoch = NOT_SENT;
        send();
    }

    private ByteBuffer batch() {
        var batch = BatchBuilder.startingAt(proposal.offset()).leaderEpoch(sentInEpoch)
                .producer(proposerId, (short) 0, proposal.number());
        proposal.records().forEach(record -> batch.append(node.wallMs(), null, record));
        return batch.build();
    }

    private void answered(Proposal sent, Errors error) {
        switch (error) {
            case NONE, INVALID_UPDATE_VERSION -> {}     // what is committed at its offset will decide
            case NETWORK_EXCEPTION, NOT_LEADER_OR_FOLLOWER -> later(sent, RETRY_MS, this::sendAgain);
            default -> later(sent, 0, () -> finish(error));
        }
    }

    /** Runs {@code action} after a delay, unless the proposal is decided by then. */
    private void later(Proposal sent, long delayMs, Runnable action) {
        loop.schedule(delayMs, () -> {
            if (sent == proposal) {
                action.run();
            }
        });
    }
}
