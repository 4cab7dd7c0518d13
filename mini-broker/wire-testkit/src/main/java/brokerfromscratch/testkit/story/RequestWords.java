package brokerfromscratch.testkit.story;

import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.BeginQuorumEpochRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.VoteRequestData;
import org.apache.kafka.common.message.VoteResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.RequestHeader;

/**
 * Describes what a client and a broker say to each other, by the few fields that matter: {@code readings-0 from 3}, and
 * {@code readings-0: offsets 3-5, high watermark 6}. Newer versions of a request have only the id of a topic. Then the id stands
 * in place of the name, and the caller may replace it.
 */
public final class RequestWords {
    private RequestWords() {
    }

    /** Returns the name and the version of a request, and what it asks for. */
    public static String ofRequest(RequestHeader header, ApiMessage request) {
        var words = ofRequest(request);
        return header.apiKey().name + " v" + header.apiVersion() + (words.isEmpty() ? "" : ": " + words);
    }

    /** Returns what a request asks for. It is empty if the name of the request says it all. */
    public static String ofRequest(ApiMessage request) {
        if (request instanceof MetadataRequestData metadata) {
            return wantedTopics(metadata);
        } else if (request instanceof CreateTopicsRequestData create) {
            return list(create.topics(), topic -> topic.name() + " with " + topic.numPartitions()
                + (topic.numPartitions() == 1 ? " partition" : " partitions"));
        } else if (request instanceof DeleteTopicsRequestData delete) {                 // a version has one of the two
            return String.join("; ", delete.topicNames()) + list(delete.topics(), topic -> name(topic.name(), topic.topicId()));
        } else if (request instanceof VoteRequestData vote) {
            return QuorumWords.candidacy(vote) + ", " + QuorumWords.logEnd(vote);
        } else if (request instanceof BeginQuorumEpochRequestData begin) {
            return "epoch " + QuorumWords.announcement(begin);
        } else if (request instanceof ProduceRequestData produce) {
            return "acks=" + produce.acks() + ", " + list(produce.topicData(), topic -> list(topic.partitionData(),
                each -> name(topic.name(), topic.topicId(), each.index()) + ": "
                    + list(batches(each.records()), RequestWords::sent)));
        } else if (request instanceof FetchRequestData fetch) {
            return list(fetch.topics(), topic -> list(topic.partitions(), each -> wanted(topic, each)));
        } else if (request instanceof ListOffsetsRequestData offsets) {
            return list(offsets.topics(), topic -> list(topic.partitions(),
                each -> place(each.timestamp()) + " of " + topic.name() + "-" + each.partitionIndex()));
        }
        return CoordinatorWords.ofRequest(request);
    }

    private static String wantedTopics(MetadataRequestData request) {
        if (request.topics() == null) {
            return "all topics";
        }
        return request.topics().isEmpty() ? "no topics" : list(request.topics(), topic -> name(topic.name(), topic.topicId()));
    }

    /** Returns what a response says. */
    public static String ofResponse(AbstractResponse response) {
        var data = response.data();
        if (data instanceof MetadataResponseData metadata) {
            return Stream.of("brokers " + metadata.brokers().stream().map(each -> each.nodeId()).sorted().toList(),
                    "controller " + metadata.controllerId(), list(metadata.topics(), RequestWords::topic))
                .filter(part -> !part.isEmpty()).collect(Collectors.joining(", "));
        } else if (data instanceof CreateTopicsResponseData create) {
            return list(create.topics(), topic -> topic.name() + ": " + or(topic.errorCode(), "created"));
        } else if (data instanceof ProduceResponseData produce) {
            return list(produce.responses(), topic -> list(topic.partitionResponses(),
                each -> name(topic.name(), topic.topicId(), each.index()) + ": "
                    + or(each.errorCode(), "stored at " + each.baseOffset())));
        } else if (data instanceof FetchResponseData fetch) {
            return or(fetch.errorCode(), list(fetch.responses(), topic -> list(topic.partitions(),
                each -> fetched(topic, each, RequestWords::offsets))));
        } else if (data instanceof ListOffsetsResponseData offsets) {
            return list(offsets.topics(), topic -> list(topic.partitions(),
                each -> or(each.errorCode(), "offset " + each.offset())));
        }
        return errors(response).isEmpty() ? ofSuccess(data) : list(errors(response), Errors::name);
    }

    /** Returns the errors in all parts of a response. */
    public static List<Errors> errors(AbstractResponse response) {
        return response.errorCounts().keySet().stream().filter(error -> error != Errors.NONE).sorted().toList();
    }

    private static String ofSuccess(ApiMessage data) {
        if (data instanceof ApiVersionsResponseData versions) {
            return list(versions.apiKeys(), each -> (ApiKeys.hasId(each.apiKey()) ? ApiKeys.forId(each.apiKey()).name
                : "key " + each.apiKey()) + " " + each.minVersion() + "-" + each.maxVersion());
        } else if (data instanceof DescribeQuorumResponseData quorum) {
            return list(quorum.topics(), topic -> list(topic.partitions(),
                each -> (each.leaderId() < 0 ? "no leader" : "leader " + each.leaderId()) + " in term " + each.leaderEpoch()));
        } else if (data instanceof VoteResponseData vote) {
            return QuorumWords.answer(vote);
        }
        return CoordinatorWords.ofSuccess(data);
    }

    /** Returns the complete batches. The last one in a Fetch response may be cut off. */
    public static List<? extends RecordBatch> batches(BaseRecords records) {
        return records instanceof Records all ? StreamSupport.stream(all.batches().spliterator(), false).toList() : List.of();
    }

    private static String topic(MetadataResponseData.MetadataResponseTopic topic) {
        return name(topic.name(), topic.topicId()) + ": "
            + or(topic.errorCode(), "leaders " + Arrays.toString(topic.partitions().stream().map(p -> p.leaderId()).toArray()));
    }

    private static String sent(RecordBatch batch) {
        return batch.countOrNull() + (Integer.valueOf(1).equals(batch.countOrNull()) ? " record" : " records")
            + (batch.hasProducerId() ? ", sequence " + batch.baseSequence() : "");
    }

    static String wanted(FetchTopic topic, FetchPartition partition) {
        return name(topic.topic(), topic.topicId(), partition.partition()) + " from " + partition.fetchOffset();
    }

    /** @param contents describes the batches, if there are any */
    static String fetched(FetchableTopicResponse topic, PartitionData answer,
            Function<List<? extends RecordBatch>, String> contents) {
        var name = name(topic.topic(), topic.topicId(), answer.partitionIndex()) + ": ";
        if (answer.divergingEpoch().endOffset() >= 0) {
            return name + "epoch " + answer.divergingEpoch().epoch() + " ends at " + answer.divergingEpoch().endOffset();
        }
        var batches = batches(answer.records());
        return name + or(answer.errorCode(), (batches.isEmpty() ? "nothing" : contents.apply(batches))
            + ", high watermark " + answer.highWatermark() + aborted(answer));
    }

    static String offsets(List<? extends RecordBatch> batches) {
        return batches.stream()
            .map(batch -> batch.baseOffset() + (batch.isControlBatch() ? " (marker)" : "-" + batch.lastOffset()))
            .collect(Collectors.joining(" ", "offsets ", ""));
    }

    private static String aborted(PartitionData answer) {
        return answer.abortedTransactions() == null || answer.abortedTransactions().isEmpty() ? ""
            : ", aborted from " + list(answer.abortedTransactions(), each -> String.valueOf(each.firstOffset()));
    }

    private static String place(long timestamp) {
        if (timestamp == ListOffsetsRequest.EARLIEST_TIMESTAMP) {
            return "the beginning";
        }
        return timestamp == ListOffsetsRequest.LATEST_TIMESTAMP ? "the end" : "the time " + timestamp;
    }

    static String name(String topic, Uuid id, int partition) {
        return name(topic, id) + "-" + partition;
    }

    private static String name(String topic, Uuid id) {
        return topic == null || topic.isEmpty() ? id.toString() : topic;
    }

    static String or(short errorCode, String success) {
        return errorCode == Errors.NONE.code() ? success : Errors.forCode(errorCode).name();
    }

    static <T> String list(Iterable<T> parts, Function<T, String> words) {
        return StreamSupport.stream(parts.spliterator(), false).map(words).collect(Collectors.joining("; "));
    }
}
