package minibroker.controller;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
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
    // lesson-member::step4[]
    private static final Comparator<LogEnd> BY_RECENCY = Comparator.comparingInt(LogEnd::epoch).thenComparingLong(LogEnd::offset);

    private final PartitionRecord now;
    private final Candidates candidates;

    // end::step4
    /** Begins a decision about a partition with this state and these candidates. */
    public Eligibility(PartitionRecord now, Candidates candidates) {
        // lesson::step4[todo="keep both in fields of your own"]
        this.now = now;
        this.candidates = candidates;
        // end::step4
    }

    /** Returns the candidates after the in-sync replicas have become {@code isr}. */
    // tag::lists[]
    public Candidates afterChange(List<Integer> isr, int minInSyncReplicas) {
        // lesson::step4[todo="who is not in sync, and cannot have missed a committed record?"]
        if (isr.size() >= minInSyncReplicas) {
            return Candidates.NONE;
        }
        var complete = Stream.concat(now.isr().stream(), candidates.eligible().stream()).toList();
        return new Candidates(without(complete, isr), without(candidates.lastKnown(), isr));
        // end::step4
    }

    /** Returns the candidates after this broker has come back from a kill or a power cut. It is not in sync afterwards. */
    public Candidates afterCrash(int broker) {
        // lesson::step4[todo="did it have all committed records before? Does it have them now?"]
        if (!now.isr().contains(broker) && !candidates.eligible().contains(broker)) {
            return candidates;
        }
        return new Candidates(without(candidates.eligible(), List.of(broker)),
                Stream.concat(candidates.lastKnown().stream(), Stream.of(broker)).toList());
        // end::step4
    }
    // end::lists[]

    /**
     * Returns the candidate that leads, or {@link LeaderElection#NOBODY} if the partition must wait. This is called only if no
     * in-sync replica is available. There may be none at all.
     *
     * @param logEnds the logs of those last known replicas that have reported since their crash, by broker
     */
    // tag::leader[]
    public int leader(IntPredicate isAvailable, Map<Integer, LogEnd> logEnds) {
        // lesson::step4[todo="who has all committed records for certain? If nobody, when can you find out who has them?"]
        var complete = candidates.eligible();
        if (now.isr().isEmpty() && complete.isEmpty() && logEnds.keySet().containsAll(candidates.lastKnown())) {
            var latest = logEnds.values().stream().max(BY_RECENCY).orElse(new LogEnd(-1, 0));
            complete = candidates.lastKnown().stream().filter(id -> latest.equals(logEnds.get(id))).toList();
        }
        return now.replicas().stream().filter(complete::contains).filter(isAvailable::test)
                .findFirst().orElse(LeaderElection.NOBODY);
        // end::step4
    }
    // end::leader[]
    // lesson-member::step4[]

    private static List<Integer> without(List<Integer> replicas, List<Integer> others) {
        return replicas.stream().filter(replica -> !others.contains(replica)).toList();
    }
    // end::step4
}
