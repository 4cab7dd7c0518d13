package workbook.clients;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.RetriableException;

/** Moves a reading that is too large to a second list, and throws if the producer has another permanent error. */
public final class Gateway {
    private final List<Reading> pending = new ArrayList<>();
    private final List<Reading> tooLarge = new ArrayList<>();

    public static Map<String, Object> settings() {
        return Map.of("acks", "all", "delivery.timeout.ms", 20_000, "request.timeout.ms", 10_000);
    }

    public void add(Reading reading) {
        pending.add(reading);
    }

    public void upload(Producer<String, Reading> producer) throws InterruptedException {
        var readings = pending();
        var futures = new ArrayList<Future<RecordMetadata>>();
        for (var reading : readings) {
            var future = producer.send(new ProducerRecord<>(Reading.TOPIC, reading.container(), reading));
            futures.add(future);
            if (future.isDone() && failure(future) instanceof RetriableException) {
                break;
            }
        }
        Throwable permanent = null;
        for (int i = 0; i < futures.size(); i++) {
            var failure = failure(futures.get(i));
            if (failure == null) {
                pending.remove(readings.get(i));
            } else if (failure instanceof RecordTooLargeException) {
                pending.remove(readings.get(i));
                tooLarge.add(readings.get(i));
            } else if (!(failure instanceof RetriableException)) {
                permanent = failure;
            }
        }
        if (permanent != null) {
            throw new KafkaException("the ship cannot upload", permanent);
        }
    }

    private static Throwable failure(Future<RecordMetadata> future) throws InterruptedException {
        try {
            future.get();
            return null;
        } catch (ExecutionException e) {
            return e.getCause();
        }
    }

    public List<Reading> pending() {
        return List.copyOf(pending);
    }

    public List<Reading> tooLarge() {
        return List.copyOf(tooLarge);
    }
}
