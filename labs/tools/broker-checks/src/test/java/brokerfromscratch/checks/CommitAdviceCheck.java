package brokerfromscratch.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.ClusterTest;
import brokerfromscratch.testkit.PublicProtocol;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/** Runs the code that chapters 08 and 30 recommend. */
@PublicProtocol
@ClusterTest(settings = {"group.initial.rebalance.delay.ms=0", "offsets.topic.num.partitions=1",
    "group.consumer.heartbeat.interval.ms=100", "group.consumer.min.heartbeat.interval.ms=50"})
@Tag("long")
@DisplayName("A consumer whose partition goes to another member")
class CommitAdviceCheck {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final int SHORT_POLL_INTERVAL_MS = 4_000;
    private static final int LONG_POLL_INTERVAL_MS = 300_000;
    private static final Map<String, Object> NEW_PROTOCOL = Map.of("group.protocol", "consumer");
    private static final Map<String, Object> COOPERATIVE = Map.of("group.protocol", "classic", "heartbeat.interval.ms", 100,
        "partition.assignment.strategy", List.of(CooperativeStickyAssignor.class));

    private Clients clients;
    /** Also the group's id. */
    private String topic;

    @BeforeEach
    void givenOneRecordInEachOfTwoPartitions(Clients clients, TestInfo test) throws Exception {
        this.clients = clients;
        topic = test.getTestMethod().orElseThrow().getName();
        clients.createTopic(topic, 2);
        var producer = clients.producer();
        producer.send(new ProducerRecord<>(topic, 0, "c7", "-18")).get();
        producer.send(new ProducerRecord<>(topic, 1, "c8", "-19")).get();
    }

    @Test
    @DisplayName("commits in its listener, so that the next reader repeats nothing")
    void revoked() {
        var first = withListener(member(COOPERATIVE, LONG_POLL_INTERVAL_MS));
        Clients.next(first, 2);
        var second = member(COOPERATIVE, LONG_POLL_INTERVAL_MS);

        await().atMost(PATIENCE).pollInSameThread().until(() -> {
            first.poll(Duration.ZERO);
            assertThat(second.poll(Duration.ZERO)).isEmpty();
            return !second.assignment().isEmpty();
        });

        assertThat(second.position(second.assignment().iterator().next())).isOne();
    }

    @Test
    @DisplayName("joins again without an exception or a commit if it had dropped out")
    void lost() {
        var slow = withListener(member(COOPERATIVE, SHORT_POLL_INTERVAL_MS));
        Clients.next(slow, 2);
        var admin = clients.admin();
        await().atMost(PATIENCE)
            .until(() -> admin.describeConsumerGroups(Set.of(topic)).all().get().get(topic).members().isEmpty());

        assertThat(Clients.next(slow, 2)).extracting(ConsumerRecord::value).containsExactlyInAnyOrder("-18", "-19");
    }

    @Test
    @DisplayName("learns of it from a commit with offsets, in the new protocol")
    void lateCommit() {
        var slow = member(NEW_PROTOCOL, SHORT_POLL_INTERVAL_MS);
        var successor = member(NEW_PROTOCOL, LONG_POLL_INTERVAL_MS);             // joins at its first poll

        assertThatThrownBy(() -> await().atMost(PATIENCE).pollInSameThread().until(() -> {
            pollOnce(slow, record -> takeOver(successor));
            return !successor.assignment().isEmpty();
        })).isInstanceOf(CommitFailedException.class);
        assertThat(successor.assignment()).hasSize(2);
    }

    // ---- the book's code ----

    private Consumer<String, String> withListener(Consumer<String, String> consumer) {
        // tag::listener[]
        consumer.subscribe(List.of(topic), new ConsumerRebalanceListener() {
            @Override
            public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
                consumer.commitSync();
            }

            @Override
            public void onPartitionsLost(Collection<TopicPartition> partitions) {}

            @Override
            public void onPartitionsAssigned(Collection<TopicPartition> partitions) {}
        });
        // end::listener[]
        return consumer;
    }

    private static void pollOnce(Consumer<String, String> consumer, java.util.function.Consumer<ConsumerRecord<?, ?>> work) {
        // tag::commit[]
        var records = consumer.poll(Duration.ofSeconds(1));
        records.forEach(work);
        consumer.commitSync(records.nextOffsets());
        // end::commit[]
    }

    // ---- scenario ----

    private Consumer<String, String> member(Map<String, Object> protocol, int maxPollIntervalMs) {
        var settings = new HashMap<>(protocol);
        settings.putAll(Map.of("group.id", topic, "enable.auto.commit", false, "auto.offset.reset", "earliest",
            "max.poll.interval.ms", maxPollIntervalMs));
        var consumer = clients.consumer(settings);
        consumer.subscribe(List.of(topic));
        return consumer;
    }

    private static void takeOver(Consumer<String, String> successor) {
        await().atMost(PATIENCE).pollInSameThread().until(() -> {
            successor.poll(Duration.ZERO);
            return successor.assignment().size() == 2;
        });
    }
}
