package minibroker.reconciliation;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;

/**
 * A member as an {@link Assignor} sees it.
 *
 * @param instanceId null unless it is static
 * @param topics     the number of partitions of each existing topic to which it is subscribed
 * @param previous   its last target
 */
public record Subscriber(String memberId, String instanceId, SortedMap<Uuid, Integer> topics, Set<Partition> previous) {
    boolean canRead(Partition partition) {
        return partition.number() < topics.getOrDefault(partition.topicId(), 0);
    }

    /** Groups the members that have the same topics, and keeps their order. Most groups are a single such cohort. */
    static Collection<List<Subscriber>> cohorts(List<Subscriber> members) {
        var cohorts = new TreeMap<Set<Uuid>, List<Subscriber>>(Subscriptions::compare);
        members.forEach(member -> cohorts.computeIfAbsent(member.topics.keySet(), topics -> new ArrayList<>()).add(member));
        return cohorts.values();
    }
}
