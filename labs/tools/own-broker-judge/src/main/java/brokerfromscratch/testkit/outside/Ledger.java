package brokerfromscratch.testkit.outside;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.brokers.NumberedWriter;
import brokerfromscratch.testkit.check.CheckFailure;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** Writes numbered readings with a stock producer, notes where each was acknowledged, and later compares that with the topic. */
public final class Ledger {
    private static final Duration FLOW_INTERVAL = Duration.ofMillis(4);

    private record Place(int partition, long offset) {
        @Override
        public String toString() {
            return "offset " + offset + " of partition " + partition;
        }
    }

    private final Brokers brokers;
    private final String topic;
    private final int partitions;
    private final KafkaProducer<String, String> producer;
    private final Map<String, Place> acknowledged = new ConcurrentHashMap<>();
    private final NumberedWriter writer = new NumberedWriter(this::send);

    public Ledger(Brokers brokers, String topic, int partitions) {
        this(brokers, topic, partitions, Map.of());
    }

    /** @param settings more settings of the producer */
    public Ledger(Brokers brokers, String topic, int partitions, Map<String, Object> settings) {
        this.brokers = brokers;
        this.topic = topic;
        this.partitions = partitions;
        brokers.atTheEnd(writer::stop);
        this.producer = new StockClients(brokers).producer(settings);
    }

    /** Writes readings, and waits until all are acknowledged. */
    public void write(int count, String why) {
        send(count);
        awaitAll(why);
    }

    private void send(int count) {
        new StockClients(brokers).call("the producer's search for the leaders of " + topic, () -> {
            IntStream.range(0, count).forEach(each -> writer.sendOne());
            return count;
        });
    }

    /** Sends 250 readings in a second, until {@link #verify} or {@link #stopFlow}. */
    public void flow() {
        writer.start(FLOW_INTERVAL);
    }

    private void send(int number, Callback callback) {
        var value = "reading " + number;
        producer.send(new ProducerRecord<>(topic, number % partitions, "c-" + number % partitions, value), (where, error) -> {
            if (error == null) {
                note(value, where.partition(), where.offset());
            }
            callback.onCompletion(where, error);
        });
    }

    /** Notes a record that was acknowledged to another client. */
    public void note(String value, int partition, long offset) {
        acknowledged.put(value, new Place(partition, offset));
    }

    /** Waits until readings are acknowledged that are sent from now on. */
    public void awaitProgress(String why) {
        awaitAnswers(writer.sent() + 50, why);
    }

    public void awaitAll(String why) {
        awaitAnswers(writer.sent(), why);
    }

    private void awaitAnswers(int count, String why) {
        while (writer.answered() < count && writer.failure() == null) {
            var before = writer.answered();
            brokers.await("the readings that were acknowledged to a stock producer", "" + count,
                () -> writer.answered() > before || writer.failure() != null, writer::answered, why);
        }
        if (writer.failure() != null) {
            throw new AssertionError("A stock producer has given up: " + StockClients.rootOf(writer.failure()));
        }
    }

    /**
     * Sends readings, and gives the brokers some seconds to acknowledge them. They need not, because Kafka waits for a broker
     * that was the last one in sync, where a majority of Raft goes on.
     */
    public void trySend(int count) {
        send(count);
        brokers.happensWithin(Duration.ofSeconds(6), () -> writer.answered() == writer.sent());
    }

    public Set<String> acknowledged() {
        return acknowledged.keySet();
    }

    /** Returns the longest time between two acknowledgements. */
    public Duration longestSilence() {
        return writer.longestPause();
    }

    public void stopFlow() {
        writer.stop();
        brokers.await("the producer's search for the leaders of " + topic, "done", () -> !writer.isWriting(),
            () -> "it still waits", "Metadata must name a leader for each partition.");
        awaitAll("Below, look for a request without a response, or for one that the producer repeats.");
    }

    /**
     * Reads the topic with a stock consumer. Fails unless each acknowledged reading is at its offset, and none is there twice.
     *
     * @param whyLost what a broker must do so that nothing is lost in this check
     */
    public void verify(String whyLost) {
        stopFlow();
        var expected = new HashMap<Place, String>();
        acknowledged.forEach((value, place) -> {
            var other = expected.put(place, value);
            expect("the readings that were acknowledged at " + place, other + " and " + value).toSatisfy(other == null, "one",
                "The first of them is lost. " + whyLost);
        });
        var seen = new HashMap<String, Place>();
        var consumer = new StockClients(brokers).consumer("consumer", Map.of());
        consumer.assign(IntStream.range(0, partitions).mapToObj(partition -> new TopicPartition(topic, partition)).toList());
        while (!expected.isEmpty()) {
            var before = seen.size();
            brokers.await("the acknowledged readings that a stock consumer has read", "" + acknowledged.size(), () -> {
                for (var record : consumer.poll(Duration.ofMillis(50))) {
                    compare(record.value(), new Place(record.partition(), record.offset()), expected, seen, whyLost);
                }
                return seen.size() > before;
            }, () -> acknowledged.size() - expected.size(), whyLost);
        }
    }

    private static void compare(String value, Place place, Map<Place, String> expected, Map<String, Place> seen, String whyLost) {
        var earlier = seen.put(value, place);
        if (earlier != null) {
            throw new CheckFailure("the places of " + value, "one", "" + List.of(earlier, place),
                "The producer got no response, and has sent the batch again. Its sequence number shows that it is a repeat.");
        }
        var promised = expected.remove(place);
        expect("the record at " + place, value).toBe(promised == null ? value : promised,
            "The expected one was acknowledged with this offset, and is lost. " + whyLost);
    }
}
