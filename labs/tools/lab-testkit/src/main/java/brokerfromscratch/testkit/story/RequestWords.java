package brokerfromscratch.testkit.story;

import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ListOffsetsRequest;

/**
 * Describes what a client and a broker say to each other, by the few fields that matter: {@code readings-0 from 3}, and
 * {@code readings-0: offsets 3-5, high watermark 6}. {@link MessageWords} does the same for brokers among themselves.
 */
public final class RequestWords {
    private static final int SHOWN_OF_ID = 6;

    private RequestWords() {
    }

    /** Returns what a request asks for. It is empty if the name of the request says it all. */
    public static String ofRequest(ApiMessage request) {
        if (request instanceof MetadataRequestData metadata) {
            return metadata.topics() == null ? "all topics"
                : metadata.topics().isEmpty() ? "no topics" : list(metadata.topics(), topic -> topic.name());
        } else if (request instanceof CreateTopicsRequestData create) {
            return list(create.topics(), topic -> topic.name() + " with " + topic.numPartitions() + " partitions");
        } else if (request instanceof ProduceRequestData produce) {
            return "acks=" + produce.acks() + ", " + list(produce.topicData(), topic -> list(topic.partitionData(),
                each -> topic.name() + "-" + each.index() + ": " + list(batches(each.records()), RequestWords::sent)));
        } else if (request instanceof FetchRequestData fetch) {
            return list(fetch.topics(), topic -> list(topic.partitions(),
                each -> topic.topic() + "-" + each.partition() + " from " + each.fetchOffset()));
        } else if (request instanceof ListOffsetsRequestData offsets) {
            return list(offsets.topics(), topic -> list(topic.partitions(),
                each -> place(each.timestamp()) + " of " + topic.name() + "-" + each.partitionIndex()));
        }
        return ofGroupRequest(request);
    }

    private static String ofGroupRequest(ApiMessage request) {
        if (request instanceof JoinGroupRequestData join) {
            return join.groupId() + ", " + (join.memberId().isEmpty() ? "a new member" : member(join.memberId()));
        } else if (request instanceof SyncGroupRequestData sync) {
            return member(sync.memberId(), sync.generationId())
                + (sync.assignments().isEmpty() ? "" : ", with a plan for " + sync.assignments().size());
        } else if (request instanceof HeartbeatRequestData heartbeat) {
            return member(heartbeat.memberId(), heartbeat.generationId());
        } else if (request instanceof OffsetCommitRequestData commit) {
            return commit.groupId() + " in generation " + commit.generationIdOrMemberEpoch() + ", " + list(commit.topics(),
                topic -> list(topic.partitions(), each -> topic.name() + "-" + each.partitionIndex() + " at "
                    + each.committedOffset()));
        } else if (request instanceof OffsetFetchRequestData fetch) {
            return fetch.groupId();
        }
        return "";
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
                each -> topic.name() + "-" + each.index() + ": " + or(each.errorCode(), "stored at " + each.baseOffset())));
        } else if (data instanceof FetchResponseData fetch) {
            return or(fetch.errorCode(), list(fetch.responses(), topic -> list(topic.partitions(),
                each -> topic.topic() + "-" + each.partitionIndex() + ": " + or(each.errorCode(), fetched(each)))));
        } else if (data instanceof ListOffsetsResponseData offsets) {
            return list(offsets.topics(), topic -> list(topic.partitions(),
                each -> or(each.errorCode(), "offset " + each.offset())));
        }
        var errors = response.errorCounts().keySet().stream().filter(error -> error != Errors.NONE).sorted().toList();
        return errors.isEmpty() ? ofSuccess(data) : list(errors, Errors::name);
    }

    private static String ofSuccess(ApiMessage data) {
        if (data instanceof ApiVersionsResponseData versions) {
            return list(versions.apiKeys(), each -> (ApiKeys.hasId(each.apiKey()) ? ApiKeys.forId(each.apiKey()).name
                : "key " + each.apiKey()) + " " + each.minVersion() + "-" + each.maxVersion());
        } else if (data instanceof InitProducerIdResponseData init) {
            return "producer " + init.producerId();
        } else if (data instanceof FindCoordinatorResponseData find && find.coordinators().isEmpty()) {
            return "broker " + find.nodeId();
        } else if (data instanceof JoinGroupResponseData join) {
            return member(join.memberId(), join.generationId()) + ", led by " + member(join.leader()) + ", "
                + join.members().size() + " subscriptions";
        } else if (data instanceof SyncGroupResponseData sync) {
            return "an assignment of " + sync.assignment().length + " bytes";
        } else if (data instanceof OffsetFetchResponseData fetch && !fetch.topics().isEmpty()) {
            return list(fetch.topics(), topic -> list(topic.partitions(),
                each -> topic.name() + "-" + each.partitionIndex() + " at " + each.committedOffset()));
        } else if (data instanceof DescribeQuorumResponseData quorum) {
            return list(quorum.topics(), topic -> list(topic.partitions(),
                each -> (each.leaderId() < 0 ? "no leader" : "leader " + each.leaderId()) + " in term " + each.leaderEpoch()));
        }
        return "done";
    }

    /** Returns the complete batches. The last one in a Fetch response may be cut off. */
    public static List<? extends RecordBatch> batches(BaseRecords records) {
        return records instanceof Records all ? StreamSupport.stream(all.batches().spliterator(), false).toList() : List.of();
    }

    private static String topic(MetadataResponseData.MetadataResponseTopic topic) {
        return topic.name() + ": "
            + or(topic.errorCode(), "leaders " + Arrays.toString(topic.partitions().stream().map(p -> p.leaderId()).toArray()));
    }

    private static String sent(RecordBatch batch) {
        return batch.countOrNull() + (Integer.valueOf(1).equals(batch.countOrNull()) ? " record" : " records")
            + (batch.hasProducerId() ? ", sequence " + batch.baseSequence() : "");
    }

    private static String fetched(FetchResponseData.PartitionData partition) {
        var offsets = batches(partition.records()).stream().map(batch -> batch.baseOffset() + "-" + batch.lastOffset()).toList();
        return (offsets.isEmpty() ? "nothing" : "offsets " + String.join(" ", offsets)) + ", high watermark "
            + partition.highWatermark();
    }

    private static String place(long timestamp) {
        return timestamp == ListOffsetsRequest.EARLIEST_TIMESTAMP ? "the beginning"
            : timestamp == ListOffsetsRequest.LATEST_TIMESTAMP ? "the end" : "the time " + timestamp;
    }

    private static String member(String id, int generation) {
        return member(id) + " in generation " + generation;
    }

    /** The ends of ids differ more than their beginnings. */
    private static String member(String id) {
        return "member " + id.substring(Math.max(0, id.length() - SHOWN_OF_ID));
    }

    private static String or(short errorCode, String success) {
        return errorCode == Errors.NONE.code() ? success : Errors.forCode(errorCode).name();
    }

    private static <T> String list(Iterable<T> parts, Function<T, String> words) {
        return StreamSupport.stream(parts.spliterator(), false).map(words).collect(Collectors.joining("; "));
    }
}
