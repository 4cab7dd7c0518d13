package brokerfromscratch.lab.sites;

import brokerfromscratch.brokers.WholeTopic;
import brokerfromscratch.lab.LabException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Starts new brokers, writes to them, kills one site, and counts what that has cost. Each topic has one partition. */
interface Trial {
    int RECORDS_PER_SECOND = 1_000;
    int SECONDS_BEFORE_THE_LOSS = 3;
    Duration TIMEOUT = Duration.ofMinutes(2);

    List<Cost> run(Path folder, Function<Path, List<String>> command, Duration roundTrip)
            throws IOException, InterruptedException, ExecutionException;

    static Consumer<String, String> consumer(String bootstrapServers, String group) {
        return new KafkaConsumer<>(Map.of("bootstrap.servers", bootstrapServers, "group.id", group, "enable.auto.commit", false,
            "auto.offset.reset", "earliest", "allow.auto.create.topics", false), new StringDeserializer(),
            new StringDeserializer());
    }

    /** Returns the keys of all records of these topics, in the order of their offsets. */
    static List<String> keys(String bootstrapServers, String... topics) {
        var keys = new ArrayList<String>();
        try (var consumer = consumer(bootstrapServers, "counting")) {
            for (var topic : topics) {
                if (!WholeTopic.read(consumer, List.of(new TopicPartition(topic, 0)), TIMEOUT, found -> keys.add(found.key()))) {
                    throw new LabException(topic + " could not be read to the end");
                }
            }
        }
        return keys;
    }

    static void await(String what, BooleanSupplier hasHappened) throws InterruptedException {
        var began = System.nanoTime();
        while (!hasHappened.getAsBoolean()) {
            if (System.nanoTime() - began > TIMEOUT.toNanos()) {
                throw new LabException("the measurement waited %d s for %s".formatted(TIMEOUT.toSeconds(), what));
            }
            TimeUnit.MILLISECONDS.sleep(100);
        }
    }
}
