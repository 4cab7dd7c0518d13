package brokerfromscratch.testkit.shell;

import brokerfromscratch.brokers.WholeTopic;
import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.Cluster;
import brokerfromscratch.testkit.faults.LinkedCluster;
import brokerfromscratch.testkit.faults.TracePrinter;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;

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
    private static final int TIMEOUT_MS = 30_000;         // if a broker of several was killed, another one takes over before
    private static final String HELP = """
        cluster(1)                              starts a broker in this JVM, on a free port
        cluster(3)                              starts three brokers that replicate all topics
        topic("readings", 2)                    creates a topic with two partitions
        produce("readings", "-18.2")            sends a record; creates the topic if there is none
        produce("readings", "box-7", "-18.2")   the same, with a key
        consume("readings")                     prints all records of the topic
        counts("word-counts", 6)                waits for six records whose values are Longs, and prints them
        segments("readings")                    prints the topic's files, and the batches in them
        hexdump(segment("readings"))            prints the bytes of its newest log file
        kill()   restart()                      ends the broker as SIGKILL does, and starts it again on the same data
        kill(2)   restart(2)                    the same with broker 2 of three; the others continue
        leader("readings", 0)                   returns the broker that leads partition 0
        moveLeader("readings", 0, 2)            lets broker 2 lead it
        coordinator("monitors")                 returns the broker that coordinates a group
        awaitNoLag("monitors")                  waits until the group has committed all records
        pause(2)   resume(2)                    halts a broker as SIGSTOP does, and lets it continue
        cut(1, 2)   heal()                      lets nothing pass between two brokers; ends all cuts
        next(2, "Produce").failWith("NOT_ENOUGH_REPLICAS")   answers the next two requests of a kind with this error
        next("Fetch").delayBy(Duration.ofSeconds(2))         lets the next one arrive late
        next("Produce").loseResponse()                       carries the next one out, and loses its response
        next("Produce").forTopic("readings").from("anna").to(2)   limits a rule to a topic, a client.id or a broker
        repair()                                ends all faults, and starts the brokers that are down
        metrics()   metrics("Produce", "Time")  returns each broker's main metrics, or those with these words in their names
        trace()   trace("off")                  prints the requests of clients and their responses, as they happen
        trace("Produce")   trace("heartbeats")  only these requests; also the heartbeats. trace("all") leaves out nothing
        replicas("readings")                    returns a row for each replica; add .where(row -> !row.inSync()) to filter
        group("monitors")   transactions()      return a group's partitions with member and lag; all transactions
        console()                               opens this cluster in your browser
        clients().producer()                    Kafka's own producer; there are also .consumer() and .admin()
        sites()   site("west")                  starts the sites east and west with MirrorMaker; chooses one for the commands
        awaitRecords("east.readings", 3)        waits until three records have arrived, and prints them
        delayLink(80)   cutLink()   healLink()  sets the round trip between the sites in ms; cuts their link; heals it
        killSite("east")   startSite("east")    ends a site as SIGKILL does, and starts it again on the same data
        closeSites()                            stops both sites; on Windows, call it before you leave
        """;

    private static Cluster cluster;                       // null until the first cluster(n); JShell has one thread
    private static Clients clients;
    private static Producer<String, String> producer;     // null until the first produce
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
        out.print(HELP);
    }

    // ---- the cluster ----

    /** Starts a cluster with one broker or three. The previous cluster and its data are deleted. */
    public static void cluster(int brokers) {
        cluster(brokers, Map.of());
    }

    /** Starts a cluster with settings of server.properties. */
    public static void cluster(int brokers, Map<String, String> settings) {
        if (brokers != 1 && brokers != 3) {
            throw new IllegalArgumentException("a cluster has one broker or three: cluster(1) or cluster(3)");
        }
        close();
        cluster = LinkedCluster.inThisJvm(brokers, 0, settings);
        clients = Clients.of(cluster);
        cluster.brokerIds().forEach(id -> out.printf("broker %d serves at %s%n", id, address(id)));
    }

    /** Lets all commands use a cluster that is running already. The previous one is closed. */
    static void use(Cluster running) {
        close();
        cluster = running;
        clients = Clients.of(running);
    }

    static String address(int brokerId) {
        return cluster.bootstrapServers().split(",")[cluster.brokerIds().indexOf(brokerId)];
    }

    /** Returns the cluster, for everything without a command of its own. */
    public static Cluster cluster() {
        if (cluster == null) {
            throw new IllegalStateException("there is no cluster yet. Start one: cluster(1)");
        }
        return cluster;
    }

    /** Kills the only broker. */
    public static void kill() {
        kill(cluster().onlyBroker());
    }

    /** Ends a broker without a clean stop, as with SIGKILL. */
    public static void kill(int brokerId) {
        requireBroker(brokerId);
        cluster().kill(brokerId);
        out.printf("broker %d is gone%n", brokerId);
    }

    /** Starts the only broker again. */
    public static void restart() {
        restart(cluster().onlyBroker());
    }

    /** Starts a broker again on what it left on its disk. */
    public static void restart(int brokerId) {
        requireBroker(brokerId);
        cluster().restart(brokerId);
        out.printf("broker %d serves again at %s%n", brokerId, address(brokerId));
    }

    private static void requireBroker(int brokerId) {
        if (!cluster().brokerIds().contains(brokerId)) {
            throw new IllegalArgumentException("there is no broker %d, only %s".formatted(brokerId, cluster.brokerIds()));
        }
    }

    /** Stops the cluster and deletes its data. */
    public static void close() {
        if (cluster != null) {
            ConsoleCommands.closeConsole();
            clients.close();
            cluster.close();
            cluster = null;
            clients = null;
            producer = null;
        }
    }

    /** Returns stock clients for the cluster, for everything without a command of its own. */
    public static Clients clients() {
        cluster();
        return clients;
    }

    // ---- records ----

    /** Creates a topic with one partition. */
    public static void topic(String name) throws Exception {
        topic(name, 1);
    }

    /** Makes a topic of so many partitions. */
    public static void topic(String name, int partitions) throws Exception {
        clients().createTopic(name, partitions);
        out.printf("topic %s has %d partition%s%n", name, partitions, partitions == 1 ? "" : "s");
    }

    /** Sends one record without a key. */
    public static void produce(String topic, String value) throws Exception {
        produce(topic, null, value);
    }

    /** Sends one record and waits until it is acknowledged. A topic that is not there is made, with one partition. */
    public static void produce(String topic, String key, String value) throws Exception {
        send(new ProducerRecord<>(topic, key, value));
    }

    /** Sends one record with a given timestamp, so that its bytes are the same every day. */
    public static void produce(String topic, String key, String value, long timestampMs) throws Exception {
        send(new ProducerRecord<>(topic, null, timestampMs, key, value));
    }

    private static void send(ProducerRecord<String, String> record) throws Exception {
        if (partitions(record.topic()) == 0) {
            topic(record.topic(), 1);
        }
        producer = producer == null ? clients().producer(Map.of("delivery.timeout.ms", TIMEOUT_MS)) : producer;
        try {
            var place = producer.send(record).get();
            out.printf("acknowledged: %s-%d, offset %d%n", record.topic(), place.partition(), place.offset());
        } catch (ExecutionException e) {
            throw e.getCause() instanceof Exception cause ? cause : e;
        }
    }

    /** Prints all records of a topic. */
    public static void consume(String topic) {
        for (var record : records(topic)) {
            out.printf("%s-%d  offset %d  %s%s%n", topic, record.partition(), record.offset(),
                record.key() == null ? "" : record.key() + " = ", record.value());
        }
    }

    /** Returns all records of a topic, partition by partition. */
    public static List<ConsumerRecord<String, String>> records(String topic) {
        var all = new ArrayList<ConsumerRecord<String, String>>();
        for (int partition = 0; partition < partitions(topic); partition++) {
            all.addAll(records(new TopicPartition(topic, partition)));
        }
        return all;
    }

    private static List<ConsumerRecord<String, String>> records(TopicPartition partition) {
        try (var own = Clients.of(cluster())) {
            var consumer = own.consumer(Map.of("default.api.timeout.ms", TIMEOUT_MS));
            var records = new ArrayList<ConsumerRecord<String, String>>();
            if (!WholeTopic.read(consumer, List.of(partition), Duration.ofMillis(TIMEOUT_MS), records::add)) {
                throw new IllegalStateException(partition + " could not be read to its end");
            }
            return records;
        }
    }

    /** Returns the number of partitions of a topic, or 0 if it does not exist. */
    private static int partitions(String topic) {
        try (var own = Clients.of(cluster())) {
            return own.admin(OBSERVER).describeTopics(List.of(topic)).allTopicNames().get().get(topic).partitions().size();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof UnknownTopicOrPartitionException) {
                return 0;
            }
            throw new IllegalStateException("cannot describe the topic " + topic + ": " + e.getCause().getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    /** Waits for the first {@code count} records of a topic with one partition, and prints them. Their values are Longs. */
    public static void counts(String topic, int count) {
        var settings = Map.<String, Object>of("bootstrap.servers", cluster().bootstrapServers(), "auto.offset.reset", "earliest");
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new LongDeserializer())) {
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            Clients.next(consumer, count)
                .forEach(record -> out.printf("offset %d  %s = %d%n", record.offset(), record.key(), record.value()));
        }
    }

    // ---- the disk ----

    /** Prints a topic's files, and for each log file the batches in it, as Kafka's own code reads them. */
    public static void segments(String topic) throws IOException {
        for (var file : files(topic)) {
            out.printf("%-44s %d bytes%n", file.getParent().getFileName() + "/" + file.getFileName(), Files.size(file));
            if (file.toString().endsWith(".log")) {
                batches(file);
            }
        }
    }

    private static void batches(Path log) throws IOException {
        var position = 0;
        try (var records = FileRecords.open(log.toFile(), false)) {
            for (var batch : records.batches()) {
                out.printf("    at %-6d offsets %d to %d, %d bytes%s%n", position, batch.baseOffset(), batch.lastOffset(),
                        batch.sizeInBytes(), batch.isValid() ? "" : ", and its CRC is wrong");
                position += batch.sizeInBytes();
            }
        }
        if (position < Files.size(log)) {
            out.printf("    at %-6d %d bytes that are not a complete batch%n", position, Files.size(log) - position);
        }
    }

    /** Returns the newest log file of a topic's first partition. */
    public static Path segment(String topic) throws IOException {
        return files(topic).stream().filter(file -> file.toString().endsWith(".log") && file.getParent().endsWith(topic + "-0"))
                .reduce((older, newer) -> newer)
                .orElseThrow(() -> new IllegalArgumentException("topic " + topic + " has no files"));
    }

    private static List<Path> files(String topic) throws IOException {
        try (var files = Files.walk(cluster().dataOf(cluster().brokerIds().get(0)), 2)) {
            var folder = Pattern.compile(Pattern.quote(topic) + "-\\d+").asMatchPredicate();
            return files.filter(Files::isRegularFile).filter(file -> folder.test(file.getParent().getFileName().toString()))
                    .sorted().toList();
        }
    }

    // ---- bytes ----

    /** Prints the first bytes of a file. */
    public static void hexdump(Path file) throws IOException {
        hexdump(file, 0, BYTES_SHOWN);
    }

    /** Prints {@code count} bytes of a file, from {@code position} on. */
    public static void hexdump(Path file, long position, int count) throws IOException {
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
