package brokerfromscratch.testkit.shell;

import static org.apache.kafka.common.config.ConfigResource.Type.TOPIC;

import brokerfromscratch.testkit.Clients;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.ApiKeys;

/** The commands of JShell that show topics, and the work behind {@code topic(...)}. */
public final class TopicCommands {
    private static final String FACTOR = "replication.factor";
    private static final String REPLICAS = "replicas";
    private static final Map<String, Object> PATIENT = Map.of("request.timeout.ms", 10_000, "default.api.timeout.ms", 30_000);
    private static final ClusterView.Offsets UNKNOWN = new ClusterView.Offsets(-1, -1, -1);

    /** A partition with its log start offset and its high watermark; -1 without a leader. */
    public record PartitionRow(String partition, int leader, List<Integer> inSync, long start, long end) {}

    private TopicCommands() {}

    /** Returns a row for each partition of each topic but Kafka's own, which are named below the table. */
    public static Rows<PartitionRow> topics() {
        return Command.call(Needs.TOPICS, TopicCommands::partitionRows);
    }

    private static Rows<PartitionRow> partitionRows() {
        var rows = new ArrayList<PartitionRow>();
        for (var topic : ClusterView.topics()) {
            ClusterView.awaitElections(topic);
            for (var each : ClusterView.partitions(topic)) {
                var partition = new TopicPartition(topic, each.partitionIndex());
                var offsets = OwnBroker.offers(ApiKeys.LIST_OFFSETS) ? ClusterView.offsets(partition).orElse(UNKNOWN) : UNKNOWN;
                rows.add(new PartitionRow(partition.toString(), each.leaderId(), each.isrNodes().stream().sorted().toList(),
                    offsets.start(), offsets.end()));
            }
        }
        var none = OwnBroker.isInUse() ? "there is no topic" : "there is no topic, apart from Kafka's own";
        var notes = new ArrayList<>(rows.isEmpty() ? List.of(none) : ClusterView.notesOnReplicas());
        if (!rows.isEmpty() && !OwnBroker.offers(ApiKeys.LIST_OFFSETS)) {
            notes.add("start and end are -1 until the broker offers ListOffsets (lab 32)");
        }
        Stream.of(Topic.GROUP_METADATA_TOPIC_NAME, Topic.TRANSACTION_STATE_TOPIC_NAME)
            .filter(topic -> !ClusterView.partitions(topic).isEmpty())
            .forEach(topic -> notes.add("an internal topic is left out; see replicas(\"" + topic + "\")"));
        return new Rows<>("topics", rows, notes);
    }

    /** Returns the leader of each partition in order, or -1 if it has none. Waits while a failed leader is being replaced. */
    public static List<Integer> leaders(String topic) {
        return Command.call(Needs.TOPICS, () -> {
            ClusterView.awaitElections(topic);
            var partitions = ClusterView.partitions(topic);
            if (partitions.isEmpty()) {
                throw new Refusal(ClusterView.noSuchTopic(topic));
            }
            return partitions.stream().map(partition -> partition.leaderId()).toList();
        });
    }

    /** Prints the settings that apply to a topic. */
    public static void settings(String topic) {
        Command.run(Needs.SETTINGS, () -> {
            if (ClusterView.partitions(topic).isEmpty()) {
                Screen.say("%s", ClusterView.noSuchTopic(topic));
            } else if (valuesOf(topic).isEmpty()) {
                Screen.say("the broker lists no settings for %s", topic);
            } else {
                valuesOf(topic).forEach((name, value) -> Screen.say("%s=%s", name, value));
            }
        });
    }

    static Map<String, String> valuesOf(String topic) {
        return ClusterView.settings(TOPIC, topic).get(0);
    }

    /** Creates a topic, or changes the one that exists. Without a number of partitions, a new one gets the default. */
    static void define(String name, OptionalInt partitions, Map<String, String> typed) {
        Needs.TOPIC.check();
        ClusterView.rejectMetadataLog(name);
        var before = ClusterView.partitions(name).size();
        if (typed.containsKey(REPLICAS) || before > 0 && typed.containsKey(FACTOR)) {
            Needs.TOPIC_WITH_REPLICAS.check();
        }
        var count = partitions.orElseGet(() -> before > 0 ? before : defaultPartitions());
        if (!ClusterView.hasMajority()) {
            OwnBroker.watcher().requireNoStub();
            throw new Refusal("topics cannot change without a controller: " + Screen.list(ClusterView.faults()));
        } else if (before > 0 && (typed.containsKey(FACTOR) || typed.containsKey(REPLICAS))) {
            throw new IllegalArgumentException(name + " exists; admin().alterPartitionReassignments changes its replicas");
        }
        try (var clients = Clients.of(ClusterView.bootstrapServers())) {
            var admin = clients.admin(PATIENT);
            if (before == 0) {
                Wait.answer(admin.createTopics(List.of(newTopic(name, count, typed))).all());
            } else {
                change(admin, name, before, count, typed);
            }
        }
        Needs.TOPICS.check();                               // fails if three nodes don't share topics yet
        ClusterView.awaitPartitions(name, count);
        Wait.upTo(Wait.LIMIT, () -> Wait.unless(OwnBroker.isInUse() || Set.copyOf(ClusterView.settings(TOPIC, name)).size() == 1,
            "all brokers to learn that"));
        confirm(name, typed);
        if (before > 0 && count > before) {
            Screen.say("producers and classic groups notice that within metadata.max.age.ms (5 minutes); "
                + "produce(topic, ...) does so now");
            ShellCommands.background().report();
        }
    }

    /** The small broker accepts any setting, so only those that it reports back are confirmed. */
    private static void confirm(String name, Map<String, String> typed) {
        var byEffect = typed.entrySet().stream()
            .collect(Collectors.partitioningBy(setting -> !OwnBroker.isInUse() || isReported(name, setting)));
        Screen.say("topic %s has %s%s", name, Screen.count(ClusterView.partitions(name).size(), "partition"),
            byEffect.get(true).isEmpty() ? "" : ", " + Screen.list(byEffect.get(true)));
        if (!byEffect.get(false).isEmpty()) {
            Screen.say("the small broker ignores %s; topic settings need the large broker", Screen.list(byEffect.get(false)));
        }
    }

    private static boolean isReported(String topic, Map.Entry<String, String> setting) {
        if (setting.getKey().equals(FACTOR)) {
            return ClusterView.partitions(topic).get(0).replicaNodes().size() == Integer.parseInt(setting.getValue());
        }
        return OwnBroker.offers(ApiKeys.DESCRIBE_CONFIGS) && valuesOf(topic).entrySet().contains(setting);
    }

    private static int defaultPartitions() {
        return OwnBroker.isInUse() ? 1 : Integer.parseInt(ClusterView.brokerSetting("num.partitions"));
    }

    private static NewTopic newTopic(String name, int partitions, Map<String, String> typed) {
        var settings = new HashMap<>(typed);
        var factor = Optional.ofNullable(settings.remove(FACTOR)).map(Short::valueOf);
        if (!settings.containsKey(REPLICAS)) {
            return new NewTopic(name, Optional.of(partitions), factor).configs(settings);
        }
        var brokers = Stream.of(settings.remove(REPLICAS).split(",")).map(String::strip).map(Integer::valueOf).toList();
        return new NewTopic(name, IntStream.range(0, partitions).boxed().collect(Collectors.toMap(each -> each, each -> brokers)))
            .configs(settings);
    }

    private static void change(Admin admin, String name, int before, int count, Map<String, String> settings) {
        if (count != before) {
            Needs.TOPIC_WITH_MORE_PARTITIONS.check();
            Wait.answer(admin.createPartitions(Map.of(name, NewPartitions.increaseTo(count))).all());
        }
        if (settings.isEmpty()) {
            return;
        }
        Needs.TOPIC_WITH_OTHER_SETTINGS.check();
        var changes = settings.entrySet().stream()
            .map(each -> new AlterConfigOp(new ConfigEntry(each.getKey(), each.getValue()), AlterConfigOp.OpType.SET)).toList();
        Wait.answer(admin.incrementalAlterConfigs(Map.of(new ConfigResource(TOPIC, name), changes)).all());
    }
}
