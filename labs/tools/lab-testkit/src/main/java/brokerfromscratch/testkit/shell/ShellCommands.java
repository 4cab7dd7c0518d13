package brokerfromscratch.testkit.shell;

import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.Cluster;
import brokerfromscratch.testkit.faults.LinkedCluster;
import brokerfromscratch.testkit.faults.TracePrinter;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.utils.Utils;

/**
 * Commands for JShell to try a cluster. A session has one cluster at a time, and all commands use it.
 * {@link #help} lists them.
 */
public final class ShellCommands {
    /** The id of the admin clients with which commands look at the cluster. A trace leaves them out. */
    static final String OBSERVER_ID = TracePrinter.OBSERVER_ID;
    /** Their settings. They soon try another broker if one is paused. */
    static final Map<String, Object> OBSERVER =
        Map.of("client.id", OBSERVER_ID, "request.timeout.ms", 1_500, "default.api.timeout.ms", 15_000);

    private static final int BYTES_SHOWN = 512;

    private static volatile Cluster cluster;              // null until the first cluster(n); JShell runs one command at a time
    private static Clients clients;
    private static Background background;
    private static PrintStream out = System.out;

    static {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            if (cluster != null) {
                cluster.close();
            }
        }, "close the cluster"));
    }

    private ShellCommands() {}

    /** For tests. */
    static void printTo(PrintStream stream) {
        out = stream;
    }

    static PrintStream out() {
        return out;
    }

    /** Prints what can be typed. */
    public static void help() {
        Help.overview();
    }

    /** Prints the commands of a subject with lines to paste, or what one command does. */
    public static void help(String subjectOrCommand) {
        Help.about(subjectOrCommand);
    }

    // ---- the cluster ----

    /** Starts a cluster with one broker or three. The previous cluster and its data are deleted. */
    public static void cluster(int brokers) {
        cluster(brokers, Map.of());
    }

    /** Starts a cluster with settings of server.properties, each written as {@code "name=value"}. */
    public static void cluster(int brokers, String... settings) {
        Command.runToEnd(() -> {
            var typed = Settings.parse(settings);
            cluster(brokers, typed);
            if (!OwnBroker.isInUse() && !typed.containsKey("listeners")) {       // others may need a login
                typed.keySet().removeAll(ClusterView.settings(ConfigResource.Type.BROKER, "1").get(0).keySet());
                typed.keySet().removeIf(Settings::isAboutCoordination);
                typed.keySet().forEach(name -> Screen.say("the broker does not list a setting %s; SETTINGS.md has all", name));
            }
        });
    }

    /** Starts a cluster with settings of server.properties. */
    public static void cluster(int brokers, Map<String, String> settings) {
        Command.runToEnd(() -> {
            if (brokers != 1 && brokers != 3) {
                throw new IllegalArgumentException("a cluster has one broker or three: cluster(1) or cluster(3)");
            }
            Settings.rejectMissingZooKeeper(brokers, settings);
            close();
            use(Wait.during("the brokers to start", () -> OwnBroker.isInUse() ? OwnBroker.start(brokers, settings)
                : LinkedCluster.inThisJvm(brokers, 0, Settings.ofBrokers(settings))));
            cluster.brokerIds().forEach(id -> out.printf("broker %d serves at %s%s%n", id, address(id), whichCode()));
            Settings.explainEffect(settings);
            if (brokers > 1) {
                LaterFeature.CLUSTER.remarkIfMissing();
            }
        });
    }

    /** Lets all commands use a cluster that is running already. The previous one is closed. */
    static void use(Cluster running) {
        close();
        cluster = running;
        clients = Clients.of(running).withOffsetResetInGroups("latest");
        background = new Background();
    }

    static Background background() {
        cluster();
        return background;
    }

    static String address(int brokerId) {
        return cluster.bootstrapServers().split(",")[cluster.brokerIds().indexOf(brokerId)];
    }

    static boolean hasCluster() {
        return cluster != null;
    }

    /** Returns the cluster, for everything without a command of its own. */
    public static Cluster cluster() {
        if (cluster == null) {
            OwnBroker.watcher().requireNoStub();
            throw new Refusal("there is no cluster yet. Start one: cluster(1)");
        }
        return cluster;
    }

    /** Kills the only broker. */
    public static void kill() {
        Command.runToEnd(() -> kill(cluster().onlyBroker()));
    }

    /** Ends a broker without a clean stop, as with SIGKILL. */
    public static void kill(int brokerId) {
        Command.runToEnd(() -> {
            requireBroker(brokerId);
            cluster().kill(brokerId);
            out.printf("broker %d is gone%n", brokerId);
            Quorum.remarkOnLossOf(brokerId);
        });
    }

    /** Starts the only broker again. */
    public static void restart() {
        Command.runToEnd(() -> restart(cluster().onlyBroker()));
    }

    /** Starts a broker again on what it left on its disk. */
    public static void restart(int brokerId) {
        Command.runToEnd(() -> {
            requireBroker(brokerId);
            Wait.running("broker " + brokerId + " to serve", () -> cluster().restart(brokerId));
            out.printf("broker %d serves again at %s%s%n", brokerId, address(brokerId), whichCode());
            LaterFeature.DISK.remarkIfMissing();
        });
    }

    private static String whichCode() {
        return OwnBroker.runsOldCode() ? ", with the old code" : "";
    }

    static void requireBroker(int brokerId) {
        if (!cluster().brokerIds().contains(brokerId)) {
            throw new IllegalArgumentException("there is no broker %d, only %s".formatted(brokerId, cluster.brokerIds()));
        }
    }

    /** Stops the cluster and deletes its data. */
    public static void close() {
        Command.runToEnd(ShellCommands::closeCluster);
    }

    private static void closeCluster() {
        if (cluster != null) {
            ConsoleCommands.closeConsole();
            TraceCommands.trace("off");
            background.close();
            Utils.closeQuietly(clients, "a client");
            cluster.close();
            Warnings.take();
            cluster = null;
            clients = null;
        }
    }

    /** Returns stock clients for the cluster, for everything without a command of its own. */
    public static Clients clients() {
        cluster();
        return clients;
    }

    // ---- records ----

    /** Creates a topic with the brokers' {@code num.partitions}, unless it exists. */
    public static void topic(String name) throws Exception {
        Command.run(() -> TopicCommands.define(name, OptionalInt.empty(), Map.of()));
    }

    /** Creates a topic with this many partitions, or adds partitions to it. */
    public static void topic(String name, int partitions) throws Exception {
        Command.run(() -> TopicCommands.define(name, OptionalInt.of(partitions), Map.of()));
    }

    /** Creates a topic with these settings, or changes its settings. */
    public static void topic(String name, String... settings) {
        Command.run(() -> TopicCommands.define(name, OptionalInt.empty(), Settings.parse(settings)));
    }

    /** Creates or changes a topic. A new one also takes {@code "replication.factor=2"}, or {@code "replicas=3,1"}. */
    public static void topic(String name, int partitions, String... settings) {
        Command.run(() -> TopicCommands.define(name, OptionalInt.of(partitions), Settings.parse(settings)));
    }

    /** Sends one record without a key. */
    public static void produce(String topic, String value) throws Exception {
        produce(topic, null, value);
    }

    /** Sends one record and waits until it is acknowledged. A missing topic is created. */
    public static void produce(String topic, String key, String value) throws Exception {
        Command.run(() -> send(List.of(new ProducerRecord<>(topic, key, value))));
    }

    /** Sends one record with a given timestamp, so that its bytes are the same every day. */
    public static void produce(String topic, String key, String value, long timestampMs) throws Exception {
        Command.run(() -> send(List.of(new ProducerRecord<>(topic, null, timestampMs, key, value))));
    }

    /** Sends the records k0 = v0, k1 = v1 and so on, and prints their offsets in each partition. */
    public static void produce(String topic, int count) {
        Command.run(() -> {
            if (count < 1) {
                throw new IllegalArgumentException(
                    "the number of records is at least 1, not " + count + "; a value needs quotes");
            }
            send(IntStream.range(0, count).mapToObj(i -> new ProducerRecord<>(topic, "k" + i, "v" + i)).toList());
        });
    }

    /** Sends one record with a producer of your own, and waits until it is acknowledged. */
    public static void produce(Producer<String, String> producer, String topic, String key, String value) {
        Command.run(Needs.PRODUCE_WITH_OWN_PRODUCER, () -> {
            if (OwnBroker.isInUse() && ClusterView.hasMajority() && ClusterView.partitions(topic).isEmpty()) {
                Screen.say("%s; no lab makes the broker create it, so your producer may wait for max.block.ms",
                    ClusterView.noSuchTopic(topic));
            }
            var events = background().events;
            new Delivery(producer, List.of(new ProducerRecord<>(topic, key, value))).send(outcome -> {
                outcome.thenAccept(words -> events.add("in the end, " + words));
                return "your producer keeps trying; watch() shows the outcome";
            });
            background.report();
        });
    }

    private static void send(List<ProducerRecord<String, String>> records) {
        Needs.PRODUCE.check();
        background().producer.send(records);
        background.report();
    }

    /** Prints all records of a topic. */
    public static void consume(String topic) {
        Command.run(Needs.CONSUME, () -> TopicReader.print(topic));
    }

    /** Prints all records that a consumer with these settings gets, such as {@code "isolation.level=read_committed"}. */
    public static void consume(String topic, String... settings) {
        Command.run(Needs.CONSUME, () -> TopicReader.print(topic, settings));
    }

    /** Returns all records of a topic, partition by partition. */
    public static List<ConsumerRecord<String, String>> records(String topic) {
        return Command.call(Needs.CONSUME, () -> {
            background().awaitTopologies();
            if (ClusterView.partitions(topic).isEmpty()) {
                Screen.say("%s", ClusterView.noSuchTopic(topic));
            }
            return TopicReader.read(topic);
        });
    }

    /** Waits for the first {@code count} records of a topic with one partition, and prints them. Their values are Longs. */
    public static void counts(String topic, int count) {
        Command.run(Needs.CONSUME, () -> printCounts(topic, count));
    }

    private static void printCounts(String topic, int count) {
        var settings = Map.<String, Object>of("bootstrap.servers", cluster().bootstrapServers(), "auto.offset.reset", "earliest");
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new LongDeserializer())) {
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            var records = Wait.during(Screen.count(count, "record") + " in " + topic, () -> Clients.next(consumer, count));
            records.forEach(record -> out.printf("offset %d  %s = %d%n", record.offset(), record.key(), record.value()));
            if (records.size() < count) {
                Screen.say("%s-0 has only %s", topic, Screen.count(records.size(), "record"));
            }
        }
    }

    // ---- the disk ----

    /** Prints the files of each partition's leader, and for each log file the batches in it, as Kafka's own code reads them. */
    public static void segments(String topic) throws IOException {
        Command.run(Needs.LOG, () -> LogCommands.printFiles(topic, Optional.empty()));
    }

    /** Prints the files of one broker, even if it is down. */
    public static void segments(String topic, int brokerId) throws IOException {
        Command.run(Needs.LOG, () -> {
            requireBroker(brokerId);
            LogCommands.printFiles(topic, Optional.of(brokerId));
        });
    }

    /** Returns the newest log file of a topic's first partition, on the first broker. */
    public static Path segment(String topic) throws IOException {
        Needs.LOG.check();
        var ids = cluster().brokerIds();
        if (ids.size() > 1) {
            Screen.say("this is the file of broker %d; segment(topic, %d) returns another", ids.get(0), ids.get(1));
        }
        return segment(topic, ids.get(0));
    }

    /** Returns the newest log file of a topic's first partition on one broker. */
    public static Path segment(String topic, int brokerId) {
        return Command.call(Needs.LOG, () -> DiskLog.files(brokerId, new TopicPartition(topic, 0)).stream()
            .filter(DiskLog::isLog).reduce((older, newer) -> newer)
            .orElseThrow(() -> new IllegalArgumentException("topic " + topic + " has no files on broker " + brokerId)));
    }

    // ---- bytes ----

    /** Prints the first bytes of a file. */
    public static void hexdump(Path file) throws IOException {
        hexdump(file, 0, BYTES_SHOWN);
    }

    /** Prints {@code count} bytes of a file, from {@code position} on. */
    public static void hexdump(Path file, long position, int count) throws IOException {
        Command.run(() -> printBytes(file, position, count));
    }

    private static void printBytes(Path file, long position, int count) throws IOException {
        try (var channel = Files.newByteChannel(file)) {
            var bytes = ByteBuffer.allocate((int) Math.max(0, Math.min(count, channel.size() - position)));
            channel.position(position);
            while (bytes.hasRemaining() && channel.read(bytes) >= 0) {
                // until all bytes are read
            }
            out.print(HexDump.of(bytes.flip(), position));
            var unshown = channel.size() - position - bytes.limit();
            if (unshown > 0) {
                out.printf("%d more bytes: hexdump(file, %d, count)%n", unshown, position + bytes.limit());
            }
        }
    }

    public static void hexdump(byte[] bytes) {
        hexdump(ByteBuffer.wrap(bytes));
    }

    /** Prints the bytes between a buffer's position and limit. The buffer does not change. */
    public static void hexdump(ByteBuffer bytes) {
        out.print(HexDump.of(bytes.duplicate(), 0));
    }
}
