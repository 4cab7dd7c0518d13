package brokerfromscratch.testkit.faults;

import brokerfromscratch.brokers.admin.DirectRequests;
import brokerfromscratch.brokers.admin.Topics;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.TopicIdPartition;

/**
 * Where the logs ended when a test began. They are stored with their topics' ids, so all records of a topic that was created
 * again are new.
 *
 * @param unknown the topics of which a partition did not answer; null if no broker did
 */
record LogEnds(Map<TopicIdPartition, Long> offsets, Set<String> unknown) {
    static final LogEnds NONE = new LogEnds(Map.of(), Set.of());

    /** Asks once. A test that does not need the answer must not fail because another one has killed a broker. */
    static LogEnds of(DirectRequests brokers) {
        var ends = new LogEnds(new HashMap<>(), new TreeSet<>());
        try {
            new Topics(brokers).leaders(null).forEach((partition, leader) -> {
                try {
                    ends.offsets.put(partition, new PartitionReader(brokers, partition.topicPartition(), 0).logEndOffset(leader));
                } catch (IOException noLeader) {
                    ends.unknown.add(partition.topic());
                }
            });
            return ends;
        } catch (IOException | IllegalStateException noBroker) {
            return new LogEnds(Map.of(), null);
        }
    }

    boolean isComplete() {
        return unknown != null && unknown.isEmpty();
    }

    /** Throws if old records of this topic could pass for new ones. */
    void require(String topic) {
        if (unknown == null || unknown.contains(topic)) {
            throw new IllegalStateException("the new records of " + topic + " are not known, because a partition had no leader "
                + "when this test began");
        }
    }

    long of(TopicIdPartition partition) {
        return offsets.getOrDefault(partition, 0L);
    }
}
