import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Measures three nodes of each broker whose jar is an argument. Chapter 38 has the command and the figures. */
final class Compare implements AutoCloseable {
    private static final int PARTITIONS = 6;
    private static final int RECORDS = 400_000;
    private static final int SINGLE_RECORDS = 1_000;
    private static final Path JDK = Path.of(System.getProperty("java.home"), "bin");

    private final String jar;
    private final Path folder = Files.createTempDirectory("compare");
    private final List<Integer> ports = new ArrayList<>();
    private final List<Process> nodes = new ArrayList<>();
    private final byte[] value = new byte[1_000];

    private Compare(String jar) throws IOException {
        this.jar = jar;
        new Random(1).nextBytes(value);
        var probes = new ArrayList<ServerSocket>();
        for (int i = 0; i < 6; i++) {
            probes.add(new ServerSocket(0));
        }
        for (var probe : probes) {
            ports.add(probe.getLocalPort());
            probe.close();
        }
    }

    public static void main(String[] jars) throws Exception {
        Locale.setDefault(Locale.ROOT);
        System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "off");
        for (var jar : jars) {
            System.out.println(jar);
            try (var compare = new Compare(jar)) {
                compare.measure();
            }
            for (int records : List.of(RECORDS / 100, RECORDS)) {
                try (var compare = new Compare(jar)) {
                    compare.measureFailover(records);
                }
            }
        }
    }

    @Override
    public void close() throws IOException {
        killAll();
        try (var files = Files.walk(folder)) {
            files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
        }
    }

    /** Starts the nodes, and returns a producer that has written to each partition. */
    private KafkaProducer<byte[], byte[]> startWithTopic() throws Exception {
        startAll();
        try (var admin = Admin.create(settings())) {
            while (admin.describeCluster().nodes().get().size() < nodes.size()) {
                Thread.sleep(100);                  // three replicas need three registered brokers
            }
            admin.createTopics(List.of(new NewTopic("readings", PARTITIONS, (short) 3))).all().get();
        }
        var producer = new KafkaProducer<>(settings(), new ByteArraySerializer(), new ByteArraySerializer());
        write(producer, PARTITIONS);
        return producer;
    }

    /** Kills Raft's leader. In the large broker, that is the controller, which also leads some partitions. */
    private void measureFailover(int records) throws Exception {
        try (var producer = startWithTopic(); var admin = Admin.create(settings())) {
            write(producer, records);
            var leader = nodes.get(admin.describeMetadataQuorum().quorumInfo().get().leaderId() - 1);
            var began = System.nanoTime();
            leader.destroyForcibly().waitFor();
            write(producer, PARTITIONS);
            System.out.printf("  with %d MB, from a kill of the leader until all partitions take records, s: %.1f%n",
                records * value.length / 1_000_000, (System.nanoTime() - began) / 1e9);
        }
    }

    private void measure() throws Exception {
        try (var producer = startWithTopic()) {
            writeMany(producer);
            writeOneByOne(producer);
        }
        var before = cpuSeconds();
        readAll();
        System.out.println("  processor time of the nodes for reading all, s: " + since(before));
        System.out.println("  live heap of one node, MB: " + liveHeapBytes(nodes.get(0)) / 1_000_000);
        killAll();
        var began = System.nanoTime();
        startAll();
        try (var consumer = consumer()) {
            consumer.endOffsets(consumer.assignment());
        }
        System.out.printf("  from a kill of all nodes until all partitions answer, s: %.1f%n", (System.nanoTime() - began) / 1e9);
    }

    private void write(KafkaProducer<byte[], byte[]> producer, int records) throws Exception {
        var failure = new AtomicReference<Exception>();
        for (int i = 0; i < records; i++) {
            producer.send(record(i % PARTITIONS), (where, error) -> failure.compareAndSet(null, error));
        }
        producer.flush();
        if (failure.get() != null) {
            throw failure.get();
        }
    }

    private void writeMany(KafkaProducer<byte[], byte[]> producer) throws Exception {
        var before = cpuSeconds();
        var began = System.nanoTime();
        write(producer, RECORDS);
        System.out.printf("  MB/s: %.0f%n", RECORDS * 1e3 * value.length / (System.nanoTime() - began));
        System.out.println("  processor time of the nodes for writing, s: " + since(before));
    }

    private void writeOneByOne(KafkaProducer<byte[], byte[]> producer) throws Exception {
        var nanos = new ArrayList<Long>();
        for (int i = 0; i < SINGLE_RECORDS; i++) {
            var began = System.nanoTime();
            producer.send(record(i % PARTITIONS)).get();
            nanos.add(System.nanoTime() - began);
        }
        nanos.sort(null);
        System.out.printf("  median time to acknowledge one record, ms: %.1f%n", nanos.get(SINGLE_RECORDS / 2) / 1e6);
    }

    private void readAll() {
        try (var consumer = consumer()) {
            for (int read = 0; read < RECORDS;) {
                read += consumer.poll(Duration.ofSeconds(1)).count();
            }
        }
    }

    private ProducerRecord<byte[], byte[]> record(int partition) {
        return new ProducerRecord<>("readings", partition, null, value);
    }

    private KafkaConsumer<byte[], byte[]> consumer() {
        var consumer = new KafkaConsumer<>(settings(), new ByteArrayDeserializer(), new ByteArrayDeserializer());
        consumer.assign(IntStream.range(0, PARTITIONS).mapToObj(each -> new TopicPartition("readings", each)).toList());
        return consumer;
    }

    private Map<String, Object> settings() {
        return Map.of("bootstrap.servers", "127.0.0.1:" + ports.get(0), "linger.ms", 0, "auto.offset.reset", "earliest",
            "retry.backoff.max.ms", 100, "reconnect.backoff.max.ms", 100);
    }

    private void startAll() throws IOException {
        for (int id = 1; id <= 3; id++) {
            var file = Files.writeString(folder.resolve(id + ".properties"), """
                node.id=%d
                listeners=PLAINTEXT://127.0.0.1:%d,CONTROLLER://127.0.0.1:%d
                controller.quorum.voters=1@127.0.0.1:%d,2@127.0.0.1:%d,3@127.0.0.1:%d
                log.dirs=%s
                process.roles=broker,controller
                controller.listener.names=CONTROLLER
                min.insync.replicas=2
                """.formatted(id, ports.get(id - 1), ports.get(id + 2), ports.get(3), ports.get(4), ports.get(5),
                folder.resolve("data-" + id).toString().replace('\\', '/')));
            nodes.add(new ProcessBuilder(JDK.resolve("java").toString(), "-Xmx1g", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1",
                "-jar", jar, file.toString()).redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD).start());
        }
    }

    private void killAll() {
        nodes.forEach(node -> node.destroyForcibly().onExit().join());
        nodes.clear();
    }

    private List<Double> cpuSeconds() {
        return nodes.stream().map(node -> node.info().totalCpuDuration().orElseThrow().toMillis() / 1e3).toList();
    }

    /** Returns the processor time of each node since then, the largest first. */
    private List<String> since(List<Double> before) {
        var now = cpuSeconds();
        return IntStream.range(0, now.size()).mapToObj(i -> now.get(i) - before.get(i)).sorted(Comparator.reverseOrder())
            .map("%.1f"::formatted).toList();
    }

    /** The histogram is made after a full collection, and its last line has the sum. */
    private static long liveHeapBytes(Process node) throws IOException {
        var lines = new ProcessBuilder(JDK.resolve("jcmd").toString(), "" + node.pid(), "GC.class_histogram").start()
            .inputReader().lines().filter(line -> line.startsWith("Total")).toList();
        return Long.parseLong(lines.get(0).split("\\s+")[2]);
    }
}
