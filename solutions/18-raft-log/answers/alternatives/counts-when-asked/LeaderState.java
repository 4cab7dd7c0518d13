package minibroker.quorum;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Has two maps, sorts nothing, and computes the high watermark only when it is asked for. */
public final class LeaderState {
    public static final long UNKNOWN = -1;

    public record Voter(long endOffset, long lastRequestMs) {}

    private final Map<Integer, Long> ends = new HashMap<>();
    private final Map<Integer, Long> times = new HashMap<>();
    private final int leader;
    private final long start;
    private long best = UNKNOWN;

    public LeaderState(int leaderId, List<Integer> voterIds, long epochStartOffset, long nowMs) {
        leader = leaderId;
        start = epochStartOffset;
        for (int id : voterIds) {
            ends.put(id, UNKNOWN);
            times.put(id, nowMs);
        }
    }

    public void stored(int nodeId, long endOffset) {
        ends.replace(nodeId, endOffset);
    }

    public void requested(int nodeId, long nowMs) {
        times.replace(nodeId, nowMs);
    }

    public Voter voter(int voterId) {
        return new Voter(ends.get(voterId), times.get(voterId));
    }

    public long highWatermark() {
        for (long end : ends.values()) {
            if (end > start && end > best && 2 * ends.values().stream().filter(other -> other >= end).count() > ends.size()) {
                best = end;
            }
        }
        return best;
    }

    public boolean hasMajoritySince(long sinceMs) {
        return 2 * times.keySet().stream().filter(id -> id != leader && times.get(id) < sinceMs).count() < times.size();
    }
}
