package minibroker.reconciliation;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.Uuid;

/** A partition as this protocol names it: by the id of its topic, so that a new topic with an old name is another topic. */
public record Partition(Uuid topicId, int number) implements Comparable<Partition> {
    private static final int SHOWN_CHARACTERS = 8;

    /** Returns an unmodifiable copy that has the same order in each run. */
    static Set<Partition> sorted(Collection<Partition> partitions) {
        return Collections.unmodifiableSet(new TreeSet<>(partitions));
    }

    /** Groups partitions as records, requests and responses list them. */
    public static Map<Uuid, List<Integer>> byTopic(Collection<Partition> partitions) {
        var topics = new LinkedHashMap<Uuid, List<Integer>>();
        partitions.forEach(each -> topics.computeIfAbsent(each.topicId, id -> new ArrayList<>()).add(each.number));
        return topics;
    }

    @Override
    public int compareTo(Partition other) {
        var byTopic = topicId.compareTo(other.topicId);
        return byTopic != 0 ? byTopic : Integer.compare(number, other.number);
    }

    /** Returns the beginning of the topic's id, and the number. */
    @Override
    public String toString() {
        return topicId.toString().substring(0, SHOWN_CHARACTERS) + "-" + number;
    }
}
