package brokerfromscratch.incidents.scene;

import brokerfromscratch.incidents.scene.Fleet.Waiting;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.serialization.StringSerializer;

/** Writes the readings of the fleet to a topic. If a reading fails, the later ones of its ship wait for it. */
public final class Gateway extends Application {
    private static final int MOST_PER_SHIP = 500;
    private static final long PAUSE_MS = 200;

    private final Fleet fleet;

    Gateway(Path folder, Fleet fleet, String topic, String bootstrapServers) throws IOException {
        super(folder);
        this.fleet = fleet;
        settings().add("""
            # The gateway writes the readings of all ships to a topic. It reads this file when it starts.
            topic=%s
            # The key of each record: container, ship or none.
            key=container
            # What happens to a reading that is rejected for good: retry or drop.
            on.rejected=retry

            # All other settings are those of Kafka's producer.
            bootstrap.servers=%s
            acks=all
            batch.size=2048
            request.timeout.ms=5000
            delivery.timeout.ms=10000
            max.block.ms=10000
            retry.backoff.ms=1000
            """.formatted(topic, bootstrapServers));
    }

    public String topic() {
        return setting("topic");
    }

    @Override
    protected Instance open(int number) {
        return new Sending();
    }

    private final class Sending implements Instance {
        private final String topic = required("topic");
        private final String key = oneOf("key", "container", "ship", "none");
        private final boolean drops = oneOf("on.rejected", "retry", "drop").equals("drop");
        private final Map<String, Long> retryAtMs = new HashMap<>();        // of the ships whose oldest reading has failed
        private final KafkaProducer<String, String> producer = new KafkaProducer<>(
            clientSettings(ProducerConfig.configNames(), "topic", "key", "on.rejected"),
            new StringSerializer(), new StringSerializer());

        @Override
        public void step() throws InterruptedException {
            producer.partitionsFor(topic);       // without the topic, this fails once, and not once for each reading
            var sent = new LinkedHashMap<Waiting, Future<RecordMetadata>>();
            Names.SHIPS.stream().flatMap(ship -> due(ship).stream()).forEach(waiting -> sent.put(waiting, send(waiting)));
            for (var result : sent.entrySet()) {
                try {
                    fleet.acknowledge(result.getKey(), new TopicPartition(topic, result.getValue().get().partition()));
                    retryAtMs.remove(result.getKey().reading().ship());
                } catch (ExecutionException e) {
                    failed(result.getKey(), e.getCause());
                }
            }
            TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
        }

        private List<Waiting> due(String ship) {
            var retryAt = retryAtMs.get(ship);
            if (retryAt == null) {
                return fleet.waitingOn(ship, MOST_PER_SHIP);
            }
            return fleet.waitingOn(ship, retryAt <= System.currentTimeMillis() ? 1 : 0);
        }

        private Future<RecordMetadata> send(Waiting waiting) {
            var reading = waiting.reading();
            var keyText = switch (key) {
                case "none" -> null;
                case "ship" -> reading.ship();
                default -> reading.container();
            };
            return producer.send(new ProducerRecord<>(topic, null, waiting.stampedMs(), keyText, reading.text()));
        }

        private void failed(Waiting waiting, Throwable cause) {
            var reading = waiting.reading();
            if (drops && !(cause instanceof RetriableException)) {
                fleet.drop(waiting);
                log.warn("Dropped reading {} of the {}. {}", reading.id(), reading.ship(), words(cause));
                return;
            }
            var now = System.currentTimeMillis();
            if (retryAtMs.getOrDefault(reading.ship(), now) <= now) {       // one line for each ship and attempt
                log.error("Reading {} of the {} was not stored, so that ship must wait. {}", reading.id(), reading.ship(),
                    words(cause));
            }
            retryAtMs.put(reading.ship(), now + RETRY_MS);
        }

        @Override
        public Collection<? extends Metric> metrics() {
            return producer.metrics().values();
        }

        @Override
        public void close() {
            producer.close(Duration.ofSeconds(1));
        }
    }
}
