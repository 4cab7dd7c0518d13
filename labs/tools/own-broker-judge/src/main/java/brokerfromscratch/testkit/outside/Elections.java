package brokerfromscratch.testkit.outside;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Tells the elections that a check has caused from the others, by what the nodes report in DescribeQuorum. Thread-safe. */
final class Elections {
    /** As in lab 36, where a leader has to stay this long. */
    static final Duration STEADY = Duration.ofSeconds(4);
    static final int NOBODY = -1;

    private final TreeMap<Integer, Integer> leaderByTerm = new TreeMap<>();
    private final Set<Integer> termsEndedByCheck = new HashSet<>();
    private final Map<Integer, Report> lastReports = new HashMap<>();       // by node
    private int newestTerm;
    private long newestTermSinceMs;

    record Report(int term, int leader, long atMs) {}

    synchronized void reported(int node, Report report) {
        lastReports.put(node, report);
        if (report.leader() != NOBODY) {
            leaderByTerm.put(report.term(), report.leader());
        }
        if (report.term() > newestTerm) {
            newestTerm = report.term();
            newestTermSinceMs = report.atMs();
        }
    }

    /** Notes that the check has killed or paused a node. */
    synchronized void takenAway(int node, boolean isMajorityLeft) {
        lastReports.remove(node);
        if (!isMajorityLeft || leaderByTerm.getOrDefault(newestTerm, NOBODY) == node) {
            termsEndedByCheck.add(newestTerm);
        }
    }

    /** Returns true if a leader has lost its office, although the check left it and its majority alone. */
    synchronized boolean hadUnplannedChange() {
        return leadersReplaced() > 0 || mayHaveHadUnnamedLeader();
    }

    /** Counts only the leaders that some node has named, and that the check has left alone. */
    synchronized long leadersReplaced() {
        return leaderByTerm.headMap(newestTerm).keySet().stream().filter(term -> !termsEndedByCheck.contains(term)).count();
    }

    /**
     * From step 38.1 on, nobody names a leader that is replaced before its first commit. Its term looks like a split vote, except
     * that its entry then keeps a node from naming the next leader.
     */
    private boolean mayHaveHadUnnamedLeader() {
        var followsTermWithoutLeader = newestTerm > 1 && !leaderByTerm.containsKey(newestTerm - 1);
        var isNodeLeftOut = lastReports.values().stream().anyMatch(last -> last.term() == newestTerm && last.leader() == NOBODY);
        return followsTermWithoutLeader && leaderByTerm.containsKey(newestTerm) && isNodeLeftOut;
    }

    /** Returns true if the newest term has lasted, and all these nodes have answered since. */
    synchronized boolean haveEnded(List<Integer> nodes) {
        return nodes.stream().map(lastReports::get)
            .allMatch(last -> last != null && last.atMs() - newestTermSinceMs >= STEADY.toMillis());
    }
}
