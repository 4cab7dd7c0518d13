package minibroker.quorum;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import minibroker.election.OffsetAndEpoch;

/**
 * Decides whether this node may count for a majority. Raft relies on the node that two majorities have in common. If that node
 * has lost its disk, it could elect a leader without the committed records, or follow one that it has helped to replace.
 *
 * <pre>
 *   BLANK ── meets only nodes without a history ──▶ FOUNDING ── gets the first record ──▶ INTACT
 *     │                                                                                     ▲
 *     └── meets a history ──▶ LOST ── enough others respond ──▶ fetches ── catches up ──────┘
 * </pre>
 *
 * <p><b>Invariant:</b> a node with a lost memory fetches only after one other member of each possible majority has responded, so
 * it knows the latest epoch that it can have voted in. It votes only after it has copied all that is committed. An operator can
 * waive both rules. This assumes that replacing a disk takes longer than one election.
 *
 * <p>A blank majority cannot tell a new cluster from one whose other nodes are silent, so by default it waits for all.
 *
 * <p>Source: Liskov and Cowling, <i>Viewstamped Replication Revisited</i>, the recovery protocol. Kafka does not start with an
 * empty disk until an operator has formatted it.
 */
final class VotingRights {
    private final List<Integer> others;
    private final boolean isFirstElectionUnanimous;
    private final Map<Integer, Memory> responses = new TreeMap<>();            // the last one of each node, since the start
    private boolean isLost;
    private boolean isConfirmed;

    /** @param isLost as saved by the previous run */
    VotingRights(QuorumConfig config, boolean isLost) {
        this.others = config.voters().keySet().stream().filter(voter -> voter != config.nodeId()).toList();
        this.isFirstElectionUnanimous = config.isFirstElectionUnanimous();
        this.isLost = isLost;
        this.isConfirmed = others.size() == 1;                 // the other one of two nodes was in every majority
    }

    /** Returns true if a leader has written to this log. A broker that works alone writes in epoch 0. */
    static boolean hasHistory(OffsetAndEpoch logEnd) {
        return logEnd.epoch() > 0;
    }

    /** Returns true from when this node has met a history until it has caught up. Save this before the epoch. */
    boolean isLost() {
        return isLost;
    }

    Memory memory(int epoch, OffsetAndEpoch logEnd) {
        if (isLost) {
            return Memory.LOST;
        }
        if (epoch == 0) {
            return Memory.BLANK;
        }
        return hasHistory(logEnd) ? Memory.INTACT : Memory.FOUNDING;
    }

    // ---- events ----

    /** Notes that an operator gives up whatever only the missing nodes have. */
    void confirm() {
        isConfirmed = true;
    }

    /** Notes that the cluster has had a leader. Call this before the message that shows it raises {@code ownEpoch}. */
    void metHistory(int ownEpoch) {
        isLost |= ownEpoch == 0;
    }

    /** Notes a response to a Vote, before it raises {@code ownEpoch}. */
    void responded(int voter, Memory memory, int ownEpoch) {
        responses.put(voter, memory);
        if (memory == Memory.INTACT || memory == Memory.LOST) {
            metHistory(ownEpoch);
        }
    }

    /** Notes how much of the log is committed and on this node's disk. */
    void copied(long highWatermark, long leaderHighWatermark) {
        isLost &= leaderHighWatermark == LeaderState.UNKNOWN || highWatermark < leaderHighWatermark;
    }

    // ---- decisions ----

    /** Returns true if this node may fetch, which the leader counts for its majorities. */
    boolean mayFetch() {
        return !isLost || isConfirmed || missingResponses() <= 0;
    }

    /** Returns true if this node may vote for a candidate whose log ends there. The candidate can be this node. */
    boolean mayElect(OffsetAndEpoch logEnd) {
        if (hasHistory(logEnd)) {
            return !isLost || isConfirmed;
        }
        return !isLost && !responses.containsValue(Memory.INTACT) && missingFounders().isEmpty();
    }

    /** Returns how many more nodes must respond, until the rest is no majority even together with this node. */
    private int missingResponses() {
        var largestMinority = (others.size() + 1) / 2;
        return silentOrEmpty().size() + 1 - largestMinority;
    }

    private List<Integer> silentOrEmpty() {
        return others.stream().filter(id -> responses.get(id) != Memory.INTACT && responses.get(id) != Memory.FOUNDING).toList();
    }

    private List<Integer> missingFounders() {
        return others.stream().filter(id -> isFirstElectionUnanimous && !responses.containsKey(id)).toList();
    }

    /** Returns what this node waits for, and what an operator can do; empty if it may count. */
    Optional<String> obstacle(OffsetAndEpoch logEnd, String directoryId) {
        if (isLost && !isConfirmed) {
            return Optional.of("this node has started without metadata, but its cluster has a history, so it does not vote yet. "
                    + (mayFetch() ? "It waits until it has copied the metadata from a leader that the other nodes have elected"
                            : "It waits for " + missingResponses() + " of the node(s) " + silentOrEmpty() + " with their data")
                    + ". Only if their data is lost for good, set replacement.directory.id=" + directoryId
                    + " and restart this node; that can lose topics and records. See \"Replace a lost disk\" in OPERATIONS.md");
        }
        if (isLost || hasHistory(logEnd) || missingFounders().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("this node has no metadata. It waits for the node(s) " + missingFounders() + ", which may have some. "
                + "A new cluster begins only when all nodes of " + QuorumSettings.VOTERS.name() + " run");
    }
}
