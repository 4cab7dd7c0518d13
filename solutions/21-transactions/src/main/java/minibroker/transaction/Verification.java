package minibroker.transaction;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import minibroker.transaction.TransactionCoordinator.Addition;
import minibroker.wire.PeerVersions;
import minibroker.wire.Responder;
import minibroker.wire.StorableTexts;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTransaction;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AddPartitionsToTxnRequest;
import org.apache.kafka.common.requests.AddPartitionsToTxnResponse;

/**
 * Asks the coordinator before a transaction writes to a partition for the first time (KIP-890).
 *
 * <p><b>Invariant:</b> a marker will follow each transactional batch. The coordinator sends markers only to the partitions that
 * it knows. In any other, the transaction would hang, and read-committed consumers would wait for ever.
 *
 * <p>Loop thread only. Kafka: {@code AddPartitionsToTxnManager}, {@code VerificationGuard}.
 */
public final class Verification {
    private final TransactionalPartitions partitions;
    private final TransactionCoordinator local;
    private final Leaders leaders;

    public Verification(TransactionalPartitions partitions, TransactionCoordinator local, Leaders leaders) {
        this.partitions = partitions;
        this.local = local;
        this.leaders = leaders;
    }

    /**
     * Finds out whether the producer may write to these partitions.
     *
     * @param adds true for transaction version 2; older producers have added the partitions themselves
     * @param then receives the answers, each of which must be asked for directly before its append.
     *     {@code COORDINATOR_NOT_AVAILABLE} stands for all errors after which the producer should try again
     */
    void verify(TransactionalProducer producer, Collection<TopicIdPartition> wanted, boolean adds, Responder reply,
            Consumer<Function<TopicIdPartition, Errors>> then) {
        var before = lastMarkers(producer, wanted, adds);
        Consumer<Function<TopicPartition, Errors>> answered = answers -> then.accept(partition -> known(producer, partition)
                .map(known -> {
                    // A marker that has arrived meanwhile may have ended the transaction about which the coordinator has
                    // answered. With version 2, its epoch shows that.
                    var name = partition.topicPartition();
                    var isValid = before.containsKey(name) && (adds || before.get(name) == known.markerOffset());
                    return error(producer, known, isValid ? answers.apply(name) : Errors.COORDINATOR_NOT_AVAILABLE);
                })
                .orElse(Errors.COORDINATOR_NOT_AVAILABLE));
        if (before.isEmpty()) {
            answered.accept(partition -> Errors.COORDINATOR_NOT_AVAILABLE);
        } else {
            ask(producer, List.copyOf(before.keySet()), adds, reply, answered);
        }
    }

    /**
     * Returns the partitions in which the producer would begin a transaction, each with the offset of its last marker.
     *
     * <p>With version 1, it leaves out those whose marker came from a newer coordinator than this broker knows. We would ask the
     * replaced one, for which the transaction is still open.
     */
    private Map<TopicPartition, Long> lastMarkers(TransactionalProducer producer, Collection<TopicIdPartition> wanted,
            boolean adds) {
        var offsets = new LinkedHashMap<TopicPartition, Long>();
        wanted.forEach(partition -> known(producer, partition)
                .filter(known -> known.epoch() <= producer.epoch() && !known.isOpenIn(producer.epoch()))
                .filter(known -> adds || known.coordinatorEpoch() <= leaders.coordinatorEpoch(producer.transactionalId()))
                .ifPresent(known -> offsets.put(partition.topicPartition(), known.markerOffset())));
        return offsets;
    }

    /** Returns what a partition contains of the producer; empty if this broker does not lead it. */
    Optional<PartitionTransactions.Producer> known(TransactionalProducer producer, TopicIdPartition partition) {
        return partitions.led(partition).map(led -> led.producer(producer.id()));
    }

    private static Errors error(TransactionalProducer producer, PartitionTransactions.Producer known, Errors answer) {
        if (producer.epoch() < known.epoch()) {
            return Errors.INVALID_PRODUCER_EPOCH;
        }
        if (known.isOpenIn(producer.epoch())) {
            return Errors.NONE;
        }
        return switch (answer) {
            case PRODUCER_FENCED -> Errors.INVALID_PRODUCER_EPOCH;
            case NONE, INVALID_PRODUCER_ID_MAPPING, TRANSACTION_ABORTABLE, INVALID_REQUEST -> answer;
            default -> Errors.COORDINATOR_NOT_AVAILABLE;
        };
    }

    private void ask(TransactionalProducer producer, List<TopicPartition> asked, boolean adds, Responder reply,
            Consumer<Function<TopicPartition, Errors>> then) {
        var coordinator = leaders.coordinatorOf(producer.transactionalId());
        if (leaders.isThisBroker(coordinator)) {
            local.add(producer, asked, Addition.ofLeader(!adds), reply, then);
            return;
        }
        if (!StorableTexts.fits(producer.transactionalId())) {      // no coordinator has stored it, and no request can name it
            then.accept(partition -> Errors.INVALID_PRODUCER_ID_MAPPING);
            return;
        }
        leaders.<AddPartitionsToTxnResponse>send(coordinator, producer.id(), request(producer, asked, adds),
                reply.guarded(response -> {
                    var errors = response.map(all -> all.errors().get(producer.transactionalId())).orElse(Map.of());
                    then.accept(partition -> errors.getOrDefault(partition, Errors.COORDINATOR_NOT_AVAILABLE));
                }));
    }

    private static AbstractRequest request(TransactionalProducer producer, List<TopicPartition> asked, boolean adds) {
        var transaction = new AddPartitionsToTxnTransaction().setTransactionalId(producer.transactionalId())
                .setProducerId(producer.id()).setProducerEpoch(producer.epoch()).setVerifyOnly(!adds);
        TransactionRecordCodec.byTopic(asked).forEach((topic, numbers) ->
                transaction.topics().add(new AddPartitionsToTxnTopic().setName(topic).setPartitions(numbers)));
        var data = new AddPartitionsToTxnRequestData();
        data.transactions().add(transaction);
        return new AddPartitionsToTxnRequest(data, PeerVersions.of(ApiKeys.ADD_PARTITIONS_TO_TXN));
    }
}
