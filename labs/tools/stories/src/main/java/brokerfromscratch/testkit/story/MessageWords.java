package brokerfromscratch.testkit.story;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import minibroker.metadata.MetadataRecord;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import minibroker.metadata.MetadataRecord.TopicRecord;
import minibroker.metadata.MetadataRecordCodec;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.BeginQuorumEpochRequest;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.ProduceResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.VoteRequest;
import org.apache.kafka.common.requests.VoteResponse;

/**
 * Describes frames of Kafka's protocol by the few fields that matter in a conversation between brokers, for example
 * {@code FETCH readings-0 from 12}. The words are those of {@link RequestWords}, but a Fetch shows only what has changed, and
 * changes of the metadata are named. It needs all frames, in the order in which they were sent.
 */
final class MessageWords {
    private static final String METADATA = "__cluster_metadata";
    private static final Pattern UNNAMED = Pattern.compile("(?<!\\S)[\\w-]{22}-(\\d+)");       // an id, and a partition

    private final Map<String, RequestHeader> requests = new HashMap<>();          // by ends and correlation id, until answered
    private final Map<String, String> topicNames = new TreeMap<>(Map.of(Uuid.METADATA_TOPIC_ID + "-0", "metadata",
        METADATA + "-0", "metadata"));
    private final Map<String, Long> told = new HashMap<>();                       // the offset in a fetch, by ends and partition
    private final MetadataRecordCodec codec = new MetadataRecordCodec();

    /**
     * Returns the description, or an empty text if this is no frame of Kafka's protocol.
     *
     * @param connection both ends, the sender first: {@code 10.0.0.1:50000-10.0.0.2:9092-7}
     */
    String of(String connection, byte[] frame) {
        var ends = connection.split("-");
        try {
            var header = requests.remove(ends[1] + " " + ends[0] + " " + ByteBuffer.wrap(frame).getInt());
            return header == null ? request(ends[0] + " " + ends[1], ByteBuffer.wrap(frame))
                : response(ends[0] + " " + ends[1], AbstractResponse.parseResponse(ByteBuffer.wrap(frame), header), header);
        } catch (RuntimeException e) {                                            // a story may send anything
            return "";
        }
    }

    /** Replaces the ids of topics by their names, which may have become known later. A topic without a name is left out. */
    String withNames(String text) {
        var named = text;
        for (var topic : topicNames.entrySet()) {
            named = named.replace(topic.getKey(), topic.getValue());
        }
        return UNNAMED.matcher(named).replaceAll("partition $1");
    }

    // ---- requests ----

    private String request(String ends, ByteBuffer frame) {
        var header = RequestHeader.parse(frame);
        var body = AbstractRequest.parseRequest(header.apiKey(), header.apiVersion(), new ByteBufferAccessor(frame)).request;
        requests.put(ends + " " + header.correlationId(), header);
        if (body instanceof VoteRequest && QuorumWords.isForAdminRequest(header)) {
            return "which epoch? (for an admin request)";
        }
        return (header.apiKey() + " " + words(ends, body)).strip();
    }

    private String words(String ends, AbstractRequest body) {
        if (body instanceof FetchRequest fetch) {
            var news = list(fetch.data().topics().stream().flatMap(topic -> topic.partitions().stream()
                .filter(each -> isNews(ends + topic.topicId() + topic.topic() + each.partition(), each.fetchOffset()))
                .map(each -> RequestWords.wanted(topic, each))));
            return news.isEmpty() ? "as before" : news;
        }
        if (body instanceof VoteRequest vote) {
            return QuorumWords.candidacy(vote.data());
        }
        if (body instanceof BeginQuorumEpochRequest begin) {
            return QuorumWords.announcement(begin.data());
        }
        return RequestWords.ofRequest(body.data());
    }

    // ---- responses ----

    private String response(String ends, AbstractResponse body, RequestHeader header) {
        if (body instanceof FetchResponse fetch && fetch.error() == Errors.NONE) {
            var news = list(fetch.data().responses().stream().flatMap(topic -> topic.partitions().stream()
                .filter(each -> isNews(ends + topic.topicId() + topic.topic() + each.partitionIndex(), each.highWatermark())
                    || each.errorCode() != 0 || each.divergingEpoch().endOffset() >= 0 || each.records().sizeInBytes() > 0)
                .map(each -> RequestWords.fetched(topic, each, isMetadata(topic) ? this::metadata : RequestWords::offsets))));
            return news.isEmpty() ? "nothing new" : news;
        }
        if (body instanceof ProduceResponse) {
            return RequestWords.ofResponse(body);
        }
        if (body instanceof VoteResponse vote && vote.data().errorCode() == 0) {
            return QuorumWords.isForAdminRequest(header) ? QuorumWords.epoch(vote.data()) : QuorumWords.answer(vote.data());
        }
        var errors = RequestWords.errors(body);
        return header.apiKey() + ": " + (errors.isEmpty() ? "done" : RequestWords.list(errors, Errors::name));
    }

    // ---- parts of both ----

    /** Returns false if the same offset was sent in the message before, so that only changes are shown. */
    private boolean isNews(String where, long offset) {
        var before = told.put(where, offset);
        return before == null || before != offset;
    }

    private static boolean isMetadata(FetchResponseData.FetchableTopicResponse topic) {
        return topic.topicId().equals(Uuid.METADATA_TOPIC_ID) || topic.topic().equals(METADATA);
    }

    private static String list(Stream<String> parts) {
        return parts.collect(Collectors.joining("; "));
    }

    /** Names the leaders and in-sync replicas that change, because elections and acknowledgements depend on them. */
    private String metadata(List<? extends RecordBatch> batches) {
        var records = batches.stream().flatMap(batch -> StreamSupport.stream(batch.spliterator(), false)).toList();
        var changes = new ArrayList<String>();
        for (var record : records) {
            var change = decoded(record);
            if (change instanceof TopicRecord topic) {
                topicNames.put(topic.topicId().toString(), topic.name());
            } else if (change instanceof PartitionRecord now) {
                changes.add("%s-%d leader %d isr %s".formatted(now.topicId(), now.partition(), now.leader(), now.isr()));
            }
        }
        return changes.isEmpty() ? records.size() + " records" : String.join(", ", changes);
    }

    private MetadataRecord decoded(Record record) {
        try {
            return record.hasValue() ? codec.decode(record.value(), record.offset()) : null;
        } catch (IOException | RuntimeException e) {                              // a type that another layer adds
            return null;
        }
    }
}
