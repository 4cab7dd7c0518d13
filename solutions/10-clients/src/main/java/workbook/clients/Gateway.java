package workbook.clients;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;

/**
 * Collects the readings of a ship, and sends them over a connection that often fails.
 *
 * <p><b>Invariant:</b> each reading is pending here until a broker has acknowledged it.
 *
 * <p>One thread calls all methods. The readings are in memory; a gateway that must survive its own crash needs a file for them.
 */
public final class Gateway {
    // lesson-member::step1[]
    private List<Reading> pending = new ArrayList<>();

    // end::step1
    /** Returns the settings for the producer. The caller adds the address of the broker, and the serializers. */
    public static Map<String, Object> settings() {
        // lesson::step1[todo="when is a record acknowledged, and how long does the producer try?"]
        // tag::settings[]
        return Map.of("acks", "all", "enable.idempotence", true,
            "request.timeout.ms", 5_000, "delivery.timeout.ms", 20_000);
        // end::settings[]
        // end::step1
    }

    /** Keeps a new reading for the next upload. */
    public void add(Reading reading) {
        // lesson::step1[todo="keep it in a field of your own"]
        pending.add(reading);
        // end::step1
    }

    /**
     * Sends the pending readings, the oldest one first, and waits for the results. Those that fail stay pending for the next
     * upload, and cause no exception. If {@code send} itself throws one, you may pass it on. The producer stays open.
     */
    public void upload(Producer<String, Reading> producer) throws InterruptedException {
        // lesson::step1[todo="send them; which ones may you forget afterwards?"]
        // tag::upload[]
        var results = new ArrayList<Future<RecordMetadata>>();
        for (var reading : pending) {
            var result = producer.send(new ProducerRecord<>(Reading.TOPIC, reading.container(), reading));
            results.add(result);
            if (result.isDone() && !isAcknowledged(result)) {
                break;                      // each further send could wait for max.block.ms, too
            }
        }
        producer.flush();
        var left = new ArrayList<Reading>();
        for (int i = 0; i < pending.size(); i++) {
            if (i >= results.size() || !isAcknowledged(results.get(i))) {
                left.add(pending.get(i));
            }
        }
        pending = left;
        // end::upload[]
        // end::step1
    }

    // lesson-member::step1[]
    // tag::acknowledged[]
    private static boolean isAcknowledged(Future<RecordMetadata> result) throws InterruptedException {
        try {
            result.get();
            return true;
        } catch (ExecutionException e) {
            return false;
        }
    }
    // end::acknowledged[]

    // end::step1
    /** Returns the readings that are not acknowledged yet, the oldest one first. */
    public List<Reading> pending() {
        // lesson::step1[todo="return them"]
        return List.copyOf(pending);
        // end::step1
    }
}
