import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Measures rare situations, each on a new broker that a driver starts (see README.md).
 *
 * <pre>java -cp 'CLASSES:LIBS/*' Corners DRIVER SCRATCH PORT join offsets crash partitions compaction load</pre>
 */
public final class Corners {
    private static final String KIB = "x".repeat(1024);
    private static final String LOG_LONG_TURNS = "-Dorg.slf4j.simpleLogger.log.minibroker.runtime.SocketTransport=debug";
    private static final Pattern TURN = Pattern.compile("a turn of the event loop took (\\d+) ms");

    private final String driver;
    private final Path directory;
    private final String bootstrap;
    private final Admin admin;
    private Process broker;
    private long beganNanos;

    private Corners(String driver, Path directory, String port) throws Exception {
        this.driver = driver;
        this.directory = directory;
        this.bootstrap = "127.0.0.1:" + port;
        new ProcessBuilder(driver, "prepare", directory.toString(), "1", port, "group.initial.rebalance.delay.ms=0",
                "log.cleaner.backoff.ms=500").inheritIO().start().waitFor();
        this.admin = Admin.create(Map.of("bootstrap.servers", bootstrap, "reconnect.backoff.ms", 20,
                "reconnect.backoff.max.ms", 20, "retry.backoff.ms", 20, "retry.backoff.max.ms", 20));
        start();
    }

    public static void main(String[] args) throws Exception {
        for (var name : List.of(args).subList(3, args.length)) {
            var corners = new Corners(args[0], Files.createTempDirectory(Path.of(args[1]), name), args[2]);
            try {
                corners.measure(name);
                corners.reportLongestTurn();
            } finally {
                corners.broker.destroyForcibly().waitFor();
                corners.admin.close(Duration.ZERO);
            }
        }
    }

    private void measure(String name) throws Exception {
        create(new NewTopic("first", 1, (short) 1));
        writeOne("first", 0);
        switch (name) {
            case "join" -> firstJoin();
            case "offsets" -> restartWithOffsets();
            case "crash" -> crashWithPartitions();
            case "partitions" -> manyPartitions();
            case "compaction" -> compaction();
            case "load" -> fullLoad();
            default -> throw new IllegalArgumentException("there is no measurement called " + name);
        }
    }

    private void firstJoin() {
        try (var consumer = new KafkaConsumer<>(Map.of("bootstrap.servers", bootstrap, "group.id", "first"),
                new StringDeserializer(), new StringDeserializer())) {
            beganNanos = System.nanoTime();
            consumer.subscribe(List.of("first"));
            while (consumer.assignment().isEmpty()) {
                consumer.poll(Duration.ofMillis(10));
            }
            report("the first member of the first group has its partition");
        }
    }

    private void restartWithOffsets() throws Exception {
        create(new NewTopic("read", 100, (short) 1));
        var offsets = IntStream.range(0, 100).boxed()
                .collect(Collectors.toMap(index -> new TopicPartition("read", index), OffsetAndMetadata::new));
        var groups = IntStream.range(0, 1000).boxed()
                .collect(Collectors.toMap(index -> "group-" + index, index -> new ListConsumerGroupOffsetsSpec()));
        for (var group : groups.keySet()) {
            admin.alterConsumerGroupOffsets(group, offsets).all().get();
        }
        broker.destroy();
        broker.waitFor();
        start();
        var fetched = admin.listConsumerGroupOffsets(groups).all().get().values().stream().mapToInt(Map::size).sum();
        report("from a restart until " + fetched + " committed offsets are fetched");
    }

    private void crashWithPartitions() throws Exception {
        create(new NewTopic("many", 1000, (short) 1));
        try (var producer = producer()) {
            for (int round = 0; round < 3; round++) {                     // so that the indexes have entries
                var sent = new ArrayList<Future<?>>();
                for (int partition = 0; partition < 1000; partition++) {
                    sent.add(producer.send(new ProducerRecord<>("many", partition, null, KIB.repeat(5))));
                }
                for (var each : sent) {
                    each.get();
                }
            }
        }
        broker.destroyForcibly().waitFor();
        start();
        admin.listTopics().names().get();
        writeOne("many", 999);
        report("from a start after SIGKILL, with 1000 partitions, to the first acknowledgement");
    }

    private void manyPartitions() throws Exception {
        for (int topic = 0; topic < 5; topic++) {
            create(new NewTopic("many-" + topic, 1000, (short) 1));
        }
        beganNanos = System.nanoTime();
        writeOne("many-4", 999);
        report("after 5000 partitions were created, the last one has acknowledged a record");
    }

    /** One request at a time, so the longest wait shows the longest time in which the broker did not answer. */
    private void compaction() throws Exception {
        create(new NewTopic("table", 1, (short) 1).configs(Map.of("cleanup.policy", "compact", "segment.bytes", "4194304")));
        var longestNanos = 0L;
        try (var producer = producer()) {
            for (int i = 0; i < 10_000; i++) {
                var sentNanos = System.nanoTime();
                producer.send(new ProducerRecord<>("table", "key-" + i % 2000, KIB.repeat(20))).get();
                longestNanos = i < 100 ? 0 : Math.max(longestNanos, System.nanoTime() - sentNanos);
            }
        }
        System.out.printf("%7.3f s  the longest wait for an acknowledgement while a topic is compacted%n", longestNanos / 1e9);
    }

    /** Each partition begins two new segments, while the disk is still busy with the records before them. */
    private void fullLoad() throws Exception {
        create(new NewTopic("full", 6, (short) 1).configs(Map.of("segment.bytes", "104857600")));
        var value = KIB.repeat(10);
        beganNanos = System.nanoTime();
        try (var producer = producer()) {
            for (int i = 0; i < 150_000; i++) {
                producer.send(new ProducerRecord<>("full", i % 6, null, value));
            }
        }
        report("writing 150000 records of 10 KiB");
    }

    private void start() throws Exception {
        beganNanos = System.nanoTime();
        var command = new ProcessBuilder(driver, "exec", directory.toString(), "1").inheritIO();
        command.environment().merge("JDK_JAVA_OPTIONS", LOG_LONG_TURNS, (given, more) -> given + " " + more);
        broker = command.start();
    }

    /** Only mini-broker logs its turns, and only those of 10 ms or more. No client waits for the turns of a start. */
    private void reportLongestTurn() throws Exception {
        var log = Files.readString(directory.resolve("node1/stdout.log"));
        TURN.matcher(log.substring(Math.max(0, log.indexOf("ready: ")))).results()
                .mapToInt(turn -> Integer.parseInt(turn.group(1))).max()
                .ifPresent(ms -> System.out.printf("%7.3f s    the longest turn of the event loop%n", ms / 1e3));
    }

    private void create(NewTopic topic) throws Exception {
        admin.createTopics(List.of(topic)).all().get();
    }

    private KafkaProducer<String, String> producer() {
        return new KafkaProducer<>(Map.of("bootstrap.servers", bootstrap, "linger.ms", 0),
                new StringSerializer(), new StringSerializer());
    }

    private void writeOne(String topic, int partition) throws Exception {
        try (var producer = producer()) {
            producer.send(new ProducerRecord<>(topic, partition, null, KIB)).get();
        }
    }

    private void report(String what) {
        System.out.printf("%7.3f s  %s%n", (System.nanoTime() - beganNanos) / 1e9, what);
    }
}
