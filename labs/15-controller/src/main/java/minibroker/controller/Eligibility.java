package minibroker.controller;

import static minibroker.runtime.TodoError.todo;

import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import minibroker.metadata.Candidates;
import minibroker.metadata.LogEnd;
import minibroker.metadata.MetadataRecord.PartitionRecord;

/**
 * Decides which replicas of one partition may lead although they are not in sync. {@link EligibleLeaders} stores the results.
 *
 * <p><b>Invariant:</b> if at most one broker has lost its power, the replica that is elected has all committed records. No record
 * is committed while fewer than {@code min.insync.replicas} are in sync.
 *
 * <p>The order of the lists has no meaning. Kafka: {@code PartitionChangeBuilder} (KIP-966).
 */
public final class Eligibility {
    /** Begins a decision about a partition with this state and these candidates. */
    public Eligibility(PartitionRecord now, Candidates candidates) {
        throw todo("Lab 15, step 4: keep both in fields of your own");
    }

    /** Returns the candidates after the in-sync replicas have become {@code isr}. */
    public Candidates afterChange(List<Integer> isr, int minInSyncReplicas) {
        throw todo("Lab 15, step 4: who is not in sync, and cannot have missed a committed record?");
    }

    /** Returns the candidates after this broker has come back from a kill or a power cut. It is not in sync afterwards. */
    public Candidates afterCrash(int broker) {
        throw todo("Lab 15, step 4: did it have all committed records before? Does it have them now?");
    }

    /**
     * Returns the candidate that leads, or {@link LeaderElection#NOBODY} if the partition must wait. This is called only if no
     * in-sync replica is available. There may be none at all.
     *
     * @param logEnds the logs of those last known replicas that have reported since their crash, by broker
     */
    public int leader(IntPredicate isAvailable, Map<Integer, LogEnd> logEnds) {
        throw todo("Lab 15, step 4: who has all committed records for certain? If nobody, when can you find out who has them?");
    }
}
