package minibroker.transaction;

import java.util.Collection;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/**
 * Decides how the transaction of one transactional id changes, and rejects producers that have been replaced.
 *
 * <pre>
 *          start          add              end               markersWritten
 *   (new) ──────▶ EMPTY ──────▶ ONGOING ────────▶ PREPARE_COMMIT ──────▶ COMPLETE_COMMIT ──▶ add, start:
 *                                  └────────────▶ PREPARE_ABORT ───────▶ COMPLETE_ABORT  ──▶ as from EMPTY
 *                            end, start, timedOut
 * </pre>
 *
 * <p><b>Invariant:</b> a prepared transaction keeps its result and its partitions until all of them have their marker.
 *
 * <p>The class has no clock, file or connection. Kafka: {@code TransactionCoordinator} and {@code TransactionMetadata}.
 */
public final class TransactionStateMachine {
    private TransactionStateMachine() {}

    /** Gives a producer that starts the next epoch. It must wait until the transaction of its predecessor has ended. */
    public static Decision start(Transaction now) {
        if (now.state() == TransactionState.ONGOING || now.state().isPrepared()) {
            return new Decision(timedOut(now), Errors.CONCURRENT_TRANSACTIONS);
        }
        return new Decision(now.withNextEpoch().withState(TransactionState.EMPTY), Errors.NONE);
    }

    /** Adds partitions to which the producer with this epoch is about to write. The first one begins a transaction. */
    public static Decision add(Transaction now, int epoch, Collection<TopicPartition> partitions) {
        if (epoch != now.epoch()) {
            return new Decision(now, Errors.PRODUCER_FENCED);
        }
        if (now.state().isPrepared()) {
            return new Decision(now, Errors.CONCURRENT_TRANSACTIONS);
        }
        return new Decision(now.withState(TransactionState.ONGOING).withMorePartitions(partitions), Errors.NONE);
    }

    /** Commits or aborts. A producer that has missed the response asks again, and must get the same result. */
    public static Decision end(Transaction now, int epoch, boolean commit) {
        if (epoch != now.epoch()) {
            return new Decision(now, Errors.PRODUCER_FENCED);
        }
        if (now.state() == TransactionState.ONGOING) {
            var prepared = commit ? TransactionState.PREPARE_COMMIT : TransactionState.PREPARE_ABORT;
            return new Decision(now.withState(prepared), Errors.NONE);
        }
        var isRepeated = commit ? now.state().isCommitted() : now.state().isAborted();
        return new Decision(now, isRepeated ? Errors.NONE : Errors.INVALID_TXN_STATE);
    }

    /** Aborts the transaction unless it is decided. The epoch grows, because the producer may only be slow, and not dead. */
    public static Transaction timedOut(Transaction now) {
        return now.state() == TransactionState.ONGOING ? now.withNextEpoch().withState(TransactionState.PREPARE_ABORT) : now;
    }

    /** Completes a prepared transaction, after each of its partitions has got a marker. */
    public static Transaction markersWritten(Transaction now) {
        var complete = now.state().isCommitted() ? TransactionState.COMPLETE_COMMIT : TransactionState.COMPLETE_ABORT;
        return now.withState(complete).withoutPartitions();
    }
}
