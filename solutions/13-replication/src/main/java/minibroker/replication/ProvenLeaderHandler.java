package minibroker.replication;

import static org.apache.kafka.common.protocol.ApiKeys.DELETE_RECORDS;
import static org.apache.kafka.common.protocol.ApiKeys.FETCH;
import static org.apache.kafka.common.protocol.ApiKeys.LIST_OFFSETS;
import static org.apache.kafka.common.protocol.ApiKeys.OFFSET_FOR_LEADER_EPOCH;
import static org.apache.kafka.common.protocol.ApiKeys.PRODUCE;
import static org.apache.kafka.common.requests.ListOffsetsRequest.CONSUMER_REPLICA_ID;
import static org.apache.kafka.common.requests.ListOffsetsRequest.LATEST_TIMESTAMP;
import static org.apache.kafka.common.requests.ListOffsetsResponse.UNKNOWN_OFFSET;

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
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.OffsetsForLeaderEpochResponse;

/**
 * Holds a response until there is a {@link LeadershipProof}, if it would make a client start over or give up. A replaced leader
 * lacks the newest records, so it sees a gap in a producer's sequence, and a consumer that is past the end of its log. The
 * producer would then store a record twice, and the consumer would go back. The end of a compacted topic needs the proof, too,
 * because readers such as Kafka Streams rebuild their state up to it. Other ends don't, so consumers start without a majority.
 *
 * <p>A partition without the proof gets NOT_LEADER_OR_FOLLOWER, and the client retries. Other responses don't wait. Kafka
 * relies on the leader epoch that a client remembers, but a client forgets it when it bootstraps again. Loop thread only.
 */
public record ProvenLeaderHandler(LeadershipProof proof, Supplier<MetadataImage> image, Partitions partitions, ApiHandler next)
        implements ApiHandler {

    private static final short RETRY = Errors.NOT_LEADER_OR_FOLLOWER.code();

    /** One partition's answer that needs the proof. {@code withdrawal} replaces it by the retriable error. */
    private record Claim(TopicPartition partition, Runnable withdrawal) {}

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
        var arrival = proof.now();
        return new WatchedResponder(reply, (response, send) -> {
            var claims = response == null ? List.<Claim>of() : claims(request, response);
            if (claims.isEmpty()) {
                send.run();
                return;
            }
            proof.awaitCurrent(reply.guarded(error -> {
                var ended = arrival.endedSince();
                claims.stream().filter(claim -> error != Errors.NONE || ended.contains(claim.partition()))
                        .forEach(claim -> claim.withdrawal().run());
                send.run();
            }));
        });
    }

    private List<Claim> claims(AbstractRequest request, AbstractResponse response) {
        var claims = new ArrayList<Claim>();
        switch (response.data()) {
            case ProduceResponseData data ->
                    data.responses().forEach(topic -> topic.partitionResponses().forEach(each -> check(topic, each, claims)));
            case FetchResponseData data -> check((FetchRequest) request, data, claims);
            case ListOffsetsResponseData data -> check((ListOffsetsRequest) request, data, claims);
            case OffsetForLeaderEpochResponseData data ->
                    data.topics().forEach(topic -> topic.partitions().forEach(each -> check(topic.topic(), each, claims)));
            case DeleteRecordsResponseData data ->
                    data.topics().forEach(topic -> topic.partitions().forEach(each -> check(topic.name(), each, claims)));
            default -> throw new IllegalStateException("broken invariant: no rule for " + response.apiKey());
        }
        return claims;
    }

    private void check(FetchRequest request, FetchResponseData response, List<Claim> claims) {
        Set<TopicIdPartition> beforeStart = null;                  // few responses need it
        for (var topic : response.responses()) {
            for (var answer : topic.partitions()) {
                if (isVerdict(answer.errorCode()) || FetchResponse.isDivergingEpoch(answer)) {
                    beforeStart = beforeStart == null ? onlyBeforeStart(request) : beforeStart;
                    if (find(topic.topicId(), topic.topic(), answer.partitionIndex()).filter(beforeStart::contains).isEmpty()) {
                        claims.add(new Claim(named(topic.topicId(), topic.topic(), answer.partitionIndex()),
                                () -> answer.setErrorCode(RETRY).setDivergingEpoch(new FetchResponseData.EpochEndOffset())));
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
    private void check(ListOffsetsRequest request, ListOffsetsResponseData response, List<Claim> claims) {
        var compactedEnds = request.topics().stream()
                .filter(topic -> request.replicaId() == CONSUMER_REPLICA_ID && !Topic.isInternal(topic.name()))
                .flatMap(topic -> topic.partitions().stream().filter(asked -> asked.timestamp() == LATEST_TIMESTAMP)
                        .flatMap(asked -> image.get().partition(topic.name(), asked.partitionIndex()).stream()))
                .filter(partition -> logOf(partition).filter(log -> log.settings().compacted()).isPresent())
                .map(TopicIdPartition::topicPartition).collect(Collectors.toCollection(LinkedHashSet::new));
        for (var topic : response.topics()) {
            for (var answer : topic.partitions()) {
                var partition = new TopicPartition(topic.name(), answer.partitionIndex());
                if (compactedEnds.contains(partition)) {
                    claims.add(new Claim(partition, () -> answer.setErrorCode(RETRY).setOffset(UNKNOWN_OFFSET)));
                }
            }
        }
    }

    private Optional<TopicIdPartition> find(Uuid topicId, String topic, int partition) {
        return image.get().partition(topicId, partition).or(() -> image.get().partition(topic, partition));
    }

    /** Newer responses have only a topic's id. If the image lacks it, the topic is deleted, so no successor knows better. */
    private TopicPartition named(Uuid topicId, String topic, int partition) {
        return find(topicId, topic, partition).map(TopicIdPartition::topicPartition).orElse(new TopicPartition(topic, partition));
    }

    private Optional<PartitionLog> logOf(TopicIdPartition partition) {
        return partitions.find(partition).map(Partitions.Hosted::log);
    }

    private void check(TopicProduceResponse topic, ProduceResponseData.PartitionProduceResponse answer, List<Claim> claims) {
        if (isVerdict(answer.errorCode())) {
            claims.add(new Claim(named(topic.topicId(), topic.name(), answer.index()),
                    () -> answer.setErrorCode(RETRY).setErrorMessage(null).setRecordErrors(List.of())));
        }
    }

    /** A replaced leader knows where its own and earlier epochs end, but it has no end for its successor's. */
    private static void check(String topic, OffsetForLeaderEpochResponseData.EpochEndOffset answer, List<Claim> claims) {
        if (answer.errorCode() == Errors.NONE.code()
                && answer.endOffset() == OffsetsForLeaderEpochResponse.UNDEFINED_EPOCH_OFFSET) {
            claims.add(new Claim(new TopicPartition(topic, answer.partition()), () -> answer.setErrorCode(RETRY)));
        }
    }

    private static void check(String topic, DeleteRecordsResponseData.DeleteRecordsPartitionResult answer, List<Claim> claims) {
        if (isVerdict(answer.errorCode())) {
            claims.add(new Claim(new TopicPartition(topic, answer.partitionIndex()), () -> answer.setErrorCode(RETRY)));
        }
    }

    private static boolean isVerdict(short errorCode) {
        return errorCode != Errors.NONE.code() && Verdicts.isVerdict(Errors.forCode(errorCode));
    }
}
