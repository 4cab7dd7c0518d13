package minibroker.quorum;

import minibroker.election.ElectionTimeouts;

/**
 * Notices that another process leads the quorum with this node's id. After a restart, the other voters name this node as their
 * leader for one fetch timeout at most. If they go on for much longer, some process answers their fetches. Loop thread only.
 */
final class DuplicateLeader {
    private static final int TIMEOUTS_UNTIL_PROVEN = 3;

    private final long longestGapMs;
    private int epoch = -1;
    private long firstMs;
    private long lastMs;

    DuplicateLeader(ElectionTimeouts timeouts) {
        this.longestGapMs = timeouts.fetchMs() + 2L * timeouts.electionMs();            // between two ballots of this node
    }

    /** Reports that a voter names this node as the leader of an epoch, although it does not lead. True if that is the proof. */
    boolean isProvenBy(int namedEpoch, long nowMs) {
        if (namedEpoch != epoch || nowMs - lastMs > longestGapMs) {
            epoch = namedEpoch;
            firstMs = nowMs;
        }
        lastMs = nowMs;
        return nowMs - firstMs > TIMEOUTS_UNTIL_PROVEN * longestGapMs;
    }
}
