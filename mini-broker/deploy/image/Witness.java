package deploy.image;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.serialization.IntegerDeserializer;
import org.apache.kafka.common.serialization.IntegerSerializer;

/**
 * Shows what a stock producer notices of a cluster's failures. It writes about 50 numbers a second to a new topic with
 * {@code acks=all}, and prints each noticeable wait, at most once a second. At the end it reads the topic, and exits with 1
 * unless each number is there once. Variables such as {@code KAFKA_REQUEST_TIMEOUT_MS} are settings of its clients.
 *
 * <p>With {@code KAFKA_GROUP_ID}, a member of that group reads along, and must get every number, too.
 */
public final class Witness {
    private static final int PARTITIONS = 6;
    private static final int PER_SECOND = 50;
    private static final long NOTICEABLE_MS = 200;
    private static final long NOTICEABLE_IN_GROUP_MS = 1_000;
    private static final long READ_TIMEOUT_MS = 120_000;

    private final String topic = "witness-" + UUID.randomUUID().toString().substring(0, 8);
    private final Map<String, Object> settings = new HashMap<>();
    private final Tally tally = new Tally();
    private final Object groupId;                                // null if no group reads along
    private volatile long groupDeadlineMs = Long.MAX_VALUE;      // set when all numbers are written

    private Witness(String bootstrapServers) {
        System.getenv().forEach((name, value) -> {
            if (name.startsWith("KAFKA_")) {
                settings.put(name.substring("KAFKA_".length()).toLowerCase(Locale.ROOT).replace('_', '.'), value);
            }
        });
        settings.put("bootstrap.servers", bootstrapServers);
        settings.putIfAbsent("acks", "all");
        groupId = settings.remove("group.id");
    }

    public static void main(String[] args) throws Exception {
        if (args.length != 2) {
            System.err.println("""
                    usage: Witness HOST:PORT SECONDS
                           Witness HOST:PORT FILE      creates this file, and writes until you delete it""");
            System.exit(2);
        }
        System.getProperties().putIfAbsent("org.slf4j.simpleLogger.defaultLogLevel", "error");
        System.exit(new Witness(args[0]).run(args[1]) ? 0 : 1);
    }

    private boolean run(String end) throws Exception {
        try (var admin = Admin.create(settings)) {
            var description = new NewTopic(topic, Optional.of(PARTITIONS), Optional.empty())
                    .configs(Map.of("cleanup.policy", "delete", "compression.type", "producer"));
            admin.createTopics(List.of(description)).all().get();
        }
        var group = groupId == null ? CompletableFuture.completedFuture(true) : CompletableFuture.supplyAsync(this::readInGroup);
        if (end.matches("\\d{1,7}")) {
            writeWhile(second -> second < Integer.parseInt(end));
        } else {
            var file = Files.createFile(Path.of(end));
            writeWhile(second -> Files.exists(file));
        }
        groupDeadlineMs = nowMs() + READ_TIMEOUT_MS;
        read();
        print(tally.toString());
        var isFlawless = group.get() && tally.isFlawless();
        if (isFlawless) {                                        // otherwise the topic is evidence
            deleteTopic();
        }
        return isFlawless;
    }

    private void deleteTopic() throws InterruptedException, ExecutionException {
        try (var admin = Admin.create(settings)) {
            admin.deleteTopics(List.of(topic)).all().get();
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof UnsupportedVersionException)) {
                throw e;
            }
            print(topic + " stays, because this broker doesn't offer DeleteTopics");
        }
    }

    private void writeWhile(IntPredicate continues) throws InterruptedException {
        try (var producer = new KafkaProducer<>(settings, new IntegerSerializer(), new IntegerSerializer())) {
            print("writing to the " + producer.partitionsFor(topic).size() + " partitions of " + topic);
            for (int second = 0; continues.test(second); second++) {
                for (int i = 0; i < PER_SECOND; i++) {
                    var number = second * PER_SECOND + i;
                    var sentMs = nowMs();
                    producer.send(new ProducerRecord<>(topic, number % PARTITIONS, null, number),
                            (position, failure) -> tally.answered(number, nowMs() - sentMs, failure));
                    Thread.sleep(1_000 / PER_SECOND);
                }
                tally.news(second * PER_SECOND).ifPresent(Witness::print);
            }
        }
        tally.news(0).ifPresent(Witness::print);
    }

    private void read() {
        var partitions = IntStream.range(0, PARTITIONS).mapToObj(number -> new TopicPartition(topic, number)).toList();
        try (var consumer = new KafkaConsumer<>(settings, new IntegerDeserializer(), new IntegerDeserializer())) {
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            var unread = new HashMap<>(consumer.endOffsets(partitions));
            var deadlineMs = nowMs() + READ_TIMEOUT_MS;
            while (!unread.isEmpty()) {
                if (nowMs() > deadlineMs) {
                    throw new IllegalStateException("cannot read to the end of " + unread.keySet());
                }
                consumer.poll(Duration.ofMillis(200)).forEach(record -> tally.found(record.value()));
                unread.entrySet().removeIf(end -> consumer.position(end.getKey()) >= end.getValue());
            }
        }
    }

    /** Returns true if the group has missed nothing. It may read a number twice, because it commits only now and then. */
    private boolean readInGroup() {
        var ofMember = new HashMap<>(settings);
        ofMember.putAll(Map.of("group.id", groupId, "auto.offset.reset", "earliest"));
        var seen = new BitSet();
        var count = 0;
        var delayMs = 0L;                                        // the longest since the last line
        var printedMs = nowMs();
        try (var consumer = new KafkaConsumer<>(ofMember, new IntegerDeserializer(), new IntegerDeserializer())) {
            consumer.subscribe(List.of(topic));
            while (groupDeadlineMs == Long.MAX_VALUE || tally.missingIn(seen) > 0 && nowMs() < groupDeadlineMs) {
                for (var record : consumer.poll(Duration.ofMillis(200))) {
                    delayMs = Math.max(delayMs, System.currentTimeMillis() - record.timestamp());
                    seen.set(record.value());
                    count++;
                }
                if (delayMs >= NOTICEABLE_IN_GROUP_MS && nowMs() - printedMs >= 1_000) {
                    print(String.format(Locale.ROOT, "the group was %.1f s behind", delayMs / 1e3));
                    delayMs = 0;
                    printedMs = nowMs();
                }
            }
        }
        print("the group missed " + tally.missingIn(seen) + ", and read " + (count - seen.cardinality()) + " again");
        return tally.missingIn(seen) == 0;
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    private static void print(String line) {
        System.out.printf(Locale.ROOT, "%tT %s%n", LocalTime.now(), line);
    }

    /** What has happened to the numbers. The producer's thread calls {@link #answered}. */
    static final class Tally {
        private final BitSet answered = new BitSet();
        private final BitSet acknowledged = new BitSet();
        private final BitSet found = new BitSet();
        private int failed;
        private int doubled;
        private long longestWaitMs;                              // since the last news, like the next one
        private Exception lastFailure;

        synchronized void answered(int number, long waitMs, Exception failure) {
            answered.set(number);
            longestWaitMs = Math.max(longestWaitMs, waitMs);
            if (failure == null) {
                acknowledged.set(number);
            } else {
                failed++;
                lastFailure = failure;
            }
        }

        synchronized void found(int number) {
            doubled += found.get(number) ? 1 : 0;
            found.set(number);
        }

        /** Returns what is worth printing since the last call. The first {@code due} numbers should have a response by now. */
        synchronized Optional<String> news(int due) {
            if (answered.nextClearBit(0) < due && lastFailure == null) {
                return Optional.of(due - answered.get(0, due).cardinality() + " records are waiting");
            }
            var wait = String.format(Locale.ROOT, "waited %.1f s", longestWaitMs / 1e3);
            var line = lastFailure != null ? wait + ", and failed: " + lastFailure : longestWaitMs >= NOTICEABLE_MS ? wait : null;
            longestWaitMs = 0;
            lastFailure = null;
            return Optional.ofNullable(line);
        }

        synchronized boolean isFlawless() {
            return !acknowledged.isEmpty() && failed == 0 && missingIn(found) == 0 && doubled == 0;
        }

        /** Returns how many acknowledged numbers are not among these. */
        synchronized long missingIn(BitSet numbers) {
            return acknowledged.stream().filter(number -> !numbers.get(number)).count();
        }

        @Override
        public synchronized String toString() {
            return "%s acknowledged, %s failed, %s lost, %s doubled"
                    .formatted(acknowledged.cardinality(), failed, missingIn(found), doubled);
        }
    }
}
