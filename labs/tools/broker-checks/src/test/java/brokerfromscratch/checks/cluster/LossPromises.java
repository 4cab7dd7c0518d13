package brokerfromscratch.checks.cluster;

import static brokerfromscratch.checks.cluster.SimulatedCluster.PARTITION;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minibroker.log.LogReader;
import minibroker.log.PartitionLog;
import minibroker.produce.Partitions.Hosted;
import minibroker.simulator.SimDisk;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.record.internal.MemoryRecords;

/**
 * What must be true of acknowledged records when an operator steps in. This looks at the logs after each event of the simulation,
 * and judges at the end, when all acknowledgements have arrived. A record is lost when a later leader begins without it.
 *
 * <ol>
 *   <li>That happens only at an unclean election, or if {@code min.insync.replicas} brokers were damaged since all replicas were
 *       last in sync. An earlier unclean election in that time counts as such damage.
 *   <li>Even then, no running replica has the record, unless it is fenced and so cannot report its log.
 *   <li>The log says that records are lost, and a replica that cuts the record off keeps it, or says why not.
 * </ol>
 */
final class LossPromises {
    /** A broker that registers in the last moment before an election is too late for it. */
    private static final int RUNNING_AFTER_MS = 3_000;

    private record Written(Uuid topicId, int epoch) {}

    private record Election(Uuid topicId, int epoch, Set<String> ofLeader, Set<String> ofRunning, boolean mayLose) {}

    private record Cut(ClusterNode node, List<String> notKept, int line) {}

    /** The values in the log of one broker, by offset. */
    private record Copy(PartitionLog log, TreeMap<Long, String> values) {}

    private final SimulatedCluster cluster;
    private final List<String> lines;
    private final boolean isAlwaysUnclean;
    private final Map<String, Written> written = new LinkedHashMap<>();
    private final Map<Written, Election> elections = new LinkedHashMap<>();
    private final List<Cut> cuts = new ArrayList<>();
    private final Map<ClusterNode, Copy> copies = new LinkedHashMap<>();
    private final Map<ClusterNode, Long> healthySinceMs = new LinkedHashMap<>();
    private final Set<Integer> damaged = new TreeSet<>();
    private int minInSyncReplicas;
    private boolean isUncleanAllowed;
    private int linesBeforeEvent;

    /** @param isAlwaysUnclean the value of {@code unclean.leader.election.enable} */
    LossPromises(SimulatedCluster cluster, List<String> lines, boolean isAlwaysUnclean) {
        this.isAlwaysUnclean = isAlwaysUnclean;
        this.cluster = cluster;
        this.lines = lines;
        cluster.simulation.observe(this::look);
    }

    // ---- what the operator and the faults do ----

    void minInSyncReplicas(int minimum) {
        minInSyncReplicas = minimum;
    }

    void damaged(ClusterNode node) {
        damaged.add(node.id);
    }

    void uncleanElection() {
        isUncleanAllowed = true;
    }

    /** Forgets the damage if all replicas are in sync. */
    void noteRecovery() {
        if (cluster.isInSync()) {
            damaged.clear();
            isUncleanAllowed = false;
        }
    }

    // ---- what the brokers do ----

    private void look() {
        for (var node : cluster.nodes) {
            var hosted = node.machine.isUp() ? hostedBy(node) : null;
            if (hosted == null) {
                copies.remove(node);
            } else {
                follow(node, hosted.log());
            }
            if (hosted != null && node.isReady() && isOnlineForAll(node)) {
                healthySinceMs.putIfAbsent(node, cluster.simulation.nowMs());
            } else {
                healthySinceMs.remove(node);
            }
        }
        for (var node : copies.keySet()) {                     // afterwards, because one event can both fence and elect
            var hosted = hostedBy(node);
            if (hosted.leading()) {
                elections.computeIfAbsent(new Written(hosted.partition().topicId(), hosted.leaderEpoch()), at -> elect(node, at));
            }
        }
        linesBeforeEvent = lines.size();
    }

    private static Hosted hostedBy(ClusterNode node) {
        for (var hosted : node.broker().partitions().all()) {
            if (hosted.log() != null && hosted.partition().topicPartition().equals(PARTITION)) {
                return hosted;
            }
        }
        return null;
    }

    private boolean isOnlineForAll(ClusterNode node) {
        for (var other : cluster.nodes) {
            if (other.isReady() && !other.broker().image().isAvailable(node.id)) {
                return false;
            }
        }
        return true;
    }

    private void follow(ClusterNode node, PartitionLog log) {
        var copy = copies.compute(node, (same, old) -> old != null && old.log() == log ? old : new Copy(log, new TreeMap<>()));
        var end = log.offsets().logEndOffset();
        var known = copy.values().isEmpty() ? 0 : copy.values().lastKey() + 1;
        try {
            if (end < known) {
                var notKept = new ArrayList<>(copy.values().tailMap(end).values());
                notKept.removeAll(keptOn(node.machine.disk()));
                cuts.add(new Cut(node, notKept, linesBeforeEvent));
                copy.values().tailMap(end).clear();
            } else if (end > known) {
                read(copy, known, end);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void read(Copy copy, long from, long end) throws IOException {
        var reader = new LogReader(copy.log(), from, end);
        boolean isMore;
        do {
            isMore = reader.read(1 << 20, (batch, records) -> records.forEach(record -> {
                var value = StandardCharsets.UTF_8.decode(record.value()).toString();
                copy.values().put(record.offset(), value);
                written.putIfAbsent(value, new Written(copy.log().partition().topicId(), batch.partitionLeaderEpoch()));
            }));
        } while (isMore);
    }

    /** Returns the values in the files of cut records, as Kafka's own classes read them. */
    static List<String> keptOn(SimDisk disk) throws IOException {
        var values = new ArrayList<String>();
        var folder = "cut-records/" + PARTITION;
        for (var name : disk.exists(folder) ? disk.list(folder) : List.<String>of()) {
            try {
                MemoryRecords.readableRecords(Operator.read(disk, folder + "/" + name)).records()
                        .forEach(record -> values.add(StandardCharsets.UTF_8.decode(record.value()).toString()));
            } catch (CorruptRecordException e) {                // recovery moves a segment here with whatever damage it has
                assertThat(name).as("a damaged file of cut records").endsWith(".salvaged.log");
            }
        }
        return values;
    }

    private Election elect(ClusterNode leader, Written at) {
        var replicas = leader.broker().image().topic(at.topicId()).orElseThrow().partitions().get(0).replicas();
        var ofRunning = new LinkedHashSet<String>();
        healthySinceMs.forEach((node, sinceMs) -> {
            if (cluster.simulation.nowMs() - sinceMs >= RUNNING_AFTER_MS && replicas.contains(node.id)) {
                ofRunning.addAll(valuesOn(node));
            }
        });
        return new Election(at.topicId(), at.epoch(), new LinkedHashSet<>(valuesOn(leader)), ofRunning,
                isAlwaysUnclean || isUncleanAllowed || damaged.size() >= minInSyncReplicas);
    }

    Collection<String> valuesOn(ClusterNode node) {
        return copies.containsKey(node) ? copies.get(node).values().values() : List.of();
    }

    // ---- the judgement ----

    /** Returns how many of these records were lost, all within the promise. */
    int check(Set<String> acknowledged) {
        var lost = 0;
        for (var value : acknowledged) {
            var at = written.get(value);
            assertThat(at).as("where record %s was written", value).isNotNull();
            var without = elections.values().stream().filter(each -> each.topicId().equals(at.topicId())
                    && each.epoch() > at.epoch() && !each.ofLeader().contains(value)).min(Comparator.comparing(Election::epoch));
            without.ifPresent(election -> checkLoss(value, at, election));
            lost += without.isPresent() ? 1 : 0;
        }
        cuts.stream().filter(cut -> cut.notKept().stream().anyMatch(acknowledged::contains)).forEach(cut ->
                assertThat(linesFrom(cut.line()).findFirst().orElse("")).as("why %s has not kept %s", cut.node(), cut.notKept())
                        .containsPattern("not kept|Only those before"));
        assertThat(lines).as("lines that mistake a log for a backup").noneMatch(line -> line.contains("like a backup"));
        return lost;
    }

    private Stream<String> linesFrom(int first) {
        return lines.stream().skip(first).filter(line -> line.contains(PARTITION + ": cutting off"));
    }

    private void checkLoss(String value, Written at, Election election) {
        var what = "record %s is lost in epoch %d".formatted(value, election.epoch());
        assertThat(election.mayLose()).as("%s; there was an unclean election, or too many faults", what).isTrue();
        assertThat(election.ofRunning().contains(value)).as("%s; a running replica had it", what).isFalse();
        assertThat(lines.stream().anyMatch(line -> line.contains(PARTITION + ": leader")
                && line.contains(" lost") && IntStream.rangeClosed(at.epoch() + 1, election.epoch())
                        .anyMatch(epoch -> line.contains("in epoch " + epoch + ","))))
                .as("%s, and the log says so", what).isTrue();
    }
}
