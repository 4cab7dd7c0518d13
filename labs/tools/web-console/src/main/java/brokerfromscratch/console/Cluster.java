package brokerfromscratch.console;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.apache.kafka.common.TopicPartition;

/** The brokers and the partitions at one moment. An offset is the last one that a broker has reported, or null. */
record Cluster(List<Node> nodes, SortedMap<String, List<Partition>> topics) {
    static final int NOBODY = -1;

    record Node(int id, String address, boolean answers, long leads) {}

    record Replica(int broker, boolean inSync, Long logEndOffset) {}

    record Partition(int index, int leader, int leaderEpoch, Long highWatermark, List<Replica> replicas) {
        boolean isInSync(int broker) {
            return replicas.stream().anyMatch(replica -> replica.broker() == broker && replica.inSync());
        }
    }

    /** Returns the partitions in the order of their numbers; none if there is no such topic. */
    List<Partition> partitions(String topic) {
        return topics.getOrDefault(topic, List.of());
    }

    Optional<Partition> partition(TopicPartition name) {
        var partitions = partitions(name.topic());
        return name.partition() < partitions.size() ? Optional.of(partitions.get(name.partition())) : Optional.empty();
    }
}
