package brokerfromscratch.lab.demo;

import brokerfromscratch.brokers.WholeTopic;
import brokerfromscratch.lab.NotJudged;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Reads a topic from its first line to its end with a stock consumer. */
final class Reader {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private Reader() {}

    /** Returns all lines that are in the topic when the call begins. The lines of each partition are in order. */
    static List<StoredLine> readAll(String bootstrapServers, String topic, int partitions) {
        var all = IntStream.range(0, partitions).mapToObj(p -> new TopicPartition(topic, p)).toList();
        var lines = new ArrayList<StoredLine>();
        try (var consumer = new KafkaConsumer<>(Map.<String, Object>of(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers,
                ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, Demo.FETCH_MAX_WAIT_MS),
                new StringDeserializer(), new StringDeserializer())) {
            if (!WholeTopic.read(consumer, all, TIMEOUT, record -> lines.add(stored(record)))) {
                throw new NotJudged("the lines were not judged, because the consumer didn't get the rest of the topic in %d s"
                    .formatted(TIMEOUT.toSeconds()));
            }
        }
        return lines;
    }

    private static StoredLine stored(ConsumerRecord<String, String> record) {
        return new StoredLine(record.partition(), record.offset(), new Line(number(record), record.key(), record.value()));
    }

    /** Returns the line's number, or -1 if the record has none. */
    private static int number(ConsumerRecord<String, String> record) {
        var header = record.headers().lastHeader(Sender.NUMBER_HEADER);
        try {
            return header == null ? -1 : Integer.parseInt(new String(header.value(), StandardCharsets.US_ASCII));
        } catch (NumberFormatException e) {
            return -1;
        }
    }
}
