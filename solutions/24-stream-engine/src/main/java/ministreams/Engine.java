package ministreams;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** One instance of a program. Its consumer group decides which partitions it gets, and it runs a task for each of them. */
public final class Engine implements AutoCloseable {
    /** How long a poll waits for records. */
    public static final Duration POLL = Duration.ofMillis(100);

    private final Map<String, SubTopology> partBySource = new HashMap<>();
    private final Map<TopicPartition, Task> tasks = new HashMap<>();
    private final Consumer<String, String> consumer;
    private final Delivery delivery;
    private final Changelogs changelogs;
    private final Runnable closeClients;

    public Engine(Topology topology, Consumer<String, String> consumer, Delivery delivery, Changelogs changelogs,
            Runnable closeClients) {
        this.consumer = consumer;
        this.delivery = delivery;
        this.changelogs = changelogs;
        this.closeClients = closeClients;
        topology.parts().forEach(part -> partBySource.put(part.source(), part));
        consumer.subscribe(partBySource.keySet(), new ConsumerRebalanceListener() {
            @Override
            public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
                partitions.forEach(tasks::remove);      // if they come back, another instance may have changed their stores
            }

            @Override
            public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
                // A task is created for its first record. Only then has the previous owner's last commit certainly ended.
            }
        });
    }

    /** Returns an instance that loses no record, but can process some twice after a crash. */
    public static Engine atLeastOnce(Topology topology, Connection connection) {
        var consumer = connection.member(topology, Map.of());
        var delivery = new AtLeastOnce(connection.producer(Map.of()), consumer);
        return new Engine(topology, consumer, delivery, Changelogs.readBy(connection.consumer(Map.of())), connection::close);
    }

    /** Processes and commits the records of one poll, and returns their number. After an exception, close the engine. */
    public int turn() {
        // tag::turn[]
        var records = consumer.poll(POLL);
        records.partitions().forEach(partition -> tasks.computeIfAbsent(partition, this::newTask));
        var offsets = new HashMap<TopicPartition, OffsetAndMetadata>();
        for (var partition : records.partitions()) {
            var task = tasks.get(partition);
            records.records(partition).forEach(task::process);
            offsets.put(partition, new OffsetAndMetadata(task.offsetToCommit()));
        }
        if (!offsets.isEmpty()) {
            delivery.commit(offsets);
        }
        // end::turn[]
        return records.count();
    }

    private Task newTask(TopicPartition input) {
        return new Task(partBySource.get(input.topic()), input.partition(), delivery, changelogs);
    }

    /** Returns the partitions of this instance, each with the offset that it reads next. */
    public Map<TopicPartition, Long> positions() {
        return consumer.assignment().stream().collect(Collectors.toMap(partition -> partition, consumer::position));
    }

    @Override
    public void close() {
        closeClients.run();
    }
}
