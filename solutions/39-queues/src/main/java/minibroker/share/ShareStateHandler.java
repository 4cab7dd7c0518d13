package minibroker.share;

import java.nio.BufferUnderflowException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import minibroker.reconciliation.Partition;
import minibroker.security.ClusterOnlyHandler;
import minibroker.transaction.Answers;
import minibroker.wire.ApiContext;
import minibroker.wire.RequestTable;
import minibroker.wire.Responder;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData.PartitionData;
import org.apache.kafka.common.message.ReadShareGroupStateResponseData;
import org.apache.kafka.common.message.ReadShareGroupStateResponseData.ReadStateResult;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData;
import org.apache.kafka.common.message.WriteShareGroupStateResponseData;
import org.apache.kafka.common.message.WriteShareGroupStateResponseData.WriteStateResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.ReadShareGroupStateRequest;
import org.apache.kafka.common.requests.ReadShareGroupStateResponse;
import org.apache.kafka.common.requests.WriteShareGroupStateRequest;
import org.apache.kafka.common.requests.WriteShareGroupStateResponse;

/**
 * Answers ReadShareGroupState and WriteShareGroupState, which the leaders of partitions send to the coordinator of a group.
 *
 * <p>A read with the leader epoch -1 changes nothing, so a tool can use it to see the state and the delivery count of each record
 * in flight. Unlike Kafka's, the stored state also shows which records are acquired.
 */
public final class ShareStateHandler {
    private static final int ONLY_LOOKING = -1;

    private record Read(int leaderEpoch, Optional<LeaderLog> log) {}

    private final ShareGroupCoordinator groups;

    public ShareStateHandler(ShareGroupCoordinator groups) {
        this.groups = groups;
    }

    public void addTo(RequestTable table) {
        table.put(ApiKeys.READ_SHARE_GROUP_STATE, new ClusterOnlyHandler(AclOperation.CLUSTER_ACTION, this::read))
                .put(ApiKeys.WRITE_SHARE_GROUP_STATE, new ClusterOnlyHandler(AclOperation.CLUSTER_ACTION, this::write));
    }

    private void read(ApiContext context, AbstractRequest body, Responder reply) {
        var request = ((ReadShareGroupStateRequest) body).data();
        var asked = new LinkedHashMap<Partition, Read>();
        request.topics().forEach(topic -> topic.partitions().forEach(each ->
                asked.put(new Partition(topic.topicId(), each.partition()), new Read(each.leaderEpoch(), log(each)))));
        Answers.<Partition, ReadStateResult>collect(reply, asked.keySet(), (partition, then) ->
                read(request.groupId(), partition, asked.get(partition), reply.guarded((error, stored) ->
                        then.accept(new ReadStateResult().setTopicId(partition.topicId())
                                .setPartitions(List.of(result(partition, error, stored)))))),
                results -> reply.reply(new ReadShareGroupStateResponse(
                        new ReadShareGroupStateResponseData().setResults(List.copyOf(results.values())))));
    }

    private static Optional<LeaderLog> log(PartitionData asked) {
        try {
            return ShareRecordCodec.leaderLog(asked.unknownTaggedFields());
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            throw Errors.INVALID_REQUEST.exception("The description of the leader's log is malformed.");
        }
    }

    private void read(String groupId, Partition partition, Read asked, BiConsumer<Errors, StoredState> then) {
        if (asked.leaderEpoch != ONLY_LOOKING) {
            groups.read(groupId, partition, asked.leaderEpoch, asked.log, then);
        } else {
            then.accept(groups.error(groupId, false),
                    groups.stored(groupId, partition).orElse(new StoredState(0, 0, ShareState.startingAt(ShareState.NO_OFFSET))));
        }
    }

    private static ReadShareGroupStateResponseData.PartitionResult result(Partition partition, Errors error, StoredState stored) {
        var result = new ReadShareGroupStateResponseData.PartitionResult().setPartition(partition.number())
                .setErrorCode(error.code());
        return error != Errors.NONE ? result : result.setStateEpoch(stored.stateEpoch())
                .setStartOffset(stored.state().startOffset())
                .setStateBatches(stored.state().ranges().stream().map(range -> new ReadShareGroupStateResponseData.StateBatch()
                        .setFirstOffset(range.first()).setLastOffset(range.end() - 1).setDeliveryState(range.state().id())
                        .setDeliveryCount((short) range.deliveries())).toList());
    }

    private void write(ApiContext context, AbstractRequest body, Responder reply) {
        var request = ((WriteShareGroupStateRequest) body).data();
        var states = new LinkedHashMap<Partition, StoredState>();
        request.topics().forEach(topic -> topic.partitions().forEach(each ->
                states.put(new Partition(topic.topicId(), each.partition()), state(each))));
        Answers.<Partition, WriteStateResult>collect(reply, states.keySet(), (partition, then) ->
                groups.write(request.groupId(), partition, states.get(partition), suspects(states.get(partition)),
                        reply.guarded((error, refused) -> then.accept(written(partition, error, refused)))),
                results -> reply.reply(new WriteShareGroupStateResponse(
                        new WriteShareGroupStateResponseData().setResults(List.copyOf(results.values())))));
    }

    private static StoredState state(WriteShareGroupStateRequestData.PartitionData written) {
        try {
            return new StoredState(written.stateEpoch(), written.leaderEpoch(), new ShareState(written.startOffset(),
                    written.stateBatches().stream().map(ShareStateHandler::range).toList()));
        } catch (IllegalArgumentException e) {
            throw Errors.INVALID_REQUEST.exception(e.getMessage());
        }
    }

    private static RecordRange range(WriteShareGroupStateRequestData.StateBatch batch) {
        var range = RecordRange.stored(batch.firstOffset(), batch.lastOffset(), batch.deliveryState(), batch.deliveryCount());
        return ShareRecordCodec.lockOfSuspects(batch.unknownTaggedFields()).map(lock -> range.locked(lock, range.deliveries()))
                .orElse(range);
    }

    /** A request names the member only for these. */
    private static List<RecordRange> suspects(StoredState written) {
        return written.state().ranges().stream().filter(range -> range.lock() != null && !range.lock().equals(Lock.UNKNOWN))
                .toList();
    }

    private static WriteStateResult written(Partition partition, Errors error, List<Long> refused) {
        var result = new WriteShareGroupStateResponseData.PartitionResult().setPartition(partition.number())
                .setErrorCode(error.code());
        if (!refused.isEmpty()) {
            result.unknownTaggedFields().add(ShareRecordCodec.field(refused));
        }
        return new WriteStateResult().setTopicId(partition.topicId()).setPartitions(List.of(result));
    }
}
