package minibroker.assignment;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.apache.kafka.common.TopicPartition;

/** Gives out the partitions one by one, and goes to the next member when one has enough. */
public final class RangeAssignment {
    private RangeAssignment() {}

    public static Map<String, List<TopicPartition>> assign(Map<String, Integer> partitionCounts, List<Member> members) {
        Map<String, List<TopicPartition>> result = new HashMap<>();
        for (Member member : members) {
            result.put(member.id(), new ArrayList<>());
        }
        for (String topic : partitionCounts.keySet()) {
            TreeSet<String> waiting = new TreeSet<>();
            for (Member member : members) {
                if (member.subscribesTo(topic)) {
                    waiting.add(member.id());
                }
            }
            int left = partitionCounts.get(topic);
            int next = 0;
            while (left > 0) {
                int share = (left + waiting.size() - 1) / waiting.size();          // rounded up, for those who still wait
                String id = waiting.pollFirst();
                for (int i = 0; i < share; i++) {
                    result.get(id).add(new TopicPartition(topic, next++));
                }
                left -= share;
            }
        }
        return result;
    }
}
