package minibroker.transaction;

import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import minibroker.runtime.Clock;
import minibroker.wire.ApiContext;
import minibroker.wire.Responder;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData.TopicData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.DescribeTransactionsRequest;
import org.apache.kafka.common.requests.DescribeTransactionsResponse;
import org.apache.kafka.common.requests.ListTransactionsRequest;
import org.apache.kafka.common.requests.ListTransactionsResponse;
import org.apache.kafka.common.resource.ResourceType;

/** Answers ListTransactions and DescribeTransactions, which show tools the state of the coordinator (KIP-664). */
public final class TransactionAdminHandler {
    private static final List<String> STATES_OF_KAFKA_ONLY = List.of("Dead", "PrepareEpochFence");

    private final Clock clock;
    private final TransactionCoordinator coordinator;

    public TransactionAdminHandler(Clock clock, TransactionCoordinator coordinator) {
        this.clock = clock;
        this.coordinator = coordinator;
    }

    /** Answers ListTransactions. */
    public void list(ApiContext context, AbstractRequest body, Responder reply) {
        var request = ((ListTransactionsRequest) body).data();
        var data = new ListTransactionsResponseData();
        var pattern = ClientPatterns.compile(Objects.requireNonNullElse(request.transactionalIdPattern(), ""));
        if (coordinator.isLoading() || pattern.isEmpty()) {
            var error = pattern.isEmpty() ? Errors.INVALID_REGULAR_EXPRESSION : Errors.COORDINATOR_LOAD_IN_PROGRESS;
            data.setErrorCode(error.code());
        } else {
            data.setUnknownStateFilters(request.stateFilters().stream().filter(name -> !isState(name)).distinct().toList());
            var filter = filterOf(request);
            for (var id : coordinator.transactionalIds()) {
                coordinator.find(id).filter(filter).filter(stored -> mayDescribe(context, id) && pattern.get().test(id))
                        .ifPresent(stored -> data.transactionStates().add(new ListTransactionsResponseData.TransactionState()
                                .setTransactionalId(id).setProducerId(stored.producerId())
                                .setTransactionState(stored.state().protocolName())));
            }
        }
        reply.reply(new ListTransactionsResponse(data));
    }

    private static boolean isState(String name) {
        return STATES_OF_KAFKA_ONLY.contains(name)
                || Stream.of(TransactionState.values()).anyMatch(state -> state.protocolName().equals(name));
    }

    private Predicate<StoredTransaction> filterOf(ListTransactionsRequestData request) {
        var states = new TreeSet<>(request.stateFilters());
        var producerIds = new TreeSet<>(request.producerIdFilters());
        return stored -> (states.isEmpty() || states.contains(stored.state().protocolName()))
                && (producerIds.isEmpty() || producerIds.contains(stored.producerId()))
                && (request.durationFilter() < 0 || clock.wallMs() - stored.startedMs() > request.durationFilter());
    }

    /** Answers DescribeTransactions. */
    public void describe(ApiContext context, AbstractRequest body, Responder reply) {
        var ids = ((DescribeTransactionsRequest) body).data().transactionalIds();
        reply.reply(new DescribeTransactionsResponse(new DescribeTransactionsResponseData()
                .setTransactionStates(ids.stream().distinct().map(id -> describe(context, id)).toList())));
    }

    private DescribeTransactionsResponseData.TransactionState describe(ApiContext context, String id) {
        var answer = new DescribeTransactionsResponseData.TransactionState().setTransactionalId(id);
        var error = mayDescribe(context, id) ? coordinator.availability(id) : Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
        var stored = coordinator.find(id).orElse(null);
        if (error != Errors.NONE || stored == null) {
            return answer.setErrorCode((error != Errors.NONE ? error : Errors.TRANSACTIONAL_ID_NOT_FOUND).code());
        }
        TransactionRecordCodec.byTopic(stored.transaction().partitions()).forEach((topic, numbers) -> {
            if (context.allows(AclOperation.DESCRIBE, ResourceType.TOPIC, topic)) {
                answer.topics().add(new TopicData().setTopic(topic).setPartitions(numbers));
            }
        });
        return answer.setTransactionState(stored.state().protocolName())
                .setProducerId(stored.producerId()).setProducerEpoch((short) stored.transaction().epoch())
                .setTransactionTimeoutMs(stored.timeoutMs()).setTransactionStartTimeMs(stored.startedMs());
    }

    private static boolean mayDescribe(ApiContext context, String transactionalId) {
        return context.allows(AclOperation.DESCRIBE, ResourceType.TRANSACTIONAL_ID, transactionalId);
    }
}
