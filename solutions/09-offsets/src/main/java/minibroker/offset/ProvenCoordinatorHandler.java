package minibroker.offset;

import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import minibroker.metadata.LeadershipProof;
import minibroker.wire.ApiContext;
import minibroker.wire.ApiHandler;
import minibroker.wire.RequestTable;
import minibroker.wire.Responder;
import minibroker.wire.Verdicts;
import minibroker.wire.WatchedResponder;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ConsumerGroupHeartbeatRequest;
import org.apache.kafka.common.requests.HeartbeatRequest;
import org.apache.kafka.common.requests.JoinGroupRequest;
import org.apache.kafka.common.requests.OffsetCommitRequest;
import org.apache.kafka.common.requests.OffsetFetchRequest;
import org.apache.kafka.common.requests.ShareGroupHeartbeatRequest;
import org.apache.kafka.common.requests.ShareGroupHeartbeatResponse;
import org.apache.kafka.common.requests.SyncGroupRequest;
import org.apache.kafka.common.requests.TxnOffsetCommitRequest;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Holds a coordinator's response until there is a {@link LeadershipProof}, if an old state would mislead the client. That goes
 * for committed offsets, a generation, an assignment, and each error that makes the client start over or give up. Without the
 * proof, the client gets NOT_COORDINATOR and looks for its coordinator again. Ordinary heartbeats and commits don't wait.
 *
 * <p>If the quorum or ZooKeeper can't be reached, a committed record is a proof, too. So groups go on for as long as their log
 * does. Kafka sends all these responses without a proof. Loop thread only.
 */
public record ProvenCoordinatorHandler(LeadershipProof proof, OffsetCoordinator offsets, ApiHandler next) implements ApiHandler {

    /** Their success may follow from the coordinator's memory alone, and the client relies on it. */
    private static final Set<ApiKeys> READING = EnumSet.of(ApiKeys.JOIN_GROUP, ApiKeys.SYNC_GROUP, ApiKeys.OFFSET_FETCH);
    /** Their success either follows a write, or changes nothing for the client. */
    private static final Set<ApiKeys> OTHERS = EnumSet.of(ApiKeys.HEARTBEAT, ApiKeys.LEAVE_GROUP, ApiKeys.DELETE_GROUPS,
            ApiKeys.CONSUMER_GROUP_HEARTBEAT, ApiKeys.SHARE_GROUP_HEARTBEAT, ApiKeys.OFFSET_COMMIT, ApiKeys.OFFSET_DELETE,
            ApiKeys.ALTER_SHARE_GROUP_OFFSETS, ApiKeys.DELETE_SHARE_GROUP_OFFSETS, ApiKeys.INIT_PRODUCER_ID,
            ApiKeys.ADD_PARTITIONS_TO_TXN, ApiKeys.ADD_OFFSETS_TO_TXN, ApiKeys.TXN_OFFSET_COMMIT, ApiKeys.END_TXN);

    /** Wraps the handlers of all coordinators, except those that only list or describe. */
    public static void wrapAll(RequestTable table, LeadershipProof proof, OffsetCoordinator offsets) {
        for (var apis : List.of(READING, OTHERS)) {
            apis.forEach(api -> table.wrap(api, handler -> new ProvenCoordinatorHandler(proof, offsets, handler)));
        }
    }

    @Override
    public void handle(ApiContext context, AbstractRequest request, Responder reply) {
        var proven = proven(context, request, reply);
        try {
            next.handle(context, request, proven);
        } catch (ApiException refusal) {
            proven.reply(request.getErrorResponse(0, refusal));
        }
    }

    private Responder proven(ApiContext context, AbstractRequest request, Responder reply) {
        var arrival = proof.now();
        return new WatchedResponder(reply, (response, send) -> {
            if (response == null || !needsProof(request, response)) {
                send.run();
                return;
            }
            Consumer<Errors> answer = reply.guarded(error -> {
                if (error == Errors.NONE && arrival.endedSince().isEmpty()) {
                    send.run();
                } else {
                    reply.reply(request.getErrorResponse(0, Errors.NOT_COORDINATOR.exception()));
                }
            });
            proof.awaitCurrent(reply.guarded(error -> {
                if (error == Errors.REQUEST_TIMED_OUT && arrival.endedSince().isEmpty()) {
                    proveByWriting(oneGroupOfEachLog(context, request), reply, answer);
                } else {
                    answer.accept(error);
                }
            }));
        });
    }

    private static boolean needsProof(AbstractRequest request, AbstractResponse response) {
        var errors = response.errorCounts().keySet();
        if (errors.stream().anyMatch(Verdicts::isVerdict)) {
            return true;
        }
        return errors.contains(Errors.NONE) && (READING.contains(request.apiKey()) || hasOtherShareEpoch(request, response));
    }

    /** A share group's member gets its partitions with a new epoch, which another member's heartbeat may have written. */
    private static boolean hasOtherShareEpoch(AbstractRequest request, AbstractResponse response) {
        return request instanceof ShareGroupHeartbeatRequest asked && response instanceof ShareGroupHeartbeatResponse answered
                && asked.data().memberEpoch() != answered.data().memberEpoch();
    }

    /** Without a group there is no such proof. So a producer learns that it's fenced only when the quorum is back. */
    private void proveByWriting(Iterator<String> groupIds, Responder reply, Consumer<Errors> then) {
        if (!groupIds.hasNext()) {
            then.accept(Errors.NOT_COORDINATOR);
            return;
        }
        offsets.confirmCoordinator(groupIds.next(), reply.guarded(error -> {
            if (error == Errors.NONE && groupIds.hasNext()) {
                proveByWriting(groupIds, reply, then);
            } else {
                then.accept(error);
            }
        }));
    }

    /** Leaves out the groups that the response says nothing about. */
    private Iterator<String> oneGroupOfEachLog(ApiContext context, AbstractRequest request) {
        var logs = new TreeSet<Integer>();
        return groupIds(request).stream()
                .filter(id -> offsets.availability(id) == Errors.NONE)
                .filter(id -> context.allows(AclOperation.DESCRIBE, ResourceType.GROUP, id))
                .filter(id -> logs.add(offsets.partitionOf(id)))
                .toList().iterator();
    }

    /** Returns the groups that a member's request is about. */
    private static List<String> groupIds(AbstractRequest request) {
        return switch (request.apiKey()) {
            case JOIN_GROUP -> List.of(((JoinGroupRequest) request).data().groupId());
            case SYNC_GROUP -> List.of(((SyncGroupRequest) request).data().groupId());
            case HEARTBEAT -> List.of(((HeartbeatRequest) request).data().groupId());
            case CONSUMER_GROUP_HEARTBEAT -> List.of(((ConsumerGroupHeartbeatRequest) request).data().groupId());
            case SHARE_GROUP_HEARTBEAT -> List.of(((ShareGroupHeartbeatRequest) request).data().groupId());
            case OFFSET_COMMIT -> List.of(((OffsetCommitRequest) request).data().groupId());
            case TXN_OFFSET_COMMIT -> List.of(((TxnOffsetCommitRequest) request).data().groupId());
            case OFFSET_FETCH -> ((OffsetFetchRequest) request).groups().stream().map(OffsetFetchRequestGroup::groupId).toList();
            default -> List.of();
        };
    }
}
