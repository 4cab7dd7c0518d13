package brokerfromscratch.testkit.puzzle;

import brokerfromscratch.testkit.Clients;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/**
 * The third topic of a broker with a bug. It has small segments and short retention, and some records are deleted on request. A
 * consumer with small fetches reads the rest.
 */
final class HistoryTopic {
    static final String TOPIC = "history";

    private static final TopicPartition PARTITION = new TopicPartition(TOPIC, 0);
    private static final int COUNT = 30;
    private static final int SEGMENT_BYTES = 1_000;                       // three batches
    private static final int RETENTION_BYTES = 2_500;
    private static final int RETENTION_WAIT_MS = 1_200;                   // more than two intervals of the broker's retention

    private final Path folder;
    private final String bootstrapServers;
    private final ReadBack readBack = ReadBack.withLittleRoom(FaultyBroker.PATIENCE_MS);

    HistoryTopic(Path data, String bootstrapServers) {
        this.folder = data.resolve(TOPIC + "-0");
        this.bootstrapServers = bootstrapServers;
    }

    /** Runs the scenario, and adds its events to {@code day}. A failure is an event, too. */
    void live(List<String> day) throws IOException, InterruptedException {
        try (var clients = Clients.of(bootstrapServers)) {
            FaultyBroker.create(clients, TOPIC, Map.of("internal.segment.bytes", "" + SEGMENT_BYTES,
                "retention.bytes", "" + RETENTION_BYTES, "retention.ms", "-1", "file.delete.delay.ms", "500"));
            var admin = clients.admin();
            send(clients);
            day.add(("%d readings, each in its own batch, were sent to the topic %s. Its segments have at most %d bytes, "
                + "and it has retention.bytes=%d; all were acknowledged.")
                .formatted(COUNT, TOPIC, SEGMENT_BYTES, RETENTION_BYTES));
            waitForMore(clients);
            Thread.sleep(RETENTION_WAIT_MS);         // the broker is another process, and retention follows its clock
            day.add("A moment later, its log files had %d bytes in total, and it began at offset %d."
                .formatted(bytes(), begin(admin)));
            deleteSome(admin, day);
            day.add("A consumer that fetches 100 bytes at a time read it from its start: %s.".formatted(
                readBack.outcome(bootstrapServers, TOPIC)));
            day.add("A consumer waited at its end for one second, and sent %d fetches in that time."
                .formatted(asksAtTheEnd(clients)));
        } catch (ExecutionException | KafkaException e) {
            day.add("Then %s failed: %s.".formatted(TOPIC, ReadBack.reason(e)));
        }
    }

    private void send(Clients clients) throws ExecutionException, InterruptedException {
        var producer = clients.producer(FaultyBroker.PATIENCE);
        for (int number = 0; number < COUNT; number++) {
            var reading = new ProducerRecord<>(TOPIC, 0, 1_000L + number, "reefer-1", number + " " + "-".repeat(200));
            readBack.sent(reading);
            producer.send(reading).get();
        }
    }

    /** Asks for more data than there is, so that the fetch must wait. */
    private static void waitForMore(Clients clients) {
        try (var consumer = consumer(clients, Map.of("fetch.min.bytes", 1_000_000, "fetch.max.wait.ms", 200))) {
            consumer.seekToBeginning(List.of(PARTITION));
            consumer.poll(Duration.ofMillis(700));
        }
    }

    /** Deletes the records up to an offset inside the second segment. */
    private void deleteSome(Admin admin, List<String> day) throws IOException, ExecutionException, InterruptedException {
        var bases = bases();
        if (bases.size() < 2) {
            return;
        }
        var offset = bases.get(1) + 1;
        admin.deleteRecords(Map.of(PARTITION, RecordsToDelete.beforeOffset(offset))).all().get();
        day.add("Its records before offset %d were deleted on request. Then it began at %d, and ended at %d."
            .formatted(offset, begin(admin), offsetOf(admin, OffsetSpec.latest())));
    }

    private static long asksAtTheEnd(Clients clients) {
        try (var consumer = consumer(clients, Map.of("fetch.max.wait.ms", 500))) {
            consumer.seekToEnd(List.of(PARTITION));
            consumer.poll(Duration.ofMillis(1_000));
            return consumer.metrics().values().stream().filter(metric -> metric.metricName().name().equals("fetch-total"))
                .mapToLong(metric -> ((Double) metric.metricValue()).longValue()).max().orElse(0);
        }
    }

    private static Consumer<String, String> consumer(Clients clients, Map<String, Object> fetches) {
        var settings = new HashMap<>(fetches);
        settings.put("auto.offset.reset", "latest");             // Kafka's default
        settings.put("default.api.timeout.ms", FaultyBroker.PATIENCE_MS);
        var consumer = clients.consumer(settings);
        consumer.assign(List.of(PARTITION));
        return consumer;
    }

    private static long begin(Admin admin) throws ExecutionException, InterruptedException {
        return offsetOf(admin, OffsetSpec.earliest());
    }

    private static long offsetOf(Admin admin, OffsetSpec which) throws ExecutionException, InterruptedException {
        return admin.listOffsets(Map.of(PARTITION, which)).partitionResult(PARTITION).get().offset();
    }

    private List<Long> bases() throws IOException {
        try (var files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString()).filter(name -> name.endsWith(".log")).sorted()
                .map(name -> Long.parseLong(name.substring(0, 20))).toList();
        }
    }

    private long bytes() throws IOException {
        var sum = 0L;
        for (var base : bases()) {
            sum += Files.size(folder.resolve("%020d.log".formatted(base)));
        }
        return sum;
    }
}
