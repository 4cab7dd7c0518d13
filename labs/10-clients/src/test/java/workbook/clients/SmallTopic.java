package workbook.clients;

import brokerfromscratch.testkit.streams.Failures;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetCommitCallback;
import org.apache.kafka.common.TopicPartition;

/**
 * A topic and the committed offsets of one group, without a broker. The containers a, b and c each have a partition with four
 * readings, which are called a1 to c4. The offsets of b have gaps, and those of c are above 2^31.
 */
final class SmallTopic {
    static final List<TopicPartition> PARTITIONS = IntStream.range(0, 3).mapToObj(p -> new TopicPartition(Reading.TOPIC, p))
        .toList();
    static final List<String> ALL = List.of("a1", "a2", "a3", "a4", "b1", "b2", "b3", "b4", "c1", "c2", "c3", "c4");
    private static final long[][] OFFSETS = {{10, 14, 15, 19},                                   // of b and c
        {5_000_000_000L, 5_000_000_001L, 5_000_000_002L, 5_000_000_003L}};
    private static final int POLLS = 6;                    // more than a consumer needs

    private final Map<TopicPartition, OffsetAndMetadata> committed = new HashMap<>();
    private final List<String> readings;
    private final int perPoll;
    boolean hasSeenCommitAsync;

    SmallTopic() {
        this(ALL, 2);
    }

    /** Creates a topic with other readings, of which a poll returns so many for each partition. */
    SmallTopic(List<String> readings, int perPoll) {
        this.readings = readings;
        this.perPoll = perPoll;
    }

    /** Returns a1, a2 and so on, which have the offsets from 0 on. */
    static List<String> many(int count) {
        return IntStream.rangeClosed(1, count).mapToObj(time -> "a" + time).toList();
    }

    static Reading reading(String name) {
        return new Reading(name.substring(0, 1), Long.parseLong(name.substring(1)), -18);
    }

    static String name(Reading reading) {
        return reading.container() + reading.timeMs();
    }

    static List<String> names(List<Reading> readings) {
        return readings.stream().map(SmallTopic::name).toList();
    }

    private static ConsumerRecord<String, Reading> record(String name) {
        var reading = reading(name);
        int partition = name.charAt(0) - 'a';
        var offset = partition == 0 ? reading.timeMs() - 1 : OFFSETS[partition - 1][(int) reading.timeMs() - 1];
        return new ConsumerRecord<>(Reading.TOPIC, partition, offset, reading.container(), reading);
    }

    /** Returns the result of a poll with these readings. */
    static ConsumerRecords<String, Reading> records(String... names) {
        var records = new LinkedHashMap<TopicPartition, List<ConsumerRecord<String, Reading>>>();
        var next = new LinkedHashMap<TopicPartition, OffsetAndMetadata>();
        Stream.of(names).map(SmallTopic::record).forEach(record -> {
            records.computeIfAbsent(PARTITIONS.get(record.partition()), any -> new ArrayList<>()).add(record);
            next.put(PARTITIONS.get(record.partition()), new OffsetAndMetadata(record.offset() + 1));
        });
        return new ConsumerRecords<>(records, next);
    }

    /** Returns a new consumer that has all partitions, at the committed offsets. */
    Member consumer() {
        return new Member();
    }

    /** Runs a new monitor until it has nothing left to do, and returns what it has processed. */
    List<String> run(BiConsumer<Consumer<String, Reading>, Monitor.Work> monitor) {
        return crashAfter(null, monitor);
    }

    /** Runs a new monitor, which crashes when it has processed this reading. Returns what it has processed. */
    List<String> crashAfter(String last, BiConsumer<Consumer<String, Reading>, Monitor.Work> monitor) {
        var consumer = consumer();
        var processed = new ArrayList<String>();
        try {
            for (int i = 0; i < POLLS; i++) {
                monitor.accept(consumer, reading -> {
                    processed.add(name(reading));
                    if (name(reading).equals(last)) {
                        consumer.crashed = true;
                        throw new Crash();
                    }
                });
            }
        } catch (Crash planned) {
            // the next monitor finds only the committed offsets
        }
        return processed;
    }

    /** Calls {@link Monitor#atLeastOnce} in a loop. The work throws so often for this reading, and the loop continues. */
    List<String> failAt(String failing, int times, List<RuntimeException> thrown) {
        var consumer = consumer();
        var processed = new ArrayList<String>();
        var attempts = new AtomicInteger();
        var failure = new IllegalStateException("the alarm cannot be sent now");
        for (int i = 1; i < times + POLLS; i++) {
            if (Failures.isPassedOn(failure, () -> Monitor.atLeastOnce(consumer, reading -> {
                if (name(reading).equals(failing) && attempts.getAndIncrement() < times) {
                    throw failure;
                }
                processed.add(name(reading));
            }))) {
                thrown.add(failure);
            }
        }
        return processed;
    }

    /** An asynchronous commit reaches the broker with the next poll or commit, and its callback runs then. */
    final class Member extends MockConsumer<String, Reading> {
        private final Map<TopicPartition, OffsetAndMetadata> onTheirWay = new HashMap<>();
        private final List<Runnable> callbacks = new ArrayList<>();
        private RuntimeException commitFailure;
        private int failingCommits;
        boolean crashed;
        String silent = "";                                // the containers whose broker is too slow for the next polls

        private Member() {
            super("earliest");
            assign(PARTITIONS);
            PARTITIONS.forEach(partition -> updateBeginningOffsets(Map.of(partition, 0L)));
            committed.forEach(this::seek);
        }

        /** The next 20 commits fail, so a few retries do not help, but a loop that retries for ever ends. Null ends that. */
        void failCommits(RuntimeException failure) {
            commitFailure = failure;
            failingCommits = failure == null ? 0 : 20;
        }

        @Override
        public ConsumerRecords<String, Reading> poll(Duration timeout) {
            store(Map.of());
            var records = records(PARTITIONS.stream().filter(partition -> !paused().contains(partition))
                .flatMap(partition -> unread(partition).limit(perPoll)).toArray(String[]::new));
            records.nextOffsets().forEach(this::seek);
            return records;
        }

        private Stream<String> unread(TopicPartition partition) {
            var position = position(partition);
            return readings.stream().filter(name -> name.charAt(0) - 'a' == partition.partition())
                .filter(name -> silent.indexOf(name.charAt(0)) < 0 && record(name).offset() >= position);
        }

        @Override
        public void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets) {
            if (failingCommits-- > 0) {
                throw commitFailure;
            }
            store(offsets);
        }

        private void store(Map<TopicPartition, OffsetAndMetadata> offsets) {
            if (!crashed) {                                // after a real crash, no finally block runs
                committed.putAll(onTheirWay);
                committed.putAll(offsets);
                onTheirWay.clear();
                while (!callbacks.isEmpty()) {
                    callbacks.remove(0).run();
                }
            }
        }

        @Override
        public void commitAsync(Map<TopicPartition, OffsetAndMetadata> offsets, OffsetCommitCallback callback) {
            hasSeenCommitAsync = true;
            var failure = failingCommits-- > 0 ? commitFailure : null;
            onTheirWay.putAll(failure == null ? offsets : Map.of());
            if (callback != null) {
                callbacks.add(() -> callback.onComplete(offsets, failure));
            }
        }

        @Override
        public Map<TopicPartition, OffsetAndMetadata> committed(Set<TopicPartition> partitions) {
            var found = new HashMap<TopicPartition, OffsetAndMetadata>();
            partitions.forEach(partition -> found.put(partition, committed.get(partition)));
            return found;
        }
    }
}
