package brokerfromscratch.checks.security;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.brokers.BrokerCluster;
import brokerfromscratch.brokers.Certificates;
import brokerfromscratch.brokers.ClusterPlan;
import brokerfromscratch.brokers.Security;
import brokerfromscratch.testkit.TemporaryFolders.IfPossible;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("Three nodes that know each other by their certificates")
class TlsClusterCheck {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @Test
    @DisplayName("elect a controller, replicate a transaction, and go on when the leader is killed")
    void replicate(@TempDir(deletionStrategy = IfPossible.class) Path folder) throws Exception {
        var certificates = Certificates.in(folder.resolve("keys"));
        var key = certificates.issue("node", "ip:127.0.0.1");
        var tls = Security.key(certificates.authority(), key);
        var security = new Security("SSL").with(tls).with(Map.of("ssl.client.auth", "required")).withAcls("CN=node");
        var plan = ClusterPlan.threads(3).secured(security).with(Map.of("transaction.state.log.num.partitions", "1"));
        try (var cluster = plan.start()) {
            var client = new HashMap<String, Object>(tls);
            client.putAll(Map.of("bootstrap.servers", cluster.bootstrapServers(), "security.protocol", "SSL",
                    "transactional.id", "one", "isolation.level", "read_committed"));
            readAfterFailover(cluster, client);
        }
    }

    private static void readAfterFailover(BrokerCluster cluster, Map<String, Object> client) {
        var partition = new TopicPartition("readings", 0);

        try (var producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer());
                var consumer = new KafkaConsumer<>(client, new StringDeserializer(), new StringDeserializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(partition.topic(), "x".repeat(300_000)));
            producer.commitTransaction();
            cluster.kill(producer.partitionsFor(partition.topic()).get(0).leader().id());
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            assertThat(consumer.poll(PATIENCE)).extracting(record -> record.value().length()).containsExactly(300_000);
        }
    }
}
