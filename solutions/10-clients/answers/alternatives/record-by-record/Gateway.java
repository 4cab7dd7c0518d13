package workbook.clients;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.RetriableException;

/** Uses callbacks, and the defaults for acks and idempotence. A reading that is too large is tried in each upload. */
public final class Gateway {
    private final List<Reading> pending = Collections.synchronizedList(new ArrayList<>());

    public static Map<String, Object> settings() {
        return Map.of("delivery.timeout.ms", "20000", "request.timeout.ms", "8000", "linger.ms", "500");
    }

    public void add(Reading reading) {
        pending.add(reading);
    }

    public void upload(Producer<String, Reading> producer) throws InterruptedException {
        var failures = new AtomicInteger();
        for (var reading : pending()) {
            if (failures.get() > 0) {
                break;
            }
            producer.send(new ProducerRecord<>(Reading.TOPIC, reading.container(), reading), (metadata, failure) -> {
                if (failure == null) {
                    pending.remove(reading);
                } else if (failure instanceof RetriableException) {
                    failures.incrementAndGet();
                }
            });
        }
        producer.flush();
    }

    public List<Reading> pending() {
        return new ArrayList<>(pending);
    }
}
