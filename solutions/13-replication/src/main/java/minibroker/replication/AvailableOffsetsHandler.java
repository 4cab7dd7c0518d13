package minibroker.replication;

import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import minibroker.metadata.MetadataImage;
import minibroker.wire.ApiContext;
import minibroker.wire.ApiHandler;
import minibroker.wire.Responder;
import minibroker.wire.WatchedResponder;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ListOffsetsResponse;

/**
 * Wraps the handler of ListOffsets, so that the end of a partition never moves back for consumers.
 *
 * <pre>
 *   old leader   high watermark 100 ──▶ a consumer learns that the end is 100      ✗
 *   new leader   log end 100, high watermark 97          OFFSET_NOT_AVAILABLE      until its followers have fetched
 * </pre>
 *
 * <p>Offsets before the high watermark are returned as usual. Kafka: {@code Partition.fetchOffsetForTimestamp}, KIP-207.
 */
public final class AvailableOffsetsHandler implements ApiHandler {
    private static final int OFFSET_NOT_AVAILABLE_SINCE = 5;                   // the version of ListOffsets

    private final Supplier<MetadataImage> image;
    private final Predicate<TopicIdPartition> isBehind;
    private final ApiHandler listOffsets;

    /** @param isBehind see {@link ReplicationLeader#isBehindEarlierLeaders} */
    public AvailableOffsetsHandler(Supplier<MetadataImage> image, Predicate<TopicIdPartition> isBehind, ApiHandler listOffsets) {
        this.image = image;
        this.isBehind = isBehind;
        this.listOffsets = listOffsets;
    }

    @Override
    public void handle(ApiContext context, AbstractRequest body, Responder responder) {
        var request = (ListOffsetsRequest) body;
        var isConsumer = request.replicaId() == ListOffsetsRequest.CONSUMER_REPLICA_ID;
        listOffsets.handle(context, body, isConsumer ? checked(request, responder) : responder);
    }

    /** Returns the leader epoch of a partition, or empty if it is unknown or this broker is behind its earlier leaders. */
    private Optional<Integer> epochUnlessBehind(TopicPartition partition) {
        return image.get().partition(partition.topic(), partition.partition()).filter(known -> !isBehind.test(known))
                .map(known -> image.get().topicsById().get(known.topicId()).partitions().get(known.partition()).leaderEpoch());
    }

    /** Replaces offsets that are not available by an error. */
    private void check(ListOffsetsRequest request, ListOffsetsResponse response, Predicate<TopicPartition> isAvailable) {
        var isNew = request.version() >= OFFSET_NOT_AVAILABLE_SINCE;
        var error = isNew ? Errors.OFFSET_NOT_AVAILABLE : Errors.LEADER_NOT_AVAILABLE;
        var timestamps = new LinkedHashMap<TopicPartition, Long>();            // a partition that is named twice has an error
        request.topics().forEach(topic -> topic.partitions().forEach(asked ->
                timestamps.put(new TopicPartition(topic.name(), asked.partitionIndex()), asked.timestamp())));
        response.topics().forEach(topic -> topic.partitions().forEach(found -> {
            var partition = new TopicPartition(topic.name(), found.partitionIndex());
            if (found.errorCode() == Errors.NONE.code() && dependsOnTheEnd(timestamps.get(partition), found.offset())
                    && !isAvailable.test(partition)) {
                found.setErrorCode(error.code()).setOffset(ListOffsetsResponse.UNKNOWN_OFFSET)
                        .setLeaderEpoch(ListOffsetsResponse.UNKNOWN_EPOCH);
            }
        }));
    }

    /** Returns true for the end itself, and for a record that was not found: it may be after the high watermark. */
    private static boolean dependsOnTheEnd(long timestamp, long foundOffset) {
        var isLookUp = timestamp >= 0 || timestamp == ListOffsetsRequest.MAX_TIMESTAMP;
        return timestamp == ListOffsetsRequest.LATEST_TIMESTAMP || isLookUp && foundOffset == ListOffsetsResponse.UNKNOWN_OFFSET;
    }

    /** Returns a responder that checks the response. A large request takes several turns, and any of them may read an offset. */
    private Responder checked(ListOffsetsRequest request, Responder responder) {
        var epochsAtArrival = new LinkedHashMap<TopicPartition, Integer>();
        request.topics().forEach(topic -> topic.partitions().forEach(asked -> {
            var partition = new TopicPartition(topic.name(), asked.partitionIndex());
            epochUnlessBehind(partition).ifPresent(epoch -> epochsAtArrival.put(partition, epoch));
        }));
        Predicate<TopicPartition> wasAlwaysAvailable = partition ->
                epochUnlessBehind(partition).filter(epoch -> epoch.equals(epochsAtArrival.get(partition))).isPresent();
        return new WatchedResponder(responder, (response, send) -> {
            if (response != null) {
                check(request, (ListOffsetsResponse) response, wasAlwaysAvailable);
            }
            send.run();
        });
    }
}
