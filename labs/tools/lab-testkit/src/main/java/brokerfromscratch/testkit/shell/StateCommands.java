package brokerfromscratch.testkit.shell;

import static org.apache.kafka.common.requests.ListOffsetsRequest.CONSUMER_REPLICA_ID;
import static org.apache.kafka.common.requests.ListOffsetsRequest.DEBUGGING_REPLICA_ID;

import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.RawConnection;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ListOffsetsResponse;

/**
 * The commands of JShell that return the state of the session's cluster as values. They use Kafka's public protocol, so they
 * also work on a site. A number that is not known is -1, as in the protocol.
 */
public final class StateCommands {
    static final long UNKNOWN = -1;
    private static final Duration SILENT_AFTER = Duration.ofSeconds(2);
    private static final short LIST_OFFSETS_VERSION = 5;

    /** One broker's copy of a partition. Only the leader reports a high watermark, and a silent broker reports no offset. */
    public record ReplicaRow(int partition, int broker, boolean leader, boolean inSync, long logEndOffset, long highWatermark) {}

    /** A partition of a group, and the client id of its member; or a member without a partition. What is missing is "-". */
    public record GroupRow(String partition, String member, long committed, long end, long lag) {}

    /** The current or last transaction of a transactional id. */
    public record TransactionRow(String id, String state, long producerId, int epoch, List<String> partitions) {}

    private StateCommands() {}

    /** Returns a row for each replica of each partition of a topic. */
    public static Rows<ReplicaRow> replicas(String topic) throws Exception {
        return Command.call(Needs.REPLICAS, () -> replicaRows(topic));
    }

    private static Rows<ReplicaRow> replicaRows(String topic) throws Exception {
        ClusterView.rejectMetadataLog(topic);
        ClusterView.awaitElections(topic);
        if (ClusterView.partitions(topic).isEmpty()) {
            throw new IllegalArgumentException("there is no topic " + topic);
        }
        try (var clients = Clients.of(ClusterView.bootstrapServers())) {
            var admin = clients.admin(ShellCommands.OBSERVER);
            var described = admin.describeTopics(List.of(topic)).topicNameValues().get(topic);
            var partitions = found(described, "topic " + topic, "the brokers").partitions();
            var names = partitions.stream().map(each -> new TopicPartition(topic, each.partition())).toList();
            var logEnds = new HashMap<Integer, Map<TopicPartition, Long>>();
            ShellCommands.cluster().brokerIds().forEach(id -> logEnds.put(id, ends(id, DEBUGGING_REPLICA_ID, names)));
            logEnds.values().removeIf(Map::isEmpty);
            var highWatermarks = highWatermarks(logEnds.keySet(), names);
            var rows = new ArrayList<ReplicaRow>();
            for (var partition : partitions) {
                var name = new TopicPartition(topic, partition.partition());
                for (int id : new TreeSet<>(ids(partition.replicas()))) {
                    var leads = partition.leader() != null && partition.leader().id() == id;
                    rows.add(new ReplicaRow(name.partition(), id, leads, ids(partition.isr()).contains(id),
                        logEnds.getOrDefault(id, Map.of()).getOrDefault(name, UNKNOWN),
                        leads ? highWatermarks.getOrDefault(name, UNKNOWN) : UNKNOWN));
                }
            }
            var notes = new ArrayList<>(ClusterView.notesOnReplicas());
            if (rows.stream().anyMatch(row -> !row.leader())) {
                notes.add("only a leader reports the high watermark; -1 means unknown");
            }
            return new Rows<>("replicas of " + topic, rows, notes);
        }
    }

    /** Returns a row for each partition that a group reads or has committed, and for each member that has none. */
    public static Rows<GroupRow> group(String id) throws Exception {
        return Command.call(Needs.GROUP, () -> GroupTable.of(id));
    }

    /** Returns a row for each transactional id. */
    public static Rows<TransactionRow> transactions() throws Exception {
        return Command.call(Needs.TRANSACTIONS, StateCommands::transactionRows);
    }

    private static Rows<TransactionRow> transactionRows() throws Exception {
        ClusterView.awaitMarkers();
        try (var clients = Clients.of(ClusterView.bootstrapServers())) {
            var admin = clients.admin(ShellCommands.OBSERVER);
            var ids = found(admin.listTransactions().all(), "transactions", "the coordinators").stream()
                .map(TransactionListing::transactionalId).sorted().toList();
            var described = found(admin.describeTransactions(ids).all(), "transactions", "the coordinators");
            return new Rows<>("transactions", ids.stream().map(id -> {
                var each = described.get(id);
                return new TransactionRow(id, each.state().toString(), each.producerId(), each.producerEpoch(),
                    each.topicPartitions().stream().sorted(ClusterView.BY_NAME).map(TopicPartition::toString).toList());
            }).toList(), ids.isEmpty() ? List.of("the brokers know no transactional.id") : List.of());
        }
    }

    /** Waits for a description, and explains if there is none. The source is who was asked, such as "the coordinator". */
    static <T> T found(KafkaFuture<T> description, String what, String source) throws Exception {
        Wait.quietly(Wait.LIMIT, () -> Wait.unless(description.isDone(), source + " to describe the " + what));
        try {
            return description.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof UnknownTopicOrPartitionException || e.getCause() instanceof GroupIdNotFoundException) {
                throw new IllegalArgumentException("there is no " + what);
            }
            throw new Refusal("cannot get the " + what + " from " + source + ": " + Wait.reason(e.getCause()));
        }
    }

    private static List<Integer> ids(List<Node> nodes) {
        return nodes.stream().map(Node::id).toList();
    }

    /** Asks each broker, because {@code Admin} would wait for a partition without a leader. Only a leader answers. */
    static Map<TopicPartition, Long> highWatermarks(Collection<Integer> brokerIds, Collection<TopicPartition> names) {
        var all = new HashMap<TopicPartition, Long>();
        for (var id : brokerIds) {
            ends(id, CONSUMER_REPLICA_ID, names).forEach((partition, end) -> all.merge(partition, end, Math::max));
        }
        return all;
    }

    /** Returns where the partitions end on one broker; nothing if it is silent. {@code Admin} cannot ask a follower. */
    static Map<TopicPartition, Long> ends(int brokerId, int replicaId, Collection<TopicPartition> partitions) {
        var latest = partitions.stream().collect(Collectors.toMap(each -> each, each -> new ListOffsetsPartition()
            .setPartitionIndex(each.partition()).setTimestamp(ListOffsetsRequest.LATEST_TIMESTAMP)));
        var request = new ListOffsetsRequestData().setReplicaId(replicaId)
            .setTopics(ListOffsetsRequest.toListOffsetsTopics(latest));
        var ends = new HashMap<TopicPartition, Long>();
        var version = (short) Math.min(LIST_OFFSETS_VERSION, OwnBroker.highestVersion(ApiKeys.LIST_OFFSETS));
        try (var connection = RawConnection.to(ClusterView.port(brokerId), SILENT_AFTER)) {
            var response = (ListOffsetsResponse) connection.ask(ApiKeys.LIST_OFFSETS, version, request);
            response.topics().forEach(topic -> topic.partitions().stream().filter(each -> each.errorCode() == Errors.NONE.code())
                .forEach(each -> ends.put(new TopicPartition(topic.name(), each.partitionIndex()), each.offset())));
            return ends;
        } catch (IOException e) {
            return Map.of();
        }
    }
}
