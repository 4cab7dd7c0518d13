package brokerfromscratch.testkit.shell;

import static brokerfromscratch.testkit.shell.ClientCommands.admin;
import static brokerfromscratch.testkit.shell.ClientCommands.producer;
import static brokerfromscratch.testkit.shell.FaultCommands.awaitNoLag;
import static brokerfromscratch.testkit.shell.ShellCommands.cluster;
import static brokerfromscratch.testkit.shell.StreamsCommands.streams;
import static org.apache.kafka.streams.CloseOptions.GroupMembershipOperation.LEAVE_GROUP;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.streams.CloseOptions;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.KGroupedStream;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.kstream.TimeWindows;
import wordcount.HourlyTopology;
import wordcount.WordCountApplication;
import wordcount.WordCountTopology;

/** The two experiments of book/streams-in-production.adoc. They run in JShell, on its cluster. */
public final class StreamsExperiments {
    private static final String GROUP = "words";
    private static final Duration HISTORY = Duration.ofDays(3);
    private static int runs;

    private StreamsExperiments() {}

    /** Lets two instances of the word count share the work, stops one, and measures when the other one has all tasks. */
    public static void takeover(Consumer<KafkaStreams> stop) throws ExecutionException, InterruptedException {
        var admin = admin();
        var survivor = instance();
        var other = instance();
        try {
            var half = producer().partitionsFor(WordCountApplication.INPUT).size();     // each partition makes two tasks
            awaitTasks(other, half);
            awaitTasks(survivor, half);
            System.out.println("two instances run " + half + " tasks each");

            var began = Instant.now();
            stop.accept(other);
            var members = admin.describeConsumerGroups(List.of(GROUP)).all().get().get(GROUP).members().size();
            System.out.println("one is " + other.state() + (members > 1 ? ", but is still in" : ", and has left") + " the group");
            awaitTasks(survivor, 2 * half);
            System.out.println("the other runs all tasks after " + Duration.between(began, Instant.now()).toSeconds() + " s");
        } finally {
            List.of(other, survivor).forEach(each -> each.close(CloseOptions.groupMembershipOperation(LEAVE_GROUP)));
        }
    }

    /** The session timeout is Kafka's default, which the shell would shorten. */
    private static KafkaStreams instance() {
        return streams(WordCountTopology.create(), "application.id=" + GROUP,
            "num.standby.replicas=1", "session.timeout.ms=45000");
    }

    private static void awaitTasks(KafkaStreams instance, int tasks) {
        await("an instance runs " + tasks + " tasks").atMost(Duration.ofMinutes(2))
            .until(() -> instance.state() == KafkaStreams.State.RUNNING
                && instance.metadataForLocalThreads().stream().mapToInt(thread -> thread.activeTasks().size()).sum() == tasks);
    }

    /** Stores the line "storm" for each minute of three days, oldest first. With a null key, the partitions take turns. */
    public static void threeDays(String topic, String key) {
        var producer = producer();
        var partitions = producer.partitionsFor(topic).size();
        var startMs = Instant.now().minus(HISTORY).truncatedTo(ChronoUnit.HOURS).toEpochMilli();
        for (int minute = 0; minute < HISTORY.toMinutes(); minute++) {
            var partition = key == null ? Integer.valueOf(minute % partitions) : null;
            producer.send(new ProducerRecord<>(topic, partition, startMs + minute * 60_000L, key, "storm"));
        }
        producer.flush();
    }

    /** Returns the steps of {@link HourlyTopology}, with your choice of the input, the grouping and the grace period. */
    public static Topology hourly(String topic, Function<KStream<String, String>, KGroupedStream<String, String>> grouping,
            Duration grace) {
        var builder = new StreamsBuilder();
        grouping.apply(builder.<String, String>stream(topic).flatMapValues(WordCountApplication::words))
            .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofHours(1), grace))
            .count()
            .toStream((word, count) -> word.key() + " " + word.window().startTime())
            .to(HourlyTopology.OUTPUT, Produced.with(Serdes.String(), Serdes.Long()));
        return builder.build();
    }

    /** Runs a topology as a new application over all stored lines, and adds up the last count that it writes for each hour. */
    public static void reprocess(Topology topology) {
        var settings = Map.<String, Object>of("bootstrap.servers", cluster().bootstrapServers());
        try (var results = new KafkaConsumer<>(settings, new StringDeserializer(), new LongDeserializer())) {
            results.assign(producer().partitionsFor(HourlyTopology.OUTPUT).stream()
                .map(each -> new TopicPartition(each.topic(), each.partition())).toList());
            results.endOffsets(results.assignment()).forEach(results::seek);
            runToTheEnd(topology);

            var countByHour = new HashMap<String, Long>();
            var ends = results.endOffsets(results.assignment());
            while (ends.keySet().stream().anyMatch(partition -> results.position(partition) < ends.get(partition))) {
                results.poll(Duration.ofMillis(100)).forEach(result -> countByHour.put(result.key(), result.value()));
            }
            System.out.println("the hours add up to " + countByHour.values().stream().mapToLong(Long::longValue).sum());
        }
    }

    private static void runToTheEnd(Topology topology) {
        var id = "hourly-" + ++runs;
        var application = streams(topology, "application.id=" + id);
        try (application) {
            awaitNoLag(id);
        }
    }
}
