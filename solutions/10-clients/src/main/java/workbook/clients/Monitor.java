package workbook.clients;

import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;

/** Processes readings, and commits their offsets to the broker. A program calls one of the two methods for this in a loop. */
public final class Monitor {
    /** How long a poll waits if there are no records. */
    public static final Duration POLL = Duration.ofMillis(100);

    /** What is done with each reading, for example sending an alarm. It cannot be undone. */
    @FunctionalInterface
    public interface Work {
        /** Processes a reading, or throws a RuntimeException if that is not possible now. */
        void process(Reading reading);
    }

    private Monitor() {}

    /** Returns the settings for the consumer. The caller adds the address of the broker, the group, and the deserializers. */
    public static Map<String, Object> settings() {
        // lesson::step2[todo="who commits, and where does a new group begin?"]
        return Map.of("enable.auto.commit", false, "auto.offset.reset", "earliest");
        // end::step2
    }

    /** Polls once, and processes the readings. Whenever the program crashes, none of them is processed twice. */
    public static void atMostOnce(Consumer<String, Reading> consumer, Work work) {
        // lesson::step2[todo="poll, process, commit: in which order?"]
        var records = consumer.poll(POLL);
        consumer.commitSync(records.nextOffsets());
        records.forEach(record -> work.process(record.value()));
        // end::step2
    }

    /**
     * Polls once, and processes the readings. Whenever the program crashes, none of them is skipped.
     *
     * @throws RuntimeException if the work throws it. The caller may call again with the same consumer, and nothing is skipped
     */
    public static void atLeastOnce(Consumer<String, Reading> consumer, Work work) {
        // lesson::step2[todo="in which order now? And what does the next poll return if the work has failed?"]
        // tag::at-least-once[]
        var records = consumer.poll(POLL);
        try {
            records.forEach(record -> work.process(record.value()));
        } catch (RuntimeException e) {
            for (var partition : records.partitions()) {
                consumer.seek(partition, records.records(partition).get(0).offset());
            }
            throw e;
        }
        consumer.commitSync(records.nextOffsets());
        // end::at-least-once[]
        // end::step2
    }
}
