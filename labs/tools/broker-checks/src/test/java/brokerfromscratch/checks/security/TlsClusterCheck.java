package brokerfromscratch.checks.security;

import brokerfromscratch.brokers.BrokerCluster;
import brokerfromscratch.brokers.Certificates;
import brokerfromscratch.testkit.TemporaryFolders.IfPossible;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import minibroker.BrokerConfig;
import minibroker.EmbeddedBroker;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

@DisplayName("Three nodes that know each other by their certificates")
class TlsClusterCheck {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final List<EmbeddedBroker> brokers = new CopyOnWriteArrayList<>();

    @AfterEach
    void killAll() {
        brokers.forEach(EmbeddedBroker::kill);
    }

    @Test
    @DisplayName("elect a controller, replicate a transaction, and go on when the leader is killed")
    void replicate(@TempDir(deletionStrategy = IfPossible.class) Path folder) throws Exception {
        var certificates = Certificates.in(folder.resolve("keys"));
        var key = certificates.issue("node", "ip:127.0.0.1");
        var tls = Map.of("ssl.keystore.type", "PEM", "ssl.keystore.location", key.toString(),
                "ssl.truststore.type", "PEM", "ssl.truststore.location", certificates.authority().toString());
        var ports = BrokerCluster.freePorts(6);
        start(folder, ports, tls);
        var client = new HashMap<String, Object>(tls);
        client.putAll(Map.of("bootstrap.servers", "127.0.0.1:" + ports.get(0) + ",127.0.0.1:" + ports.get(2),
                "security.protocol", "SSL", "transactional.id", "one", "isolation.level", "read_committed"));
        var partition = new TopicPartition("readings", 0);

        try (var producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer());
                var consumer = new KafkaConsumer<>(client, new StringDeserializer(), new StringDeserializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(partition.topic(), "x".repeat(300_000)));
            producer.commitTransaction();
            var leaderPort = producer.partitionsFor(partition.topic()).get(0).leader().port();
            brokers.stream().filter(broker -> broker.port() == leaderPort).forEach(EmbeddedBroker::kill);

            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            assertThat(consumer.poll(PATIENCE)).extracting(record -> record.value().length()).containsExactly(300_000);
        }
    }

    /** Each start returns only when a majority runs, so each has a thread. */
    private void start(Path folder, List<Integer> ports, Map<String, String> tls) {
        var starts = new ArrayList<CompletableFuture<Void>>();
        for (int id = 1; id <= BrokerCluster.THREE; id++) {
            var settings = BrokerCluster.settings(id, ports, tls);
            settings.putAll(Map.of("log.dirs", folder.resolve("data-" + id).toString(), "ssl.client.auth", "required",
                    "listener.security.protocol.map", "PLAINTEXT:SSL,CONTROLLER:SSL", "super.users", "User:CN=node",
                    "authorizer.class.name", SecuredBroker.AUTHORIZER, "transaction.state.log.num.partitions", "1"));
            starts.add(CompletableFuture.runAsync(() -> {
                try {
                    brokers.add(EmbeddedBroker.start(BrokerConfig.of(settings)));
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }, start -> new Thread(start).start()));
        }
        starts.forEach(CompletableFuture::join);
    }
}
