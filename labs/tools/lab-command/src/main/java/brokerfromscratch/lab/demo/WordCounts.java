package brokerfromscratch.lab.demo;

import brokerfromscratch.lab.Terminal;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
    private static final long ASK_EVERY_MS = 250;
    /** Longer than a transaction's timeout and a rebalance after it. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final Map<String, Long> countByWord = new ConcurrentHashMap<>();
    private final Consumer<String, Long> consumer;
    private final Terminal terminal;
    private final Thread thread = new Thread(this::read, "word-counts");
    private volatile long position;             // all counts before this offset are in countByWord
    private volatile boolean closing;

    WordCounts(String bootstrapServers, Terminal terminal) {
        this.terminal = terminal;
        this.consumer = new KafkaConsumer<>(Map.of(
            ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers,
            ConsumerConfig.GROUP_ID_CONFIG, "lab-demo",
            ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, Demo.FETCH_MAX_WAIT_MS,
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
                records.nextOffsets().values().forEach(next -> position = next.offset());
                if (!records.isEmpty() && now - shownNanos > SHOW_EVERY_NANOS) {
                    shownNanos = now;
                    terminal.tell("counts", "%s", mostFrequent());
                }
            }
        }
    }

    private String mostFrequent() {
        return countByWord.entrySet().stream()
            .filter(entry -> WordCount.isListed(entry.getKey()))
            .sorted(Map.Entry.<String, Long>comparingByValue(Comparator.reverseOrder()).thenComparing(Map.Entry.comparingByKey()))
            .limit(SHOWN)
            .map(entry -> entry.getKey() + " " + entry.getValue())
            .collect(Collectors.joining("   "));
    }

    /**
     * Waits until no word is counted too few times, or until the application has nothing left to count.
     *
     * @return what was waited for in vain, if the application has stopped or makes no progress
     */
    Optional<String> await(Map<String, Integer> expected, WordCountRun application, WordCountProgress progress)
            throws InterruptedException {
        var fewestLeft = Long.MAX_VALUE;
        var seen = Map.<String, Long>of();
        var advancedNanos = System.nanoTime();
        while (fewestLeft > 0 && isBelow(expected)) {
            var stopped = application.whyStopped();
            if (stopped.isPresent()) {
                return Optional.of("the word count stopped before the last line; " + stopped.get());
            }
            if (System.nanoTime() - advancedNanos > PATIENCE.toNanos()) {
                return Optional.of("gave up waiting for the word count after " + PATIENCE.toSeconds() + " s without progress");
            }
            TimeUnit.MILLISECONDS.sleep(ASK_EVERY_MS);
            var left = progress.recordsLeft(position).orElse(fewestLeft);
            if (left < fewestLeft || !seen.equals(countByWord)) {
                advancedNanos = System.nanoTime();
            }
            fewestLeft = Math.min(left, fewestLeft);
            seen = counts();
        }
        return Optional.empty();
    }

    private boolean isBelow(Map<String, Integer> expected) {
        return expected.entrySet().stream().anyMatch(entry -> countByWord.getOrDefault(entry.getKey(), 0L) < entry.getValue());
    }

    Map<String, Long> counts() {
        return Map.copyOf(countByWord);
    }

    @Override
    public void close() throws InterruptedException {
        closing = true;
        thread.join();
    }
}
