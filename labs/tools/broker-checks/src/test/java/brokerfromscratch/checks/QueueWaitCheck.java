package brokerfromscratch.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import brokerfromscratch.testkit.faults.LinkedCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import minibroker.testing.TestCluster;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** This is not among the tests of mini-broker-junit, because their client is older than share groups. */
@DisplayName("The test cluster's wait for a share group")
@Tag("long")
class QueueWaitCheck {
    @Test
    @DisplayName("ends when all jobs are finished, although a marker follows them")
    void finished() throws Exception {
        try (var cluster = LinkedCluster.inThisJvm(1, 0, Map.of("offsets.topic.num.partitions", "1",
                "transaction.state.log.num.partitions", "1")); var admin = Admin.create(cluster.adminSettings())) {
            cluster.createTopic("jobs", 1);
            admin.alterShareGroupOffsets("workers", Map.of(new TopicPartition("jobs", 0), 0L)).all().get();
            sendInTransaction(cluster);
            var settings = cluster.consumerSettings("workers");
            settings.remove("auto.offset.reset");
            try (var worker = new KafkaShareConsumer<String, String>(settings)) {
                worker.subscribe(List.of("jobs"));
                assertThat(worker.poll(TestCluster.TIMEOUT)).hasSize(1);

                assertThatThrownBy(() -> cluster.awaitNoLag("workers", Duration.ZERO))
                    .hasMessageContaining("jobs-0 has, from its first unfinished job on, 1 record: \"inspect\"");
                worker.commitSync();
                cluster.awaitNoLag("workers");
            }
        }
    }

    private static void sendInTransaction(TestCluster cluster) {
        var settings = cluster.producerSettings();
        settings.put("transactional.id", "planner");
        try (var producer = new KafkaProducer<String, String>(settings)) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("jobs", "inspect"));
            producer.commitTransaction();
        }
    }
}
