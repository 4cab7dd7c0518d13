package minibroker.assignment;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/** Copies the wanted assignment, and removes what others own. */
public final class Handover {
    private Handover() {}

    public static Map<String, List<TopicPartition>> safeNow(Map<String, List<TopicPartition>> wanted, List<Member> members) {
        Map<String, List<TopicPartition>> safe = new HashMap<>();
        for (String id : wanted.keySet()) {
            List<TopicPartition> partitions = new ArrayList<>(wanted.get(id));
            for (Member other : members) {
                if (!other.id().equals(id)) {
                    partitions.removeAll(other.owned());
                }
            }
            safe.put(id, partitions);
        }
        return safe;
    }
}
