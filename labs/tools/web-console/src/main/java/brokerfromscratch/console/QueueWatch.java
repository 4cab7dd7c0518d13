package brokerfromscratch.console;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ShareMemberDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ReadShareGroupStateResponseData.PartitionResult;

/** Asks for the share groups, and for the state of each record from the start offset of their partitions on. */
final class QueueWatch implements AutoCloseable {
    private static final int TIMEOUT_MS = 2_000;
    private static final int MOST_GROUPS = 10;
    private static final int MOST_PARTITIONS = 6;
    private static final int MOST_RECORDS = 40;
    private static final Map<Integer, String> STATES = Map.of(1, "acquired", 2, "acknowledged", 4, "archived");

    record Job(long offset, String state, int deliveries) {}

    /** @param more how many records follow the listed ones; negative if the start offset is beyond the log's end */
    record Window(String partition, long startOffset, List<Job> jobs, long more) {}

    record Queue(String name, String state, int coordinator, List<String> workers, List<Window> windows) {}

    private final Admin admin;
    private final Login login;
    private final Supplier<Cluster> cluster;
    private final Map<String, BrokerConnection> coordinators = new HashMap<>();
    private volatile List<Queue> queues = List.of();

    QueueWatch(Clients clients, Login login, Supplier<Cluster> cluster) {
        this.admin = clients.admin(TIMEOUT_MS);
        this.login = login;
        this.cluster = cluster;
    }

    List<Queue> latest() {
        return queues;
    }

    /** While a coordinator does not answer, the last picture stays. */
    void look() throws InterruptedException {
        try {
            var found = new ArrayList<Queue>();
            var names = admin.listGroups(ListGroupsOptions.forShareGroups()).valid().get().stream().map(GroupListing::groupId);
            for (var name : names.sorted().limit(MOST_GROUPS).toList()) {
                found.add(queue(name));
            }
            queues = List.copyOf(found);
        } catch (ExecutionException e) {
            // the next look tries again
        }
    }

    private Queue queue(String name) throws ExecutionException, InterruptedException {
        var group = admin.describeShareGroups(List.of(name)).describedGroups().get(name).get();
        var partitions = admin.listShareGroupOffsets(Map.of(name, new ListShareGroupOffsetsSpec())).all().get().get(name)
            .keySet().stream().sorted(Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition))
            .limit(MOST_PARTITIONS).toList();
        var names = partitions.stream().map(TopicPartition::topic).distinct().toList();
        var topics = admin.describeTopics(names).allTopicNames().get();
        var windows = new ArrayList<Window>();
        for (var partition : partitions) {
            var topicId = topics.get(partition.topic()).topicId();
            connection(group.coordinator()).shareState(name, topicId, partition.partition())
                .filter(state -> state.startOffset() >= 0).ifPresent(state -> windows.add(window(partition, state)));
        }
        return new Queue(name, group.groupState().toString(), group.coordinator().id(),
            group.members().stream().map(ShareMemberDescription::clientId).sorted().toList(), windows);
    }

    private synchronized BrokerConnection connection(Node node) {
        return coordinators.computeIfAbsent(node.host() + ":" + node.port(), address -> new BrokerConnection(address, login));
    }

    private Window window(TopicPartition partition, PartitionResult state) {
        var start = state.startOffset();
        long lag = Lag.of(Map.of(partition, start), cluster.get(), admin).getOrDefault(partition, 0L);
        var jobs = LongStream.range(start, start + lag).limit(MOST_RECORDS).mapToObj(offset -> job(offset, state)).toList();
        return new Window(partition.toString(), start, jobs, lag - jobs.size());
    }

    private static Job job(long offset, PartitionResult state) {
        return state.stateBatches().stream().filter(range -> range.firstOffset() <= offset && offset <= range.lastOffset())
            .map(range -> new Job(offset, STATES.getOrDefault((int) range.deliveryState(), "available"), range.deliveryCount()))
            .findFirst().orElse(new Job(offset, "available", 0));
    }

    @Override
    public synchronized void close() {
        admin.close(Duration.ZERO);
        coordinators.values().forEach(BrokerConnection::close);
    }
}
