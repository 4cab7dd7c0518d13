package minibroker.transaction;

import static minibroker.runtime.TodoError.todo;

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
    public static Decision start(Transaction now) {
        throw todo("Lab 21, step 1: what has the previous producer left behind?");
    }

    /**
     * Adds partitions to which the producer with this epoch is about to write. Begins a transaction if none is ongoing, also if
     * the collection is empty. While markers are being written, the producer must wait.
     */
    public static Decision add(Transaction now, int epoch, Collection<TopicPartition> partitions) {
        throw todo("Lab 21, step 1: who asks, and may a transaction begin or grow now?");
    }

    /**
     * Decides an ongoing transaction. A producer that has missed the response asks again, and gets NONE again. It gets
     * INVALID_TXN_STATE if the opposite was decided, or if no transaction has begun.
     */
    public static Decision end(Transaction now, int epoch, boolean commit) {
        throw todo("Lab 21, step 1: who asks, and is the result still open?");
    }

    /**
     * Aborts an ongoing transaction and raises the epoch, because the producer may only be slow, and not dead. In all other
     * states, it changes nothing.
     */
    public static Transaction timedOut(Transaction now) {
        throw todo("Lab 21, step 1: is there something to abort?");
    }

    /** Completes a prepared transaction, and forgets its partitions. Each of them has its marker now. */
    public static Transaction markersWritten(Transaction now) {
        throw todo("Lab 21, step 1: what is still needed of this transaction?");
    }
}
