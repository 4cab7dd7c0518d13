package brokerfromscratch.checks.cluster;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignableTopic;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.IncrementalAlterConfigsRequest;

/** What {@code kafka-reassign-partitions} sends. */
final class MoveRequests {
    private MoveRequests() {}

    /** @param target null cancels */
    static ApiMessage move(TopicPartition partition, List<Integer> target) {
        var topic = new ReassignableTopic().setName(partition.topic()).setPartitions(
                List.of(new ReassignablePartition().setPartitionIndex(partition.partition()).setReplicas(target)));
        return new AlterPartitionReassignmentsRequestData().setTimeoutMs(3_000).setTopics(List.of(topic));
    }

    /** Moves all partitions of a topic. */
    static ApiMessage move(String topicName, int partitions, List<Integer> target) {
        var topic = new ReassignableTopic().setName(topicName).setPartitions(IntStream.range(0, partitions)
                .mapToObj(number -> new ReassignablePartition().setPartitionIndex(number).setReplicas(target)).toList());
        return new AlterPartitionReassignmentsRequestData().setTimeoutMs(3_000).setTopics(List.of(topic));
    }

    /**
     * Throttles the topic of {@link SimulatedCluster#PARTITION} on all brokers.
     *
     * @param side "leader" or "follower"
     */
    static ApiMessage throttle(String side, String replicas, int bytesPerSecond) {
        return throttle(SimulatedCluster.PARTITION.topic(), side, replicas, bytesPerSecond);
    }

    static ApiMessage throttle(String topicName, String side, String replicas, long bytesPerSecond) {
        var brokers = new ConfigResource(ConfigResource.Type.BROKER, "");
        var topic = new ConfigResource(ConfigResource.Type.TOPIC, topicName);
        return new IncrementalAlterConfigsRequest.Builder(Map.of(
                brokers, set(side + ".replication.throttled.rate", Long.toString(bytesPerSecond)),
                topic, set(side + ".replication.throttled.replicas", replicas)), false).build().data();
    }

    private static Collection<AlterConfigOp> set(String name, String value) {
        return List.of(new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET));
    }
}
