package minibroker.assignment;

import brokerfromscratch.testkit.random.From;
import brokerfromscratch.testkit.random.OneOf;
import brokerfromscratch.testkit.random.UpTo;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/** The random calls of step 3, for the members m1, m2 and m10, which have the numbers 1 to 3. */
public final class HandoverCalls {
    private static final List<String> IDS = List.of("m1", "m2", "m10");

    private final Map<TopicPartition, List<Integer>> partitions = new LinkedHashMap<>();

    /** Says which member owns a partition, and which one should have it. 0 stands for nobody. */
    public void partition(@OneOf({"readings", "positions"}) String topic, @UpTo(200) int number, @UpTo(3) int owner,
            @From(1) @UpTo(3) int wanted) {
        partitions.put(new TopicPartition(topic, number), List.of(owner, wanted));
    }

    /** With {@code subscribesToBoth} false, a member subscribes only to the topics that it should have, whatever it owns. */
    public Map<String, List<String>> safeNow(boolean subscribesToBoth) {
        var wanted = new TreeMap<String, List<TopicPartition>>();
        var members = new ArrayList<Member>();
        for (int member = 1; member <= 3; member++) {
            wanted.put(IDS.get(member - 1), partitionsWith(1, member));
            var topics = subscribesToBoth ? Stream.of("readings", "positions")
                : partitionsWith(1, member).stream().map(TopicPartition::topic).distinct();
            members.add(Member.of(IDS.get(member - 1), topics.toArray(String[]::new)).owning(partitionsWith(0, member)));
        }
        return RangeCalls.sorted(Handover.safeNow(wanted, List.copyOf(members)));
    }

    private List<TopicPartition> partitionsWith(int role, int member) {
        return partitions.keySet().stream().filter(partition -> partitions.get(partition).get(role) == member)
            .map(partition -> new TopicPartition(partition.topic(), partition.partition()))
            .collect(Collectors.toCollection(ArrayList::new));
    }
}
