package brokerfromscratch.checks;

import static brokerfromscratch.testkit.ClusterKind.PROCESS;
import static brokerfromscratch.testkit.ClusterKind.THREE_PROCESSES;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import brokerfromscratch.brokers.WholeTopic;
import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.Cluster;
import brokerfromscratch.testkit.ClusterTest;
import brokerfromscratch.testkit.PublicProtocol;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource.Type;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Kills a broker at random moments while a group reads a compacted topic. Members join and leave, and both this topic and
 * {@code __consumer_offsets} are compacted all the time. So a SIGKILL can interrupt a commit, a rebalance or a compaction. In a
 * cluster of three brokers, the clients go on for a while without the killed one.
 *
 * <p>{@code -Drounds=100} kills more often, {@code -Dcluster=THREE_PROCESSES} chooses the cluster, and {@code -Dseed=N} repeats
 * the random choices of a run, but not its timing.
 */
@PublicProtocol
@ClusterTest(on = {PROCESS, THREE_PROCESSES}, settings = {"group.initial.rebalance.delay.ms=100",
    "group.min.session.timeout.ms=100", "offsets.topic.num.partitions=1", "log.cleaner.backoff.ms=10"})
@DisplayName("A cluster whose brokers are killed again and again")
@Tag("long")
class RepeatedKillsCheck {
    private static final long SEED = Long.getLong("seed", System.nanoTime());
    private static final String TOPIC = "positions";                              // and the name of the group
    private static final List<TopicPartition> PARTITIONS =
            IntStream.range(0, 4).mapToObj(number -> new TopicPartition(TOPIC, number)).toList();
    private static final TopicPartition JOURNAL = new TopicPartition("journal", 0);
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final int LONGEST_DOWNTIME_MS = 5_000;

    private final Random random = new Random(SEED);
    private final List<Future<?>> sent = new ArrayList<>();
    private final Map<String, String> positions = new HashMap<>();              // the last one of each ship that was not deleted
    private final Map<TopicPartition, Long> committed = new HashMap<>();        // and acknowledged
    private int records;
    private int journalSent;
    private int journalRead;
    private Producer<String, String> producer;
    private Consumer<String, String> reader;
    private Consumer<String, String> journal;
    private List<Consumer<String, String>> members;
    private Admin admin;

    @BeforeEach
    void givenAGroup(Clients clients, Cluster cluster) throws Exception {
        var compacted = compacted(cluster.brokerIds().size());
        clients.createTopic(TOPIC, PARTITIONS.size(), compacted);
        clients.createTopic(JOURNAL.topic(), 1);
        admin = clients.admin();
        producer = clients.producer(Map.of("delivery.timeout.ms", 60_000, "batch.size", 1_000,
                "metadata.recovery.strategy", "none"));                              // otherwise send() waits for a dead broker
        reader = clients.consumer();
        reader.assign(PARTITIONS);
        journal = clients.consumer();
        journal.assign(List.of(JOURNAL));
        journal.seekToBeginning(List.of(JOURNAL));
        members = Stream.generate(() -> clients.consumer(Map.of("group.id", TOPIC, "auto.offset.reset", "earliest",
                "enable.auto.commit", false, "session.timeout.ms", 1_500, "heartbeat.interval.ms", 100))).limit(3).toList();
        members.forEach(member -> member.subscribe(List.of(TOPIC)));
        awaitProgress();
        var changes = compacted.entrySet().stream()
                .map(setting -> new AlterConfigOp(new ConfigEntry(setting.getKey(), setting.getValue()), OpType.SET)).toList();
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(Type.TOPIC, "__consumer_offsets"), changes)).all().get();
    }

    /** A follower that was down for longer than {@code delete.retention.ms} may miss a tombstone, here as in Apache Kafka. */
    private static Map<String, String> compacted(int brokers) {
        return Map.of("cleanup.policy", "compact", "internal.segment.bytes", "2000", "min.cleanable.dirty.ratio", "0.01",
                "delete.retention.ms", brokers == 1 ? "2000" : "120000");
    }

    @Test
    @Timeout(1_800)
    @DisplayName("loses no acknowledged record and no committed offset, brings back no deleted key, and its groups go on")
    void keepsItsPromises(Cluster cluster) throws Exception {
        var brokers = cluster.brokerIds();
        var rounds = Integer.getInteger("rounds", brokers.size() > 1 ? 1 : 2);
        System.out.println("RepeatedKillsCheck: -Drounds=" + rounds + " -Dseed=" + SEED);
        for (int round = 1; round <= rounds; round++) {
            var broker = brokers.get(random.nextInt(brokers.size()));
            var delayMs = random.nextInt(1_000);
            workUntil(after(delayMs, () -> cluster.kill(broker)));
            var interrupted = interrupted(cluster.dataOf(broker));
            if (brokers.size() > 1) {
                workUntil(after(random.nextInt(LONGEST_DOWNTIME_MS), () -> {}));
            }
            cluster.restart(broker);
            var restarted = System.nanoTime();

            assertCommittedOffsetsAreKept();
            assertPositionsAreKept();
            assertJournalIsComplete();
            awaitProgress();
            System.out.printf("round %d: broker %d killed after %d ms, interrupted: %s; the group went on after %d ms%n",
                    round, broker, delayMs, interrupted, Duration.ofNanos(System.nanoTime() - restarted).toMillis());
        }
        journal.seekToBeginning(List.of(JOURNAL));
        journalRead = 0;
        assertJournalIsComplete();
    }

    // ---- work ----

    private static CompletableFuture<Void> after(int delayMs, Runnable event) {
        return CompletableFuture.runAsync(event, CompletableFuture.delayedExecutor(delayMs, MILLISECONDS));
    }

    private void workUntil(CompletableFuture<Void> event) throws Exception {
        while (!event.isDone()) {
            sendPositions();
            readAndCommit();
            if (random.nextInt(10) == 0) {
                joinOrLeave(members.get(1 + random.nextInt(members.size() - 1)));        // the first one always stays
            }
        }
        event.get();
    }

    /** Sends positions, and some tombstones. Most ships appear rarely, so that their last record is in a compacted segment. */
    private void sendPositions() {
        for (int i = 0; i < 50; i++) {
            var ship = "ship " + random.nextInt(1 + random.nextInt(1 + random.nextInt(200)));
            var position = random.nextInt(5) == 0 ? null : "position " + records++;
            sent.add(producer.send(new ProducerRecord<>(TOPIC, ship, position)));
            positions.compute(ship, (key, older) -> position);                   // null removes the ship
            sent.add(producer.send(new ProducerRecord<>(JOURNAL.topic(), Integer.toString(journalSent++))));
        }
    }

    private void readAndCommit() {
        for (var member : members) {
            if (!member.subscription().isEmpty()) {
                member.poll(Duration.ofMillis(10));
                member.commitAsync((offsets, failure) -> {
                    if (failure == null) {
                        offsets.forEach((partition, offset) -> committed.merge(partition, offset.offset(), Math::max));
                    }
                });
            }
        }
    }

    private static void joinOrLeave(Consumer<String, String> member) {
        if (member.subscription().isEmpty()) {
            member.subscribe(List.of(TOPIC));
        } else {
            member.unsubscribe();
        }
    }

    // ---- what must hold after each restart ----

    private void assertCommittedOffsetsAreKept() throws Exception {
        var stored = admin.listConsumerGroupOffsets(TOPIC).partitionsToOffsetAndMetadata().get();
        committed.forEach((partition, offset) ->
                assertThat(stored.get(partition).offset()).as("committed for %s", partition).isGreaterThanOrEqualTo(offset));
    }

    private void assertPositionsAreKept() throws Exception {
        producer.flush();
        for (var acknowledgement : sent) {
            acknowledgement.get();
        }
        sent.clear();
        var found = new HashMap<String, String>();
        WholeTopic.read(reader, PARTITIONS, Duration.ofMinutes(1),
                record -> found.compute(record.key(), (key, older) -> record.value()));
        assertThat(found).isEqualTo(positions);
    }

    /** The journal, which is not compacted, has each record once and in order. */
    private void assertJournalIsComplete() {
        var end = journal.endOffsets(List.of(JOURNAL)).get(JOURNAL);
        while (journal.position(JOURNAL) < end) {
            journal.poll(Duration.ofMillis(100)).forEach(record ->
                    assertThat(record.value()).as("offset %d", record.offset()).isEqualTo(Integer.toString(journalRead++)));
        }
        assertThat(journalRead).isEqualTo(journalSent);
    }

    /** Waits until the members own all partitions, and have read and committed all records. */
    private void awaitProgress() {
        sendPositions();
        producer.flush();
        var ends = reader.endOffsets(PARTITIONS);
        await().atMost(PATIENCE).untilAsserted(() -> {
            readAndCommit();
            assertThat(allAreAssigned()).as("all partitions are assigned, each once").isTrue();
            assertThat(committed).isEqualTo(ends);
        });
    }

    /** Names what the SIGKILL has interrupted. An unfinished compaction leaves files behind, here as in Apache Kafka. */
    private String interrupted(Path data) throws IOException {
        try (var files = Files.walk(data)) {
            var isCompacting = files.anyMatch(file -> file.toString().matches(".*(cleaned|swap)"));
            return (isCompacting ? "compaction " : "") + (allAreAssigned() ? "commits" : "rebalance");
        }
    }

    private boolean allAreAssigned() {
        var assigned = members.stream().flatMap(member -> member.assignment().stream()).toList();
        return assigned.size() == PARTITIONS.size() && assigned.containsAll(PARTITIONS);
    }
}
