package workbook.clients;

import static minibroker.runtime.TodoError.todo;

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
        throw todo("Lab 10, step 2: who commits, and where does a new group begin?");
    }

    /** Polls once, and processes the readings. Whenever the program crashes, none of them is processed twice. */
    public static void atMostOnce(Consumer<String, Reading> consumer, Work work) {
        throw todo("Lab 10, step 2: poll, process, commit: in which order?");
    }

    /**
     * Polls once, and processes the readings. Whenever the program crashes, none of them is skipped.
     *
     * @throws RuntimeException if the work throws it. The caller may call again with the same consumer, and nothing is skipped
     */
    public static void atLeastOnce(Consumer<String, Reading> consumer, Work work) {
        throw todo("Lab 10, step 2: in which order now? And what does the next poll return if the work has failed?");
    }
}
