package minibroker.fetch;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import minibroker.log.LogOffsets;
import minibroker.metadata.MetadataImage;
import minibroker.produce.Partitions;
import minibroker.record.BatchFormat;
import minibroker.record.BatchHeader;
import minibroker.record.MalformedBatchException;
import minibroker.segment.DamagedFileException;
import minibroker.segment.TimestampAndOffset;
import minibroker.wire.ApiContext;
import minibroker.wire.ApiHandler;
import minibroker.wire.PacedRequest;
import minibroker.wire.Responder;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ListOffsetsResponse;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Answers ListOffsets: returns the offset of the first record with at least the given timestamp. Negative timestamps have a
 * special meaning:
 *
 * <pre>
 *   -1 latest: the first offset that the client must not read     -2 earliest: the start of the log
 *   -3 the record with the largest timestamp                      -4 earliest on this disk: also the start of the log
 *   -5 latest in tiered storage, -6 earliest not yet in it: no offset, because there is no tiered storage
 * </pre>
 *
 * Kafka: {@code KafkaApis.handleListOffsetRequest}, {@code UnifiedLog.fetchOffsetByTimestamp}.
 */
public final class ListOffsetsHandler implements ApiHandler {
    private static final ListOffsetsPartitionResponse NOTHING_THERE = new ListOffsetsPartitionResponse()
            .setTimestamp(ListOffsetsResponse.UNKNOWN_TIMESTAMP)
            .setOffset(ListOffsetsResponse.UNKNOWN_OFFSET);

    private final Supplier<MetadataImage> image;
    private final Partitions partitions;

    public ListOffsetsHandler(Supplier<MetadataImage> image, Partitions partitions) {
        this.image = image;
        this.partitions = partitions;
    }

    @Override
    public void handle(ApiContext context, AbstractRequest body, Responder reply) {
        var request = (ListOffsetsRequest) body;
        if (!FetchHandler.knowsIsolation(request.data().isolationLevel())) {
            reply.reply(request.getErrorResponse(0, new InvalidRequestException("unknown isolation level")));
            return;
        }
        var duplicates = request.duplicatePartitions();
        var answers = new LinkedHashMap<String, ListOffsetsTopicResponse>();
        var asked = new LinkedHashMap<TopicPartition, ListOffsetsPartition>();     // one that is named twice gets one error
        request.topics().forEach(topic -> topic.partitions().forEach(
                each -> asked.putIfAbsent(new TopicPartition(topic.name(), each.partitionIndex()), each)));
        PacedRequest.forEach(asked.keySet(), partitions.logs()::newPacer, reply, partition -> {
            var answer = answer(context, request, partition.topic(), asked.get(partition), duplicates);
            answers.computeIfAbsent(partition.topic(), name -> new ListOffsetsTopicResponse().setName(name)).partitions()
                    .add(answer.setPartitionIndex(partition.partition()));
        }, () -> reply.reply(new ListOffsetsResponse(new ListOffsetsResponseData().setTopics(List.copyOf(answers.values())))));
    }

    private ListOffsetsPartitionResponse answer(ApiContext context, ListOffsetsRequest request, String topic,
            ListOffsetsPartition asked, Set<TopicPartition> duplicates) {
        if (!context.allows(AclOperation.DESCRIBE, ResourceType.TOPIC, topic)) {
            return failed(Errors.TOPIC_AUTHORIZATION_FAILED);
        }
        if (duplicates.contains(new TopicPartition(topic, asked.partitionIndex()))) {
            return failed(Errors.INVALID_REQUEST);
        }
        if (request.version() < firstVersionWith(asked.timestamp())) {
            return failed(Errors.UNSUPPORTED_VERSION);
        }
        var partition = image.get().partition(topic, asked.partitionIndex());
        if (partition.isEmpty()) {
            return failed(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        }
        if (asked.currentLeaderEpoch() < -1) {                           // -1 means "unknown"; smaller epochs do not exist
            return failed(Errors.FENCED_LEADER_EPOCH);
        }
        var hosted = partitions.find(partition.get());
        var error = hosted.map(here -> here.leaderError(asked.currentLeaderEpoch())).orElse(Errors.NOT_LEADER_OR_FOLLOWER);
        // a tool that compares replicas, such as the console, may ask a follower
        var followerAnswers = error == Errors.NOT_LEADER_OR_FOLLOWER && hosted.map(Partitions.Hosted::log).isPresent()
                && request.replicaId() == ListOffsetsRequest.DEBUGGING_REPLICA_ID;
        if (error != Errors.NONE && !followerAnswers) {
            return failed(error);
        }
        try {
            var answer = lookUp(hosted.orElseThrow(), request, asked.timestamp());
            return isEarliest(asked.timestamp()) ? withEpoch(answer, request, firstEpochOrNone(hosted.orElseThrow())) : answer;
        } catch (DamagedFileException | MalformedBatchException e) {
            return failed(Errors.CORRUPT_MESSAGE);                       // the records are damaged, so a retry does not help
        } catch (IOException e) {
            return failed(Errors.KAFKA_STORAGE_ERROR);
        }
    }

    private static boolean isEarliest(long timestamp) {
        return timestamp == ListOffsetsRequest.EARLIEST_TIMESTAMP || timestamp == ListOffsetsRequest.EARLIEST_LOCAL_TIMESTAMP;
    }

    /** Returns -1 for a damaged log. A consumer would retry a failed look-up for ever, but it reports the error of its fetch. */
    private static int firstEpochOrNone(Partitions.Hosted hosted) throws IOException {
        try {
            return firstEpoch(hosted);
        } catch (DamagedFileException e) {
            return ListOffsetsResponse.UNKNOWN_EPOCH;
        }
    }

    /**
     * Returns the leader epoch of the first record, which is in the header of its batch, or the current epoch if there are no
     * records. Kafka keeps a list of all epochs next to the log ({@code LeaderEpochFileCache}); lab 14 adds one here, too.
     */
    private static int firstEpoch(Partitions.Hosted hosted) throws IOException {
        var offsets = hosted.log().offsets();
        var first = hosted.log().read(offsets.logStartOffset(), 0, true, offsets.logEndOffset());
        if (first.isEmpty()) {
            return hosted.leaderEpoch();
        }
        try (var file = first.get().file()) {
            var header = ByteBuffer.allocate(BatchFormat.HEADER_BYTES);
            file.read(header, first.get().position());
            return BatchHeader.read(header, 0).partitionLeaderEpoch();
        }
    }

    /** @throws MalformedBatchException if a batch cannot be decompressed */
    private static ListOffsetsPartitionResponse lookUp(Partitions.Hosted hosted, ListOffsetsRequest request, long timestamp)
            throws IOException {
        var log = hosted.log();
        var bound = boundFor(request, log.offsets());
        if (timestamp == ListOffsetsRequest.LATEST_TIMESTAMP) {
            return withEpoch(at(bound), request, hosted.leaderEpoch());
        }
        if (timestamp == ListOffsetsRequest.EARLIEST_TIMESTAMP || timestamp == ListOffsetsRequest.EARLIEST_LOCAL_TIMESTAMP) {
            return at(log.offsets().logStartOffset());                   // the caller adds the epoch
        }
        if (timestamp == ListOffsetsRequest.MAX_TIMESTAMP) {
            return visible(log.maxTimestamp(), bound, request);
        }
        if (timestamp < 0) {
            return NOTHING_THERE.duplicate();                            // there is no tiered storage
        }
        return visible(log.findByTimestamp(timestamp), bound, request);
    }

    /**
     * Returns the first offset that this client must not read, as for a Fetch. Only consumers send {@code
     * CONSUMER_REPLICA_ID}.
     */
    static long boundFor(ListOffsetsRequest request, LogOffsets offsets) {
        if (request.replicaId() != ListOffsetsRequest.CONSUMER_REPLICA_ID) {
            return FetchRole.FOLLOWER.bound(offsets);
        }
        return FetchRole.ofConsumer(request.isolationLevel() == IsolationLevel.READ_COMMITTED).bound(offsets);
    }

    /** Returns the first version with this special timestamp, or a version that never exists if there is no such timestamp. */
    private static int firstVersionWith(long timestamp) {
        if (timestamp >= ListOffsetsRequest.EARLIEST_TIMESTAMP) {
            return 1;
        }
        if (timestamp == ListOffsetsRequest.MAX_TIMESTAMP) {
            return 7;                                                    // KIP-734
        }
        if (timestamp == ListOffsetsRequest.EARLIEST_LOCAL_TIMESTAMP) {
            return 8;                                                    // KIP-405
        }
        if (timestamp == ListOffsetsRequest.LATEST_TIERED_TIMESTAMP) {
            return 9;                                                    // KIP-1005
        }
        return timestamp == ListOffsetsRequest.EARLIEST_PENDING_UPLOAD_TIMESTAMP ? 11 : Integer.MAX_VALUE;   // KIP-1023
    }

    private static ListOffsetsPartitionResponse at(long offset) {
        return new ListOffsetsPartitionResponse().setTimestamp(ListOffsetsResponse.UNKNOWN_TIMESTAMP).setOffset(offset);
    }

    /** Returns the record's offset, timestamp and epoch, or no offset if there is no record or the client must not read it. */
    private static ListOffsetsPartitionResponse visible(Optional<TimestampAndOffset> found, long bound,
            ListOffsetsRequest request) {
        return found.filter(visible -> visible.offset() < bound)
                .map(visible -> withEpoch(at(visible.offset()).setTimestamp(visible.timestampMs()), request,
                        visible.leaderEpoch()))
                .orElseGet(NOTHING_THERE::duplicate);
    }

    /** Adds the leader epoch of the record; the field exists since version 4. */
    private static ListOffsetsPartitionResponse withEpoch(ListOffsetsPartitionResponse answer, ListOffsetsRequest request,
            int epoch) {
        return request.version() >= 4 ? answer.setLeaderEpoch(epoch) : answer;
    }

    private static ListOffsetsPartitionResponse failed(Errors error) {
        return NOTHING_THERE.duplicate().setErrorCode(error.code());
    }
}
