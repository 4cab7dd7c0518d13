package workbook.clients;

import static minibroker.runtime.TodoError.todo;

import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.Producer;

/**
 * Collects the readings of a ship, and sends them over a connection that often fails.
 *
 * <p><b>Invariant:</b> each reading is pending here until a broker has acknowledged it.
 *
 * <p>One thread calls all methods. The readings are in memory; a gateway that must survive its own crash needs a file for them.
 */
public final class Gateway {
    /** Returns the settings for the producer. The caller adds the address of the broker, and the serializers. */
    public static Map<String, Object> settings() {
        throw todo("Lab 10, step 1: when is a record acknowledged, and how long does the producer try?");
    }

    /** Keeps a new reading for the next upload. */
    public void add(Reading reading) {
        throw todo("Lab 10, step 1: keep it in a field of your own");
    }

    /**
     * Sends the pending readings, the oldest one first, and waits for the results. Those that fail stay pending for the next
     * upload, and cause no exception. If {@code send} itself throws one, you may pass it on. The producer stays open.
     */
    public void upload(Producer<String, Reading> producer) throws InterruptedException {
        throw todo("Lab 10, step 1: send them; which ones may you forget afterwards?");
    }

    /** Returns the readings that are not acknowledged yet, the oldest one first. */
    public List<Reading> pending() {
        throw todo("Lab 10, step 1: return them");
    }
}
