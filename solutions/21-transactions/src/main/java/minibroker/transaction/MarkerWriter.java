package minibroker.transaction;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import minibroker.log.AppendOrigin;
import minibroker.metadata.MetadataImage;
import minibroker.offset.CoordinatorLog;
import minibroker.offset.OffsetSettings;
import minibroker.produce.LeaderAppend;
import minibroker.record.TransactionMarker;
import minibroker.runtime.Clock;
import minibroker.runtime.EventLoop;
import minibroker.runtime.Pacer;
import minibroker.wire.ApiContext;
import minibroker.wire.ApiHandler;
import minibroker.wire.Responder;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.TransactionResult;
import org.apache.kafka.common.requests.WriteTxnMarkersRequest;
import org.apache.kafka.common.requests.WriteTxnMarkersRequest.TxnMarkerEntry;
import org.apache.kafka.common.requests.WriteTxnMarkersResponse;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Appends markers to the partitions that this broker leads. They come from its own coordinator, or in a WriteTxnMarkers request
 * from another one or from {@code kafka-transactions abort}. Kafka: {@code KafkaApis.handleWriteTxnMarkersRequest}.
 */
public final class MarkerWriter implements ApiHandler {
    private static final short ACKS_ALL = -1;

    private final Pacer pacer;
    private final Clock clock;
    private final Supplier<MetadataImage> image;
    private final TransactionalPartitions partitions;
    private final LeaderAppend leader;
    private final CoordinatorLog offsetsLog;

    public MarkerWriter(EventLoop loop, Clock clock, Supplier<MetadataImage> image, TransactionalPartitions partitions,
            LeaderAppend leader, CoordinatorLog offsetsLog) {
        this.pacer = new Pacer(clock::nanos, loop::submit);
        this.clock = clock;
        this.image = image;
        this.partitions = partitions;
        this.leader = leader;
        this.offsetsLog = offsetsLog;
    }

    @Override
    public void handle(ApiContext context, AbstractRequest body, Responder reply) {
        if (!context.allows(AclOperation.CLUSTER_ACTION, ResourceType.CLUSTER, Resource.CLUSTER_NAME)
                && !context.allows(AclOperation.ALTER, ResourceType.CLUSTER, Resource.CLUSTER_NAME)) {
            reply.reply(body.getErrorResponse(0, Errors.CLUSTER_AUTHORIZATION_FAILED.exception()));
            return;
        }
        Answers.<TxnMarkerEntry, Map<TopicPartition, Errors>>collect(reply, ((WriteTxnMarkersRequest) body).markers(),
                (marker, then) -> write(marker, reply::guard, then), byMarker -> reply.reply(response(byMarker)));
    }

    private static WriteTxnMarkersResponse response(Map<TxnMarkerEntry, Map<TopicPartition, Errors>> byMarker) {
        var byProducer = new LinkedHashMap<Long, Map<TopicPartition, Errors>>();
        byMarker.forEach((marker, errors) ->
                byProducer.computeIfAbsent(marker.producerId(), id -> new LinkedHashMap<>()).putAll(errors));
        return new WriteTxnMarkersResponse(byProducer);
    }

    /** Calls {@code then} when the marker is committed, or has failed, in each of its partitions. */
    void write(TxnMarkerEntry marker, Consumer<Map<TopicPartition, Errors>> then) {
        write(marker, Runnable::run, then);
    }

    private void write(TxnMarkerEntry marker, Consumer<Runnable> guard, Consumer<Map<TopicPartition, Errors>> then) {
        Answers.collect(marker.partitions(), (name, whenDone) -> image.get().partition(name.topic(), name.partition())
                .ifPresentOrElse(partition -> pacer.run(() -> guard.accept(() -> append(marker, partition, whenDone))),
                        () -> whenDone.accept(Errors.UNKNOWN_TOPIC_OR_PARTITION)), then);
    }

    private Errors refusal(TxnMarkerEntry marker, TopicIdPartition partition) {
        if (marker.producerId() < 0 || marker.producerEpoch() < 0) {
            return Errors.INVALID_REQUEST;
        }
        var hasNextEpoch = marker.transactionVersion() >= StoredTransaction.RAISES_EPOCH;
        return partitions.led(partition).map(led -> led.producer(marker.producerId()))
                .map(producer -> producer.markerError(marker.producerEpoch(), marker.coordinatorEpoch(), hasNextEpoch))
                .orElse(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    private void append(TxnMarkerEntry marker, TopicIdPartition partition, Consumer<Errors> then) {
        var error = refusal(marker, partition);
        if (error != Errors.NONE) {
            then.accept(error);
            return;
        }
        var batch = new TransactionMarker(marker.transactionResult() == TransactionResult.COMMIT, marker.coordinatorEpoch())
                .toBatch(marker.producerId(), marker.producerEpoch(), clock.wallMs());
        if (partition.topic().equals(OffsetSettings.TOPIC)) {
            offsetsLog.appendMarker(partition.partition(), batch, then);
        } else {
            leader.append(partition, batch, AppendOrigin.COORDINATOR, ACKS_ALL, TransactionSettings.WRITE_TIMEOUT_MS,
                    outcome -> then.accept(outcome.error()));
        }
    }
}
