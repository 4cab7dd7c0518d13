package ministreams;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Creates the Kafka clients of one instance, and closes them together. */
public class Connection implements AutoCloseable {
    private final Map<String, Object> common = new HashMap<>(Map.of(
            "key.serializer", StringSerializer.class, "value.serializer", StringSerializer.class,
            "key.deserializer", StringDeserializer.class, "value.deserializer", StringDeserializer.class,
            "auto.offset.reset", "earliest", "enable.auto.commit", false, "session.timeout.ms", 10_000, "fetch.max.wait.ms", 50));
    private final List<Runnable> closers = new ArrayList<>();
    private final String instance;

    /** Takes the address of a broker, a name that no other running instance has, and settings of clients as name=value. */
    public Connection(String... arguments) {
        if (arguments.length < 2 || !Arrays.stream(arguments).skip(2).allMatch(setting -> setting.contains("="))) {
            throw new IllegalArgumentException("expected: HOST:PORT INSTANCE [name=value ...]");
        }
        common.put("bootstrap.servers", arguments[0]);
        instance = arguments[1];
        Arrays.stream(arguments).skip(2).map(setting -> setting.split("=", 2)).forEach(pair -> common.put(pair[0], pair[1]));
    }

    public String instance() {
        return instance;
    }

    /** Creates the missing topics of a program, each with as many partitions as its input. */
    public void createTopics(Topology topology) throws InterruptedException {
        var input = topology.parts().get(0).source();
        try (var admin = Admin.create(common)) {
            var count = admin.describeTopics(List.of(input)).allTopicNames().get().get(input).partitions().size();
            for (var part : topology.parts()) {
                create(admin, part.sink(), count, Map.of("retention.ms", "-1"));        // results can have old timestamps
                if (part.changelog() != null) {
                    create(admin, part.changelog(), count, Map.of("cleanup.policy", "compact"));
                }
            }
        } catch (ExecutionException e) {
            throw new KafkaException("cannot create the topics of the program; does its input " + input + " exist?", e);
        }
    }

    private static void create(Admin admin, String topic, int partitions, Map<String, String> settings)
            throws ExecutionException, InterruptedException {
        try {
            admin.createTopics(List.of(new NewTopic(topic, partitions, (short) -1).configs(settings))).all().get();
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof TopicExistsException)) {
                throw e;
            }
        }
    }

    /** Returns a static member of the program's group: after a restart, it gets its partitions back immediately. */
    public Consumer<String, String> member(Topology topology, Map<String, Object> settings) {
        var all = new HashMap<>(settings);
        all.putAll(Map.of("group.id", topology.applicationId(), "group.instance.id", instance));
        return consumer(all);
    }

    public Consumer<String, String> consumer(Map<String, Object> settings) {
        var consumer = new KafkaConsumer<String, String>(withCommon(settings));
        closers.add(consumer::close);
        return consumer;
    }

    public Producer<String, String> producer(Map<String, Object> settings) {
        var producer = new KafkaProducer<String, String>(withCommon(settings));
        closers.add(() -> producer.close(Duration.ZERO));       // what is not sent yet is not committed either
        return producer;
    }

    private Map<String, Object> withCommon(Map<String, Object> settings) {
        var all = new HashMap<>(common);
        all.putAll(settings);
        return all;
    }

    /** Closes the clients that were created so far. New ones can be created after that. */
    @Override
    public void close() {
        while (!closers.isEmpty()) {
            closers.remove(0).run();
        }
    }
}
