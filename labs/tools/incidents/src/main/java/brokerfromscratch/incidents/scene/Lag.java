package brokerfromscratch.incidents.scene;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/** How far a consumer group is behind at one moment, by the number of the partition. */
public record Lag(Map<Integer, Position> partitions) {
    /** @param member the member that reads the partition, or "" */
    public record Position(long committed, long end, String member) {
        public long lag() {
            return Math.max(0, end - committed);
        }
    }

    /** Asks the cluster. A partition without a committed offset counts from its first record. */
    public static Lag of(Admin admin, Subscriber subscriber) throws InterruptedException, ExecutionException {
        var topic = subscriber.topic();
        var group = subscriber.group();
        var partitions = admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic).partitions().stream()
            .filter(info -> info.leader() != null && !info.leader().isEmpty())
            .map(info -> new TopicPartition(topic, info.partition())).toList();
        var committed = admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get();
        var starts = offsets(admin, partitions, OffsetSpec.earliest());
        var ends = offsets(admin, partitions, OffsetSpec.latest());
        var members = new HashMap<TopicPartition, String>();
        admin.describeConsumerGroups(List.of(group)).all().get().get(group).members().forEach(member ->
            member.assignment().topicPartitions().forEach(partition -> members.put(partition, member.consumerId())));
        var positions = new TreeMap<Integer, Position>();
        for (var partition : partitions) {
            var offset = committed.get(partition) == null ? 0 : committed.get(partition).offset();
            positions.put(partition.partition(),
                new Position(Math.max(offset, starts.get(partition)), ends.get(partition), members.getOrDefault(partition, "")));
        }
        return new Lag(positions);
    }

    private static Map<TopicPartition, Long> offsets(Admin admin, List<TopicPartition> partitions, OffsetSpec which)
            throws InterruptedException, ExecutionException {
        var request = new HashMap<TopicPartition, OffsetSpec>();
        partitions.forEach(partition -> request.put(partition, which));
        var offsets = new HashMap<TopicPartition, Long>();
        admin.listOffsets(request).all().get().forEach((partition, result) -> offsets.put(partition, result.offset()));
        return offsets;
    }

    public Position at(int partition) {
        return partitions.getOrDefault(partition, new Position(0, 0, ""));
    }

    public long total() {
        return partitions.values().stream().mapToLong(Position::lag).sum();
    }
}
