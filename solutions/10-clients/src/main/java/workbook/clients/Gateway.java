package workbook.clients;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.SerializationException;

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
    private final Map<Reading, Throwable> permanentErrors = new LinkedHashMap<>();       // only of readings that are pending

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
            var result = send(producer, reading);
            results.add(result);
            if (result.isDone() && concernsAllReadings(errorOf(result))) {
                break;                      // each further send could wait for max.block.ms, and fail in the same way
            }
        }
        producer.flush();
        var left = new ArrayList<Reading>();
        for (int i = 0; i < pending.size(); i++) {
            if (i >= results.size() || !isAcknowledged(pending.get(i), results.get(i))) {
                left.add(pending.get(i));
            }
        }
        pending = left;
        // end::upload[]
        // end::step1
    }

    // lesson-member::step1[]
    // tag::send[]
    /** Sends a reading, unless it is known that it can never succeed. */
    private Future<RecordMetadata> send(Producer<String, Reading> producer, Reading reading) {
        var earlier = permanentErrors.get(reading);
        if (isFaultOfReading(earlier)) {
            return CompletableFuture.failedFuture(earlier);
        }
        try {
            return producer.send(new ProducerRecord<>(Reading.TOPIC, reading.container(), reading));
        } catch (SerializationException e) {
            return CompletableFuture.failedFuture(e);
        }
    }
    // end::send[]

    // tag::errors[]
    private static boolean isFaultOfReading(Throwable error) {
        return error instanceof RecordTooLargeException || error instanceof InvalidRecordException
            || error instanceof SerializationException;
    }

    private static boolean concernsAllReadings(Throwable error) {
        return error != null && !isFaultOfReading(error);
    }

    /** Waits for the result of a reading, and remembers its error if that is permanent. */
    private boolean isAcknowledged(Reading reading, Future<RecordMetadata> result) throws InterruptedException {
        var error = errorOf(result);
        if (error == null || error instanceof RetriableException) {
            permanentErrors.remove(reading);
        } else {
            permanentErrors.put(reading, error);
        }
        return error == null;
    }

    /** Waits for a result. Returns null if the record is acknowledged. */
    private static Throwable errorOf(Future<RecordMetadata> result) throws InterruptedException {
        try {
            result.get();
            return null;
        } catch (ExecutionException e) {
            return e.getCause();
        }
    }
    // end::errors[]

    /** Returns the pending readings that need a person, each with its error. Call this after each upload, and raise an alarm. */
    public Map<Reading, Throwable> permanentErrors() {
        return new LinkedHashMap<>(permanentErrors);
    }

    /** Lets the next upload try all pending readings again, for example after somebody has raised a limit. */
    public void forgetErrors() {
        permanentErrors.clear();
    }

    // end::step1
    /** Returns the readings that are not acknowledged yet, the oldest one first. */
    public List<Reading> pending() {
        // lesson::step1[todo="return them"]
        return List.copyOf(pending);
        // end::step1
    }
}
