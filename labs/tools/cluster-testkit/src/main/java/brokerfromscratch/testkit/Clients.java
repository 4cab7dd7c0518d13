package brokerfromscratch.testkit;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Stock Kafka clients for one test, which are all closed together. They differ from the defaults only in their timeouts of 3
 * to 10 seconds instead of minutes, so that a test fails quickly if the broker does not answer.
 */
public final class Clients implements AutoCloseable {
    private static final int REQUEST_TIMEOUT_MS = 3_000;
    private static final int TIMEOUT_MS = 10_000;                      // on a busy computer, correct code needs more than five
    private static final Optional<Short> DEFAULT_REPLICAS = Optional.empty();
    private static final Duration POLL = Duration.ofMillis(100);

    private final String bootstrapServers;
    private final Map<String, Object> common = new HashMap<>();
    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private String offsetResetInGroups = "none";
    private Admin admin;                    // used by createTopic; null until then

    private Clients(String bootstrapServers) {
        this.bootstrapServers = bootstrapServers;
    }

    public static Clients of(Cluster cluster) {
        return new Clients(cluster.bootstrapServers());
    }

    /** Returns clients for a broker that was not started by this test kit. */
    public static Clients of(String bootstrapServers) {
        return new Clients(bootstrapServers);
    }

    /** Adds settings to all clients that are created from now on, for example a login. */
    public Clients with(Map<String, ?> settings) {
        common.putAll(settings);
        return this;
    }

    /** Sets {@code auto.offset.reset} for consumers with a {@code group.id}. Otherwise it is "none", as for all others. */
    public Clients withOffsetResetInGroups(String strategy) {
        offsetResetInGroups = strategy;
        return this;
    }

    // ---- writing ----

    /** Returns a producer of strings with the default settings: idempotent, {@code acks=all}. */
    public Producer<String, String> producer() {
        return producer(Map.of());
    }

    /** Returns a producer of strings. {@code settings} override the defaults. */
    public Producer<String, String> producer(Map<String, Object> settings) {
        var all = withTimeouts(new HashMap<>(Map.of(
                "delivery.timeout.ms", TIMEOUT_MS,
                "max.block.ms", TIMEOUT_MS,
                "retry.backoff.ms", 20,
                "retry.backoff.max.ms", 200)));
        all.putAll(settings);
        return opened(new KafkaProducer<>(all, new StringSerializer(), new StringSerializer()));
    }

    // ---- reading ----

    /** Returns a consumer of strings without a group. Use {@code assign} to give it partitions. */
    public Consumer<String, String> consumer() {
        return consumer(Map.of());
    }

    /** Returns a consumer of strings. {@code settings} override the defaults. */
    public Consumer<String, String> consumer(Map<String, Object> settings) {
        return consumer(settings, new StringDeserializer());
    }

    /** The same for values that are not text. */
    public <V> Consumer<String, V> consumer(Map<String, Object> settings, Deserializer<V> values) {
        var isInGroup = settings.containsKey("group.id") || common.containsKey("group.id");
        var all = withTimeouts(new HashMap<>(Map.of(
                "default.api.timeout.ms", TIMEOUT_MS,
                "auto.offset.reset", isInGroup ? offsetResetInGroups : "none")));       // throws if an offset is out of range
        all.putAll(settings);
        return opened(new KafkaConsumer<>(all, new StringDeserializer(), values));
    }

    /** Reads the first {@code count} records of partition 0. */
    public List<ConsumerRecord<String, String>> read(String topic, int count) {
        return read(new TopicPartition(topic, 0), count);
    }

    /** Reads the first {@code count} records of one partition. */
    public List<ConsumerRecord<String, String>> read(TopicPartition partition, int count) {
        var consumer = consumer();
        consumer.assign(List.of(partition));
        consumer.seekToBeginning(List.of(partition));
        return next(consumer, count);
    }

    /**
     * Reads the next {@code count} records. It waits as long as records arrive, and then for the timeout, which is longer on a
     * busy computer. It returns fewer records only if the partitions have no more.
     *
     * @throws TimeoutException if they have more, or if the broker does not tell where they end
     */
    public static <K, V> List<ConsumerRecord<K, V>> next(Consumer<K, V> consumer, int count) {
        return next(consumer, count, Duration.ofMillis(TIMEOUT_MS));
    }

    static <K, V> List<ConsumerRecord<K, V>> next(Consumer<K, V> consumer, int count, Duration timeout) {
        var records = new ArrayList<ConsumerRecord<K, V>>();
        while (records.size() < count) {
            var before = records.size();
            var hasMore = Patience.atMost(timeout, () -> {
                consumer.poll(POLL).forEach(records::add);
                return records.size() > before;
            });
            if (!hasMore) {
                requireEnd(consumer, "record " + (before + 1) + " of " + count);
                break;
            }
        }
        return records;
    }

    private static void requireEnd(Consumer<?, ?> consumer, String awaited) {
        var gaveUp = "gave up waiting for " + awaited + " from " + consumer.assignment();
        Map<TopicPartition, Long> ends;
        try {
            ends = consumer.endOffsets(consumer.assignment(), Duration.ofMillis(REQUEST_TIMEOUT_MS));
        } catch (TimeoutException e) {
            throw new TimeoutException(gaveUp + "; the broker does not answer this consumer", e);
        }
        if (ends.keySet().stream().anyMatch(partition -> consumer.position(partition) < ends.get(partition))) {
            throw new TimeoutException(gaveUp + "; the consumer has not reached the end offsets " + ends);
        }
    }

    // ---- administration ----

    public Admin admin() {
        return admin(Map.of());
    }

    /** Returns an admin client. {@code settings} override the defaults. */
    public Admin admin(Map<String, Object> settings) {
        var all = withTimeouts(new HashMap<>(Map.of("default.api.timeout.ms", TIMEOUT_MS)));
        all.putAll(settings);
        return opened(Admin.create(all));
    }

    /** Creates a topic and waits until the broker is the leader of its partitions. */
    public Uuid createTopic(String name, int partitions) throws Exception {
        return createTopic(name, partitions, Map.of());
    }

    /** Creates a topic with settings on all brokers, and waits until its partitions have leaders. */
    public Uuid createTopic(String name, int partitions, Map<String, String> settings) throws Exception {
        return createTopic(new NewTopic(name, Optional.of(partitions), DEFAULT_REPLICAS).configs(settings));
    }

    /**
     * Creates a topic with a replica on each of these brokers. The first broker leads all partitions. To choose the coordinator
     * of all groups, create {@code __consumer_offsets} in this way, with {@code offsets.topic.num.partitions=1}.
     */
    public Uuid createTopic(String name, int partitions, List<Integer> replicas) throws Exception {
        var each = IntStream.range(0, partitions).boxed()
            .collect(Collectors.toMap(partition -> partition, partition -> replicas));
        return createTopic(new NewTopic(name, each));
    }

    /** Creates a topic, and waits until its partitions have leaders. */
    public Uuid createTopic(NewTopic topic) throws Exception {
        var partitions = topic.replicasAssignments() == null ? topic.numPartitions() : topic.replicasAssignments().size();
        var id = ownAdmin().createTopics(List.of(topic)).topicId(topic.name()).get();
        var all = IntStream.range(0, partitions).mapToObj(p -> new TopicPartition(topic.name(), p)).toList();
        consumer().endOffsets(all);             // wait for the leader: Kafka's broker learns of topics after its controller
        return id;
    }

    private Admin ownAdmin() {
        if (admin == null) {
            admin = admin();
        }
        return admin;
    }

    // ---- who does what in a cluster ----

    /** Returns the broker that leads a partition, or -1 if there is none. */
    public int leader(String topic, int partition) throws Exception {
        var leader = describe(topic, partition).leader();
        return leader == null ? -1 : leader.id();
    }

    /** Returns the brokers that have all committed records of a partition. */
    public List<Integer> inSyncReplicas(String topic, int partition) throws Exception {
        return describe(topic, partition).isr().stream().map(Node::id).sorted().toList();
    }

    private TopicPartitionInfo describe(String topic, int partition) throws Exception {
        return ownAdmin().describeTopics(List.of(topic)).topicNameValues().get(topic).get().partitions().get(partition);
    }

    /** Returns the broker that leads the metadata quorum. It decides which brokers lead partitions. */
    public int controller() throws Exception {
        return ownAdmin().describeMetadataQuorum().quorumInfo().get().leaderId();
    }

    /** Returns the broker that coordinates a group. The group must exist. */
    public int coordinator(String group) throws Exception {
        return ownAdmin().describeConsumerGroups(List.of(group)).describedGroups().get(group).get().coordinator().id();
    }

    /**
     * Makes the first replica of a partition its leader again, for example after a restart. That replica must be in sync.
     *
     * @throws java.util.concurrent.ExecutionException with an ElectionNotNeededException if it is the leader
     */
    public void electFirstReplica(String topic, int partition) throws Exception {
        ownAdmin().electLeaders(ElectionType.PREFERRED, Set.of(new TopicPartition(topic, partition))).all().get();
    }

    private Map<String, Object> withTimeouts(Map<String, Object> settings) {
        settings.put("bootstrap.servers", bootstrapServers);
        settings.put("request.timeout.ms", REQUEST_TIMEOUT_MS);
        settings.put("reconnect.backoff.ms", 20);
        settings.put("reconnect.backoff.max.ms", 200);
        settings.putAll(common);
        return settings;
    }

    private <C extends AutoCloseable> C opened(C client) {
        open.push(client);
        return client;
    }

    /** Closes all clients immediately. Records that were not sent yet are lost. */
    @Override
    public void close() {
        while (!open.isEmpty()) {
            close(open.pop());
        }
        admin = null;
    }

    private static void close(AutoCloseable client) {
        try {
            if (client instanceof Producer<?, ?> producer) {
                producer.close(Duration.ZERO);
            } else if (client instanceof Consumer<?, ?> consumer) {
                consumer.close(CloseOptions.timeout(Duration.ZERO));        // do not wait for a broker that may be dead
            } else if (client instanceof Admin admin) {
                admin.close(Duration.ZERO);
            } else {
                client.close();
            }
        } catch (Exception e) {
            throw new IllegalStateException("a client does not close", e);
        }
    }
}
