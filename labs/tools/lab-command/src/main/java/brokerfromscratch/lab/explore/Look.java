package brokerfromscratch.lab.explore;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.Terminal;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterResult;
import org.apache.kafka.clients.admin.DescribeLogDirsResult;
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
    private final Admin impatient;

    /**
     * A client without an idle connection sends its request to any broker, and a paused one would use up all its time.
     *
     * @param impatient a second client, which soon tries another broker, but may never get a response from a slow cluster
     */
    Look(Admin admin, Admin impatient) {
        this.admin = admin;
        this.impatient = impatient;
    }

    /** Prints the state of the cluster. */
    void tell(Terminal terminal) throws InterruptedException {
        var cluster = describeCluster();
        var brokers = answer(cluster.nodes());
        tell(cluster, brokers, terminal);
        var folders = admin.describeLogDirs(brokers.stream().map(Node::id).toList());
        awaitAny(folders.descriptions().values());          // leaves an idle connection to a broker that responds
        var names = answer(admin.listTopics(new ListTopicsOptions().listInternal(true)).names());
        var topics = new TreeMap<>(answer(admin.describeTopics(names).allTopicNames()));
        terminal.say("");
        terminal.say(topics.isEmpty() ? "no topics" : "topics: %d", topics.size());
        tell(topics.values(), folders, terminal);
    }

    private DescribeClusterResult describeCluster() throws InterruptedException {
        var first = admin.describeCluster();
        var second = impatient.describeCluster();
        awaitAny(List.of(first.nodes(), second.nodes()));
        return first.nodes().isDone() ? first : second;
    }

    private static void awaitAny(Collection<? extends KafkaFuture<?>> futures) throws InterruptedException {
        var done = new CountDownLatch(Math.min(1, futures.size()));
        futures.forEach(future -> future.whenComplete((result, failure) -> done.countDown()));
        done.await();
    }

    /**
     * Waits only once for dead brokers: the sizes and the starts time out together, and only leaders that have responded are
     * asked for the ends. Asking for both offsets together would send one request for the leaders to any broker.
     */
    private void tell(Collection<TopicDescription> topics, DescribeLogDirsResult folders, Terminal terminal)
            throws InterruptedException {
        var partitions = topics.stream()
            .flatMap(topic -> topic.partitions().stream().map(p -> new TopicPartition(topic.name(), p.partition()))).toList();
        var starts = offsets(partitions, OffsetSpec.earliest());
        var ends = offsets(starts.keySet(), OffsetSpec.latest());
        var sizes = sizes(folders);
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

    /** A partition is left out if it has no leader, or if its leader doesn't respond. */
    private Map<TopicPartition, Long> offsets(Collection<TopicPartition> partitions, OffsetSpec which)
            throws InterruptedException {
        var asked = admin.listOffsets(partitions.stream().collect(Collectors.toMap(p -> p, p -> which)));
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
    private static Map<TopicPartition, Long> sizes(DescribeLogDirsResult asked) throws InterruptedException {
        var sizes = new HashMap<TopicPartition, Long>();
        try {
            var folders = asked.allDescriptions().get();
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
