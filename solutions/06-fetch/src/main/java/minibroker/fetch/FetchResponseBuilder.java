package minibroker.fetch;

import java.util.List;
import java.util.function.Supplier;
import minibroker.fetch.PartitionReader.Reading;
import minibroker.fetch.PendingFetch.Asked;
import minibroker.metadata.MetadataImage;
import minibroker.wire.ApiContext;
import minibroker.wire.SliceRecords;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.LeaderIdAndEpoch;
import org.apache.kafka.common.message.FetchResponseData.NodeEndpoint;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;

/** Builds the response to one Fetch request from what was read. */
final class FetchResponseBuilder {
    private final ApiContext context;
    private final FetchRequest request;
    private final FetchRole role;
    private final List<Asked> asked;
    private final FetchAnnotator annotator;
    private final Supplier<MetadataImage> image;

    FetchResponseBuilder(ApiContext context, FetchRequest request, FetchRole role, List<Asked> asked, FetchAnnotator annotator,
            Supplier<MetadataImage> image) {
        this.context = context;
        this.request = request;
        this.role = role;
        this.asked = asked;
        this.annotator = annotator;
        this.image = image;
    }

    /** @param readings one for each requested partition, in the same order. They are released if this method throws */
    FetchResponse build(List<Reading> readings) {
        try {
            return responseWith(readings);
        } catch (RuntimeException | OutOfMemoryError e) {
            readings.forEach(Reading::release);
            throw e;
        }
    }

    private FetchResponse responseWith(List<Reading> readings) {
        var data = new FetchResponseData();
        for (int i = 0; i < asked.size(); i++) {
            topicAnswer(data, asked.get(i).topic()).partitions().add(partitionAnswer(asked.get(i), readings.get(i), data));
        }
        return FetchResponse.of(data);
    }

    /** Returns the response's entry for a topic. Partitions are sorted by topic, so it is the last entry, or a new one. */
    private static FetchableTopicResponse topicAnswer(FetchResponseData data, FetchTopic topic) {
        var answers = data.responses();
        var last = answers.isEmpty() ? null : answers.get(answers.size() - 1);
        if (last == null || !last.topic().equals(topic.topic()) || !last.topicId().equals(topic.topicId())) {
            last = new FetchableTopicResponse().setTopic(topic.topic()).setTopicId(topic.topicId());
            answers.add(last);
        }
        return last;
    }

    private PartitionData partitionAnswer(Asked each, Reading reading, FetchResponseData data) {
        var answer = new PartitionData().setPartitionIndex(each.wanted().partition()).setRecords(MemoryRecords.EMPTY);
        var toldOfAborted = role == FetchRole.CONSUMER_COMMITTED && reading.error() == Errors.NONE;
        if (each.error() == Errors.NONE && !toldOfAborted) {
            answer.setAbortedTransactions(null);                // null means "not known"; an empty list would mean "none"
        }
        if (reading.error() != Errors.NONE) {
            answer.setErrorCode(codeFor(reading.error())).setHighWatermark(FetchResponse.INVALID_HIGH_WATERMARK);
            nameLeader(each, reading.error(), answer, data);
            return answer;
        }
        answer.setHighWatermark(reading.offsets().highWatermark())
                .setLastStableOffset(reading.offsets().lastStableOffset())
                .setLogStartOffset(reading.offsets().logStartOffset());
        reading.slice().ifPresent(slice -> answer.setRecords(new SliceRecords(slice)));
        annotator.annotate(each.view(role, request.replicaId(), role.bound(reading.offsets())), answer);
        return answer;
    }

    /** Old clients do not know the storage error, and would not retry. */
    private short codeFor(Errors error) {
        return (error == Errors.KAFKA_STORAGE_ERROR && context.apiVersion() <= 5 ? Errors.NOT_LEADER_OR_FOLLOWER : error).code();
    }

    /** Adds the current leader to the response, so that the client need not send a Metadata request (KIP-951). */
    private void nameLeader(Asked each, Errors error, PartitionData answer, FetchResponseData data) {
        if (context.apiVersion() < 16 || (error != Errors.NOT_LEADER_OR_FOLLOWER && error != Errors.FENCED_LEADER_EPOCH)) {
            return;
        }
        var now = image.get();
        each.partition().flatMap(now::partition).ifPresent(known -> {
            answer.setCurrentLeader(new LeaderIdAndEpoch().setLeaderId(known.leader()).setLeaderEpoch(known.leaderEpoch()));
            now.broker(known.leader())
                    .flatMap(broker -> broker.endpoint(context.listenerName())
                            .map(at -> new NodeEndpoint().setNodeId(broker.id())
                                    .setHost(at.host()).setPort(at.port()).setRack(broker.rack())))
                    .filter(node -> data.nodeEndpoints().find(node.nodeId()) == null)
                    .ifPresent(data.nodeEndpoints()::add);
        });
    }
}
