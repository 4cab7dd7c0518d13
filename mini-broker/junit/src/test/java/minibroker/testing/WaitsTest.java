package minibroker.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import shop.Orders;

@DisplayName("A wait")
@WithCluster(topics = {"payments", "classic", "consumer", "bytes"}, partitions = 2)
class WaitsTest {
    TestCluster cluster;

    @Test
    @DisplayName("counts neither markers nor the records of aborted and open transactions, and meets no rule")
    void transactions() {
        var settings = cluster.producerSettings();
        settings.putAll(Map.of("transactional.id", "till", "retry.backoff.ms", 10));
        try (var producer = new KafkaProducer<String, String>(settings);
                var consumer = new KafkaConsumer<String, String>(cluster.consumerSettings("books"))) {
            producer.initTransactions();
            write(producer, "aborted").abortTransaction();
            write(producer, "committed").commitTransaction();
            write(producer, "open");
            consumer.commitSync(Map.of(new TopicPartition("payments", 0), new OffsetAndMetadata(3)));
            var fault = cluster.next("Fetch").failWith("TOPIC_AUTHORIZATION_FAILED").optional();

            assertThat(cluster.awaitRecords("payments", 1)).containsExactly("committed");
            assertThatThrownBy(() -> cluster.awaitRecords("payments", 2, Duration.ZERO)).hasMessage("""
                payments does not have 2 records after 0 ms:
                  payments-0 has 1 record: "committed"; a transaction is open
                  payments-1 has 0 records""");
            cluster.awaitNoLag("books");
            assertThat(fault.hits()).isZero();
        }
    }

    @Test
    @Tag("long")
    @DisplayName("counts the records after an open transaction, and those of a commit that has just returned")
    void afterOpenTransaction() throws Exception {
        try (var own = Clusters.start(1, Map.of());
                var open = Orders.producer(own, Map.of("transactional.id", "open", "retry.backoff.ms", 10));
                var other = Orders.producer(own, Map.of("transactional.id", "other", "retry.backoff.ms", 10));
                var consumer = Orders.consumer(own, Map.of("group.id", "books"))) {
            own.createTopic("payments", 1);
            List.of(open, other).forEach(KafkaProducer::initTransactions);
            consumer.commitSync(Map.of(new TopicPartition("payments", 0), new OffsetAndMetadata(0)));
            write(open, "open");
            write(other, "later").commitTransaction();

            assertThatThrownBy(() -> own.awaitNoLag("books", Duration.ZERO)).hasMessageContaining("payments-0");
            assertThat(own.awaitRecords("payments", 1)).containsExactly("later");
            assertThatThrownBy(() -> own.awaitNoLag("books", Duration.ZERO)).hasMessageContaining("lag of 1 record: \"later\"");
        }
    }

    @Test
    @DisplayName("names the commit interval if it fails while Kafka Streams runs")
    void streams() {
        var brief = Duration.ofMillis(1);
        assertThatThrownBy(() -> cluster.awaitRecords("totals", 1, brief)).hasMessageNotContaining("Streams");
        try (var thread = Orders.consumer(cluster, Map.of("group.id", "counter", "client.id", "a-StreamThread-1-consumer"))) {
            thread.subscribe(List.of("classic"));
            await().pollInSameThread().atMost(TestCluster.TIMEOUT).until(() -> {
                thread.poll(Duration.ofMillis(50));
                return !thread.assignment().isEmpty();
            });

            assertThatThrownBy(() -> cluster.awaitRecords("totals", 1, brief)).hasMessageContaining("commit.interval.ms");
        }
    }

    @RepeatedTest(2)
    @DisplayName("for new records returns only those of this test, with keys, headers and bytes")
    void newRecords(RepetitionInfo test) {
        var bytes = new byte[] {(byte) 0xff, (byte) test.getCurrentRepetition()};
        assertThatThrownBy(() -> cluster.awaitNewRecords("bytes", 1, Duration.ZERO)).hasMessageContaining("of this test");
        try (var producer = new KafkaProducer<>(cluster.clientSettings(), new StringSerializer(), new ByteArraySerializer())) {
            producer.send(new ProducerRecord<>("bytes", 1, 7L, "till", bytes, List.of(new RecordHeader("v", "2".getBytes()))));
        }

        assertThat(cluster.awaitNewRecords("bytes", 1)).singleElement().satisfies(record -> {
            assertThat(List.of(record.partition(), record.timestamp(), record.keyText(), record.header("v").text()))
                .isEqualTo(List.of(1, 7L, "till", "2"));
            assertThat(record.value()).isEqualTo(bytes);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    @DisplayName("for a group ends when it has committed, and before that names its lag")
    @Tag("long")
    void lag(String protocol) {
        var settings = cluster.consumerSettings(protocol);
        settings.putAll(Map.of("group.protocol", protocol, "enable.auto.commit", false, "fetch.max.wait.ms", 10));
        try (var producer = new KafkaProducer<String, String>(cluster.producerSettings());
                var consumer = new KafkaConsumer<String, String>(settings)) {
            producer.send(new ProducerRecord<>(protocol, 1, null, "mangoes"));
            consumer.subscribe(List.of(protocol));
            assertThat(consumer.poll(TestCluster.TIMEOUT)).hasSize(1);

            assertThatThrownBy(() -> cluster.awaitNoLag(protocol, Duration.ZERO))
                .hasMessageContaining(protocol + "-1 is not committed, and has a lag of 1 record: \"mangoes\"");
            consumer.commitSync();
            cluster.awaitNoLag(protocol);
        }
    }

    @Test
    @DisplayName("for a misspelled name fails, and names the right ones")
    void misspelled() {
        assertThatThrownBy(() -> cluster.awaitRecords("paymnets", 0, Duration.ZERO))
            .hasMessageContaining("there is no such topic; the topics are [bytes, classic, consumer, payments]");
        assertThat(cluster.coordinator("nobody")).isEqualTo(1);
        assertThatThrownBy(() -> cluster.awaitNoLag("nobody", Duration.ZERO)).hasMessageContaining("the groups are");
    }

    private static KafkaProducer<String, String> write(KafkaProducer<String, String> producer, String value) {
        producer.beginTransaction();
        producer.send(new ProducerRecord<>("payments", 0, null, value));
        producer.flush();
        return producer;
    }
}
