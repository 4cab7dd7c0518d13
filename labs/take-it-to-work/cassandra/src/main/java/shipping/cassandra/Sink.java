package shipping.cassandra;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Copies the topic {@code readings} into a store, at least once: an offset is committed only after its record is stored. */
final class Sink {
    static final String TOPIC = "readings";
    private static final Duration POLL = Duration.ofSeconds(1);

    interface Store {
        /** Returns when all records are stored. After an exception, any of them may or may not be stored. */
        void write(ConsumerRecords<String, String> records) throws IOException;
    }

    private final Consumer<String, String> consumer;

    Sink(String bootstrapServers, String group) {
        var settings = new Properties();
        settings.put("bootstrap.servers", bootstrapServers);
        settings.put("group.id", group);
        settings.put("enable.auto.commit", false);       // otherwise close would commit records whose write has failed
        settings.put("auto.offset.reset", "earliest");
        settings.put("isolation.level", "read_committed");
        settings.put("max.poll.records", 50);            // a crash repeats at most this many writes
        settings.put("session.timeout.ms", 10_000);      // after a crash, the next start waits this long for the partitions
        consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    }

    /**
     * Runs until {@link #stop}.
     *
     * @throws IOException if a write fails. The group's next consumer then gets the same records
     */
    // tag::run[]
    void run(Store store) throws IOException {
        try (consumer) {
            consumer.subscribe(List.of(TOPIC));
            while (true) {
                var records = consumer.poll(POLL);
                if (!records.isEmpty()) {
                    store.write(records);
                    commit();                            // a crash just before this line repeats the write
                }
            }
        } catch (WakeupException e) {
            // stop was called
        }
    }
    // end::run[]

    /** Any thread may call this. */
    void stop() {
        consumer.wakeup();
    }

    private void commit() {
        try {
            consumer.commitSync();
        } catch (CommitFailedException | RebalanceInProgressException e) {
            // The next poll joins the group again, and each partition's owner repeats these records.
        }
    }
}
