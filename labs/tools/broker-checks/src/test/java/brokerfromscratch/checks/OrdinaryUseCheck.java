package brokerfromscratch.checks;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;
import static org.apache.kafka.common.config.ConfigResource.Type.GROUP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import brokerfromscratch.brokers.ClusterPlan;
import brokerfromscratch.brokers.machine.Ports;
import brokerfromscratch.testkit.TemporaryFolders.IfPossible;
import brokerfromscratch.testkit.zookeeper.TemporaryZooKeeper;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the largest ordinary uses in the table of limits in FAULTS.md with stock clients. All but two share a broker. */
@DisplayName("A broker with 256 MB of heap neither refuses nor warns of")
@Tag("release")
class OrdinaryUseCheck {
    private static final int PARTITIONS = 1_000;
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final String LOGIN = "sasl.jaas.config=" + PlainLoginModule.class.getName() + " required %s;";

    private static SmallBroker broker;
    private static String address;
    private static String loginAddress;
    private static Admin admin;
    private static int earlierWarnings;

    @BeforeAll
    static void start(@TempDir(deletionStrategy = IfPossible.class) Path folder) throws Exception {
        loginAddress = "127.0.0.1:" + Ports.take(1).getFirst();
        broker = SmallBroker.start(256, folder, folder.resolve("data"), "group.initial.rebalance.delay.ms=0",
                "log.cleaner.backoff.ms=500", "listeners=PLAINTEXT://127.0.0.1:0,SASL_PLAINTEXT://" + loginAddress,
                "sasl.enabled.mechanisms=PLAIN", LOGIN.formatted("user_ship=secret"));
        address = broker.address();
        admin = Admin.create(Map.of("bootstrap.servers", address));
        var topics = List.of(new NewTopic("wide", PARTITIONS, (short) 1), new NewTopic("narrow", 1, (short) 1));
        admin.createTopics(topics).all().get();
    }

    @AfterEach
    void hasNotWarned() throws Exception {
        var warnings = warningsOf(broker).skip(earlierWarnings).toList();
        earlierWarnings += warnings.size();
        assertThat(warnings).isEmpty();
    }

    @AfterAll
    static void stop() throws Exception {
        admin.close();
        broker.close();
    }

    @Test
    @DisplayName("three deployments in a row of 55 producers that each write to 1,000 partitions")
    void deployments() {
        IntStream.range(0, 3 * 55).parallel().forEach(_ ->
                send(PARTITIONS, index -> new ProducerRecord<>("wide", index, null, new byte[1]), "batch.size=200"));
    }

    @Test
    @DisplayName("batches that decompress to hundreds of megabytes")
    void compressible() {
        var value = new byte[10_000];

        send(100_000, _ -> new ProducerRecord<>("narrow", value), "compression.type=zstd", "batch.size=262144", "linger.ms=1000");
    }

    /** Kafka Connect's JSON repeats its schema in each value, and compresses about as well as these. */
    @Test
    @DisplayName("values that compress a hundredfold in a compacted topic, with zstd and a batch size of 256 KiB")
    void compacted() throws Exception {
        var table = new NewTopic("table", 1, (short) 1).configs(Map.of("cleanup.policy", "compact", "segment.ms", "500",
                "min.cleanable.dirty.ratio", "0"));
        admin.createTopics(List.of(table)).all().get();
        var random = new Random(1);
        IntFunction<ProducerRecord<byte[], byte[]>> rows = _ -> {
            var payload = new byte[100];
            random.nextBytes(payload);
            return new ProducerRecord<>("table", new byte[1], Arrays.copyOf(payload, 10_000));
        };

        send(50_000, rows, "compression.type=zstd", "batch.size=262144", "linger.ms=1000");

        try (var consumer = consumer("max.poll.records=1")) {
            consumer.assign(List.of(new TopicPartition("table", 0)));
            await().atMost(PATIENCE).pollInSameThread().untilAsserted(() -> {
                send(1, rows);                          // closes the active segment
                consumer.seekToBeginning(consumer.assignment());
                assertThat(consumer.poll(PATIENCE)).singleElement().matches(first -> first.offset() >= 49_999);
            });
        }
    }

    @Test
    @DisplayName("1,000 topics that are created, described and deleted with one request each")
    void manyTopics() throws Exception {
        var names = names(1_000).toList();

        admin.createTopics(names.stream().map(name -> new NewTopic(name, 2, (short) 1)).toList()).all().get();

        assertThat(admin.describeTopics(names).allTopicNames().get()).hasSize(1_000);
        admin.deleteTopics(names).all().get();
    }

    @Test
    @DisplayName("eight producers that each send a record of 20 MB at the same time")
    void largeRequests() throws Exception {
        var topic = new NewTopic("files", 1, (short) 1).configs(Map.of("max.message.bytes", "21000000"));
        admin.createTopics(List.of(topic)).all().get();
        var file = new ProducerRecord<byte[], byte[]>("files", new byte[20_000_000]);

        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var sends = Stream.generate(() -> threads.submit(() -> send(1, _ -> file, "max.request.size=21000000"))).limit(8);
            assertThat(sends.toList()).allSatisfy(Future::get);
        }
    }

    @Test
    @DisplayName("a consumer that subscribes to 1,500 topics that don't exist yet")
    void automaticCreation() throws Exception {
        var names = names(1_500).map(name -> "new-" + name).toList();
        try (var consumer = consumer("group.id=of-new-topics", "metadata.max.age.ms=500")) {
            consumer.subscribe(names);

            await().atMost(PATIENCE).pollInSameThread().until(() -> {
                consumer.poll(Duration.ofMillis(100));
                return consumer.assignment().size() == names.size();
            });
        }
        admin.deleteTopics(names).all().get();
    }

    @Test
    @DisplayName("5,000 groups with 30 offsets each")
    void manyGroups() throws Exception {
        var offsets = partitions(30).stream().collect(toMap(partition -> partition, _ -> new OffsetAndMetadata(0)));

        for (var group : names(5_000).toList()) {                 // one by one, because a call's timeout includes its queueing
            admin.alterConsumerGroupOffsets(group, offsets).all().get();
        }
    }

    @Test
    @DisplayName("a member that names 5,000 topics, and one whose regular expression lists 500")
    void largeSubscriptions() {
        try (var classic = consumer("group.id=by-names", "allow.auto.create.topics=false");
                var newer = consumer("group.id=by-pattern", "group.protocol=consumer")) {
            classic.subscribe(Stream.concat(Stream.of("wide"), names(5_000)).toList());
            newer.subscribe(new SubscriptionPattern(names(500).collect(joining("|", "wide|", ""))));

            List.of(classic, newer).forEach(member -> await().atMost(PATIENCE).pollInSameThread().until(() -> {
                member.poll(Duration.ofMillis(100));
                return member.assignment().size() == PARTITIONS;
            }));
        }
    }

    @Test
    @DisplayName("30 consumers that each wait for records in 1,000 partitions")
    void waitingConsumers() {
        var consumers = Stream.generate(OrdinaryUseCheck::consumer).limit(30).toList();
        for (var consumer : consumers) {
            consumer.assign(partitions(PARTITIONS));
            consumer.position(new TopicPartition("wide", 0));
            consumer.poll(Duration.ZERO);
        }

        send(1, _ -> new ProducerRecord<>("wide", 0, null, new byte[1]));

        assertThat(consumers).allSatisfy(consumer -> assertThat(consumer.poll(PATIENCE)).hasSize(1));
        consumers.parallelStream().forEach(KafkaConsumer::close);
    }

    @Test
    @DisplayName("four share groups on 1,000 partitions")
    void shareGroups() {
        var workers = names(4).map(group -> worker("group.id=jobs-" + group)).toList();
        workers.forEach(worker -> worker.subscribe(List.of("wide")));

        for (var worker : workers) {
            await().atMost(PATIENCE).pollInSameThread().until(() -> {
                send(1, _ -> new ProducerRecord<>("wide", PARTITIONS - 1, null, new byte[1]));
                return !worker.poll(Duration.ofSeconds(1)).isEmpty();
            });
        }
        send(PARTITIONS, index -> new ProducerRecord<>("wide", index, null, new byte[1]), "batch.size=200");

        for (var worker : workers) {
            var served = new HashSet<TopicPartition>();
            await().atMost(PATIENCE).pollInSameThread().until(() -> {
                served.addAll(worker.poll(Duration.ofMillis(100)).partitions());
                return served.size() == PARTITIONS;
            });
        }
        workers.forEach(KafkaShareConsumer::close);
    }

    /** Each of the 600 last deliveries takes a poll of its own. */
    @Test
    @DisplayName("a share group that catches up in few polls after an outage, in which 6,000 jobs have failed three times")
    void outage() throws Exception {
        var fromStart = new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(GROUP, "after-outage"), List.of(fromStart))).all().get();
        admin.createTopics(List.of(new NewTopic("jobs", 6, (short) 1))).all().get();
        send(6_000, index -> new ProducerRecord<>("jobs", index % 6, null, new byte[100]));
        var stillFailing = new Random(1).ints(0, 6_000).distinct().limit(600).boxed().collect(toSet());
        var done = new HashSet<Integer>();
        var polls = new AtomicInteger();

        try (var worker = worker("group.id=after-outage", "share.acknowledgement.mode=explicit")) {
            worker.subscribe(List.of("jobs"));
            await().atMost(PATIENCE).pollInterval(Duration.ZERO).pollInSameThread().until(() -> {
                var jobs = worker.poll(Duration.ofSeconds(1));
                polls.addAndGet(jobs.isEmpty() ? 0 : 1);
                for (var job : jobs) {
                    var number = (int) job.offset() * 6 + job.partition();
                    var succeeds = job.deliveryCount().orElseThrow() > (stillFailing.contains(number) ? 4 : 3);
                    worker.acknowledge(job, succeeds ? AcknowledgeType.ACCEPT : AcknowledgeType.RELEASE);
                    if (succeeds) {
                        done.add(number);
                    }
                }
                return done.size() == 6_000;
            });
        }

        assertThat(polls).hasValueLessThan(900);
    }

    /** The monitor doesn't retry, like librdkafka's call for a partition's watermarks. */
    @Test
    @DisplayName("a lag monitor that asks three nodes for a compacted topic's ends, while 40 other topics come and go")
    void lagMonitor() throws Exception {
        try (var cluster = ClusterPlan.threads(3).start();
                var operator = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()));
                var monitor = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers(), "retries", 0));
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var table = new NewTopic("table", 3, (short) 3).configs(Map.of("cleanup.policy", "compact"));
            operator.createTopics(List.of(table)).all().get();
            var ends = IntStream.range(0, 3).boxed()
                    .collect(toMap(index -> new TopicPartition("table", index), _ -> OffsetSpec.latest()));
            await().atMost(PATIENCE).ignoreExceptions().until(() -> monitor.listOffsets(ends).all().get().size() == 3);

            var others = threads.submit(() -> names(40).forEach(name -> createAndDelete(operator, name)));
            while (!others.isDone()) {
                assertThat(monitor.listOffsets(ends).all()).succeedsWithin(PATIENCE);
            }
            assertThat(others).succeedsWithin(Duration.ZERO);
        }
    }

    /** These consumers do their I/O only in {@code poll}, so each has begun its login before the first one can finish. */
    @Test
    @DisplayName("1,000 clients that log in at the same time")
    void logins() {
        var fleet = Stream.generate(() -> consumer("bootstrap.servers=" + loginAddress, "security.protocol=SASL_PLAINTEXT",
                "sasl.mechanism=PLAIN", LOGIN.formatted("username=ship password=secret"), "metric.reporters=",
                "enable.metrics.push=false")).limit(1_000).toList();
        var partition = new TopicPartition("narrow", 0);
        fleet.forEach(consumer -> consumer.assign(List.of(partition)));

        var waiting = new ArrayList<>(fleet);
        await().atMost(PATIENCE).pollInSameThread().until(() -> {
            waiting.forEach(consumer -> consumer.poll(Duration.ZERO));
            waiting.removeIf(consumer -> consumer.currentLag(partition).isPresent());
            return waiting.isEmpty();
        });
        fleet.forEach(consumer -> consumer.close(CloseOptions.timeout(Duration.ZERO)));
    }

    @Test
    @DisplayName("500 topics in ZooKeeper, each with six partitions and two settings, beside the internal topics")
    void zooKeeper(@TempDir(deletionStrategy = IfPossible.class) Path folder) throws Exception {
        var topics = names(500).map(name -> new NewTopic(name, 6, (short) 1)
                .configs(Map.of("retention.ms", "86400000", "min.insync.replicas", "1"))).toList();
        try (var other = SmallBroker.start(256, folder, folder.resolve("data"), "coordination=zookeeper",
                        "zookeeper.connect=" + TemporaryZooKeeper.newPlace(), "offsets.topic.replication.factor=1",
                        "transaction.state.log.replication.factor=1", "transaction.state.log.min.isr=1");
                var client = Admin.create(Map.of("bootstrap.servers", other.address()))) {
            client.createTopics(topics).all().get();

            client.listConsumerGroupOffsets("creates-the-offsets-topic").all().get();
            client.fenceProducers(List.of("creates-the-transactions-topic")).all().get();

            assertThat(client.listTopics(new ListTopicsOptions().listInternal(true)).names().get()).hasSize(502);
            assertThat(warningsOf(other)).isEmpty();
        }
    }

    private static void createAndDelete(Admin operator, String topic) {
        assertThat(operator.createTopics(List.of(new NewTopic(topic, 3, (short) 3))).all()).succeedsWithin(PATIENCE);
        assertThat(operator.deleteTopics(List.of(topic)).all()).succeedsWithin(PATIENCE);
    }

    private static Stream<String> warningsOf(SmallBroker running) throws IOException {
        return running.words().lines().filter(line -> line.matches(".*\\b(WARN|ERROR)\\b.*"));
    }

    private static void send(int count, IntFunction<ProducerRecord<byte[], byte[]>> record, String... settings) {
        var results = new ArrayList<Future<?>>();
        try (var producer = new KafkaProducer<>(settings(settings), new ByteArraySerializer(), new ByteArraySerializer())) {
            IntStream.range(0, count).forEach(index -> results.add(producer.send(record.apply(index))));
        }
        assertThat(results).allSatisfy(Future::get);
    }

    private static KafkaConsumer<byte[], byte[]> consumer(String... settings) {
        return new KafkaConsumer<>(settings(settings), new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    private static KafkaShareConsumer<byte[], byte[]> worker(String... settings) {
        return new KafkaShareConsumer<>(settings(settings), new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    private static Map<String, Object> settings(String... lines) {
        var settings = new HashMap<String, Object>(Map.of("bootstrap.servers", address));
        Stream.of(lines).map(line -> line.split("=", 2)).forEach(parts -> settings.put(parts[0], parts[1]));
        return settings;
    }

    private static List<TopicPartition> partitions(int count) {
        return IntStream.range(0, count).mapToObj(index -> new TopicPartition("wide", index)).toList();
    }

    private static Stream<String> names(int count) {
        return IntStream.range(0, count).mapToObj("shipping-containers-readings-%05d"::formatted);
    }
}
