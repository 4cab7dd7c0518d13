package shipping;

import java.util.List;
import java.util.concurrent.ExecutionException;
import minibroker.testing.TestCluster;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** Writes and reads the topics for a test. Readings have the form {@code c1=-18}. */
record Topics(TestCluster cluster) {
    /** Creates the topics anew, because the tests of a class share a cluster. That also deletes their committed offsets. */
    static Topics empty(TestCluster cluster) throws ExecutionException, InterruptedException {
        try (var admin = Admin.create(cluster.adminSettings())) {
            admin.deleteTopics(admin.listTopics().names().get()).all().get();
        }
        cluster.createTopic("readings", 2);
        cluster.createTopic("readings-dlt", 1);
        return new Topics(cluster);
    }

    static ConditionFactory eventually() {
        return Awaitility.await().atMost(TestCluster.TIMEOUT);
    }

    void send(int partition, String... readings) throws ExecutionException, InterruptedException {
        try (var producer = new KafkaProducer<String, String>(cluster.producerSettings())) {
            for (var reading : readings) {
                var parts = reading.split("=");
                producer.send(new ProducerRecord<>("readings", partition, parts[0], parts[1])).get();
            }
        }
    }

    List<String> read(String topic) {
        return cluster.awaitNewRecords(topic, 0).stream().map(record -> record.keyText() + "=" + record.valueText()).toList();
    }

    /** Returns where a group would continue a partition of the readings: 0 if it has committed nothing. */
    long committed(String group, int partition) throws ExecutionException, InterruptedException {
        try (var admin = Admin.create(cluster.adminSettings())) {
            var offsets = admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get();
            var offset = offsets.get(new TopicPartition("readings", partition));
            return offset == null ? 0 : offset.offset();
        }
    }
}
