package minibroker.transaction;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import minibroker.idempotence.KnownProducers;
import minibroker.log.AppendOrigin;
import minibroker.log.Logs;
import minibroker.metadata.MetadataImage;
import minibroker.produce.AppendGate;
import minibroker.record.BatchFormat;
import minibroker.record.BatchHeader;
import minibroker.runtime.Pacer;
import minibroker.wire.ApiContext;
import minibroker.wire.ApiHandler;
import minibroker.wire.Responder;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.ProduceRequest;

/**
 * Admits the batches of transactions. Only the request names the transactional id, and only the gate can reject a single batch.
 * So this class has two parts: it holds a Produce request until its {@link Verification} is over, and while the request is then
 * handled as any other, it answers as the gate. Loop thread only.
 */
public final class TransactionalProduce implements AppendGate {
    private static final int FIRST_VERSION_WITH_ABORTABLE = 11;

    /** A request whose verification is over. */
    private record Verified(TransactionalProducer producer, short version, Function<TopicIdPartition, Errors> errors) {}

    private final Supplier<MetadataImage> image;
    private final Logs logs;
    private final KnownProducers producers;
    private Verification verification;
    private Verified current;                                                  // null unless such a request is being handled

    public TransactionalProduce(Supplier<MetadataImage> image, Logs logs, KnownProducers producers) {
        this.image = image;
        this.logs = logs;
        this.producers = producers;
    }

    /**
     * Returns the handler to use in place of {@code produce}, which must have this object as its first gate, and take its pacers
     * from {@link #newPacer}.
     */
    public ApiHandler around(ApiHandler produce, Verification newVerification) {
        verification = newVerification;
        return (context, body, reply) -> {
            var request = (ProduceRequest) body;
            var batches = transactionalBatches(context, request);
            if (batches.isEmpty()) {
                produce.handle(context, request, reply);
            } else {
                verify(request, batches, reply, () -> produce.handle(context, request, reply));
            }
        };
    }

    /** Returns a pacer in whose later turns this gate still answers for the current request. */
    public Pacer newPacer() {
        var request = current;
        return new Pacer(logs::nanos, steps -> logs.later(0, () -> answerFor(request, steps)));
    }

    private void answerFor(Verified request, Runnable appends) {
        current = request;
        try {
            appends.run();
        } finally {
            current = null;
        }
    }

    /** Leaves out batches that will be rejected in any case. */
    private Map<TopicIdPartition, BatchHeader> transactionalBatches(ApiContext context, ProduceRequest request) {
        if (request.transactionalId() == null || !TransactionHandler.mayUse(context, request.transactionalId())) {
            return Map.of();
        }
        var batches = new LinkedHashMap<TopicIdPartition, BatchHeader>();
        for (var topic : request.data().topicData()) {
            for (var each : topic.partitionData()) {
                var partition = topic.name().isEmpty() ? image.get().partition(topic.topicId(), each.index())
                        : image.get().partition(topic.name(), each.index());
                if (partition.isPresent() && TransactionHandler.mayWriteTo(context, partition.get().topic())
                        && each.records() instanceof MemoryRecords records && records.sizeInBytes() >= BatchFormat.HEADER_BYTES) {
                    batches.put(partition.get(), BatchHeader.read(records.buffer(), records.buffer().position()));
                }
            }
        }
        batches.values().removeIf(batch -> !batch.isTransactional());
        return batches;
    }

    private void verify(ProduceRequest request, Map<TopicIdPartition, BatchHeader> batches, Responder reply, Runnable produce) {
        var first = batches.values().iterator().next();
        var producer = new TransactionalProducer(request.transactionalId(), first.producerId(), first.producerEpoch());
        reply.whenGone(batches::clear);                                        // their memory belongs to the connection
        var adds = ProduceRequest.isTransactionV2Requested(request.version());
        verification.verify(producer, batches.keySet(), adds, reply, reply.guarded(errors -> {
            if (!batches.isEmpty()) {
                answerFor(new Verified(producer, request.version(), errors), produce);
            }
        }));
    }

    @Override
    public void admit(TopicIdPartition partition, BatchHeader batch, AppendOrigin origin, short acks, Consumer<Errors> then) {
        then.accept(origin == AppendOrigin.CLIENT && batch.isTransactional() ? error(partition, batch) : Errors.NONE);
    }

    private Errors error(TopicIdPartition partition, BatchHeader batch) {
        if (current == null) {
            return Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;               // the request has none, or one that is forbidden
        }
        if (batch.producerId() != current.producer().id() || batch.producerEpoch() != current.producer().epoch()) {
            return Errors.INVALID_PRODUCER_ID_MAPPING;
        }
        var error = current.errors().apply(partition);
        return switch (error) {
            case NONE -> beginsAfterZero(partition, batch) ? Errors.OUT_OF_ORDER_SEQUENCE_NUMBER : error;
            case COORDINATOR_NOT_AVAILABLE -> postpone(partition, batch);
            case TRANSACTION_ABORTABLE -> current.version() >= FIRST_VERSION_WITH_ABORTABLE ? error : Errors.INVALID_TXN_STATE;
            default -> error;
        };
    }

    /** Returns an error after which producers of all ages send the batch again. */
    private Errors postpone(TopicIdPartition partition, BatchHeader batch) {
        producers.postponed(partition, batch);
        return Errors.NOT_ENOUGH_REPLICAS;
    }

    /** With transaction version 2, a producer that is new to a partition must begin at 0, as in Kafka. */
    private boolean beginsAfterZero(TopicIdPartition partition, BatchHeader batch) {
        return batch.baseSequence() > 0 && ProduceRequest.isTransactionV2Requested(current.version())
                && !verification.known(current.producer(), partition).orElseThrow().isKnown();
    }
}
