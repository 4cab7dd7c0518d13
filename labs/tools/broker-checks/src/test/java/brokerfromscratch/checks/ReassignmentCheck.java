package brokerfromscratch.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.Cluster;
import brokerfromscratch.testkit.ClusterKind;
import brokerfromscratch.testkit.ClusterTest;
import brokerfromscratch.testkit.MiniBrokerOnly;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.AlterPartitionReassignmentsOptions;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidReplicaAssignmentException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.NoReassignmentInProgressException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@ClusterTest(on = ClusterKind.THREE_IN_JVM, settings = {"offsets.topic.num.partitions=1",
    "transaction.state.log.num.partitions=1", "min.insync.replicas=1", "transaction.state.log.min.isr=1"})
@MiniBrokerOnly("needs three brokers")
@DisplayName("A reassignment")
class ReassignmentCheck {
    @Test
    @DisplayName("is listed while it is throttled, can be cancelled, and moves all records when the throttle is removed")
    void throttledAndCancelled(Clients clients) throws Exception {
        MovingPartition.create(clients, "readings", List.of(1, 2)).assertMovesFrom1And2To3And2();
    }

    @Test
    @DisplayName("lets a broker that was stopped delete its replica when it starts again")
    void stoppedBroker(Cluster cluster, Clients clients) throws Exception {
        var partition = MovingPartition.create(clients, "alarms", List.of(1, 2, 3));
        cluster.stop(3);
        partition.moveCompletely(List.of(2, 1));
        assertThat(cluster.dataOf(3).resolve("alarms-0")).exists();

        cluster.restart(3);

        await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
            try (var files = Files.list(cluster.dataOf(3))) {
                assertThat(files).noneMatch(file -> file.getFileName().toString().startsWith("alarms"));
            }
        });
    }

    @Test
    @DisplayName("of both internal topics keeps an open transaction and its offsets")
    void coordinators(Clients clients) throws Exception {
        var offsets = MovingPartition.create(clients, "__consumer_offsets", List.of(1));
        var transactions = MovingPartition.create(clients, "__transaction_state", List.of(1));
        clients.createTopic("totals", 1, List.of(1));
        var consumer = clients.consumer(Map.of("group.id", "counters", "isolation.level", "read_committed"));
        var position = Map.of(new TopicPartition("totals", 0), new OffsetAndMetadata(7));
        var producer = clients.producer(Map.of("transactional.id", "counter", "max.block.ms", 60_000));
        producer.initTransactions();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>("totals", "7")).get();
        producer.sendOffsetsToTransaction(position, consumer.groupMetadata());

        offsets.moveCompletely(List.of(2));
        transactions.moveCompletely(List.of(3));
        producer.commitTransaction();

        assertThat(consumer.committed(position.keySet())).isEqualTo(position);
        consumer.assign(position.keySet());
        consumer.seekToBeginning(position.keySet());
        assertThat(Clients.next(consumer, 1)).singleElement().extracting("value").isEqualTo("7");
    }

    @Test
    @DisplayName("is rejected if its brokers are unknown or repeated, or if it changes the replication factor against the option")
    void rejected(Clients clients) throws Exception {
        var partition = MovingPartition.create(clients, "ships", List.of(1, 2));
        var toOne = Map.of(new TopicPartition("ships", 0), Optional.of(new NewPartitionReassignment(List.of(3))));
        var sameFactor = new AlterPartitionReassignmentsOptions().allowReplicationFactorChange(false);

        assertThatThrownBy(() -> partition.move(List.of(1, 4))).hasCauseInstanceOf(InvalidReplicaAssignmentException.class);
        assertThatThrownBy(() -> partition.move(List.of(3, 3))).hasCauseInstanceOf(InvalidReplicaAssignmentException.class);
        assertThatThrownBy(partition::cancel).hasCauseInstanceOf(NoReassignmentInProgressException.class);
        assertThatThrownBy(() -> clients.admin().alterPartitionReassignments(toOne, sameFactor).all().get())
                .hasCauseInstanceOf(InvalidReplicationFactorException.class);
        assertThat(partition.replicas()).containsExactly(1, 2);
    }
}
