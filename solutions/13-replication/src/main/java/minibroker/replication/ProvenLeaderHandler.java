package minibroker.replication;

import static org.apache.kafka.common.protocol.ApiKeys.DELETE_RECORDS;
import static org.apache.kafka.common.protocol.ApiKeys.FETCH;
import static org.apache.kafka.common.protocol.ApiKeys.LIST_OFFSETS;
import static org.apache.kafka.common.protocol.ApiKeys.OFFSET_FOR_LEADER_EPOCH;
import static org.apache.kafka.common.protocol.ApiKeys.PRODUCE;
import static org.apache.kafka.common.requests.ListOffsetsRequest.CONSUMER_REPLICA_ID;
import static org.apache.kafka.common.requests.ListOffsetsRequest.LATEST_TIMESTAMP;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import minibroker.log.PartitionLog;
import minibroker.metadata.LeadershipProof;
import minibroker.metadata.MetadataImage;
import minibroker.produce.Partitions;
import minibroker.wire.ApiContext;
import minibroker.wire.ApiHandler;
import minibroker.wire.RequestTable;
import minibroker.wire.Responder;
import minibroker.wire.Verdicts;
import minibroker.wire.WatchedResponder;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ListOffsetsResponse;
import org.apache.kafka.common.requests.OffsetsForLeaderEpochResponse;

/**
 * Holds a response until there is a {@link LeadershipProof}, if it would make a client start over or give up. A replaced leader
 * lacks the newest records, so it sees a gap in a producer's sequence, and a consumer that is past the end of its log. The
 * producer would then store a record twice, and the consumer would go back. The end of a compacted topic needs the proof, too,
 * because readers such as Kafka Streams rebuild their state up to it. Other ends don't, so consumers start without a majority.
 *
 * <p>Without the proof, those partitions get NOT_LEADER_OR_FOLLOWER, and the client retries. Other responses don't wait. Kafka
 * relies on the leader epoch that a client remembers, but a client forgets it when it bootstraps again. Loop thread only.
 */
public record ProvenLeaderHandler(LeadershipProof proof, Supplier<MetadataImage> image, Partitions partitions, ApiHandler next)
        implements ApiHandler {

    private static final short RETRY = Errors.NOT_LEADER_OR_FOLLOWER.code();

    /** Wraps the handlers whose answers depend on a partition's log. */
    public static void wrapAll(RequestTable table, LeadershipProof proof, Supplier<MetadataImage> image, Partitions partitions) {
        for (var api : List.of(PRODUCE, FETCH, LIST_OFFSETS, OFFSET_FOR_LEADER_EPOCH, DELETE_RECORDS)) {
            table.wrap(api, handler -> new ProvenLeaderHandler(proof, image, partitions, handler));
        }
    }

    @Override
    public void handle(ApiContext context, AbstractRequest request, Responder reply) {
        var isFollower = request instanceof FetchRequest fetch && fetch.isFromFollower();   // it always names the leader's epoch
        next.handle(context, request, isFollower ? reply : proven(request, reply));
    }

    private Responder proven(AbstractRequest request, Responder reply) {
        var endedBefore = proof.ended();
        return new WatchedResponder(reply, (response, send) -> {
            var withdrawals = response == null ? List.<Runnable>of() : withdrawals(request, response);
            if (withdrawals.isEmpty()) {
                send.run();
                return;
            }
            proof.prove(endedBefore, reply.guarded(error -> {
                if (error != Errors.NONE) {
                    withdrawals.forEach(Runnable::run);
                }
                send.run();
            }));
        });
    }

    /** Returns an action for each answer that needs a proof. It replaces that answer by the retriable error. */
    private List<Runnable> withdrawals(AbstractRequest request, AbstractResponse response) {
        var actions = new ArrayList<Runnable>();
        switch (response.data()) {
            case ProduceResponseData data ->
                    data.responses().forEach(topic -> topic.partitionResponses().forEach(each -> check(each, actions)));
            case FetchResponseData data -> check((FetchRequest) request, data, actions);
            case ListOffsetsResponseData data -> check((ListOffsetsRequest) request, data, actions);
            case OffsetForLeaderEpochResponseData data ->
                    data.topics().forEach(topic -> topic.partitions().forEach(each -> check(each, actions)));
            case DeleteRecordsResponseData data ->
                    data.topics().forEach(topic -> topic.partitions().forEach(each -> check(each, actions)));
            default -> throw new IllegalStateException("broken invariant: no rule for " + response.apiKey());
        }
        return actions;
    }

    private void check(FetchRequest request, FetchResponseData response, List<Runnable> actions) {
        Set<TopicIdPartition> beforeStart = null;                  // few responses need it
        for (var topic : response.responses()) {
            for (var answer : topic.partitions()) {
                if (isVerdict(answer.errorCode()) || FetchResponse.isDivergingEpoch(answer)) {
                    beforeStart = beforeStart == null ? onlyBeforeStart(request) : beforeStart;
                    if (find(topic.topicId(), topic.topic(), answer.partitionIndex()).filter(beforeStart::contains).isEmpty()) {
                        actions.add(() -> answer.setErrorCode(RETRY).setDivergingEpoch(new FetchResponseData.EpochEndOffset()));
                    }
                }
            }
        }
    }

    /** Returns the partitions of which the request wants only deleted offsets. A successor doesn't bring those back. */
    private Set<TopicIdPartition> onlyBeforeStart(FetchRequest request) {
        var offsets = new LinkedHashMap<TopicIdPartition, Long>();
        request.data().topics().forEach(topic -> topic.partitions().forEach(asked ->
                find(topic.topicId(), topic.topic(), asked.partition())
                        .ifPresent(partition -> offsets.merge(partition, asked.fetchOffset(), Math::max))));
        offsets.entrySet().removeIf(asked ->
                logOf(asked.getKey()).filter(log -> asked.getValue() < log.offsets().logStartOffset()).isEmpty());
        return offsets.keySet();
    }

    /** Nobody rebuilds a state from an internal topic in this way, and tools list those topics, too. */
    private void check(ListOffsetsRequest request, ListOffsetsResponseData response, List<Runnable> actions) {
        var compactedEnds = request.topics().stream()
                .filter(topic -> request.replicaId() == CONSUMER_REPLICA_ID && !Topic.isInternal(topic.name()))
                .flatMap(topic -> topic.partitions().stream().filter(asked -> asked.timestamp() == LATEST_TIMESTAMP)
                        .flatMap(asked -> image.get().partition(topic.name(), asked.partitionIndex()).stream()))
                .filter(partition -> logOf(partition).filter(log -> log.settings().compacted()).isPresent())
                .map(TopicIdPartition::topicPartition).collect(Collectors.toCollection(LinkedHashSet::new));
        response.topics().forEach(topic -> topic.partitions().stream()
                .filter(answer -> compactedEnds.contains(new TopicPartition(topic.name(), answer.partitionIndex())))
                .forEach(answer -> actions.add(() -> answer.setErrorCode(RETRY).setOffset(ListOffsetsResponse.UNKNOWN_OFFSET))));
    }

    private Optional<TopicIdPartition> find(Uuid topicId, String topic, int partition) {
        return image.get().partition(topicId, partition).or(() -> image.get().partition(topic, partition));
    }

    private Optional<PartitionLog> logOf(TopicIdPartition partition) {
        return partitions.find(partition).map(Partitions.Hosted::log);
    }

    private static void check(ProduceResponseData.PartitionProduceResponse answer, List<Runnable> actions) {
        if (isVerdict(answer.errorCode())) {
            actions.add(() -> answer.setErrorCode(RETRY).setErrorMessage(null).setRecordErrors(List.of()));
        }
    }

    /** A replaced leader knows where its own and earlier epochs end, but it has no end for its successor's. */
    private static void check(OffsetForLeaderEpochResponseData.EpochEndOffset answer, List<Runnable> actions) {
        if (answer.errorCode() == Errors.NONE.code()
                && answer.endOffset() == OffsetsForLeaderEpochResponse.UNDEFINED_EPOCH_OFFSET) {
            actions.add(() -> answer.setErrorCode(RETRY));
        }
    }

    private static void check(DeleteRecordsResponseData.DeleteRecordsPartitionResult answer, List<Runnable> actions) {
        if (isVerdict(answer.errorCode())) {
            actions.add(() -> answer.setErrorCode(RETRY));
        }
    }

    private static boolean isVerdict(short errorCode) {
        return errorCode != Errors.NONE.code() && Verdicts.isVerdict(Errors.forCode(errorCode));
    }
}
