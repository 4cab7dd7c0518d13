package workbook.everyday;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.Cluster;
import brokerfromscratch.testkit.ClusterTest;
import brokerfromscratch.testkit.TemporaryFolders.IfPossible;
import brokerfromscratch.testkit.streams.BrokerTopics;
import brokerfromscratch.testkit.streams.WatchedStreams;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the advice that depends on polls, transactions and a topic's settings, which the test driver doesn't have. */
@Tag("long")
@ClusterTest(settings = {"group.initial.rebalance.delay.ms=0", "log.retention.ms=-1"})
@DisplayName("The advice of chapter 41, on a broker")
class AdviceCheck {
    private static final int QUICK_CALLS = 500;
    private static final int SLOW_CALLS = 12;

    @TempDir(deletionStrategy = IfPossible.class)
    Path folder;

    @Test
    @DisplayName("when calls become slow in the middle of a backlog, at most three of them share a transaction")
    void limitsSlowCalls(Cluster cluster, Clients clients) throws Exception {
        clients.createTopic("calls", 1);
        var producer = clients.producer();
        for (int i = 0; i < QUICK_CALLS + SLOW_CALLS; i++) {
            producer.send(new ProducerRecord<>("calls", i < QUICK_CALLS ? "quick" : "slow"));
        }
        producer.flush();
        var settings = Watchdog.settings(cluster.bootstrapServers(), folder);
        settings.put("max.poll.records", 3);
        settings.put("transaction.timeout.ms", 60_000);    // we count calls, so a busy machine must not abort them

        var clock = new SkippingClock();
        var input = new TopicPartition("calls", 0);
        var observer = clients.consumer(Map.of("group.id", "watchdog", "enable.auto.commit", false));
        var uncommittedCalls = new CopyOnWriteArrayList<Long>();
        var builder = new StreamsBuilder();
        builder.stream("calls").filter((key, call) -> call.equals("slow")).foreach((key, call) -> {
            clock.skip(Duration.ofMillis(2300));
            var committed = observer.committed(Set.of(input)).get(input);
            var committedCalls = committed == null ? 0 : Math.max(0, committed.offset() - QUICK_CALLS);
            uncommittedCalls.add(uncommittedCalls.size() + 1 - committedCalls);
        });
        try (var program = WatchedStreams.start(new KafkaStreams(builder.build(), settings, clock))) {
            program.await("all slow calls", () -> uncommittedCalls.size() >= SLOW_CALLS);
        }

        assertThat(uncommittedCalls).allMatch(calls -> calls <= 3);
    }

    @ParameterizedTest
    @CsvSource({"CreateTime, true", "LogAppendTime, false"})
    @DisplayName("a dead letter inherits the sensor's time, which retention goes by, unless its topic has LogAppendTime")
    void datesDeadLetter(String type, boolean inherits, Cluster cluster, Clients clients) throws Exception {
        var input = type + "-readings";
        var letters = type + "-letters";
        var sensorTime = Instant.parse("2000-01-01T00:00:00Z");
        clients.createTopic(input, 1);
        clients.createTopic(letters, 1, Map.of("message.timestamp.type", type));
        clients.producer().send(new ProducerRecord<>(input, "{\"time\":\"" + sensorTime + "\"}")).get();
        var settings = Watchdog.settings(cluster.bootstrapServers(), folder);
        settings.putAll(Map.of("application.id", type, "errors.dead.letter.queue.topic.name", letters));
        var builder = new StreamsBuilder();
        DeadLetters.check(builder.stream(input, JsonReadings.consumed()));

        var start = Instant.now();
        try (var topics = new BrokerTopics(cluster.bootstrapServers());
                var program = WatchedStreams.start(new KafkaStreams(builder.build(), settings))) {
            program.await("the commit", () -> topics.isCommitted(type, input));
        }

        var time = Instant.ofEpochMilli(clients.read(letters, 1).get(0).timestamp());
        if (inherits) {
            assertThat(time).isEqualTo(sensorTime);
        } else {
            assertThat(time).isAfter(start);
        }
    }

    /** Lets Kafka Streams see a slow call without making the test wait for it. */
    private static final class SkippingClock implements Time {
        private final AtomicLong skippedMs = new AtomicLong();

        void skip(Duration duration) {
            skippedMs.addAndGet(duration.toMillis());
        }

        @Override
        public long milliseconds() {
            return SYSTEM.milliseconds() + skippedMs.get();
        }

        @Override
        public long nanoseconds() {
            return SYSTEM.nanoseconds();
        }

        @Override
        public void sleep(long ms) {
            SYSTEM.sleep(ms);
        }
    }
}
