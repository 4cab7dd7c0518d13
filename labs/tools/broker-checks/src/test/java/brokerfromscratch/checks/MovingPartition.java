package brokerfromscratch.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import brokerfromscratch.testkit.Clients;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.awaitility.core.ConditionFactory;

/** A topic with one partition, and the requests with which {@code kafka-reassign-partitions} moves it. */
record MovingPartition(Clients clients, Admin admin, TopicPartition partition) {
    private static final ConfigResource BROKER_3 = new ConfigResource(ConfigResource.Type.BROKER, "3");

    static MovingPartition create(Clients clients, String topic, List<Integer> replicas) throws Exception {
        clients.createTopic(topic, 1, replicas);
        return new MovingPartition(clients, clients.admin(), new TopicPartition(topic, 0));
    }

    /** The same story for each kind of cluster. A rate of 0 holds the move for as long as the test needs. */
    void assertMovesFrom1And2To3And2() throws Exception {
        var producer = clients.producer();
        producer.send(new ProducerRecord<>(partition.topic(), "before")).get();
        alter(new ConfigResource(ConfigResource.Type.TOPIC, partition.topic()), "replicas", "0:3", OpType.SET);
        alter(BROKER_3, "rate", "0", OpType.SET);

        move(List.of(3, 2));
        patiently().untilAsserted(() -> assertThat(inProgress().get(partition))
                .extracting("replicas", "addingReplicas", "removingReplicas")
                .containsExactly(List.of(3, 2, 1), List.of(3), List.of(1)));
        producer.send(new ProducerRecord<>(partition.topic(), "meanwhile")).get();
        cancel();
        awaitReplicas(List.of(1, 2));

        move(List.of(3, 2));
        alter(BROKER_3, "rate", "", OpType.DELETE);
        awaitReplicas(List.of(3, 2));
        producer.send(new ProducerRecord<>(partition.topic(), "after")).get();
        patiently().until(() -> clients.leader(partition.topic(), 0) == 3);
        assertThat(clients.read(partition, 3)).extracting("value").containsExactly("before", "meanwhile", "after");
    }

    private void alter(ConfigResource resource, String setting, String value, OpType operation) throws Exception {
        var change = new AlterConfigOp(new ConfigEntry("follower.replication.throttled." + setting, value), operation);
        admin.incrementalAlterConfigs(Map.of(resource, List.of(change))).all().get();
    }

    void move(List<Integer> target) throws Exception {
        admin.alterPartitionReassignments(Map.of(partition, Optional.of(new NewPartitionReassignment(target)))).all().get();
    }

    void cancel() throws Exception {
        admin.alterPartitionReassignments(Map.of(partition, Optional.empty())).all().get();
    }

    void moveCompletely(List<Integer> target) throws Exception {
        move(target);
        awaitReplicas(target);
    }

    private void awaitReplicas(List<Integer> replicas) {
        patiently().until(() -> replicas().equals(replicas) && inProgress().isEmpty());
    }

    List<Integer> replicas() throws Exception {
        return admin.describeTopics(List.of(partition.topic())).allTopicNames().get().get(partition.topic())
                .partitions().get(0).replicas().stream().map(Node::id).toList();
    }

    private Map<TopicPartition, PartitionReassignment> inProgress() throws Exception {
        return admin.listPartitionReassignments().reassignments().get();
    }

    private static ConditionFactory patiently() {
        return await().atMost(Duration.ofMinutes(1));
    }
}
