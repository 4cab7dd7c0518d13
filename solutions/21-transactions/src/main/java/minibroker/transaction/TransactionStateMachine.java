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
 * <p>A request with another epoch than the current one gets {@link Errors#PRODUCER_FENCED}, and changes nothing.
 *
 * <p><b>Invariant:</b> a prepared transaction keeps its result and its partitions until all of them have their marker.
 *
 * <p>The class has no clock, file or connection. Kafka: {@code TransactionCoordinator} and {@code TransactionMetadata}.
 */
public final class TransactionStateMachine {
    private TransactionStateMachine() {}

    /**
     * Gives a producer that starts the next epoch, in the state EMPTY. If the transaction of its predecessor is not complete, it
     * must wait (CONCURRENT_TRANSACTIONS), and an ongoing one is aborted as after a timeout.
     */
    // tag::start[]
    public static Decision start(Transaction now) {
        // lesson::step1[todo="what has the previous producer left behind?"]
        if (now.state() == TransactionState.ONGOING || now.state().isPrepared()) {
            return new Decision(timedOut(now), Errors.CONCURRENT_TRANSACTIONS);
        }
        return new Decision(now.withNextEpoch().withState(TransactionState.EMPTY), Errors.NONE);
        // end::step1
    }
    // end::start[]

    /**
     * Adds partitions to which the producer with this epoch is about to write. Begins a transaction if none is ongoing, also if
     * the collection is empty. While markers are being written, the producer must wait.
     */
    // tag::add[]
    public static Decision add(Transaction now, int epoch, Collection<TopicPartition> partitions) {
        // lesson::step1[todo="who asks, and may a transaction begin or grow now?"]
        if (epoch != now.epoch()) {
            return new Decision(now, Errors.PRODUCER_FENCED);
        }
        if (now.state().isPrepared()) {
            return new Decision(now, Errors.CONCURRENT_TRANSACTIONS);
        }
        return new Decision(now.withState(TransactionState.ONGOING).withMorePartitions(partitions), Errors.NONE);
        // end::step1
    }
    // end::add[]

    /**
     * Decides an ongoing transaction. A producer that has missed the response asks again, and gets NONE again. It gets
     * INVALID_TXN_STATE if the opposite was decided, or if no transaction has begun.
     */
    // tag::end[]
    public static Decision end(Transaction now, int epoch, boolean commit) {
        // lesson::step1[todo="who asks, and is the result still open?"]
        if (epoch != now.epoch()) {
            return new Decision(now, Errors.PRODUCER_FENCED);
        }
        if (now.state() == TransactionState.ONGOING) {
            var prepared = commit ? TransactionState.PREPARE_COMMIT : TransactionState.PREPARE_ABORT;
            return new Decision(now.withState(prepared), Errors.NONE);
        }
        var isRepeated = commit ? now.state().isCommitted() : now.state().isAborted();
        return new Decision(now, isRepeated ? Errors.NONE : Errors.INVALID_TXN_STATE);
        // end::step1
    }
    // end::end[]

    /**
     * Aborts an ongoing transaction and raises the epoch, because the producer may only be slow, and not dead. In all other
     * states, it changes nothing.
     */
    // tag::timedOut[]
    public static Transaction timedOut(Transaction now) {
        // lesson::step1[todo="is there something to abort?"]
        return now.state() == TransactionState.ONGOING ? now.withNextEpoch().withState(TransactionState.PREPARE_ABORT) : now;
        // end::step1
    }
    // end::timedOut[]

    /** Completes a prepared transaction, and forgets its partitions. Each of them has its marker now. */
    // tag::markersWritten[]
    public static Transaction markersWritten(Transaction now) {
        // lesson::step1[todo="what is still needed of this transaction?"]
        var complete = now.state().isCommitted() ? TransactionState.COMPLETE_COMMIT : TransactionState.COMPLETE_ABORT;
        return now.withState(complete).withoutPartitions();
        // end::step1
    }
    // end::markersWritten[]
}
