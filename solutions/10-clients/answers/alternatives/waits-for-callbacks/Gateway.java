package workbook.clients;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.producer.BufferExhaustedException;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Calls neither flush nor get, but waits until each callback has run. */
public final class Gateway {
    private final Map<Long, Reading> pending = new ConcurrentSkipListMap<>();
    private long added;

    public static Map<String, Object> settings() {
        return Map.of("delivery.timeout.ms", 20_000, "request.timeout.ms", 5_000);
    }

    public void add(Reading reading) {
        pending.put(added++, reading);
    }

    public void upload(Producer<String, Reading> producer) throws InterruptedException {
        var results = new Semaphore(0);
        var isFull = new AtomicBoolean();
        var sent = 0;
        for (var entry : pending.entrySet()) {
            var reading = entry.getValue();
            producer.send(new ProducerRecord<>(Reading.TOPIC, reading.container(), reading), (metadata, failure) -> {
                if (failure == null) {
                    pending.remove(entry.getKey());
                } else if (failure instanceof BufferExhaustedException) {
                    isFull.set(true);
                }
                results.release();
            });
            sent++;
            if (isFull.get()) {
                break;
            }
        }
        results.acquire(sent);
    }

    public List<Reading> pending() {
        return List.copyOf(pending.values());
    }
}
