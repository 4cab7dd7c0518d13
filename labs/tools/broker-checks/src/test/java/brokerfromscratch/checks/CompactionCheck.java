package brokerfromscratch.checks;

import static brokerfromscratch.testkit.ClusterKind.IN_JVM;
import static brokerfromscratch.testkit.ClusterKind.PROCESS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.ClusterTest;
import brokerfromscratch.testkit.PublicProtocol;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.ConfigResource.Type;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@PublicProtocol
@ClusterTest(on = {IN_JVM, PROCESS}, settings = "log.cleaner.backoff.ms=100")
@DisplayName("A compacted topic")
class CompactionCheck {
    private static final int SHIPS = 5;
    private static final int ROUNDS = 100;
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @Test
    @DisplayName("shrinks to the last record of each key, forgets deleted keys, and consumers read over the gaps")
    void shrinks(Clients clients) throws Exception {
        var partition = new TopicPartition("positions", 0);
        clients.createTopic("positions", 1, Map.of("cleanup.policy", "delete", "segment.ms", "100",
                "min.cleanable.dirty.ratio", "0.01", "delete.retention.ms", "100"));
        var producer = clients.producer(Map.of("compression.type", "gzip", "linger.ms", 5));
        for (int round = 0; round < ROUNDS; round++) {
            for (int ship = 0; ship < SHIPS; ship++) {
                producer.send(new ProducerRecord<>("positions", "ship " + ship, "position " + round));
            }
        }
        producer.send(new ProducerRecord<>("positions", "ship 0", null));
        clients.admin().incrementalAlterConfigs(Map.of(new ConfigResource(Type.TOPIC, "positions"),
                List.of(new AlterConfigOp(new ConfigEntry("cleanup.policy", "compact"), OpType.SET)))).all().get();

        var consumer = clients.consumer();
        consumer.assign(List.of(partition));
        await().atMost(PATIENCE).pollInterval(Duration.ofMillis(200)).until(() -> {
            producer.send(new ProducerRecord<>("positions", "buoy", "here")).get();        // else there would be no new segment
            return all(consumer, partition).stream().filter(record -> record.key().startsWith("ship")).count() == SHIPS - 1;
        });

        var ships = all(consumer, partition).stream().filter(record -> record.key().startsWith("ship")).toList();
        assertThat(ships).extracting(ConsumerRecord::key).containsExactly("ship 1", "ship 2", "ship 3", "ship 4");
        assertThat(ships).extracting(ConsumerRecord::value).containsOnly("position " + (ROUNDS - 1));
        assertThat(ships).extracting(ConsumerRecord::offset).as("records keep their offsets").containsExactly(496L, 497L, 498L, 499L);
        consumer.seek(partition, 42);
        assertThat(Clients.next(consumer, 1)).extracting(ConsumerRecord::offset).as("42 is gone, the next one comes").startsWith(496L);
    }

    private static List<ConsumerRecord<String, String>> all(Consumer<String, String> consumer, TopicPartition partition) {
        consumer.seekToBeginning(List.of(partition));
        var end = consumer.endOffsets(List.of(partition)).get(partition);
        var records = new ArrayList<ConsumerRecord<String, String>>();
        while (consumer.position(partition) < end) {
            consumer.poll(Duration.ofMillis(100)).forEach(records::add);
        }
        return records;
    }
}
