package comparison;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import java.io.File;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.slf4j.LoggerFactory;

/** Measures, in a new JVM, the time from the start of a cluster until it has acknowledged a record with {@code acks=all}. */
final class FirstRecord {
    static final String TOPIC = "orders";

    private FirstRecord() {}

    /** @param start starts the brokers, creates the topic, and returns the address */
    static void measure(Supplier<String> start) throws Exception {
        ((LoggerContext) LoggerFactory.getILoggerFactory()).getLogger("ROOT").setLevel(Level.OFF);
        var began = System.nanoTime();
        var settings = Map.<String, Object>of("bootstrap.servers", start.get());
        var ready = System.nanoTime();
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(TOPIC, "mangoes")).get();
            var acknowledged = System.nanoTime();
            var jars = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator)).map(File::new)
                .filter(File::isFile).toList();
            System.out.printf("ready after %d ms, first record after %d ms; %d jars with %.1f MB%n", (ready - began) / 1_000_000,
                (acknowledged - began) / 1_000_000, jars.size(), jars.stream().mapToLong(File::length).sum() / 1e6);
        }
    }
}
