package minibroker.reconciliation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/** The ways to compute targets. A consumer names one in {@code group.remote.assignor}; the first is the default. */
public enum Assignor {
    /** Gives all members about the same number of partitions, and moves few of them. */
    UNIFORM,
    /** Cuts each topic into ranges. Members with the same topics get the same numbers of each, as a join needs it. */
    RANGE;

    /** Static members come first, by their instance ids, so that a restart does not change the order. */
    private static final Comparator<Subscriber> RANGE_ORDER = Comparator
            .comparing(Subscriber::instanceId, Comparator.nullsLast(String::compareTo)).thenComparing(Subscriber::memberId);

    static boolean exists(String name) {
        return Stream.of(values()).anyMatch(assignor -> assignor.toString().equals(name));
    }

    /** Returns the target of each member by its id. Each partition of a subscribed topic is in exactly one of them. */
    public Map<String, Set<Partition>> assign(List<Subscriber> members) {
        return switch (this) {
            case UNIFORM -> new UniformShares(members).balanced();
            case RANGE -> ranges(members.stream().sorted(RANGE_ORDER).toList());
        };
    }

    private static Map<String, Set<Partition>> ranges(List<Subscriber> members) {
        var targets = new TreeMap<String, Set<Partition>>();
        members.forEach(member -> targets.put(member.memberId(), new TreeSet<>()));
        firstReaders(members).forEach((topicId, readers) -> {
            int size = readers.get(0).topics().get(topicId);
            var next = 0;
            for (int i = 0; i < readers.size(); i++) {
                var end = next + size / readers.size() + (i < size % readers.size() ? 1 : 0);
                while (next < end) {
                    targets.get(readers.get(i).memberId()).add(new Partition(topicId, next++));
                }
            }
        });
        return targets;
    }

    /** Returns the subscribers of each topic in their order. Of each cohort, it takes no more than the topic has partitions. */
    private static Map<Uuid, List<Subscriber>> firstReaders(List<Subscriber> members) {
        var readers = new TreeMap<Uuid, List<Subscriber>>();
        for (var cohort : Subscriber.cohorts(members)) {
            cohort.get(0).topics().forEach((topicId, size) -> cohort.stream().limit(size)
                    .forEach(member -> readers.computeIfAbsent(topicId, id -> new ArrayList<>()).add(member)));
        }
        readers.values().forEach(each -> each.sort(RANGE_ORDER));
        return readers;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
