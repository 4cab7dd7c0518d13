package ownbroker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import brokerfromscratch.brokers.machine.Ports;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Processes of the small broker with a heap of 64 MB, and their clients. Ids begin at 1. */
final class Nodes implements AutoCloseable {
    static final TopicPartition READINGS = new TopicPartition("readings", 0);
    static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final Path folder;
    private final List<Integer> ids;
    /** First the ports for clients, and then those for the other nodes. */
    private final List<Integer> ports;
    private final Map<Integer, Process> processes = new TreeMap<>();

    Nodes(Path folder, int count) throws IOException {
        this.folder = folder;
        this.ids = IntStream.rangeClosed(1, count).boxed().toList();
        this.ports = Ports.take(2 * count);
    }

    Nodes start() throws IOException {
        return start(ids);
    }

    Nodes start(List<Integer> some) throws IOException {
        launch(some);
        for (int id : some) {
            await().atMost(TIMEOUT).until(() -> output(id), printed -> printed.contains("ready: "));
        }
        return this;
    }

    /** Starts these nodes without waiting for them. */
    void launch(List<Integer> some) throws IOException {
        var voters = ids.stream().map(id -> id + "@node-" + id + ":" + voterPort(id)).collect(Collectors.joining(","));
        publishNames(Stream.concat(processes.keySet().stream(), some.stream()).distinct().toList());
        for (int id : some) {
            Files.write(home(id).resolve("node.properties"), List.of("node.id=" + id, "log.dirs=.",
                "listeners=PLAINTEXT://" + address(id), "controller.quorum.voters=" + voters));
            processes.put(id, new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx64m",
                "-Djdk.net.hosts.file=../hosts", "-Djava.security.properties=../no-cache",
                "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"), "ownbroker.Main", "node.properties")
                .directory(home(id).toFile()).redirectErrorStream(true).redirectOutput(home(id).resolve("out").toFile()).start());
        }
    }

    /** Makes the host names of these nodes known. The nodes look names up in a file, and ask no DNS server. */
    void publishNames(List<Integer> some) throws IOException {
        Files.writeString(Files.createDirectories(folder).resolve("no-cache"), "networkaddress.cache.negative.ttl=0");
        Files.write(folder.resolve("hosts"), some.stream().map(id -> "127.0.0.1 node-" + id).toList());
    }

    int clientPort(int id) {
        return ports.get(id - 1);
    }

    int voterPort(int id) {
        return ports.get(ids.size() + id - 1);
    }

    Path home(int id) throws IOException {
        return Files.createDirectories(folder.resolve("node-" + id));
    }

    String output(int id) throws IOException {
        return new String(Files.readAllBytes(home(id).resolve("out")), UTF_8);
    }

    Process process(int id) {
        return processes.get(id);
    }

    Admin admin() {
        return Admin.create(settings());
    }

    KafkaProducer<String, String> producer() {
        return new KafkaProducer<>(settings(), new StringSerializer(), new StringSerializer());
    }

    KafkaProducer<String, String> transactionalProducer() {
        var settings = new TreeMap<>(settings());
        settings.put("transactional.id", "monitor");
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    KafkaConsumer<String, String> consumer() {
        return new KafkaConsumer<>(settings(), new StringDeserializer(), new StringDeserializer());
    }

    /** Tries until the topic exists, because an election can fail the request whether or not it took effect. */
    static void createTopic(Admin admin, String name, int partitions) {
        await("the topic is created").atMost(TIMEOUT).until(() -> {
            var failure = catchThrowable(admin.createTopics(List.of(new NewTopic(name, partitions, (short) 1))).all()::get);
            return failure == null || failure.getCause() instanceof TopicExistsException;
        });
    }

    /** Returns all values of {@link #READINGS} by their offset. */
    Map<Long, String> readings() {
        var values = new TreeMap<Long, String>();
        try (var consumer = consumer()) {
            consumer.assign(List.of(READINGS));
            consumer.seek(READINGS, 0);
            long end = consumer.endOffsets(List.of(READINGS)).get(READINGS);
            await().pollInSameThread().atMost(TIMEOUT).until(() -> {
                consumer.poll(Duration.ofMillis(200)).forEach(record -> values.put(record.offset(), record.value()));
                return consumer.position(READINGS) >= end;
            });
        }
        return values;
    }

    /** Sends one request, and returns true if the node has responded before it closed the connection. */
    boolean send(int id, byte[] request) throws IOException {
        try (var socket = new Socket("127.0.0.1", ports.get(id - 1))) {
            socket.setSoTimeout((int) TIMEOUT.toMillis());
            Frames.write(new DataOutputStream(socket.getOutputStream()), request);
            socket.shutdownOutput();
            Frames.read(new DataInputStream(socket.getInputStream()));
            return true;
        } catch (EOFException closed) {
            return false;
        }
    }

    private Map<String, Object> settings() {
        return Map.of("bootstrap.servers", ids.stream().map(this::address).toList(), "group.id", "monitor",
            "enable.auto.commit", false, "linger.ms", 0, "auto.offset.reset", "earliest", "heartbeat.interval.ms", 200);
    }

    private String address(int id) {
        return "127.0.0.1:" + ports.get(id - 1);
    }

    void kill() {
        processes.keySet().forEach(this::kill);
    }

    void kill(int id) {
        process(id).destroyForcibly().onExit().join();
    }

    @Override
    public void close() {
        kill();
    }
}
