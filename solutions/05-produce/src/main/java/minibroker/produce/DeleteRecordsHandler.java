package minibroker.produce;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import minibroker.metadata.MetadataImage;
import minibroker.wire.ApiContext;
import minibroker.wire.ApiHandler;
import minibroker.wire.PacedRequest;
import minibroker.wire.Responder;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsPartitionResult;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsPartitionResultCollection;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsTopicResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.DeleteRecordsRequest;
import org.apache.kafka.common.requests.DeleteRecordsResponse;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Handles DeleteRecords, which deletes all records below an offset. Kafka Streams uses it for repartition topics, whose records
 * are not needed after they were read. The response is sent when all replicas have saved their new log start, so
 * that no crash brings the records back.
 */
public final class DeleteRecordsHandler implements ApiHandler {
    private final Supplier<MetadataImage> image;
    private final Partitions partitions;
    private final DeletionGate gate;

    public DeleteRecordsHandler(Supplier<MetadataImage> image, Partitions partitions, DeletionGate gate) {
        this.image = image;
        this.partitions = partitions;
        this.gate = gate;
    }

    /** The response to one request, which waits for {@code open} partitions. */
    private static final class Pending {
        final DeleteRecordsResponseData data = new DeleteRecordsResponseData();
        final long timeoutMs;
        final Responder reply;
        int open = 1;                                                   // one is for handle, which ends last

        Pending(DeleteRecordsRequest request, Responder reply) {
            this.timeoutMs = request.data().timeoutMs();
            this.reply = reply;
        }

        void done() {
            open--;
            if (open == 0) {
                reply.reply(new DeleteRecordsResponse(data));
            }
        }
    }

    @Override
    public void handle(ApiContext context, AbstractRequest body, Responder reply) {
        var pending = new Pending((DeleteRecordsRequest) body, reply);
        var asked = eachPartitionOnce((DeleteRecordsRequest) body);
        addTopics(asked.keySet(), pending.data);
        PacedRequest.forEach(asked.keySet(), partitions.logs()::newPacer, reply, partition -> {
            var result = delete(context, partition.topic(), asked.get(partition));
            pending.data.topics().find(partition.topic()).partitions().add(result);
            if (result.errorCode() == Errors.NONE.code()) {
                confirm(partition, result, pending);
            }
        }, pending::done);
    }

    /** Waits for this broker's disk, and then for the other replicas. */
    private void confirm(TopicPartition partition, DeleteRecordsPartitionResult result, Pending pending) {
        pending.open++;
        var id = image.get().partition(partition.topic(), partition.partition()).orElseThrow();
        Consumer<Errors> answer = pending.reply.guarded(error -> {
            result.setErrorCode(error.code());
            pending.done();
        });
        partitions.logs().saveLogStart(partitions.find(id).orElseThrow().log(), pending.reply.guarded(isSaved -> {
            if (isSaved) {
                gate.await(id, result.lowWatermark(), pending.timeoutMs, answer);
            } else {
                answer.accept(Errors.KAFKA_STORAGE_ERROR);
            }
        }));
    }

    /** If a partition is listed twice, the last entry is used, as in Kafka. */
    private static Map<TopicPartition, DeleteRecordsPartition> eachPartitionOnce(DeleteRecordsRequest request) {
        var asked = new LinkedHashMap<TopicPartition, DeleteRecordsPartition>();
        for (var topic : request.data().topics()) {
            topic.partitions().forEach(each -> asked.put(new TopicPartition(topic.name(), each.partitionIndex()), each));
        }
        return asked;
    }

    /**
     * Kafka's collection takes quadratic time to grow if its keys are consecutive. It grows when it reaches the size that it was
     * created for, so it gets room for one more.
     */
    private static void addTopics(Set<TopicPartition> asked, DeleteRecordsResponseData data) {
        var counts = new LinkedHashMap<String, Integer>();
        asked.forEach(partition -> counts.merge(partition.topic(), 1, Integer::sum));
        counts.forEach((topic, count) -> data.topics().add(new DeleteRecordsTopicResult().setName(topic)
                .setPartitions(new DeleteRecordsPartitionResultCollection(count + 1))));
    }

    private DeleteRecordsPartitionResult delete(ApiContext context, String topic, DeleteRecordsPartition asked) {
        if (!context.allows(AclOperation.DELETE, ResourceType.TOPIC, topic)) {
            return failed(asked, Errors.TOPIC_AUTHORIZATION_FAILED);
        }
        var partition = image.get().partition(topic, asked.partitionIndex());
        if (partition.isEmpty()) {
            return failed(asked, Errors.UNKNOWN_TOPIC_OR_PARTITION);
        }
        return Topic.isInternal(topic) ? failed(asked, Errors.INVALID_TOPIC_EXCEPTION) : delete(partition.get(), asked);
    }

    private DeleteRecordsPartitionResult delete(TopicIdPartition partition, DeleteRecordsPartition asked) {
        var hosted = partitions.find(partition);
        var error = hosted.map(here -> here.leaderError(-1)).orElse(Errors.NOT_LEADER_OR_FOLLOWER);
        if (error != Errors.NONE) {
            return failed(asked, error);
        }
        var log = hosted.orElseThrow().log();
        if (log.settings().compacted() && !log.settings().deleting()) {
            return failed(asked, Errors.POLICY_VIOLATION);              // a compacted log must keep the last record of each key
        }
        var offset = asked.offset() == DeleteRecordsRequest.HIGH_WATERMARK ? log.offsets().highWatermark() : asked.offset();
        if (offset < 0 || offset > log.offsets().highWatermark()) {
            return failed(asked, Errors.OFFSET_OUT_OF_RANGE);
        }
        try {
            log.raiseLogStart(offset);
        } catch (IOException e) {
            return failed(asked, Errors.KAFKA_STORAGE_ERROR);
        }
        return new DeleteRecordsPartitionResult()
                .setPartitionIndex(asked.partitionIndex())
                .setLowWatermark(log.offsets().logStartOffset());
    }

    private static DeleteRecordsPartitionResult failed(DeleteRecordsPartition asked, Errors error) {
        return new DeleteRecordsPartitionResult()
                .setPartitionIndex(asked.partitionIndex())
                .setLowWatermark(DeleteRecordsResponse.INVALID_LOW_WATERMARK)
                .setErrorCode(error.code());
    }
}
