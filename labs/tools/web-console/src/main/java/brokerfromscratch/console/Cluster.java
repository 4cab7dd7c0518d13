package brokerfromscratch.console;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/**
 * The brokers and the partitions at one moment. An offset is the last one that a broker has reported, or null.
 *
 * @param id       null until a broker has named it
 * @param topicIds by name; zero if the brokers have no such ids, like the small one
 * @param isKnown  false if no broker has recent metadata, so that the topics are from an earlier moment
 */
record Cluster(String id, List<Node> nodes, SortedMap<String, List<Partition>> topics, Map<String, Uuid> topicIds,
        boolean isKnown) {
    static final int NOBODY = -1;

    /** Tells a topic from an earlier or later one with its name, also in another cluster at the same address. */
    record TopicId(String clusterId, String name, Uuid id) {}

    record Node(int id, String address, boolean answers, long leads) {}

    record Replica(int broker, boolean inSync, Long logEndOffset) {}

    record Partition(int index, int leader, int leaderEpoch, Long highWatermark, List<Replica> replicas) {
        boolean isInSync(int broker) {
            return replicas.stream().anyMatch(replica -> replica.broker() == broker && replica.inSync());
        }
    }

    /** Returns true if most brokers answer. */
    boolean hasMajority() {
        return 2 * nodes.stream().filter(Node::answers).count() > nodes.size();
    }

    Optional<Node> answeringLeader(Partition partition) {
        return nodes.stream().filter(node -> node.id() == partition.leader() && node.answers()).findFirst();
    }

    /** Returns the partitions in the order of their numbers; none if there is no such topic. */
    List<Partition> partitions(String topic) {
        return topics.getOrDefault(topic, List.of());
    }

    Optional<TopicId> topicId(String topic) {
        return Optional.ofNullable(topicIds.get(topic)).map(topicId -> new TopicId(id, topic, topicId));
    }

    boolean has(TopicId topic) {
        return topicId(topic.name()).filter(topic::equals).isPresent();
    }

    Optional<Partition> partition(TopicPartition name) {
        var partitions = partitions(name.topic());
        return name.partition() < partitions.size() ? Optional.of(partitions.get(name.partition())) : Optional.empty();
    }
}
