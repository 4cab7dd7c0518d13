package ownbroker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static ownbroker.Nodes.TIMEOUT;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** These tests take a few seconds, but are regular ones, so that every build runs the broker that we recommend. */
@Timeout(180)
@DisplayName("With Kafka's own clients, the small broker")
class StockClientsTest {
    private static final String TOPIC = Nodes.READINGS.topic();
    private static final Duration BRIEFLY = Duration.ofMillis(20);

    @TempDir
    private Path folder;

    @Test
    @DisplayName("divides a topic between a group's members, and gives all of it to the one that stays")
    void group() throws Exception {
        try (var nodes = new Nodes(folder, 1); var admin = nodes.start().admin(); var producer = nodes.producer();
                var staying = nodes.consumer(); var leaving = nodes.consumer()) {
            Nodes.createTopic(admin, TOPIC, 2);
            join(List.of(staying), 2);
            join(List.of(staying, leaving), 1);
            assertThat(staying.assignment()).doesNotContainAnyElementsOf(leaving.assignment());
            assertIsDescribed(admin, 2);

            var partition = leaving.assignment().iterator().next().partition();
            write(producer, partition, List.of("-18.5", "-18.0"));
            assertThat(readAndCommit(leaving, 2)).containsExactly("-18.5", "-18.0");
            leaving.close();
            write(producer, partition, List.of("-17.5"));

            assertThat(readAndCommit(staying, 1)).containsExactly("-17.5");
            assertIsDescribed(admin, 1);
        }
    }

    @Test
    @DisplayName("keeps records and committed offsets when it is killed, until their topic is deleted")
    void restart() throws Exception {
        try (var nodes = new Nodes(folder, 1); var admin = nodes.start().admin(); var producer = nodes.producer()) {
            Nodes.createTopic(admin, TOPIC, 1);
            write(producer, 0, List.of("-18.5"));
            assertThat(readAsNewMember(nodes, 1)).containsExactly("-18.5");
            write(producer, 0, List.of("-18.0"));

            nodes.kill();
            nodes.start();
            write(producer, 0, List.of("-17.5"));

            assertThat(readAsNewMember(nodes, 2)).containsExactly("-18.0", "-17.5");
            admin.deleteTopics(List.of(TOPIC)).all().get();
            assertThat(admin.listConsumerGroupOffsets("monitor").partitionsToOffsetAndMetadata().get()).isEmpty();
        }
    }

    @Test
    @DisplayName("loses no acknowledged record when the leader of three nodes is killed, and takes that node back")
    void failOver() throws Exception {
        try (var nodes = new Nodes(folder, 3); var admin = nodes.start().admin(); var producer = nodes.producer()) {
            Nodes.createTopic(admin, TOPIC, 1);
            var acknowledged = write(producer, 0, numbers(0, 50));

            var killed = awaitLeader(admin);
            nodes.kill(killed);
            assertThat(nodes.readings()).hasSize(50).isEqualTo(acknowledged);
            acknowledged.putAll(write(producer, 0, numbers(50, 100)));
            awaitInSyncWithout(admin, killed);

            // With one of the others gone, no write has a majority until the old leader has caught up.
            nodes.start(List.of(killed));
            nodes.kill(killed % 3 + 1);
            acknowledged.putAll(write(producer, 0, numbers(100, 150)));
            assertThat(nodes.readings()).hasSize(150).isEqualTo(acknowledged);
        }
    }

    private static List<String> numbers(int from, int end) {
        return IntStream.range(from, end).mapToObj(String::valueOf).toList();
    }

    /** Returns the values by the offsets with which they were acknowledged. */
    private static Map<Long, String> write(Producer<String, String> producer, int partition, List<String> values)
            throws Exception {
        var responses = new TreeMap<String, Future<RecordMetadata>>();
        values.forEach(value -> responses.put(value, producer.send(new ProducerRecord<>(TOPIC, partition, null, value))));
        var acknowledged = new TreeMap<Long, String>();
        for (var value : values) {
            acknowledged.put(responses.get(value).get().offset(), value);
        }
        return acknowledged;
    }

    private static void join(List<Consumer<String, String>> members, int partitionsEach) {
        members.forEach(member -> member.subscribe(List.of(TOPIC)));
        await().pollInSameThread().atMost(TIMEOUT).untilAsserted(() -> {
            members.forEach(member -> member.poll(BRIEFLY));
            assertThat(members).allSatisfy(member -> assertThat(member.assignment()).hasSize(partitionsEach));
        });
    }

    private static List<String> readAsNewMember(Nodes nodes, int count) {
        try (var member = nodes.consumer()) {
            member.subscribe(List.of(TOPIC));
            return readAndCommit(member, count);
        }
    }

    private static List<String> readAndCommit(Consumer<String, String> member, int count) {
        var values = new ArrayList<String>();
        await().pollInSameThread().atMost(TIMEOUT).untilAsserted(() -> {
            member.poll(BRIEFLY).forEach(record -> values.add(record.value()));
            assertThat(values).hasSizeGreaterThanOrEqualTo(count);
        });
        member.commitSync();
        return values;
    }

    private static void assertIsDescribed(Admin admin, int members) throws Exception {
        var group = admin.describeConsumerGroups(List.of("monitor")).all().get().get("monitor");
        assertThat(admin.listGroups().all().get()).extracting(GroupListing::groupId).containsExactly("monitor");
        assertThat(group.groupState()).isEqualTo(GroupState.STABLE);
        assertThat(group.members()).hasSize(members).flatExtracting(member -> member.assignment().topicPartitions())
            .map(String::valueOf).containsExactlyInAnyOrder("readings-0", "readings-1");
    }

    private static int awaitLeader(Admin admin) {
        return await().atMost(TIMEOUT).ignoreExceptions().until(() -> describe(admin).leader().id(), id -> id > 0);
    }

    private static void awaitInSyncWithout(Admin admin, int killed) {
        await().atMost(TIMEOUT).ignoreExceptions().untilAsserted(() -> {
            var partition = describe(admin);
            assertThat(partition.isr()).extracting(Node::id).hasSize(2).doesNotContain(killed);
            assertThat(partition.replicas()).extracting(Node::id).containsExactly(1, 2, 3);
        });
    }

    private static TopicPartitionInfo describe(Admin admin) throws Exception {
        return admin.describeTopics(List.of(TOPIC)).allTopicNames().get().get(TOPIC).partitions().get(0);
    }
}
