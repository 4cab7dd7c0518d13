package minibroker.assignment;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/** Looks for the member with the most partitions, and takes one away from it. */
public final class StickyAssignment {
    private StickyAssignment() {}

    public static Map<String, List<TopicPartition>> assign(Map<String, Integer> partitionCounts, List<Member> members) {
        Readers readers = new Readers(partitionCounts, members);
        for (Member member : members) {
            for (TopicPartition partition : member.owned()) {
                readers.give(partition, member.id());
            }
        }
        for (TopicPartition partition : readers.partitions()) {
            if (readers.of(partition) == null) {
                readers.give(partition, readers.withFewest(partition.topic()));
            }
        }
        while (moveOne(readers)) {
            // until the division is fair
        }
        return readers.byMember();
    }

    private static boolean moveOne(Readers readers) {
        List<TopicPartition> fullestFirst = readers.partitions().stream()
            .sorted((one, other) -> readers.count(readers.of(other)) - readers.count(readers.of(one))).toList();
        for (TopicPartition partition : fullestFirst) {
            String taker = readers.withFewest(partition.topic());
            if (readers.count(readers.of(partition)) > readers.count(taker) + 1) {
                readers.give(partition, taker);
                return true;
            }
        }
        return false;
    }
}
