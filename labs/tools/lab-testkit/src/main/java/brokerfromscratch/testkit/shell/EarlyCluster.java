package brokerfromscratch.testkit.shell;

import brokerfromscratch.testkit.shell.JournalFile.Entry;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Helps three small nodes over an election that a slow computer has caused, as long as they lack the code of step 38.2. Such an
 * election can leave a right broker stuck in two ways, and any write ends both. So the shell sends a CreateTopics without topics.
 */
final class EarlyCluster {
    private static final Duration CATCH_UP_LIMIT = Duration.ofSeconds(4);

    private final boolean isInUse;
    private volatile boolean hasUserCausedElection;

    /** @param isInUse false for any other cluster, which gets no help */
    EarlyCluster(boolean isInUse) {
        this.isInUse = isInUse;
    }

    /** From now on, old entries stay uncommitted, because that is the failure with which chapter 38 begins. */
    void noteElectionByUser() {
        hasUserCausedElection = true;
    }

    void writeIfStuck() throws IOException {
        var leader = isInUse ? Quorum.leader() : Optional.<Quorum.View>empty();
        if (leader.isPresent() && isStuck(leader.get(), healthyJournals())) {
            OwnBroker.watcher().note("after another election, the shell sends an empty CreateTopics, so that the nodes agree");
            ClusterView.direct().ask(leader.get().node(), ApiKeys.CREATE_TOPICS.latestVersion(), new CreateTopicsRequestData());
        }
    }

    /** @param journals the entries of the running nodes, by node */
    boolean isStuck(Quorum.View leader, Map<Integer, List<Entry>> journals) {
        var ofLeader = journals.getOrDefault(leader.node(), List.of());
        if (ofLeader.isEmpty()) {
            return false;
        }
        var last = ofLeader.get(ofLeader.size() - 1);
        return cannotCommit(leader, last) || journals.values().stream().anyMatch(journal -> cannotStore(journal, last));
    }

    /** In lab 37, a new leader commits the entries of earlier terms only together with a new one. */
    private boolean cannotCommit(Quorum.View leader, Entry last) {
        return !hasUserCausedElection && last.term() < leader.term() && leader.committed().orElse(0) <= last.index();
    }

    /** At step 38.1, a node keeps a former leader's empty entry, and so never names the leader whose entry belongs there. */
    private static boolean cannotStore(List<Entry> journal, Entry last) {
        if (journal.size() <= last.index()) {
            return false;
        }
        var inTheWay = journal.get(last.index());
        return inTheWay.term() < last.term() && !inTheWay.request().hasRemaining();
    }

    /** Waits for a slow follower, which could otherwise win the next election without the last record. */
    void letFollowersCatchUp(int leader) {
        if (isInUse) {
            var size = healthyJournals().getOrDefault(leader, List.of()).size();
            Wait.quietly(CATCH_UP_LIMIT, () -> Wait.unless(
                healthyJournals().values().stream().allMatch(journal -> journal.size() >= size), "the followers to catch up"));
        }
    }

    /** Returns a line to add when the nodes don't agree on a leader, or nothing. */
    String remedy() {
        return isInUse ? "\nUntil step 38.2, even a right broker can't survive every election. cluster(3) begins again." : "";
    }

    private static Map<Integer, List<Entry>> healthyJournals() {
        var journals = new TreeMap<Integer, List<Entry>>();
        ClusterView.healthy().forEach(id -> JournalFile.in(ShellCommands.cluster().dataOf(id))
            .ifPresent(file -> journals.put(id, file.entries())));
        return journals;
    }
}
