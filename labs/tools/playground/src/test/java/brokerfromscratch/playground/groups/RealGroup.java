package brokerfromscratch.playground.groups;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.playground.groups.Event.Kind;
import brokerfromscratch.playground.groups.GroupSetup.Commit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.Awaitility;

/**
 * Repeats a game with Kafka's clients. The game says only <em>when</em> a program polls, finishes a record or commits. Kafka's
 * clients decide where a key goes, who owns and gives up what, which records a poll returns, and whether a commit succeeds.
 */
final class RealGroup implements AutoCloseable {
    private final GroupSetup setup;
    private final String broker;
    private final Admin admin;
    private final Map<Integer, RealConsumer> consumers = new TreeMap<>();
    private final List<Reading> processed = new ArrayList<>();
    private final List<String> revoked = new ArrayList<>();
    private int partitions;

    RealGroup(GroupSetup setup, String broker) throws Exception {
        this.setup = setup;
        this.broker = broker;
        partitions = setup.partitions();
        admin = Admin.create(Map.of("bootstrap.servers", broker));
        admin.createTopics(List.of(new NewTopic(Topic.NAME, partitions, (short) 1))).all().get();
    }

    void repeat(Event event) throws Exception {
        var id = event.consumer();
        var consumer = consumers.get(id);
        switch (event.kind()) {
            case SENT -> assertThat(send(event.records())).isEqualTo(event.records());
            case ADDED_PARTITION ->
                admin.createPartitions(Map.of(Topic.NAME, NewPartitions.increaseTo(++partitions))).all().get();
            case STARTED -> consumers.put(id, new RealConsumer(id, setup, broker, lost -> revoked.add(id + " " + lost)));
            case STOPPED, CRASHED -> consumers.remove(id).end(event.is(Kind.CRASHED));
            case JOINED -> await(event, () -> isMember(id));
            case TIMED_OUT -> await(event, () -> !isMember(id));
            case GAVE_UP, LOST -> await(event, () -> revoked.remove(id + " " + event.partitions()));
            case GOT -> await(event, () -> consumer.positions().entrySet().containsAll(event.offsets().entrySet()));
            case TOOK -> {
                await(event, () -> consumer.take(!setup.commits(Commit.NEVER)) >= event.records().size());
                assertThat(consumer.batch()).isEqualTo(event.records());
            }
            case PROCESSED -> processed.add(consumer.process());
            case COMMITTED, COMMIT_POSTPONED, COMMIT_FAILED -> await(event, () -> consumer.commit() == event.kind());
            default -> { }
        }
    }

    void assertSameOutcome(GroupScene scene) throws Exception {
        var committed = new TreeMap<Integer, Integer>();
        admin.listConsumerGroupOffsets(Coordinator.GROUP).partitionsToOffsetAndMetadata().get()
            .forEach((partition, offset) -> committed.put(partition.partition(), (int) offset.offset()));
        assertThat(processed).as("processed").isEqualTo(scene.processed());
        assertThat(committed).as("committed").isEqualTo(scene.committed());
        assertThat(revoked).as("given up only by the real consumers").isEmpty();
        if (scene.isAtRest()) {
            scene.running().forEach(each -> assertThat(consumers.get(each.id()).positions()).isEqualTo(each.positions()));
        }
    }

    /** Sends one batch, with a new producer, which therefore knows all partitions. */
    private List<Reading> send(List<Reading> records) {
        var stored = Collections.synchronizedList(new ArrayList<Reading>());
        try (var producer = new KafkaProducer<>(Map.<String, Object>of("bootstrap.servers", broker, "linger.ms", 60_000),
                new StringSerializer(), new StringSerializer())) {
            for (var record : records) {
                var fixed = setup.hasFixedPartitioner() ? Integer.valueOf(Reading.partitionOf(record.key(), setup.partitions()))
                    : null;
                producer.send(new ProducerRecord<>(Topic.NAME, fixed, Reading.KEYS.get(record.key()), record.name()),
                    (result, failure) -> stored.add(new Reading(record.name(), result.partition(), (int) result.offset())));
            }
        }
        return stored;
    }

    private boolean isMember(int id) throws Exception {
        return !admin.listGroups().valid().get().isEmpty()
            && admin.describeConsumerGroups(List.of(Coordinator.GROUP)).all().get().get(Coordinator.GROUP).members().stream()
                .anyMatch(member -> member.clientId().equals("consumer-" + id));
    }

    private void await(Event event, Callable<Boolean> hasHappened) {
        Awaitility.await(event.toString()).dontCatchUncaughtExceptions().pollInSameThread().pollDelay(Duration.ZERO)
            .pollInterval(Duration.ofMillis(30)).atMost(Duration.ofMinutes(1)).until(() -> {
                var isDone = hasHappened.call();
                if (!isDone) {
                    consumers.values().forEach(RealConsumer::pollIfIdle);
                }
                return isDone;
            });
    }

    @Override
    public void close() {
        consumers.values().forEach(each -> each.end(true));
        admin.close();
    }
}
