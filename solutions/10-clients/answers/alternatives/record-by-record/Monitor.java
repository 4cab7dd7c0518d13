package workbook.clients;

import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;

public final class Monitor {
    public static final Duration POLL = Duration.ofMillis(100);

    @FunctionalInterface
    public interface Work {
        void process(Reading reading);
    }

    private Monitor() {}

    public static Map<String, Object> settings() {
        return Map.of("enable.auto.commit", false, "auto.offset.reset", "earliest");
    }

    public static void atMostOnce(Consumer<String, Reading> consumer, Work work) {
        var records = consumer.poll(POLL);
        consumer.commitSync();
        for (var record : records) {
            work.process(record.value());
        }
    }

    public static void atLeastOnce(Consumer<String, Reading> consumer, Work work) {
        var records = consumer.poll(POLL);
        records.partitions().forEach(partition -> consumer.seek(partition, records.records(partition).get(0).offset()));
        for (var partition : records.partitions()) {
            for (var record : records.records(partition)) {
                work.process(record.value());
                consumer.seek(partition, record.offset() + 1);
                consumer.commitSync();
            }
        }
    }
}
