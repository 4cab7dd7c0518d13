package minibroker.changes;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import minibroker.metadata.ClusterMetadata;
import minibroker.metadata.EligibleReplicas;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataImage.Topic;
import minibroker.runtime.Clock;
import minibroker.runtime.EventLoop;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs each committed change of a leader, of the in-sync replicas, of the candidates or of an assignment, with its reason. Every
 * broker logs those of the whole cluster, because the broker that an operator would ask first is often the one that has failed.
 *
 * <p>A broker that stops can change thousands of partitions. Changes that would exceed {@link #MOST_LINES} in ten seconds get one
 * line for each reason instead. Loop thread only. Kafka: {@code state-change.log}.
 */
public final class ChangeLog {
    static final int MOST_LINES = 200;
    private static final Logger LOG = LoggerFactory.getLogger(ChangeLog.class);
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** @param change null for a line about a whole topic */
    private record Line(String what, String why, PartitionChange change) {
        @Override
        public String toString() {
            return what + ", because " + why;
        }
    }

    private final Consumer<String> out;
    private MetadataImage logged;
    private boolean isDue;
    private long intervalBeganNanos;
    private int linesInInterval;

    ChangeLog(MetadataImage first, Consumer<String> out) {
        this.logged = first;
        this.out = out;
    }

    /** Logs the changes from now on. It waits for the end of each turn, when all records of a change are applied. */
    public static void follow(ClusterMetadata metadata, EventLoop loop, Clock clock) {
        var log = new ChangeLog(metadata.image(), LOG::info);
        metadata.addImageListener(() -> {
            if (!log.isDue) {
                log.isDue = true;
                loop.submit(() -> log.changedTo(metadata.image(), clock.nanos()));
            }
        });
    }

    void changedTo(MetadataImage image, long nowNanos) {
        isDue = false;
        var lines = differences(logged, image);
        logged = image;
        if (linesInInterval == 0 || nowNanos - intervalBeganNanos >= INTERVAL_NANOS) {
            intervalBeganNanos = nowNanos;
            linesInInterval = 0;
        }
        if (linesInInterval + lines.size() <= MOST_LINES) {
            linesInInterval += lines.size();
            lines.forEach(line -> out.accept(line.toString()));
        } else {
            sumUp(lines);
        }
    }

    private static List<Line> differences(MetadataImage before, MetadataImage after) {
        var lines = new ArrayList<Line>();
        if (before.topics() != after.topics() || EligibleReplicas.in(before) != EligibleReplicas.in(after)) {
            before.topics().values().stream().filter(topic -> after.topic(topic.id()).isEmpty())
                    .forEach(topic -> lines.add(new Line(topic.name() + ": no replicas", "the topic was deleted", null)));
            after.topics().values().forEach(topic -> addDifferences(before, after, topic, lines));
        }
        return lines;
    }

    private static void addDifferences(MetadataImage before, MetadataImage after, Topic topic, List<Line> lines) {
        var known = before.topicsById().get(topic.id());
        var earlier = EligibleReplicas.in(before);
        var current = EligibleReplicas.in(after);
        if (known == topic && earlier.byTopic().get(topic.id()) == current.byTopic().get(topic.id())) {    // shared if unchanged
            return;
        }
        var count = known == null ? 0 : known.partitions().size();
        for (var now : topic.partitions().values()) {
            if (now.partition() < count
                    && !(now.equals(known.partitions().get(now.partition())) && earlier.of(now).equals(current.of(now)))) {
                var change = new PartitionChange(before, after, known.partitions().get(now.partition()), now);
                if (!change.what().isEmpty()) {
                    lines.add(new Line(topic.name() + "-" + now.partition() + ": " + change.what(), change.why(), change));
                }
            }
        }
        topic.partition(count).ifPresent(first -> lines.add(new Line(
                "%s: %d new, from partition %d with leader %d and replicas %s".formatted(
                        topic.name(), topic.partitions().size() - count, count, first.leader(), first.replicas()),
                known == null ? "the topic was created" : "partitions were added", null)));
    }

    private void sumUp(List<Line> lines) {
        var byReason = new LinkedHashMap<String, List<Line>>();
        lines.forEach(line -> byReason.computeIfAbsent(line.why(), why -> new ArrayList<>()).add(line));
        byReason.values().forEach(same -> out.accept(same.size() == 1 ? same.get(0).toString() : sum(same)));
        lines.forEach(line -> LOG.debug("{}", line));
    }

    private static String sum(List<Line> same) {
        var first = same.get(0);
        if (first.change() == null) {
            return "%s; the same for %d more topics".formatted(first, same.size() - 1);
        }
        return "%d partitions have changed, because %s: %d leaders (%d have none), %d isr, %d assignments. The first is %s"
                .formatted(same.size(), first.why(), count(same, PartitionChange::hasOtherLeader),
                        count(same, PartitionChange::hasNoLeader), count(same, PartitionChange::hasOtherIsr),
                        count(same, PartitionChange::hasOtherReplicas), first.what());
    }

    private static long count(List<Line> lines, Predicate<PartitionChange> counts) {
        return lines.stream().map(Line::change).filter(counts).count();
    }
}
