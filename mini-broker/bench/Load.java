import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * What Kafka's own clients do to a cluster in one turn. Each turn returns one figure, and throws if a record is rejected or
 * missing. Topics and connections are ready before the measuring begins.
 */
final class Load implements AutoCloseable {
    private static final Map<Integer, List<byte[]>> VALUES = new ConcurrentHashMap<>();       // by their size
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final Duration SESSION = Duration.ofSeconds(5);     // our followers name all their partitions this often

    private final Cluster cluster;
    private final Map<String, String> topics = new HashMap<>();                            // by purpose
    private final Map<String, KafkaProducer<byte[], byte[]>> producers = new HashMap<>();  // by topic
    private final Set<String> done = new HashSet<>();                                      // preparations that are needed once
    private final List<String> idleTopics = new ArrayList<>();
    private final List<Long> singleWaitsNanos = new ArrayList<>();
    private Admin admin;
    private Workers workers;
    private int topicsCreated;
    private long writtenBytes;

    Load(Cluster cluster) {
        this.cluster = cluster;
    }

    Cluster cluster() {
        return cluster;
    }

    // ---- warm brokers ----

    /** Returns CPU seconds per GiB of values, before compression. */
    double write(int bytes, int valueBytes, int partitions, int batchBytes, String compression) throws Exception {
        var topic = topic("write-%d-%d-%s".formatted(valueBytes, batchBytes, compression), partitions,
                Map.of("batch.size", batchBytes, "linger.ms", 5, "compression.type", compression,
                        "acks", cluster.nodes() == 1 ? "1" : "all"));
        writtenBytes += bytes;
        return cluster.proc().cpuSecondsPerGib(bytes, () -> send(producers.get(topic), topic, bytes / valueBytes, valueBytes));
    }

    /** Returns CPU seconds per GiB. Each turn reads the same records, from the page cache. */
    double read(int bytes) throws Exception {
        if (done.add("stored")) {
            create("stored", 6, 0);
            try (var producer = producer(Map.of("batch.size", 65_536))) {
                awaitFirstRecords(producer, "stored", 6);
                send(producer, "stored", bytes / 1024, 1024);
            }
        }
        try (var consumer = consumer("stored", 6, 10)) {
            consumer.assignment().forEach(partition -> consumer.seek(partition, 1));       // the first records aren't measured
            return cluster.proc().cpuSecondsPerGib(bytes, () -> receive(consumer, bytes / 1024));
        }
    }

    /** Sends one record at a time and waits until a consumer has it. Returns the 99th percentile in milliseconds. */
    double latency(int records) throws Exception {
        var topic = topic("latency", 1, Map.of("linger.ms", 0, "acks", cluster.nodes() == 1 ? "1" : "all"));
        var nanos = new long[records];
        try (var consumer = consumer(topic, 1, 100)) {
            consumer.seek(new TopicPartition(topic, 0), producers.get(topic).send(record(topic, 0)).get().offset());
            receive(consumer, 1);
            for (int i = 0; i < records; i++) {
                var began = System.nanoTime();
                producers.get(topic).send(record(topic, 0)).get();
                receive(consumer, 1);
                nanos[i] = System.nanoTime() - began;
            }
        }
        Arrays.sort(nanos);
        return nanos[records * 99 / 100 - 1] / 1e6;
    }

    /** Returns CPU milliseconds for a transaction of 100 records of 100 bytes, with one batch for each of two partitions. */
    double transactions(int count) throws Exception {
        var topic = topic("transactions", 2, Map.of());
        try (var producer = producer(Map.of("transactional.id", "bench", "linger.ms", 1000))) {
            producer.initTransactions();
            producer.partitionsFor(topic);
            return 1000.0 / count * cluster.proc().cpuSeconds(() -> {
                for (int i = 0; i < count; i++) {
                    producer.beginTransaction();
                    IntStream.range(0, 100).forEach(each -> producer.send(record(topic, each % 2)));
                    producer.flush();                          // see "A race in the Java producer" in CLIENTS.md
                    producer.commitTransaction();
                }
            });
        }
    }

    /** Returns CPU milliseconds for a new client that connects with a full handshake, logs in and asks for metadata. */
    double logins(int count, String mechanism) throws Exception {
        if (done.add("user")) {
            admin().alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(Cluster.USER,
                    new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096), Cluster.PASSWORD))).all().get();
        }
        var topic = topic("logins", 1, Map.of());
        return 1000.0 / count * cluster.proc().cpuSeconds(() -> {
            for (int i = 0; i < count; i++) {
                try (var producer = producer(Map.of("sasl.mechanism", mechanism, "enable.idempotence", false))) {
                    producer.partitionsFor(topic);
                }
            }
        });
    }

    /** Writes records of 100 bytes to one partition, and returns CPU seconds for a million that a share group has accepted. */
    double queueCpu(int records) throws Exception {
        var topic = queue();
        return 1e6 / records * cluster.proc().cpuSeconds(() -> work(topic, records));
    }

    /** The same, in records per second. */
    double queueRate(int records) throws Exception {
        var topic = queue();
        var began = System.nanoTime();
        work(topic, records);
        return records * 1e9 / (System.nanoTime() - began);
    }

    private String queue() throws Exception {
        var topic = topic("queue", 1, Map.of());
        if (workers == null) {
            workers = new Workers(cluster, admin(), topic);
            workers.await(1);
        }
        return topic;
    }

    private void work(String topic, int records) throws Exception {
        send(producers.get(topic), topic, records, 100);
        workers.await(records);
    }

    // ---- idle partitions ----

    /** Creates partitions with one record each, which no client uses afterwards. */
    void addIdle(int partitions) throws Exception {
        for (int missing = partitions; missing > 0; missing -= 300) {
            var topic = topic("idle", Math.min(missing, 300), Map.of());
            producers.remove(topics.remove("idle")).close();
            idleTopics.add(topic);
        }
    }

    /** Writes one record at a time with acks=all, and returns CPU milliseconds for each. */
    double singleWrites() throws Exception {
        var topic = topic("single", 1, Map.of("linger.ms", 0));
        singleWaitsNanos.clear();
        var seconds = cluster.proc().cpuSeconds(() -> Rounds.repeat(1, System.nanoTime() + SESSION.toNanos(), () -> {
            var began = System.nanoTime();
            producers.get(topic).send(record(topic, 0)).get();
            singleWaitsNanos.add(System.nanoTime() - began);
        }));
        return 1000 * seconds / singleWaitsNanos.size();
    }

    /** Returns a percentile of the waits in the last {@link #singleWrites}. */
    double singleWaitMs(int percentile) {
        return singleWaitsNanos.stream().sorted().toList().get(singleWaitsNanos.size() * percentile / 100) / 1e6;
    }

    /** Returns the CPU that the cluster uses without clients, in percent of one core. */
    double atRest() throws Exception {
        return 100 * cluster.proc().cpuSeconds(() -> Thread.sleep(SESSION.toMillis())) / SESSION.toSeconds();
    }

    // ---- starts and kills; these return seconds ----

    /** Starts a killed node, and waits until its idle partitions are in sync. Afterwards, it leads its share of them again. */
    double rejoin() throws Exception {
        var began = System.nanoTime();
        cluster.start();
        for (var topic : idleTopics) {
            awaitInSync(topic);
        }
        var seconds = (System.nanoTime() - began) / 1e9;
        admin().electLeaders(ElectionType.PREFERRED, null).partitions().get();
        Thread.sleep(2000);                                        // so that this election is over before the next kill
        return seconds;
    }

    double firstStart() throws Exception {
        var began = System.nanoTime();
        cluster.start();
        topic("first", 1, Map.of("linger.ms", 0));
        var seconds = (System.nanoTime() - began) / 1e9;
        closeClients();
        cluster.prepare();
        return seconds;
    }

    double restart(int partitions) throws Exception {
        cluster.start();
        var topic = topic("many", partitions, Map.of());
        closeClients();
        cluster.kill(0);
        var began = System.nanoTime();
        cluster.start();
        try (var producer = producer(Map.of("linger.ms", 0))) {
            producer.send(record(topic, partitions - 1)).get();
        }
        var seconds = (System.nanoTime() - began) / 1e9;
        cluster.prepare();
        return seconds;
    }

    /** Kills the leader of a partition while a producer sends, and returns the longest time without an ack. */
    double failover(boolean isController) throws Exception {
        cluster.start();
        var controller = admin().describeMetadataQuorum().quorumInfo().get().leaderId();
        var leader = isController ? controller : (controller + 1) % cluster.nodes();
        var topic = create("failover-" + topicsCreated++, 1, leader);
        var sent = new ArrayList<Future<?>>();
        var lastAckNanos = new AtomicLong();
        var longestNanos = new AtomicLong();
        try (var producer = producer(Map.of())) {
            producer.send(new ProducerRecord<>(topic, "first".getBytes())).get();
            lastAckNanos.set(System.nanoTime());
            for (int i = 0; i < 500; i++) {
                if (i == 250) {
                    cluster.kill(leader);
                }
                sent.add(producer.send(new ProducerRecord<>(topic, ("" + i).getBytes(UTF_8)), (metadata, error) -> {
                    var now = System.nanoTime();
                    longestNanos.accumulateAndGet(now - lastAckNanos.getAndSet(now), Math::max);
                }));
                Thread.sleep(1);
            }
        }
        for (var each : sent) {
            each.get();
        }
        expectOnceAndInOrder(topic, sent.size());
        closeClients();
        return longestNanos.get() / 1e9;
    }

    private void expectOnceAndInOrder(String topic, int count) {
        var found = new ArrayList<String>();
        var partition = new TopicPartition(topic, 0);
        try (var consumer = consumer(topic, 1, 10)) {
            var end = consumer.endOffsets(List.of(partition)).get(partition);
            consumer.seek(partition, 1);
            for (int polls = 0; polls < 30 && consumer.position(partition) < end; polls++) {
                consumer.poll(Duration.ofSeconds(1)).forEach(record -> found.add(new String(record.value(), UTF_8)));
            }
        }
        if (!found.equals(IntStream.range(0, count).mapToObj(Integer::toString).toList())) {
            throw new IllegalStateException(cluster.name() + " acknowledged " + count + " records, but has " + found);
        }
    }

    // ---- topics and clients ----

    long writtenBytes() {
        return writtenBytes;
    }

    void deleteTopics() throws Exception {
        var names = List.copyOf(topics.values());
        closeProducers();
        admin().deleteTopics(names).all().get();
        writtenBytes = 0;
    }

    @Override
    public void close() throws IOException {
        if (workers != null) {
            workers.close();
        }
        closeClients();
        cluster.delete();
    }

    /** Returns the topic for this purpose. A new one gets a producer with these settings, and a record in each partition. */
    private String topic(String purpose, int partitions, Map<String, Object> settings) throws Exception {
        if (!topics.containsKey(purpose)) {
            var topic = create(purpose + "-" + topicsCreated++, partitions, 0);
            topics.put(purpose, topic);
            producers.put(topic, producer(settings));
            awaitFirstRecords(producers.get(topic), topic, partitions);
        }
        return topics.get(purpose);
    }

    /** Writes one record to each partition and waits for it, because a new topic can be listed before it accepts records. */
    private static void awaitFirstRecords(KafkaProducer<byte[], byte[]> producer, String topic, int partitions) throws Exception {
        for (var sent : IntStream.range(0, partitions).mapToObj(i -> producer.send(record(topic, i))).toList()) {
            sent.get();
        }
    }

    /** Creates a topic that is on all nodes, and waits until all are in sync. The leaders go round, from the given one. */
    private String create(String topic, int partitions, int firstLeader) throws Exception {
        var replicas = new HashMap<Integer, List<Integer>>();
        IntStream.range(0, partitions).forEach(partition -> replicas.put(partition,
                IntStream.range(0, cluster.nodes()).mapToObj(i -> (firstLeader + partition + i) % cluster.nodes()).toList()));
        retry(() -> admin().createTopics(List.of(new NewTopic(topic, replicas))).all().get());
        awaitInSync(topic);
        return topic;
    }

    private void awaitInSync(String topic) throws Exception {
        retry(() -> {
            var all = admin().describeTopics(List.of(topic)).allTopicNames().get().get(topic).partitions();
            if (all.stream().anyMatch(partition -> partition.isr().size() < cluster.nodes())) {
                throw new IllegalStateException("not all replicas are in sync: " + all);
            }
        });
    }

    /** Repeats a step that fails while nodes are still starting. */
    private static void retry(Rounds.Step step) throws Exception {
        for (var began = System.nanoTime();; Thread.sleep(10)) {
            try {
                step.run();
                return;
            } catch (ExecutionException | IllegalStateException e) {
                if (System.nanoTime() - began > 2 * PATIENCE.toNanos()) {
                    throw e;
                }
            }
        }
    }

    private static void send(KafkaProducer<byte[], byte[]> producer, String topic, int count, int valueBytes) throws Exception {
        var values = values(valueBytes);
        var failure = new AtomicReference<Exception>();
        for (int i = 0; i < count && failure.get() == null; i++) {
            producer.send(new ProducerRecord<>(topic, values.get(i % values.size())),
                    (metadata, error) -> failure.compareAndSet(null, error));
        }
        producer.flush();
        if (failure.get() != null) {
            throw failure.get();
        }
    }

    private void receive(KafkaConsumer<byte[], byte[]> consumer, int count) {
        for (int missing = count; missing > 0;) {
            var received = consumer.poll(PATIENCE).count();
            if (received == 0) {
                throw new IllegalStateException(missing + " records are missing at " + cluster.name());
            }
            missing -= received;
        }
    }

    private Admin admin() {
        if (admin == null) {
            admin = Admin.create(cluster.client(Map.of()));
        }
        return admin;
    }

    private KafkaProducer<byte[], byte[]> producer(Map<String, Object> settings) {
        return new KafkaProducer<>(cluster.client(settings), new ByteArraySerializer(), new ByteArraySerializer());
    }

    private KafkaConsumer<byte[], byte[]> consumer(String topic, int partitions, int maxWaitMs) {
        var settings = cluster.client(Map.of("auto.offset.reset", "earliest", "fetch.max.wait.ms", maxWaitMs));
        var consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        consumer.assign(IntStream.range(0, partitions).mapToObj(partition -> new TopicPartition(topic, partition)).toList());
        consumer.assignment().forEach(consumer::position);
        return consumer;
    }

    private void closeProducers() {
        producers.values().forEach(producer -> producer.close(Duration.ZERO));
        producers.clear();
        topics.clear();
    }

    private void closeClients() {
        closeProducers();
        if (admin != null) {
            admin.close(Duration.ZERO);
            admin = null;
        }
    }

    private static ProducerRecord<byte[], byte[]> record(String topic, int partition) {
        return new ProducerRecord<>(topic, partition, null, values(100).get(0));
    }

    /** Returns texts that look like JSON, so that they compress like real records. */
    static List<byte[]> values(int bytes) {
        return VALUES.computeIfAbsent(bytes, Load::newValues);
    }

    private static List<byte[]> newValues(int bytes) {
        var random = new Random(42);
        var words = "order payment customer shipped pending region eu-west checkout session cart".split(" ");
        return IntStream.range(0, 2000).mapToObj(i -> {
            var text = new StringBuilder("{");
            while (text.length() < bytes) {
                text.append('"').append(words[random.nextInt(words.length)]).append("\":\"").append(random.nextBoolean()
                        ? words[random.nextInt(words.length)] : Long.toHexString(random.nextLong() >>> 16)).append("\",");
            }
            return text.substring(0, bytes).getBytes(UTF_8);
        }).toList();
    }
}
