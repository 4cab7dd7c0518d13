package brokerfromscratch.testkit.shell;

import brokerfromscratch.brokers.admin.DirectRequests;
import brokerfromscratch.brokers.admin.Topics;
import brokerfromscratch.testkit.faults.Call;
import brokerfromscratch.testkit.faults.LinkedCluster;
import brokerfromscratch.testkit.faults.Observer;
import brokerfromscratch.testkit.story.RequestWords;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ListTransactionsResponse;

/** What the commands need to know about the session's cluster. It asks no broker that is down, paused or cut off. */
final class ClusterView {
    static final Comparator<TopicPartition> BY_NAME =
        Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition);
    private static final Duration REPLICATION_LIMIT = Duration.ofSeconds(10);
    private static final int LIST_OFFSETS_VERSION = 5;
    private static final int DESCRIBE_CONFIGS_VERSION = 4;

    /** The log start offset, the last stable offset and the high watermark of a partition. */
    record Offsets(long start, long stable, long end) {}

    private ClusterView() {}

    // ---- brokers ----

    /** Returns "down", "paused" or "cut off"; nothing for a healthy broker. */
    static Optional<String> faultOf(int brokerId) {
        return ShellCommands.cluster() instanceof LinkedCluster linked ? linked.faultOf(brokerId) : Optional.empty();
    }

    static boolean isCut(int oneBrokerId, int otherBrokerId) {
        return ShellCommands.cluster() instanceof LinkedCluster linked && linked.isCut(oneBrokerId, otherBrokerId);
    }

    /** Returns a sentence for each broker that has a fault. */
    static List<String> faults() {
        return ShellCommands.cluster().brokerIds().stream()
            .flatMap(id -> faultOf(id).map(fault -> "broker " + id + " is " + fault).stream()).toList();
    }

    /** Returns the notes below a table with in-sync replicas. */
    static List<String> notesOnReplicas() {
        var notes = new ArrayList<>(faults());
        if (OwnBroker.isInUse() && ShellCommands.cluster().brokerIds().size() > 1) {
            notes.add("the small broker commits with a majority, so a node that it calls in sync may still be behind");
            if (Journals.canBeShown()) {
                notes.add("these offsets count only committed records; journal() shows the others, too");
            }
        }
        return notes;
    }

    static List<Integer> healthy() {
        return ShellCommands.cluster().brokerIds().stream().filter(id -> faultOf(id).isEmpty()).toList();
    }

    /** Returns true if enough brokers are healthy to have a controller. */
    static boolean hasMajority() {
        return healthy().size() > ShellCommands.cluster().brokerIds().size() / 2;
    }

    static void requireMajority() {
        if (!hasMajority()) {
            OwnBroker.watcher().requireNoStub();
            throw new Refusal("no leader can be elected: " + Screen.list(faults()));
        }
    }

    static void requireAnyBroker() {
        if (healthy().isEmpty()) {
            OwnBroker.watcher().requireNoStub();
            throw new Refusal("no broker answers: " + Screen.list(faults()));
        }
    }

    /** Leaves out brokers with a fault, from which a new client would get old metadata or none. */
    static String bootstrapServers() {
        return healthy().isEmpty() ? ShellCommands.cluster().bootstrapServers()
            : healthy().stream().map(ShellCommands::address).collect(Collectors.joining(","));
    }

    static int port(int brokerId) {
        return Integer.parseInt(ShellCommands.address(brokerId).replaceFirst(".*:", ""));
    }

    static DirectRequests direct() {
        return ShellCommands.cluster() instanceof LinkedCluster linked ? linked.direct()
            : new DirectRequests(ShellCommands.cluster().brokerIds(), ClusterView::port, null);
    }

    /** Passes on each error in a response to this kind of request, until the returned action is run. A site shows none. */
    static Runnable onError(ApiKeys kind, String clientId, Consumer<Errors> listener) {
        return !(ShellCommands.cluster() instanceof LinkedCluster linked) ? () -> {} : linked.observe(new Observer() {
            @Override
            public void response(Call call, AbstractResponse response) {
                if (call.header().apiKey() == kind && clientId.equals(call.header().clientId())) {
                    RequestWords.errors(response).forEach(listener);
                }
            }
        });
    }

    // ---- topics ----

    /** Returns the partitions of a topic, or none if it does not exist. A broker may lag, so the newest view counts. */
    static List<MetadataResponsePartition> partitions(String topic) {
        var newest = new TreeMap<Integer, MetadataResponsePartition>();
        askEach(id -> new Topics(direct()).partitions(id, topic)).forEach(partition -> newest.merge(partition.partitionIndex(),
            partition, (one, other) -> other.leaderEpoch() > one.leaderEpoch() ? other : one));
        var hasLeader = newest.values().stream().anyMatch(partition -> partition.leaderId() >= 0);
        if (!hasLeader && OwnBroker.isInUse() && !Topic.isInternal(topic)) {
            requireMajority();                              // without a leader, it serves nothing and may not know the topic
        }
        return List.copyOf(newest.values());
    }

    /** Returns the id that tells a topic from a deleted one of the same name; nothing if no broker reports one. */
    static Optional<Uuid> topicId(String topic) {
        try {
            return new Topics(direct()).leaders(topic).keySet().stream().map(TopicIdPartition::topicId).findFirst();
        } catch (IOException | IllegalStateException noAnswer) {
            return Optional.empty();
        }
    }

    static List<TopicPartition> namesOfPartitions(String topic) {
        return partitions(topic).stream().map(each -> new TopicPartition(topic, each.partitionIndex())).toList();
    }

    /** Returns the names of all topics but Kafka's own. */
    static Set<String> topics() {
        return new TreeSet<>(askEach(new Topics(direct())::names));
    }

    static boolean agreeOnTopics() {
        return Set.copyOf(askEach(id -> List.of(Set.copyOf(new Topics(direct()).names(id))))).size() == 1;
    }

    /** Returns the settings of a topic or a broker, once for each broker that answers. */
    static List<Map<String, String>> settings(ConfigResource.Type type, String name) {
        var request = new DescribeConfigsRequestData().setResources(List.of(new DescribeConfigsResource()
            .setResourceType(type.id()).setResourceName(name).setConfigurationKeys(null)));
        return askEach(id -> {
            var response = DirectRequests.withoutErrors(direct().ask(id, DESCRIBE_CONFIGS_VERSION, request));
            Map<String, String> values = new TreeMap<>();
            ((DescribeConfigsResponseData) response).results().get(0).configs()
                .forEach(each -> values.put(each.name(), each.value()));
            return List.of(values);
        });
    }

    static String brokerSetting(String name) {
        var id = healthy().stream().findFirst().orElse(1);
        return settings(ConfigResource.Type.BROKER, id.toString()).get(0).get(name);
    }

    static String noSuchTopic(String topic) {
        if (OwnBroker.isInUse() && (Topic.isInternal(topic) || isMetadataLog(topic))) {
            return "there is no topic " + topic + ": the small broker has no internal topics"
                + (Journals.canBeShown() ? "; journal() shows what it stores" : "");
        } else if (isMetadataLog(topic)) {
            return topic + " is the controller's log, not a topic for clients; see log(\"" + topic + "\") and quorum()";
        } else if (topic.equals(Topic.SHARE_GROUP_STATE_TOPIC_NAME)) {
            return "only Apache Kafka has " + topic + "; our broker keeps that state in " + Topic.GROUP_METADATA_TOPIC_NAME;
        } else if (Topic.isInternal(topic)) {
            return "there is no topic " + topic + " yet: the broker creates it when a client first needs it";
        }
        var others = healthy().isEmpty() ? Set.of() : topics();
        return "there is no topic " + topic + (others.isEmpty() ? "" : ", only " + Screen.list(others));
    }

    static boolean isMetadataLog(String topic) {
        return topic.equals(Topic.CLUSTER_METADATA_TOPIC_NAME);
    }

    static void rejectMetadataLog(String topic) {
        if (isMetadataLog(topic)) {
            throw new Refusal(noSuchTopic(topic));
        }
    }

    /** Waits until each healthy broker knows this many partitions of a topic. */
    static void awaitPartitions(String topic, int count) {
        var topics = new Topics(direct());
        topics.awaitOnEach("does not know the partitions of " + topic, id -> {
            OwnBroker.early().writeIfStuck();
            return topics.partitions(id, topic).size() >= count;
        });
    }

    /** Returns the leader of a partition if that is healthy. */
    static Optional<Integer> leader(TopicPartition partition) {
        if (isMetadataLog(partition.topic())) {
            return Quorum.leader().map(Quorum.View::node);
        }
        return healthy().isEmpty() ? Optional.empty() : partitions(partition.topic()).stream()
            .filter(each -> each.partitionIndex() == partition.partition())
            .map(MetadataResponsePartition::leaderId).filter(healthy()::contains).findFirst();
    }

    /** Waits until the controller has replaced each leader of a topic that has a fault, or has found no successor. */
    static void awaitElections(String topic) {
        if (isMetadataLog(topic)) {
            Wait.upTo(Wait.LIMIT, () -> Wait.unless(!hasMajority() || Quorum.leader().isPresent(), "a new controller"));
            return;
        }
        Wait.upTo(Wait.LIMIT, () -> Wait.unless(!hasMajority() || partitions(topic).stream().allMatch(each ->
            healthy().contains(each.leaderId()) || each.leaderId() < 0 && Collections.disjoint(each.isrNodes(), healthy())),
            "a new leader of " + topic));
    }

    static void awaitAllInSync() {
        Wait.upTo(Wait.LIMIT, () -> Wait.unless(topics().stream().flatMap(topic -> partitions(topic).stream())
            .allMatch(each -> each.isrNodes().containsAll(each.replicaNodes())), "all replicas to be in sync"));
    }

    /** Returns the offsets of a partition; nothing while no leader answers. */
    static Optional<Offsets> offsets(TopicPartition partition) {
        try {
            int leader = leader(partition).orElseThrow(IOException::new);
            var end = offset(leader, partition, ListOffsetsRequest.LATEST_TIMESTAMP, IsolationLevel.READ_UNCOMMITTED);
            var stable = !OwnBroker.offers(ApiKeys.END_TXN) ? end
                : offset(leader, partition, ListOffsetsRequest.LATEST_TIMESTAMP, IsolationLevel.READ_COMMITTED);
            var start = offset(leader, partition, ListOffsetsRequest.EARLIEST_TIMESTAMP, IsolationLevel.READ_UNCOMMITTED);
            return Optional.of(new Offsets(start, Math.min(stable, end), end));
        } catch (IOException noLeader) {
            return Optional.empty();
        }
    }

    private static long offset(int brokerId, TopicPartition partition, long timestamp, IsolationLevel level) throws IOException {
        var wanted = new ListOffsetsPartition().setPartitionIndex(partition.partition()).setTimestamp(timestamp);
        var request = new ListOffsetsRequestData().setReplicaId(ListOffsetsRequest.CONSUMER_REPLICA_ID)
            .setIsolationLevel(level.id()).setTopics(ListOffsetsRequest.toListOffsetsTopics(Map.of(partition, wanted)));
        var response = DirectRequests.withoutErrors(direct().ask(brokerId, LIST_OFFSETS_VERSION, request));
        return ((ListOffsetsResponseData) response).topics().get(0).partitions().get(0).offset();
    }

    /** Waits until consumers can see what the leader has now, unless a fault may prevent that. */
    static void awaitReplication(TopicPartition partition) {
        var ids = ShellCommands.cluster().brokerIds();
        var hasCut = ids.stream().anyMatch(one -> ids.stream().anyMatch(other -> one < other && isCut(one, other)));
        if (faults().isEmpty() && !hasCut) {
            Wait.quietly(REPLICATION_LIMIT, () -> unreplicated(partition).map(any -> "the followers of " + partition));
        }
    }

    /** Returns a sentence if the leader has records above its high watermark. */
    static Optional<String> unreplicated(TopicPartition partition) {
        if (ShellCommands.cluster().brokerIds().size() == 1 || OwnBroker.isInUse()) {
            return Optional.empty();
        }
        long logEndOffset = leader(partition)
            .map(id -> StateCommands.ends(id, ListOffsetsRequest.DEBUGGING_REPLICA_ID, List.of(partition)).get(partition))
            .orElse(0L);
        return offsets(partition).filter(offsets -> offsets.end() < logEndOffset).map(offsets ->
            "%s: the records from offset %d on are hidden until enough replicas have them".formatted(partition, offsets.end()));
    }

    // ---- transactions ----

    /** Returns a sentence if an open transaction hides the end of this partition. */
    static Optional<String> openTransaction(TopicPartition partition) {
        return offsets(partition).filter(offsets -> offsets.stable() < offsets.end()).map(offsets ->
            "%s: a transaction is open, so read_committed stops at offset %d, %d before the end"
                .formatted(partition, offsets.stable(), offsets.end() - offsets.stable()));
    }

    /** Waits for the markers of the transactions that have ended, because a commit returns before they are written. */
    static void awaitMarkers() {
        var ending = new ListTransactionsRequestData().setStateFilters(List.of("PrepareCommit", "PrepareAbort"));
        if (hasMajority() && !partitions(Topic.TRANSACTION_STATE_TOPIC_NAME).isEmpty()) {
            Wait.upTo(Wait.LIMIT, () -> askEach(id -> ((ListTransactionsResponse) direct().ask(id, 0, ending)).data()
                .transactionStates()).stream().findFirst().map(each -> "the markers of " + each.transactionalId()));
        }
    }

    private interface Question<T> {
        List<T> ask(int brokerId) throws IOException;
    }

    /** Returns the answers of all brokers that answer; at least one must. */
    private static <T> List<T> askEach(Question<T> question) {
        var answers = new ArrayList<List<T>>();
        var failures = new ArrayList<>(faults());
        for (var id : healthy()) {
            try {
                answers.add(question.ask(id));
            } catch (IOException e) {
                failures.add("broker " + id + " fails with " + e);
            }
        }
        if (answers.isEmpty()) {
            throw new Refusal("no broker answers: " + Screen.list(failures));
        }
        return answers.stream().flatMap(List::stream).toList();
    }
}
