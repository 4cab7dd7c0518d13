package minibroker.topics;

import minibroker.metadata.ReadBarrier;
import minibroker.wire.ApiContext;
import minibroker.wire.ApiHandler;
import minibroker.wire.RequestTable;
import minibroker.wire.Responder;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AlterPartitionReassignmentsRequest;
import org.apache.kafka.common.requests.CreatePartitionsRequest;
import org.apache.kafka.common.requests.CreateTopicsRequest;
import org.apache.kafka.common.requests.DeleteTopicsRequest;
import org.apache.kafka.common.requests.ElectLeadersRequest;
import org.apache.kafka.common.requests.ListPartitionReassignmentsRequest;

/**
 * Holds an admin request at a {@link ReadBarrier}, so that its handler sees every change that was confirmed before the request
 * was sent. Otherwise a broker that is a moment behind would find nothing to delete, or honour a permission that is revoked.
 *
 * <p>Kafka forwards these requests to its controller instead. Loop thread only.
 */
public record AdminBarrierHandler(ReadBarrier barrier, ApiHandler next) implements ApiHandler {

    /** As long as a journal waits for a commit. */
    private static final int LONGEST_WAIT_MS = 10_000;

    /** Wraps the handler of each request that Kafka forwards, except DescribeQuorum, which must work without a majority. */
    public static void wrapAll(RequestTable table, ReadBarrier barrier) {
        for (var api : ApiKeys.values()) {
            try {
                if (api.forwardable && api != ApiKeys.DESCRIBE_QUORUM) {
                    table.wrap(api, handler -> new AdminBarrierHandler(barrier, handler));
                }
            } catch (IllegalStateException noHandler) {
                // the list table.advertised() could tell that, but it is an exercise, and may be wrong
            }
        }
    }

    @Override
    public void handle(ApiContext context, AbstractRequest request, Responder reply) {
        var timeoutMs = timeoutMs(request);
        barrier.await(timeoutMs > 0 ? Math.min(timeoutMs, LONGEST_WAIT_MS) : LONGEST_WAIT_MS, reply.guarded(error -> {
            if (error == Errors.NONE) {
                pass(context, request, reply);
            } else {
                reply.reply(request.getErrorResponse(0, error.exception()));
            }
        }));
    }

    /** A refusal becomes a response here, so that the handlers around this one log and measure it, in whichever turn. */
    private void pass(ApiContext context, AbstractRequest request, Responder reply) {
        try {
            next.handle(context, request, reply);
        } catch (ApiException refusal) {
            reply.reply(request.getErrorResponse(0, refusal));
        }
    }

    /** Returns how long the client waits, or 0 if the request doesn't say. */
    private static int timeoutMs(AbstractRequest request) {
        return switch (request.apiKey()) {
            case CREATE_TOPICS -> ((CreateTopicsRequest) request).data().timeoutMs();
            case DELETE_TOPICS -> ((DeleteTopicsRequest) request).data().timeoutMs();
            case CREATE_PARTITIONS -> ((CreatePartitionsRequest) request).data().timeoutMs();
            case ELECT_LEADERS -> ((ElectLeadersRequest) request).data().timeoutMs();
            case ALTER_PARTITION_REASSIGNMENTS -> ((AlterPartitionReassignmentsRequest) request).data().timeoutMs();
            case LIST_PARTITION_REASSIGNMENTS -> ((ListPartitionReassignmentsRequest) request).data().timeoutMs();
            default -> 0;
        };
    }
}
