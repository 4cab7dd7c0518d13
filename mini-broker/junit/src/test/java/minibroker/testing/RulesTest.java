package minibroker.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import shop.Orders;

@Tag("long")
@DisplayName("A rule")
@WithCluster(topics = {"rejected", "retried", "late", "chosen", "changelog", "output", "unanswered"})
class RulesTest {
    TestCluster cluster;

    @Test
    @DisplayName("answers a request with its error, and the broker does not carry it out")
    void fails() throws Exception {
        cluster.next("Produce").failWith("TOPIC_AUTHORIZATION_FAILED");

        try (var producer = Orders.producer(cluster, Map.of("acks", "1"))) {
            assertThatThrownBy(() -> producer.send(new ProducerRecord<>("rejected", "first")).get())
                .hasCauseInstanceOf(TopicAuthorizationException.class);
            producer.send(new ProducerRecord<>("rejected", "second")).get();
        }

        assertThat(Orders.storedIn(cluster, "rejected")).containsExactly("second");
    }

    @Test
    @DisplayName("gives the error of a Fetch to each partition, where the application sees it")
    void failsFetch() {
        cluster.next("Fetch").failWith("TOPIC_AUTHORIZATION_FAILED");

        try (var consumer = Orders.consumer(cluster, Map.of())) {
            consumer.assign(List.of(new TopicPartition("late", 0)));
            assertThatThrownBy(() -> consumer.poll(Duration.ofSeconds(30))).isInstanceOf(TopicAuthorizationException.class);
        }
    }

    @Test
    @DisplayName("keeps the order of the responses while several requests are in flight")
    void inFlight() throws Exception {
        var values = IntStream.range(0, 20).mapToObj(String::valueOf).toList();
        try (var producer = Orders.producer(cluster, Map.of("batch.size", 0, "retry.backoff.max.ms", 20))) {
            producer.send(new ProducerRecord<>("retried", values.get(0))).get();
            cluster.next("Produce").delayBy(Duration.ofMillis(50));
            var fault = cluster.next(3, "PRODUCE").failWith("NOT_ENOUGH_REPLICAS");
            values.subList(1, values.size()).forEach(value -> producer.send(new ProducerRecord<>("retried", value)));
            fault.await();
        }

        assertThat(Orders.storedIn(cluster, "retried")).isEqualTo(values);
    }

    @Test
    @DisplayName("holds a request back")
    void delays() {
        var fault = cluster.next("Produce").delayBy(Duration.ofHours(1));
        var producer = Orders.producer(cluster, Map.of());

        var sent = producer.send(new ProducerRecord<>("late", "first"));
        fault.await();

        assertThatThrownBy(() -> sent.get(200, TimeUnit.MILLISECONDS)).isInstanceOf(TimeoutException.class);
        assertThat(Orders.storedIn(cluster, "late")).isEmpty();
        producer.close(Duration.ZERO);
    }

    @Test
    @DisplayName("spares other clients, and all requests after it is cancelled")
    void spares() throws Exception {
        var ofBilling = cluster.next(5, "Produce").from("billing").to(1).failWith("INVALID_RECORD");
        cluster.next("Produce").failWith("INVALID_RECORD").cancel();

        try (var producer = Orders.producer(cluster, Map.of("client.id", "shipping"))) {
            producer.send(new ProducerRecord<>("chosen", "first")).get();
        }
        try (var producer = Orders.producer(cluster, Map.of("client.id", "billing"))) {
            assertThat(producer.send(new ProducerRecord<>("chosen", "second"))).failsWithin(Duration.ofSeconds(30));
        }

        assertThat(ofBilling.hits()).isEqualTo(1);
        assertThat(Orders.storedIn(cluster, "chosen")).isEqualTo(List.of("first"));
    }

    @Test
    @DisplayName("for a topic spares the other topics of the same request")
    void forTopic() throws Exception {
        var fault = cluster.next("Produce").forTopic("output").failWith("TOPIC_AUTHORIZATION_FAILED");

        try (var producer = Orders.producer(cluster, Map.of("acks", "1", "linger.ms", 60_000))) {
            producer.send(new ProducerRecord<>("changelog", "alone"));
            producer.flush();
            producer.send(new ProducerRecord<>("changelog", "together"));
            var rejected = producer.send(new ProducerRecord<>("output", "together"));
            producer.flush();
            assertThatThrownBy(rejected::get).hasCauseInstanceOf(TopicAuthorizationException.class);
        }

        assertThat(fault.hits()).isEqualTo(1);
        assertThat(cluster.awaitRecords("changelog", 2)).containsExactly("alone", "together");
        assertThat(cluster.awaitRecords("output", 0)).isEmpty();
    }

    @Test
    @DisplayName("does not count what the client cannot notice, and names what it has seen")
    void unnoticed() throws Exception {
        var lost = cluster.next("Produce").loseResponse().optional();
        try (var producer = Orders.producer(cluster, Map.of("acks", "0", "client.id", "till"))) {
            producer.send(new ProducerRecord<>("unanswered", "first"));
        }
        cluster.awaitRecords("unanswered", 1);
        var failed = cluster.next("Metadata").failWith("TOPIC_AUTHORIZATION_FAILED").optional();
        try (var admin = Admin.create(cluster.adminSettings())) {
            admin.listTopics().names().get();
        }

        assertThatThrownBy(() -> lost.await(Duration.ZERO)).hasMessageContainingAll("till: ", "to broker 1 for unanswered");
        assertThatThrownBy(() -> failed.await(Duration.ZERO)).hasMessageContaining("Metadata to broker 1 without topics");
    }

    @Test
    @DisplayName("that cannot be meant is rejected, with what can")
    void mistakes() {
        assertThatThrownBy(() -> cluster.next("Prodcue")).hasMessageEndingWith("for example: Produce");
        assertThatThrownBy(() -> cluster.next("Fetch").failWith("NOT_LEADER")).hasMessageContaining("NOT_LEADER_OR_FOLLOWER");
        assertThatThrownBy(() -> cluster.next("Heartbeat").forTopic("late")).hasMessageContaining("cannot be limited");
        assertThatThrownBy(() -> cluster.next(0, "Fetch")).hasMessageContaining("at least one");
        assertThatThrownBy(() -> cluster.next("Fetch").to(2)).hasMessage("there is no broker 2, only [1]");
        assertThatThrownBy(() -> cluster.next("Fetch").delayBy(Duration.ofSeconds(-1))).hasMessageContaining("at least 0");
    }
}
