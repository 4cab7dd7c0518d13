package minibroker.quorum;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import minibroker.election.OffsetAndEpoch;
import minibroker.runtime.EventLoop;

/**
 * Finds out how far the log is committed, without writing to it, and waits until this node has applied it that far.
 *
 * <pre>
 *   the leader of epoch 7:  "committed up to 40"  ─┐
 *   a majority:             "my epoch is 7"       ─┴─▶ wait until 40 is applied
 * </pre>
 *
 * <p><b>Invariant:</b> a leader's high watermark counts only if a majority has reported no later epoch since the round began. The
 * leader alone cannot know that it wasn't replaced, but a successor would have needed a vote from that majority. A node that has
 * lost its disk doesn't count, because it may have forgotten such a vote.
 *
 * <p>Loop thread only. Source: Ongaro, <i>Consensus: Bridging Theory and Practice</i>, section 6.4. There, only the leader asks.
 */
final class ReadIndex {
    private static final int RETRY_MS = 50;

    private final RaftNode node;
    private final List<Integer> voters;
    private final EventLoop loop;
    private final LongSupplier appliedOffset;
    private final Set<Integer> asked = new TreeSet<>();         // one question each, so that none pile up at a silent voter
    private Round round;                                        // null if there is none

    ReadIndex(RaftNode node, QuorumConfig config, EventLoop loop, LongSupplier appliedOffset) {
        this.node = node;
        this.voters = List.copyOf(config.voters().keySet());
        this.loop = loop;
        this.appliedOffset = appliedOffset;
    }

    /** Runs {@code then} when all that is committed now has been applied. There is one round at a time. */
    void whenCurrent(Runnable then) {
        if (round != null) {
            throw new IllegalStateException("broken invariant: a second read of the quorum before the first one has ended");
        }
        round = new Round(then);
        round.ask();
    }

    /** Ends the round, if it has its answers and the records are applied. */
    void progress() {
        if (round != null && round.isProven() && appliedOffset.getAsLong() >= round.committed.offset()) {
            var ended = round;
            round = null;
            ended.retry.cancel();
            ended.then.run();
        }
    }

    /** The answers to the questions that were sent since one call. Later answers to earlier questions go to their own round. */
    private final class Round {
        private final Runnable then;
        private final Map<Integer, Integer> epochs = new TreeMap<>();          // the first one that each voter has reported
        private OffsetAndEpoch committed;                                      // a leader's high watermark and epoch, or null
        private EventLoop.Timer retry;

        Round(Runnable then) {
            this.then = then;
        }

        boolean isProven() {
            return committed != null
                    && epochs.values().stream().filter(epoch -> epoch <= committed.epoch()).count() > voters.size() / 2;
        }

        void ask() {
            if (isProven()) {
                return;
            }
            retry = loop.schedule(RETRY_MS, this::ask);
            for (int voter : voters) {
                if (voter != node.nodeId() && asked.add(voter)) {
                    ask(voter);
                }
            }
            if (node.leader() != null) {
                leaderSaid(node.nodeId(), new OffsetAndEpoch(node.knownHighWatermark(), node.leader().epoch()));
            } else if (node.memory() == Memory.INTACT) {
                epochs.putIfAbsent(node.nodeId(), node.state().epoch());
            }
            progress();
        }

        private void ask(int voter) {
            if (voter == node.state().leaderId()) {
                node.requests().askHighWatermark(voter, answer -> {
                    answer.ifPresent(highWatermark -> leaderSaid(voter, highWatermark));
                    answered(voter);
                });
            } else {
                node.requests().askEpoch(voter, answer -> {
                    answer.ifPresent(epoch -> epochs.putIfAbsent(voter, epoch));
                    answered(voter);
                });
            }
        }

        /** A new leader has no high watermark until it has committed the first record of its epoch. */
        private void leaderSaid(int leader, OffsetAndEpoch highWatermark) {
            epochs.putIfAbsent(leader, highWatermark.epoch());
            if (highWatermark.offset() != LeaderState.UNKNOWN && !isProven()) {
                committed = highWatermark;
            }
        }

        private void answered(int voter) {
            asked.remove(voter);
            progress();
        }
    }
}
