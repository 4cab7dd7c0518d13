package brokerfromscratch.console;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/**
 * Notices when readings that were acknowledged disappear. No client gets an error then, but the offsets show it: a log that has
 * lost its end gives the same offsets to new records. Any thread may call it.
 *
 * <pre>
 *   the old leader has acknowledged    97  98  99  100  101  102
 *   the new leader acknowledges                    100             so three readings are lost
 * </pre>
 *
 * <p>While no broker has recent metadata, an offset that is given again comes from a leader that was replaced. With
 * {@code acks=1}, it's the new reading that will be lost then. But if such offsets go on after the metadata is back, they came
 * from the new leader, which the producer has found before we did.
 */
final class LossDetector {
    private static final int REMEMBERED = 10_000;                    // of one partition

    /** A log can look too short for a moment, because the console asks for its end only now and then. */
    private static final long CERTAIN_AFTER_MS = 3_000;

    private record Acknowledged(long offset, String acks) {}

    /** The end of a leader's log that has not reached an acknowledged offset since then. */
    private record ShortLog(int leader, long end, long sinceMs) {}

    private final Events events;
    private final Map<TopicPartition, Deque<Acknowledged>> acknowledged = new HashMap<>();
    private final Map<TopicPartition, Deque<Acknowledged>> byReplacedLeader = new HashMap<>();
    private final Map<TopicPartition, ShortLog> shortLogs = new HashMap<>();
    private final Map<String, Long> lost = new HashMap<>();
    private final Set<Cluster.TopicId> topics = new HashSet<>();     // to which all of the above belongs
    private long unknownMs;                                          // when we last saw a cluster without recent metadata
    private boolean isSettled;                                       // since long enough for a replaced leader to find out

    LossDetector(Events events) {
        this.events = events;
    }

    /** Returns the number of lost readings by topic. */
    synchronized Map<String, Long> latest() {
        return Map.copyOf(lost);
    }

    /** Must be called in the order in which the producer gets its responses, and only if the cluster has its topic. */
    synchronized void acknowledged(TopicPartition partition, long offset, String acks, Cluster cluster) {
        forgetDeletedTopics(cluster);
        cluster.topicId(partition.topic()).ifPresent(topics::add);
        var readings = acknowledged.computeIfAbsent(partition, first -> new ArrayDeque<>());
        revise(cluster);
        var doomed = byReplacedLeader.get(partition);
        var isFromReplacedLeader = doomed != null ? offset == doomed.getLast().offset + 1
            : !cluster.isKnown() && !readings.isEmpty() && offset <= readings.getLast().offset;
        if (isFromReplacedLeader) {
            byReplacedLeader.computeIfAbsent(partition, first -> new ArrayDeque<>()).addLast(new Acknowledged(offset, acks));
            if (isSettled && cluster.isKnown()) {
                byReplacedLeader.remove(partition).forEach(reading -> add(partition, reading));
            }
            return;
        }
        Optional.ofNullable(byReplacedLeader.remove(partition)).ifPresent(gone -> report(partition, gone));
        add(partition, new Acknowledged(offset, acks));
    }

    /** With ZooKeeper or separate controllers, a minority can get a new leader, and we may learn that after its first answers. */
    private void revise(Cluster cluster) {
        if (cluster.isKnown() && !cluster.hasMajority()) {
            byReplacedLeader.forEach((partition, readings) -> readings.forEach(reading -> add(partition, reading)));
            byReplacedLeader.clear();
        }
    }

    private void add(TopicPartition partition, Acknowledged reading) {
        var readings = acknowledged.get(partition);
        loseFrom(partition, reading.offset);
        readings.addLast(reading);
        if (readings.size() > REMEMBERED) {
            readings.removeFirst();
        }
    }

    /** A new topic with the same name begins at offset 0 again, and that is no loss. */
    private void forgetDeletedTopics(Cluster cluster) {
        for (var deleted : topics.stream().filter(topic -> !cluster.has(topic)).toList()) {
            topics.remove(deleted);
            lost.remove(deleted.name());
            Stream.of(acknowledged, byReplacedLeader, shortLogs)
                .forEach(each -> each.keySet().removeIf(partition -> partition.topic().equals(deleted.name())));
        }
    }

    /** Finds a loss while the producer is off. */
    synchronized void look(Cluster cluster, long nowMs) {
        forgetDeletedTopics(cluster);
        revise(cluster);
        if (!cluster.isKnown()) {
            unknownMs = nowMs;
        }
        isSettled = nowMs - unknownMs >= CERTAIN_AFTER_MS;
        acknowledged.forEach((partition, readings) -> {
            var log = logOfLeader(cluster, partition, nowMs)
                .filter(found -> !readings.isEmpty() && found.end <= readings.getLast().offset).orElse(null);
            var before = shortLogs.get(partition);
            if (log == null || before == null || before.leader != log.leader || before.end != log.end) {
                shortLogs.put(partition, log);
            } else if (nowMs - before.sinceMs >= CERTAIN_AFTER_MS) {
                loseFrom(partition, log.end);
            }
        });
    }

    /** Empty while the leader is silent or may have been replaced, because its last offset is out of date then. */
    private static Optional<ShortLog> logOfLeader(Cluster cluster, TopicPartition name, long nowMs) {
        return cluster.partition(name).stream().filter(any -> cluster.isKnown())
            .filter(partition -> cluster.answeringLeader(partition).isPresent())
            .flatMap(partition -> partition.replicas().stream().filter(replica -> replica.broker() == partition.leader()))
            .filter(replica -> replica.logEndOffset() != null)
            .map(replica -> new ShortLog(replica.broker(), replica.logEndOffset(), nowMs)).findFirst();
    }

    private void loseFrom(TopicPartition partition, long offset) {
        var readings = acknowledged.get(partition);
        var gone = new ArrayDeque<Acknowledged>();
        while (!readings.isEmpty() && readings.getLast().offset >= offset) {
            gone.addFirst(readings.removeLast());
        }
        shortLogs.remove(partition);
        report(partition, gone);
    }

    private void report(TopicPartition partition, Deque<Acknowledged> gone) {
        if (!gone.isEmpty()) {
            lost.merge(partition.topic(), (long) gone.size(), Long::sum);
            events.loss(inWords(partition, gone));
        }
    }

    private static String inWords(TopicPartition partition, Deque<Acknowledged> gone) {
        var acks = Events.listed(gone.stream().map(reading -> "acks=" + reading.acks).distinct().toList());
        return gone.size() == 1
            ? "1 reading is lost. It was acknowledged with %s at offset %d of %s, but the leader does not have it."
                .formatted(acks, gone.getFirst().offset, partition)
            : "%d readings are lost. They were acknowledged with %s at offsets %d to %d of %s, but the leader does not have them."
                .formatted(gone.size(), acks, gone.getFirst().offset, gone.getLast().offset, partition);
    }
}
