package ownbroker;

import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.ListOffsetsRequest;

/** Reads partitions for consumers. */
record ReadRequests(Topics topics, State state) {
    private static final int MAX_FETCH_BYTES = 8 * 1024 * 1024;

    ListOffsetsResponseData listOffsets(Request request) {
        var response = new ListOffsetsResponseData();
        for (var topic : request.data(ListOffsetsRequestData.class).topics()) {
            var results = new ListOffsetsTopicResponse().setName(topic.name());
            for (var partition : topic.partitions()) {
                results.partitions().add(findOffset(topic.name(), partition));
            }
            response.topics().add(results);
        }
        return response;
    }

    /** Finds the end, the beginning or a time. If all records are older, the offset stays -1. */
    private ListOffsetsPartitionResponse findOffset(String topic, ListOffsetsPartition asked) {
        var result = new ListOffsetsPartitionResponse().setPartitionIndex(asked.partitionIndex());
        try {
            var partition = topics.partition(topic, asked.partitionIndex());
            if (asked.timestamp() == ListOffsetsRequest.LATEST_TIMESTAMP) {
                return result.setOffset(partition.endOffset());
            } else if (asked.timestamp() == ListOffsetsRequest.EARLIEST_TIMESTAMP) {
                return result.setOffset(0);
            } else if (asked.timestamp() < 0) {
                throw Errors.UNSUPPORTED_VERSION.exception();
            }
            partition.firstSince(asked.timestamp()).ifPresent(
                found -> result.setOffset(found.offset()).setTimestamp(found.timestamp()));
            return result;
        } catch (ApiException e) {
            return result.setErrorCode(Errors.forException(e).code());
        }
    }

    /** Answers a Fetch as soon as the consumer should get its response, and no sooner. */
    FetchResponseData fetch(Request request) {
        var asked = request.data(FetchRequestData.class);
        var deadlineMs = State.nowMs() + asked.maxWaitMs();
        var response = readAll(asked);
        while (!isEnough(response, asked.minBytes()) && !isFull(response, asked)
                && State.nowMs() < deadlineMs) {
            state.await(deadlineMs - State.nowMs());
            response = readAll(asked);
        }
        return response;
    }

    /** Returns true if a size limit has kept records out, which waiting would only delay. */
    private static boolean isFull(FetchResponseData response, FetchRequestData asked) {
        var results = response.responses().stream()
            .flatMap(topic -> topic.partitions().stream()).iterator();
        for (var topic : asked.topics()) {
            for (var partition : topic.partitions()) {
                var result = results.next();
                var nextOffset = FetchResponse.recordsOrFail(result).lastBatch()
                    .map(last -> last.lastOffset() + 1).orElse(partition.fetchOffset());
                if (nextOffset < result.highWatermark()) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns true if the consumer should get this response now. */
    private static boolean isEnough(FetchResponseData response, int minBytes) {
        var partitions = response.responses().stream()
            .flatMap(topic -> topic.partitions().stream()).toList();
        return partitions.stream().anyMatch(each -> each.errorCode() != Errors.NONE.code())
            || partitions.stream().mapToLong(FetchResponse::recordsSize).sum() >= minBytes;
    }

    private FetchResponseData readAll(FetchRequestData asked) {
        var response = new FetchResponseData();
        var limit = Math.min(asked.maxBytes(), MAX_FETCH_BYTES);
        var size = 0;
        for (var topic : asked.topics()) {
            var results = new FetchableTopicResponse().setTopic(topic.topic());
            for (var partition : topic.partitions()) {
                var maxBytes = Math.min(partition.partitionMaxBytes(), limit - size);
                var result = readOne(topic.topic(), partition, maxBytes, size == 0);
                results.partitions().add(result);
                size += FetchResponse.recordsSize(result);
            }
            response.responses().add(results);
        }
        return response;
    }

    private PartitionData readOne(
            String topic, FetchPartition asked, int maxBytes, boolean atLeastOne) {
        var result = new PartitionData().setPartitionIndex(asked.partition()).setLogStartOffset(0);
        try {
            var partition = topics.partition(topic, asked.partition());
            result.setHighWatermark(partition.endOffset());
            result.setLastStableOffset(partition.endOffset());
            return result.setRecords(partition.read(asked.fetchOffset(), maxBytes, atLeastOne));
        } catch (ApiException e) {
            result.setErrorCode(Errors.forException(e).code());
            return result.setRecords(MemoryRecords.EMPTY);
        }
    }
}
