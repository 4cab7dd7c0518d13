package brokerfromscratch.lab.explore;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.Terminal;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterResult;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/** Asks a cluster for its brokers, topics and partitions, and prints them. */
final class Look {
    private final Admin admin;

    Look(Admin admin) {
        this.admin = admin;
    }

    /** Prints the state of the cluster. */
    void tell(Terminal terminal) throws InterruptedException {
        var cluster = admin.describeCluster();
        var brokers = answer(cluster.nodes());
        tell(cluster, brokers, terminal);
        var names = answer(admin.listTopics(new ListTopicsOptions().listInternal(true)).names());
        var topics = new TreeMap<>(answer(admin.describeTopics(names).allTopicNames()));
        terminal.say("");
        terminal.say(topics.isEmpty() ? "no topics" : "topics: %d", topics.size());
        tell(topics.values(), brokers, terminal);
    }

    /**
     * Waits only once for dead brokers: the first two requests time out together, and the third goes only to leaders that
     * have responded. The order matters: if its connection is busy, the client may ask a paused broker for the leaders.
     */
    private void tell(Collection<TopicDescription> topics, Collection<Node> brokers, Terminal terminal)
            throws InterruptedException {
        var partitions = topics.stream()
            .flatMap(topic -> topic.partitions().stream().map(p -> new TopicPartition(topic.name(), p.partition()))).toList();
        var askedStarts = ask(partitions, OffsetSpec.earliest());
        var sizes = sizes(brokers);
        var starts = offsets(partitions, askedStarts);
        var ends = offsets(starts.keySet(), ask(starts.keySet(), OffsetSpec.latest()));
        topics.forEach(topic -> tell(topic, starts, ends, sizes, terminal));
    }

    private static void tell(DescribeClusterResult cluster, Collection<Node> brokers, Terminal terminal)
            throws InterruptedException {
        var controller = answer(cluster.controller());
        terminal.say("cluster %s", answer(cluster.clusterId()));
        brokers.stream().sorted(Comparator.comparing(Node::id)).forEach(broker -> terminal.say("  broker %d at %s:%d%s",
            broker.id(), broker.host(), broker.port(), broker.equals(controller) ? ", the controller" : ""));
    }

    private static void tell(TopicDescription topic, Map<TopicPartition, Long> starts, Map<TopicPartition, Long> ends,
            Map<TopicPartition, Long> sizes, Terminal terminal) {
        terminal.say("  %s%s", topic.name(), topic.isInternal() ? " (internal)" : "");
        terminal.say("    partition  leader  isr       start       end   records%s", sizes.isEmpty() ? "" : "       size");
        for (var p : topic.partitions()) {
            var partition = new TopicPartition(topic.name(), p.partition());
            tell(p, starts.get(partition), ends.get(partition), sizes.get(partition), terminal);
        }
    }

    private static void tell(TopicPartitionInfo p, Long start, Long end, Long size, Terminal terminal) {
        var isr = p.isr().stream().map(node -> String.valueOf(node.id())).collect(Collectors.joining(","));
        var leader = p.leader() == null ? "none" : p.leader().idString();
        var count = start == null || end == null ? "?" : String.valueOf(end - start);
        terminal.say("    %9d  %6s  %-6s %8s  %8s  %8s%s", p.partition(), leader, isr, start == null ? "?" : start,
            end == null ? "?" : end, count, size == null ? "" : "  %9s".formatted(inWords(size)));
    }

    private ListOffsetsResult ask(Collection<TopicPartition> partitions, OffsetSpec which) {
        return admin.listOffsets(partitions.stream().collect(Collectors.toMap(p -> p, p -> which)));
    }

    /** Waits for the offsets. A partition is left out if it has no leader, or if its leader doesn't respond. */
    private static Map<TopicPartition, Long> offsets(Collection<TopicPartition> partitions, ListOffsetsResult asked)
            throws InterruptedException {
        var offsets = new HashMap<TopicPartition, Long>();
        for (var partition : partitions) {
            try {
                offsets.put(partition, asked.partitionResult(partition).get().offset());
            } catch (ExecutionException e) {
                // its row shows question marks
            }
        }
        return offsets;
    }

    /** Returns the size of the largest replica of each partition. Empty if a broker does not support the request. */
    private Map<TopicPartition, Long> sizes(Collection<Node> brokers) throws InterruptedException {
        var sizes = new HashMap<TopicPartition, Long>();
        try {
            var folders = admin.describeLogDirs(brokers.stream().map(Node::id).toList()).allDescriptions().get();
            folders.values().forEach(byPath -> byPath.values().forEach(folder -> folder.replicaInfos()
                .forEach((partition, replica) -> sizes.merge(partition, replica.size(), Math::max))));
        } catch (ExecutionException e) {
            return Map.of();
        }
        return sizes;
    }

    static String inWords(long bytes) {
        return bytes < 10_000 ? bytes + " B" : bytes < 10_000_000 ? bytes / 1_000 + " kB" : bytes / 1_000_000 + " MB";
    }

    private static <T> T answer(KafkaFuture<T> future) throws InterruptedException {
        try {
            return future.get();
        } catch (ExecutionException e) {
            throw new LabException("something accepts connections there but doesn't respond like a Kafka broker: "
                + e.getCause().getMessage(), e);
        }
    }
}
