package workbook.twosites;

import brokerfromscratch.testkit.Clients;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;

/** An uplink made of Kafka's own clients: a producer that gives up after a second, and a consumer of both topics of the site. */
final class KafkaUplink implements Uplink {
    static final int PARTITIONS = 2;
    static final Map<String, Object> CONSUMER = Map.of("auto.offset.reset", "earliest", "fetch.max.wait.ms", 20,
        "allow.auto.create.topics", false, "metadata.recovery.strategy", "none", "max.poll.records", 10_000);

    private final Producer<String, String> producer;
    private final Consumer<String, String> consumer;
    private final Set<Reading> acknowledged = new HashSet<>();
    private final Set<Reading> own = new HashSet<>();
    private final Set<Reading> copied = new HashSet<>();
    private int records;

    KafkaUplink(Clients clients, String otherSite) {
        producer = clients.producer(Map.of("delivery.timeout.ms", 1_000, "request.timeout.ms", 1_000, "linger.ms", 0,
            "max.block.ms", 1_000, "metadata.recovery.strategy", "none"));
        consumer = clients.consumer(CONSUMER);
        consumer.assign(Stream.of(Reading.TOPIC, Reading.copyFrom(otherSite))
            .flatMap(topic -> IntStream.range(0, PARTITIONS).mapToObj(number -> new TopicPartition(topic, number))).toList());
    }

    static Reading parse(String value) {
        var words = value.split(" ");
        return new Reading(words[0], Long.parseLong(words[1]), Integer.parseInt(words[2]));
    }

    @Override
    public void send(List<Reading> readings) throws IOException {
        var results = new ArrayList<Future<RecordMetadata>>();
        try {
            for (var reading : readings) {
                var value = reading.container() + " " + reading.number() + " " + reading.celsius();
                var result = producer.send(new ProducerRecord<>(Reading.TOPIC, reading.container(), value));
                results.add(result);
                if (result.isDone()) {
                    result.get();                     // after a failure, each further send could wait for max.block.ms
                }
            }
            for (var result : results) {
                result.get();
            }
            acknowledged.addAll(readings);
        } catch (ExecutionException e) {
            throw new IOException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    /** While the site is down, this answers from what the consumer has read before. */
    @Override
    public Set<Reading> has(List<Reading> readings) {
        return readings.stream().filter(this::has).collect(Collectors.toSet());
    }

    boolean has(Reading reading) {
        return own.contains(reading) || copied.contains(reading);
    }

    /** Notes what has arrived at the site. */
    void poll() {
        for (var record : consumer.poll(Duration.ofMillis(5))) {
            (record.topic().equals(Reading.TOPIC) ? own : copied).add(parse(record.value()));
            records++;
        }
    }

    Set<Reading> acknowledged() {
        return acknowledged;
    }

    /** Returns the readings that have come through the mirror. */
    Set<Reading> copied() {
        return copied;
    }

    /** Returns the number of records in both topics. */
    int records() {
        return records;
    }
}
