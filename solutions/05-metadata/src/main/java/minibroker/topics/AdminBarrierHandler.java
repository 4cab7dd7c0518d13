package minibroker.topics;

import minibroker.metadata.ReadBarrier;
import minibroker.wire.ApiContext;
import minibroker.wire.ApiHandler;
import minibroker.wire.RequestTable;
import minibroker.wire.Responder;
import minibroker.wire.WatchedResponder;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds an admin request at a {@link ReadBarrier}, so that its handler sees every change that was confirmed before the request
 * was sent. Otherwise a broker that is a moment behind would find nothing to delete, or honour a permission that is revoked.
 *
 * <p>Kafka forwards these requests to its controller instead. Loop thread only.
 */
public record AdminBarrierHandler(ReadBarrier barrier, ApiHandler next) implements ApiHandler {
    private static final Logger LOG = LoggerFactory.getLogger(AdminBarrierHandler.class);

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
        barrier.await(timeoutMs > 0 ? Math.min(timeoutMs, LONGEST_WAIT_MS) : LONGEST_WAIT_MS, error -> {
            if (error == Errors.NONE) {
                pass(context, request, reply);
            } else {
                reply.reply(request.getErrorResponse(0, error.exception()));
            }
        });
    }

    /** Answers an exception as the connection would, because in a later turn it would stop the broker. */
    private void pass(ApiContext context, AbstractRequest request, Responder reply) {
        var once = onlyFirstResponse(reply);
        try {
            next.handle(context, request, once);
        } catch (ApiException refusal) {
            once.reply(request.getErrorResponse(0, refusal));
        } catch (RuntimeException | OutOfMemoryError e) {
            LOG.error("{} v{} from {} failed", request.apiKey(), request.version(), context.request().connectionId, e);
            once.reply(request.getErrorResponse(0, e));
        }
    }

    /** A handler that throws may have replied already, or have left a timer that will. */
    private static Responder onlyFirstResponse(Responder reply) {
        var isAnswered = new boolean[1];
        return new WatchedResponder(reply, (response, send) -> {
            if (!isAnswered[0]) {
                isAnswered[0] = true;
                send.run();
            }
        });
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
