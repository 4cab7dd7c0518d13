package minibroker.replication;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import minibroker.metadata.LeadershipProof;
import minibroker.metadata.MetadataImage;
import minibroker.produce.Partitions;
import minibroker.wire.ApiContext;
import minibroker.wire.ApiHandler;
import minibroker.wire.RequestTable;
import minibroker.wire.Responder;
import minibroker.wire.Verdicts;
import minibroker.wire.WatchedResponder;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.OffsetsForLeaderEpochResponse;

/**
 * Holds a response until there is a {@link LeadershipProof}, if it would make a client start over or give up. A replaced leader
 * lacks the newest records, so it sees a gap in a producer's sequence, and a consumer that is past the end of its log. The
 * producer would then store a record twice, and the consumer would go back.
 *
 * <p>Without the proof, those partitions get NOT_LEADER_OR_FOLLOWER, and the client retries. Other responses don't wait. Kafka
 * relies on the leader epoch that a client remembers, but a client forgets it when it bootstraps again. Loop thread only.
 */
public record ProvenLeaderHandler(LeadershipProof proof, Supplier<MetadataImage> image, Partitions partitions, ApiHandler next)
        implements ApiHandler {

    private static final short RETRY = Errors.NOT_LEADER_OR_FOLLOWER.code();

    /** Wraps the handlers whose answers depend on a partition's log. ListOffsets only reads it, so it needs no proof. */
    public static void wrapAll(RequestTable table, LeadershipProof proof, Supplier<MetadataImage> image, Partitions partitions) {
        for (var api : List.of(ApiKeys.PRODUCE, ApiKeys.FETCH, ApiKeys.OFFSET_FOR_LEADER_EPOCH, ApiKeys.DELETE_RECORDS)) {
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
        if (response.data() instanceof ProduceResponseData data) {
            data.responses().forEach(topic -> topic.partitionResponses().forEach(each -> check(each, actions)));
        } else if (response.data() instanceof FetchResponseData data) {
            data.responses().forEach(topic -> topic.partitions().forEach(each -> check(each, actions)));
            if (!actions.isEmpty() && isOnlyBeforeStart((FetchRequest) request, actions.size())) {
                actions.clear();
            }
        } else if (response.data() instanceof OffsetForLeaderEpochResponseData data) {
            data.topics().forEach(topic -> topic.partitions().forEach(each -> check(each, actions)));
        } else if (response.data() instanceof DeleteRecordsResponseData data) {
            data.topics().forEach(topic -> topic.partitions().forEach(each -> check(each, actions)));
        }
        return actions;
    }

    /** Returns true if all these answers are for offsets that were deleted. A successor doesn't bring those back. */
    private boolean isOnlyBeforeStart(FetchRequest request, int answers) {
        var now = image.get();
        return answers == request.data().topics().stream().mapToLong(topic -> topic.partitions().stream().filter(asked ->
                now.partition(topic.topicId(), asked.partition()).or(() -> now.partition(topic.topic(), asked.partition()))
                        .flatMap(partitions::find).map(Partitions.Hosted::log)
                        .filter(log -> asked.fetchOffset() < log.offsets().logStartOffset()).isPresent()).count()).sum();
    }

    private static void check(ProduceResponseData.PartitionProduceResponse answer, List<Runnable> actions) {
        if (isVerdict(answer.errorCode())) {
            actions.add(() -> answer.setErrorCode(RETRY).setErrorMessage(null).setRecordErrors(List.of()));
        }
    }

    private static void check(FetchResponseData.PartitionData answer, List<Runnable> actions) {
        if (isVerdict(answer.errorCode()) || FetchResponse.isDivergingEpoch(answer)) {
            actions.add(() -> answer.setErrorCode(RETRY).setDivergingEpoch(new FetchResponseData.EpochEndOffset()));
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
