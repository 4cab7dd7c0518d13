package minibroker.share;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import minibroker.log.LogOffsets;
import minibroker.metadata.MetadataImage;
import minibroker.offset.OffsetSettings;
import minibroker.produce.Partitions;
import minibroker.reconciliation.Partition;
import minibroker.transaction.Answers;
import minibroker.transaction.Leaders;
import minibroker.wire.PeerVersions;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData.ReadStateData;
import org.apache.kafka.common.message.ReadShareGroupStateResponseData.PartitionResult;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData.StateBatch;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData.WriteStateData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ListOffsetsResponse;
import org.apache.kafka.common.requests.ReadShareGroupStateRequest;
import org.apache.kafka.common.requests.ReadShareGroupStateResponse;
import org.apache.kafka.common.requests.WriteShareGroupStateRequest;
import org.apache.kafka.common.requests.WriteShareGroupStateResponse;

/**
 * The requests between the leader of a partition and the coordinator of a share group. If one broker is both, they are calls.
 * Loop thread only. Kafka: {@code PersisterStateManager}.
 */
public final class OtherBrokers implements ShareStore {
    enum Edge {
        LOG_START(ListOffsetsRequest.EARLIEST_TIMESTAMP, LogOffsets::logStartOffset),
        HIGH_WATERMARK(ListOffsetsRequest.LATEST_TIMESTAMP, LogOffsets::highWatermark);

        private final long timestamp;
        private final ToLongFunction<LogOffsets> offset;

        Edge(long timestamp, ToLongFunction<LogOffsets> offset) {
            this.timestamp = timestamp;
            this.offset = offset;
        }
    }

    private final Supplier<MetadataImage> image;
    private final Leaders leaders;
    private final ShareStore local;
    private final Partitions partitions;

    public OtherBrokers(Supplier<MetadataImage> image, Leaders leaders, ShareStore local, Partitions partitions) {
        this.image = image;
        this.leaders = leaders;
        this.local = local;
        this.partitions = partitions;
    }

    private int coordinatorOf(String groupId) {
        return leaders.coordinatorOf(OffsetSettings.TOPIC, groupId);
    }

    @Override
    public void read(String groupId, Partition partition, int leaderEpoch, Optional<LeaderLog> log,
            BiConsumer<Errors, StoredState> then) {
        if (leaders.isThisBroker(coordinatorOf(groupId))) {
            local.read(groupId, partition, leaderEpoch, log, then);
            return;
        }
        var one = new ReadShareGroupStateRequestData.PartitionData().setPartition(partition.number()).setLeaderEpoch(leaderEpoch);
        log.map(ShareRecordCodec::field).ifPresent(one.unknownTaggedFields()::add);
        var asked = new ReadStateData().setTopicId(partition.topicId()).setPartitions(List.of(one));
        var request = PeerVersions.build(new ReadShareGroupStateRequest.Builder(
                new ReadShareGroupStateRequestData().setGroupId(groupId).setTopics(List.of(asked))));
        leaders.<ReadShareGroupStateResponse>send(coordinatorOf(groupId), spread(groupId, partition), request, response -> {
            var result = response.map(found -> found.data().results().get(0).partitions().get(0));
            var error = result.map(found -> Errors.forCode(found.errorCode())).orElse(Errors.COORDINATOR_NOT_AVAILABLE);
            then.accept(error, error != Errors.NONE ? null : stored(result.get(), leaderEpoch));
        });
    }

    private static StoredState stored(PartitionResult read, int leaderEpoch) {
        var ranges = read.stateBatches().stream().map(batch ->
                RecordRange.stored(batch.firstOffset(), batch.lastOffset(), batch.deliveryState(), batch.deliveryCount()));
        return new StoredState(read.stateEpoch(), leaderEpoch, new ShareState(read.startOffset(), ranges.toList()));
    }

    @Override
    public void write(String groupId, Partition partition, StoredState stored, List<RecordRange> suspects,
            BiConsumer<Errors, List<Long>> then) {
        if (leaders.isThisBroker(coordinatorOf(groupId))) {
            local.write(groupId, partition, stored, suspects, then);
            return;
        }
        var batches = stored.state().ranges().stream().map(range -> batch(range, suspects.contains(range)));
        var written = new WriteStateData().setTopicId(partition.topicId()).setPartitions(List.of(
                new WriteShareGroupStateRequestData.PartitionData().setPartition(partition.number())
                        .setStateEpoch(stored.stateEpoch()).setLeaderEpoch(stored.leaderEpoch())
                        .setStartOffset(stored.state().startOffset()).setStateBatches(batches.toList())));
        var request = PeerVersions.build(new WriteShareGroupStateRequest.Builder(
                new WriteShareGroupStateRequestData().setGroupId(groupId).setTopics(List.of(written))));
        leaders.<WriteShareGroupStateResponse>send(coordinatorOf(groupId), spread(groupId, partition), request, response -> {
            var result = response.map(found -> found.data().results().get(0).partitions().get(0));
            then.accept(result.map(found -> Errors.forCode(found.errorCode())).orElse(Errors.COORDINATOR_NOT_AVAILABLE),
                    result.map(found -> ShareRecordCodec.refused(found.unknownTaggedFields())).orElse(List.of()));
        });
    }

    private static StateBatch batch(RecordRange range, boolean isSuspect) {
        var batch = new StateBatch().setFirstOffset(range.first()).setLastOffset(range.end() - 1)
                .setDeliveryState(range.state().id()).setDeliveryCount((short) range.deliveries());
        if (isSuspect) {
            batch.unknownTaggedFields().add(ShareRecordCodec.field(range.lock()));
        }
        return batch;
    }

    /** Chooses one of several connections. */
    private static long spread(String groupId, Partition partition) {
        return groupId.hashCode() + partition.topicId().getLeastSignificantBits() + partition.number();
    }

    /** Reports where the logs of those partitions begin or end whose leaders answer. */
    void offsets(Edge edge, Set<TopicPartition> wanted, Consumer<Map<TopicPartition, Long>> then) {
        var byLeader = wanted.stream().filter(partition -> leaders.of(partition).isPresent()).collect(
                Collectors.groupingBy(partition -> leaders.of(partition).orElseThrow(), TreeMap::new, Collectors.toList()));
        var found = new LinkedHashMap<TopicPartition, Long>();
        Answers.<Integer, Boolean>collect(byLeader.keySet(),
                (leader, done) -> offsets(edge, leader, byLeader.get(leader), found::put, () -> done.accept(true)),
                all -> then.accept(found));
    }

    private void offsets(Edge edge, int leader, List<TopicPartition> led, BiConsumer<TopicPartition, Long> found, Runnable then) {
        if (leaders.isThisBroker(leader)) {
            led.forEach(each -> image.get().partition(each.topic(), each.partition()).flatMap(partitions::find)
                    .map(Partitions.Hosted::log).ifPresent(log -> found.accept(each, edge.offset.applyAsLong(log.offsets()))));
            then.run();
            return;
        }
        var asked = new LinkedHashMap<TopicPartition, ListOffsetsPartition>();
        led.forEach(each -> asked.put(each, new ListOffsetsPartition().setPartitionIndex(each.partition())
                .setTimestamp(edge.timestamp)));
        var request = PeerVersions.build(ListOffsetsRequest.Builder.forConsumer(false, IsolationLevel.READ_UNCOMMITTED)
                .setTargetTimes(ListOffsetsRequest.toListOffsetsTopics(asked)));
        leaders.<ListOffsetsResponse>send(leader, 0, request, response -> {
            response.map(ListOffsetsResponse::topics).orElse(List.of()).forEach(topic -> topic.partitions().stream()
                    .filter(each -> each.errorCode() == Errors.NONE.code())
                    .forEach(each -> found.accept(new TopicPartition(topic.name(), each.partitionIndex()), each.offset())));
            then.run();
        });
    }
}
