package brokerfromscratch.lab.demo;

import brokerfromscratch.lab.Terminal;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import wordcount.WordCountApplication;

/**
 * Reads the counts that the word count application writes, and shows the most frequent words once a second. It reads on its own
 * thread. Any thread may ask for the counts.
 */
final class WordCounts implements AutoCloseable {
    private static final long SHOW_EVERY_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int SHOWN = 5;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Map<String, Long> countByWord = new ConcurrentHashMap<>();
    private final Consumer<String, Long> consumer;
    private final Terminal terminal;
    private final Thread thread = new Thread(this::read, "word-counts");
    private volatile long lastChangeNanos = System.nanoTime();
    private volatile boolean closing;

    WordCounts(String bootstrapServers, Terminal terminal) {
        this.terminal = terminal;
        this.consumer = new KafkaConsumer<>(Map.of(
            ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers,
            ConsumerConfig.GROUP_ID_CONFIG, "lab-demo",
            ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed",
            ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest"), new StringDeserializer(), new LongDeserializer());
        thread.start();
    }

    private void read() {
        try (consumer) {
            consumer.subscribe(List.of(WordCountApplication.OUTPUT));
            var shownNanos = System.nanoTime();
            while (!closing) {
                var records = consumer.poll(Duration.ofMillis(100));
                records.forEach(record -> countByWord.put(record.key(), record.value()));
                var now = System.nanoTime();
                lastChangeNanos = records.isEmpty() ? lastChangeNanos : now;
                if (!records.isEmpty() && now - shownNanos > SHOW_EVERY_NANOS) {
                    shownNanos = now;
                    terminal.tell("counts", "%s", mostFrequent());
                }
            }
        }
    }

    private String mostFrequent() {
        return countByWord.entrySet().stream()
            .sorted(Map.Entry.<String, Long>comparingByValue(Comparator.reverseOrder()).thenComparing(Map.Entry.comparingByKey()))
            .limit(SHOWN)
            .map(entry -> entry.getKey() + " " + entry.getValue())
            .collect(Collectors.joining("   "));
    }

    /** Waits until no word is counted too few times, or until nothing has changed for half a minute. Returns all counts. */
    Map<String, Long> await(Map<String, Integer> expected) throws InterruptedException {
        while (expected.entrySet().stream().anyMatch(entry -> countByWord.getOrDefault(entry.getKey(), 0L) < entry.getValue())
            && System.nanoTime() - lastChangeNanos < TIMEOUT.toNanos()) {
            TimeUnit.MILLISECONDS.sleep(50);
        }
        return Map.copyOf(countByWord);
    }

    @Override
    public void close() throws InterruptedException {
        closing = true;
        thread.join();
    }
}
