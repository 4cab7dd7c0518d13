package minibroker.assignment;

import brokerfromscratch.testkit.random.From;
import brokerfromscratch.testkit.random.OneOf;
import brokerfromscratch.testkit.random.UpTo;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;

/** The random calls of step 1. */
public final class RangeCalls {
    private final Map<String, Member> members = new LinkedHashMap<>();

    public void member(@OneOf({"m1", "m2", "m3", "m4", "m10", "a", "M1"}) String id,
            @OneOf({"readings", "readings positions", "positions", "deleted", "deleted readings"}) String topics) {
        members.put(id, Member.of(id, topics.split(" ")));
    }

    /** A topic is left out if no member subscribes to it. The topic {@code deleted} never exists. */
    public Map<String, List<String>> assign(@From(1) @UpTo(135) int readings, @From(1) @UpTo(9) int positions) {
        var all = List.copyOf(members.values());
        return all.isEmpty() ? Map.of() : sorted(RangeAssignment.assign(counts(readings, positions, all), all));
    }

    static Map<String, Integer> counts(int readings, int positions, List<Member> members) {
        var counts = new TreeMap<>(Map.of("readings", readings, "positions", positions));
        counts.keySet().removeIf(topic -> members.stream().noneMatch(member -> member.subscribesTo(topic)));
        return Collections.unmodifiableMap(counts);
    }

    /** The order in a list does not matter. */
    static Map<String, List<String>> sorted(Map<String, List<TopicPartition>> assignment) {
        var sorted = new TreeMap<String, List<String>>();
        assignment.forEach((id, partitions) -> sorted.put(id, partitions.stream().map(String::valueOf).sorted().toList()));
        return sorted;
    }
}
