package brokerfromscratch.testkit.shell;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/**
 * What clients have done in the background. It is kept until a command prints it, so it never lands in a line that is being
 * typed. Thread-safe.
 */
final class Events {
    private static final int MOST_READS_SHOWN = 40;

    enum Kind { OTHER, LOST, REVOKED, ASSIGNED, READ }

    private record Event(Kind kind, String member, String partition, String line) {
        Kind phase() {
            return switch (kind) {
                case OTHER -> Kind.OTHER;
                case LOST, REVOKED -> Kind.REVOKED;
                case ASSIGNED, READ -> Kind.ASSIGNED;
            };
        }
    }

    /** An offset alone does not identify a record: it is used again after a truncation, and in a new topic of the same name. */
    private record Read(String group, Uuid topicId, int partition, long offset, int leaderEpoch, long timestampMs) {}

    private final List<Event> unprinted = new ArrayList<>();
    private final Set<Read> earlierReads = new HashSet<>();
    private final Map<String, Integer> readCounts = new TreeMap<>();                  // by the words before their number
    private int reads;

    synchronized void add(String line) {
        var event = new Event(Kind.OTHER, "", "", line);
        if (!unprinted.contains(event)) {
            unprinted.add(event);
        }
    }

    synchronized void moved(Kind kind, String member, String verb, Collection<TopicPartition> partitions) {
        if (!partitions.isEmpty()) {
            var names = Screen.list(partitions.stream().sorted(ClusterView.BY_NAME).toList());
            unprinted.add(new Event(kind, member, "", member + " " + verb + " " + names));
        }
    }

    synchronized void read(String group, String member, Uuid topicId, ConsumerRecord<?, ?> record) {
        var partition = record.topic() + "-" + record.partition();
        var isNew = earlierReads.add(
            new Read(group, topicId, record.partition(), record.offset(), record.leaderEpoch().orElse(-1), record.timestamp()));
        var again = isNew ? "" : "  (again)";
        readCounts.merge(member + " reads " + partition + again, 1, Integer::sum);
        if (++reads <= MOST_READS_SHOWN) {
            unprinted.add(new Event(Kind.READ, member, partition, member + " reads " + RecordWords.of(record) + again));
        }
    }

    /**
     * Returns the lines since the last call. What members do at the same time is sorted by name, because its order is chance.
     * Many reads are only counted.
     */
    synchronized List<String> take() {
        unprinted.removeIf(event -> event.kind() == Kind.READ && reads > MOST_READS_SHOWN);
        for (int from = 0, to = 1; to <= unprinted.size(); to++) {
            if (to == unprinted.size() || unprinted.get(to).phase() != unprinted.get(from).phase()) {
                unprinted.subList(from, to)
                    .sort(Comparator.comparing(Event::kind).thenComparing(Event::member).thenComparing(Event::partition));
                from = to;
            }
        }
        var lines = new ArrayList<>(unprinted.stream().map(Event::line).toList());
        if (reads > MOST_READS_SHOWN) {
            readCounts.forEach((words, count) -> lines.add(words + "  " + Screen.count(count, "record")));
        }
        unprinted.clear();
        readCounts.clear();
        reads = 0;
        return lines;
    }
}
