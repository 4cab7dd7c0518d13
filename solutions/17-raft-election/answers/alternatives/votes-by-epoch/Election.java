package minibroker.election;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Written from the page alone: both kinds of votes are kept by epoch, so nothing has to be forgotten. */
public final class Election {
    private final int me;
    private final int all;
    private final Map<Integer, Integer> given = new HashMap<>();
    private final Map<Integer, Set<Integer>> received = new HashMap<>();
    private int current;

    public Election(int nodeId, int voterCount, int epoch, int votedId) {
        me = nodeId;
        all = voterCount;
        current = epoch;
        if (votedId != QuorumState.NOBODY) {
            given.put(epoch, votedId);
        }
    }

    public void becomeCandidate() {
        current++;
        given.put(current, me);
        countVote(me, current);
    }

    public boolean vote(int candidateId, int candidateEpoch) {
        if (candidateEpoch < current) {
            return false;
        }
        current = candidateEpoch;
        given.putIfAbsent(current, candidateId);
        return given.get(current) == candidateId;
    }

    public void countVote(int voterId, int votedEpoch) {
        received.computeIfAbsent(votedEpoch, epoch -> new HashSet<>()).add(voterId);
    }

    public void observeEpoch(int otherEpoch) {
        current = Math.max(current, otherEpoch);
    }

    public ElectionState state() {
        int votes = received.getOrDefault(current, Set.of()).size();
        return new ElectionState(current, given.getOrDefault(current, QuorumState.NOBODY), 2 * votes > all);
    }
}
