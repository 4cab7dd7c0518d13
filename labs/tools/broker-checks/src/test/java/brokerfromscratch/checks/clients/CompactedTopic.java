package brokerfromscratch.checks.clients;

import static org.awaitility.Awaitility.await;

import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.Cluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * A compacted topic on three brokers that has had three leaders. Each of them got plain records, a committed transaction and an
 * aborted one. Then the topic was compacted until the markers of the older transactions had expired. Java's clients write it
 * once, and each library reads it.
 *
 * <p>Kafka keeps the last batch of an idle producer even if it is empty, and some libraries cannot read past that. So the plain
 * records are not idempotent, and the last transaction has a record that stays.
 */
final class CompactedTopic implements AutoCloseable {
    static final String NAME = "compacted";

    private static final TopicPartition PARTITION = new TopicPartition(NAME, 0);
    private static final int LEADERS = 3;
    /** One removes the records of a transaction, the next one sets the horizon of its marker, and a later one removes that. */
    private static final int COMPACTIONS = 4;
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Duration PAUSE = Duration.ofMillis(300);

    private final Map<String, Long> lastOffsets = new LinkedHashMap<>();       // by key, without aborted records
    private Cluster cluster;                                                   // null until the first client asks
    private Exception failure;

    /** Starts the brokers and writes the topic, if that was not done yet. Returns their addresses. */
    String bootstrapServers() throws Exception {
        if (cluster == null && failure == null) {
            try {
                cluster = TargetBroker.startThree();
                write();
            } catch (ExecutionException | RuntimeException e) {
                failure = new IllegalStateException("the topic could not be written: " + e, e);
            }
        }
        if (failure != null) {
            throw failure;
        }
        return cluster.bootstrapServers();
    }

    /** Returns the offsets of the records that are left. */
    List<Long> offsets() {
        return lastOffsets.values().stream().sorted().toList();
    }

    private void write() throws Exception {
        try (var clients = Clients.of(cluster)) {
            clients.createTopic(NAME, 1, Map.of("cleanup.policy", "compact", "segment.ms", "100",
                "min.cleanable.dirty.ratio", "0.001", "delete.retention.ms", "100"));
            var plain = clients.producer(Map.of("enable.idempotence", false, "delivery.timeout.ms", (int) PATIENCE.toMillis()));
            var transactional = clients.producer(Map.of("transactional.id", NAME, "max.block.ms", PATIENCE.toMillis(),
                "transaction.timeout.ms", (int) PATIENCE.toMillis()));
            transactional.initTransactions();
            for (var leader = 1; leader <= LEADERS; leader++) {
                writeRound(plain, transactional);
                if (leader < LEADERS) {
                    changeLeader(clients);
                }
                transactional.commitTransaction();
            }
            var consumer = clients.consumer();
            consumer.assign(List.of(PARTITION));
            for (var i = 0; i < COMPACTIONS; i++) {
                awaitCompaction(plain, consumer);
            }
        }
    }

    /** Leaves a transaction open, so that its marker is the first batch of the next leader. */
    private void writeRound(Producer<String, String> plain, Producer<String, String> transactional) throws Exception {
        send(plain, "a");
        send(plain, "b");
        transactional.beginTransaction();
        transactional.send(new ProducerRecord<>(NAME, "a", "aborted")).get();
        transactional.abortTransaction();
        transactional.beginTransaction();
        send(transactional, "c");
    }

    private void changeLeader(Clients clients) throws Exception {
        cluster.restart(clients.leader(NAME, 0));
        await().atMost(PATIENCE).pollInterval(PAUSE).ignoreExceptions()
            .until(() -> clients.inSyncReplicas(NAME, 0).equals(cluster.brokerIds()));
    }

    /** Replaces a record, and waits until it is gone. New records close the segment. */
    private void awaitCompaction(Producer<String, String> plain, Consumer<String, String> consumer) throws Exception {
        var key = "replaced " + lastOffsets.size();
        send(plain, key);
        send(plain, key);
        await().atMost(PATIENCE).pollInterval(PAUSE).pollInSameThread().until(() -> {
            send(plain, "new " + lastOffsets.size());
            return readAll(consumer).equals(offsets());
        });
    }

    private void send(Producer<String, String> producer, String key) throws InterruptedException, ExecutionException {
        lastOffsets.put(key, producer.send(new ProducerRecord<>(NAME, key, "value")).get().offset());
    }

    private static List<Long> readAll(Consumer<String, String> consumer) {
        var offsets = new ArrayList<Long>();
        var end = consumer.endOffsets(List.of(PARTITION)).get(PARTITION);
        consumer.seekToBeginning(List.of(PARTITION));
        while (consumer.position(PARTITION) < end) {
            consumer.poll(PAUSE).forEach(record -> offsets.add(record.offset()));
        }
        return offsets;
    }

    @Override
    public void close() {
        if (cluster != null) {
            cluster.close();
        }
    }
}
