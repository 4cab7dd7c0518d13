import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** One contestant's run of a {@link Scenario}: its cluster, its clients, and the measuring. */
final class ScenarioRun implements AutoCloseable {
    private static final int PATIENCE_MS = 300_000;

    private final Cluster cluster;
    private final ScenarioTable table;
    private final Deque<AutoCloseable> clients = new ArrayDeque<>();
    private Admin admin;
    private Bystander bystander;

    ScenarioRun(Cluster cluster, ScenarioTable table) {
        this.cluster = cluster;
        this.table = table;
    }

    void play(Scenario scenario) throws Exception {
        cluster.addSettings(scenario.settings());
        cluster.start();
        admin = closeLater(Admin.create(cluster.client(
                Map.of("request.timeout.ms", PATIENCE_MS, "default.api.timeout.ms", PATIENCE_MS))));
        await("all brokers", () -> admin.describeCluster().nodes().get().size() == cluster.nodes());
        admin.createTopics(List.of(new NewTopic(Bystander.TOPIC, 1, (short) cluster.nodes()))).all().get();
        bystander = closeLater(new Bystander(cluster));
        scenario.script().play(this);
    }

    /** Adds a row to the table. It covers the step and the second after it, because a broker may respond before it is done. */
    void measure(String row, Rounds.Step step) throws Exception {
        bystander.longestWaitMs();
        var began = System.nanoTime();
        var cpuSeconds = cluster.proc().cpuSeconds(() -> {
            step.run();
            Thread.sleep(1000);
        });
        var waitMs = bystander.longestWaitMs();
        System.err.printf("%tT %s, %s: waited %.0f ms, CPU %.0f ms in %.1f s%n", System.currentTimeMillis(), cluster.name(), row,
                waitMs, cpuSeconds * 1000, (System.nanoTime() - began) / 1e9);
        table.note(row, cluster.name(), waitMs, cpuSeconds * 1000);
    }

    Cluster cluster() {
        return cluster;
    }

    Admin admin() {
        return admin;
    }

    KafkaProducer<String, String> producer(Map<String, Object> settings) {
        return closeLater(new KafkaProducer<>(cluster.client(settings), new StringSerializer(), new StringSerializer()));
    }

    KafkaConsumer<String, String> consumer(Map<String, Object> settings) {
        return closeLater(new KafkaConsumer<>(cluster.client(settings), new StringDeserializer(), new StringDeserializer()));
    }

    /** Closes a client at the end of the run, before those that were opened earlier. */
    <T extends AutoCloseable> T closeLater(T client) {
        clients.push(client);
        return client;
    }

    /** Creates the topics PREFIX-0, PREFIX-1 and so on with one request, and with a replica on each node. */
    List<TopicPartition> createTopics(String prefix, int topics, int partitionsEach) throws Exception {
        var names = IntStream.range(0, topics).mapToObj(i -> prefix + "-" + i).toList();
        admin.createTopics(names.stream().map(name -> new NewTopic(name, partitionsEach, (short) cluster.nodes())).toList())
                .all().get();
        var partitions = new ArrayList<TopicPartition>();
        names.forEach(name -> IntStream.range(0, partitionsEach).forEach(i -> partitions.add(new TopicPartition(name, i))));
        return partitions;
    }

    /** Writes one record to each partition, and throws unless all are acknowledged. */
    static void writeToEach(KafkaProducer<String, String> producer, List<TopicPartition> partitions) throws Exception {
        var sent = partitions.stream()
                .map(each -> producer.send(new ProducerRecord<>(each.topic(), each.partition(), "key", "value"))).toList();
        producer.flush();
        for (var each : sent) {
            each.get();
        }
    }

    static void await(String what, Callable<Boolean> condition) throws Exception {
        var began = System.nanoTime();
        while (!condition.call()) {
            if (System.nanoTime() - began > PATIENCE_MS * 1_000_000L) {
                throw new IllegalStateException("timed out waiting for " + what);
            }
            Thread.sleep(100);
        }
    }

    @Override
    public void close() throws Exception {
        try {
            while (!clients.isEmpty()) {
                clients.pop().close();
            }
        } finally {
            cluster.delete();
        }
    }
}
