package minibroker.controller;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import minibroker.epoch.LogHistory;
import minibroker.metadata.Candidates;
import minibroker.metadata.EligibleReplicas;
import minibroker.metadata.EligibleReplicas.CandidatesRecord;
import minibroker.metadata.LogEnd;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import org.apache.kafka.common.TopicIdPartition;

/**
 * Compares the logs of a partition when no replica is certain to have all committed records. The brokers report in the metadata.
 *
 * <pre>
 *   1. each last known replica reports where its log ends     only an unclean election ignores one that is offline
 *   2. each other replica does the same                       it is ignored if it does not come in time
 *   3. the most recent log leads
 * </pre>
 *
 * <p><b>Invariant:</b> a replica of step 2 counts only if its log contains those of step 1. It may have been the leader of a
 * short epoch whose records were never committed, and would then look more recent than a log with committed records (figure 8
 * of the Raft paper).
 *
 * <p>Loop thread only. Kafka compares no logs, although KIP-966 plans to.
 */
public final class LogComparison {
    private static final long WAIT_FOR_OFFLINE_MS = 5_000;                 // its broker may be starting, too
    private static final long WAIT_FOR_ONLINE_MS = 30_000;                 // during an upgrade, a broker may never report

    private final int brokerId;
    private final Function<TopicIdPartition, Optional<LogHistory>> logs;
    private Map<CandidatesRecord, Long> waitingSinceMs = Map.of();         // the partitions in step 2

    /** @param logs returns a log of this broker, if it is open */
    public LogComparison(int brokerId, Function<TopicIdPartition, Optional<LogHistory>> logs) {
        this.brokerId = brokerId;
        this.logs = logs;
    }

    /** Returns the reports that this broker must add now: its own, and those that end the wait for other replicas. */
    public List<MetadataRecord> due(MetadataImage image, long nowMs) {
        var records = new ArrayList<MetadataRecord>();
        var earlier = waitingSinceMs;
        waitingSinceMs = new LinkedHashMap<>();
        for (var stored : EligibleReplicas.in(image).all()) {
            var name = image.partition(stored.topicId(), stored.partition());
            var now = name.flatMap(image::partition).filter(state -> state.leader() == LeaderElection.NOBODY).orElse(null);
            if (now == null) {
                continue;
            }
            var own = name.flatMap(logs).filter(log -> image.isOnline(now, brokerId));
            var next = stored;
            if (isInSecondStep(image, now)) {
                waitingSinceMs.put(stored, earlier.getOrDefault(stored, nowMs));
                next = withoutLate(own.map(log -> withOther(stored, log)).orElse(stored), image, now,
                        nowMs - waitingSinceMs.get(stored));
            } else if (own.isPresent() && stored.candidates().lastKnown().contains(brokerId)
                    && !own.get().end().equals(stored.logEnds().get(brokerId))) {
                next = stored.with(stored.candidates(), stored.logEnds()).reported(brokerId, own.get().end());
            }
            if (!next.equals(stored)) {
                records.add(next);
            }
        }
        return records;
    }

    private CandidatesRecord withOther(CandidatesRecord stored, LogHistory own) {
        var lastKnown = stored.candidates().lastKnown();
        var counts = lastKnown.stream().map(stored.logEnds()::get).allMatch(own::contains);
        return lastKnown.contains(brokerId) ? stored : stored.reported(brokerId, counts ? own.end() : LogEnd.IGNORED);
    }

    private static CandidatesRecord withoutLate(CandidatesRecord stored, MetadataImage image, PartitionRecord now,
            long waitedMs) {
        var next = stored;
        for (int id : now.replicas()) {
            var isLate = waitedMs >= (image.isOnline(now, id) ? WAIT_FOR_ONLINE_MS : WAIT_FOR_OFFLINE_MS);
            next = isLate && !next.logEnds().containsKey(id) ? next.reported(id, LogEnd.IGNORED) : next;
        }
        return next;
    }

    /** A last known replica must be online with a real report, or offline and ignored. */
    private static boolean isInSecondStep(MetadataImage image, PartitionRecord now) {
        var stored = EligibleReplicas.in(image).of(now);
        return now.isr().isEmpty() && stored.candidates().eligible().isEmpty() && stored.candidates().lastKnown().stream()
                .allMatch(id -> stored.logEnds().containsKey(id)
                        && image.isOnline(now, id) != stored.logEnds().get(id).equals(LogEnd.IGNORED));
    }

    /** Returns an eligible replica, or the winner of the comparison, or {@link LeaderElection#NOBODY}. */
    static int leader(MetadataImage image, PartitionRecord now) {
        var stored = EligibleReplicas.in(image).of(now);
        var candidates = stored.candidates();
        var reports = new TreeMap<Integer, LogEnd>();
        if (isInSecondStep(image, now) && stored.logEnds().keySet().containsAll(now.replicas())) {
            reports.putAll(stored.logEnds());
            reports.keySet().removeIf(id -> !image.isOnline(now, id));
            candidates = new Candidates(List.of(), List.copyOf(reports.keySet()));
        }
        return new Eligibility(now, candidates).leader(id -> image.isOnline(now, id), reports);
    }

    /** Returns the records that begin an unclean election: the replicas that are offline are ignored. None if they are. */
    static List<MetadataRecord> withoutOffline(MetadataImage image, PartitionRecord now) {
        var stored = EligibleReplicas.in(image).of(now);
        var lists = new Candidates(List.of(), EligibleReplicas.in(image).holders(now));
        var next = isInSecondStep(image, now) ? stored : stored.with(lists, stored.logEnds());
        for (int id : now.replicas()) {
            next = image.isOnline(now, id) ? next : next.reported(id, LogEnd.IGNORED);
        }
        return !now.isr().isEmpty() ? List.of(now.withIsr(List.of()), next) : next.equals(stored) ? List.of() : List.of(next);
    }
}
