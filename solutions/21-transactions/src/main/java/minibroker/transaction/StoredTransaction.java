package minibroker.transaction;

import java.util.OptionalInt;
import java.util.Set;

/**
 * All that {@code __transaction_state} holds about one transactional id.
 *
 * <p>An epoch has 16 bits, and with transaction version 2 each transaction uses one. So the largest is kept for the markers, and
 * the producer continues with a new producer id and epoch 0. Kafka: {@code TransactionMetadata}.
 *
 * @param previousProducerId the id whose epochs were used up, or -1
 * @param nextProducerId     the id for the time after the markers of the largest epoch, or -1
 * @param startedMs          when the transaction got its first partition, or -1
 * @param version            2 if the end of the transaction has raised the epoch (KIP-890), otherwise 0
 */
record StoredTransaction(long producerId, long previousProducerId, long nextProducerId, Transaction transaction, int timeoutMs,
        long updatedMs, long startedMs, short version) {
    static final long NO_ID = -1;
    static final short RAISES_EPOCH = 2;
    static final StoredTransaction NEW = new StoredTransaction(NO_ID, NO_ID, NO_ID, Transaction.NEW, 0, -1, -1, (short) 0);

    TransactionState state() {
        return transaction.state();
    }

    /** Returns what must be stored for a change of the transaction. */
    StoredTransaction with(Transaction next, int newTimeoutMs, long nowMs) {
        var begins = next.state() == TransactionState.ONGOING && state() != TransactionState.ONGOING;
        var newStartedMs = next.state() == TransactionState.EMPTY ? -1 : begins ? nowMs : startedMs;
        var raisesEpoch = next.state().isPrepared() && next.epoch() > transaction.epoch();
        var newVersion = state().isPrepared() ? version : raisesEpoch ? RAISES_EPOCH : 0;
        var changed = new StoredTransaction(producerId, previousProducerId, NO_ID, next, newTimeoutMs, nowMs, newStartedMs,
                newVersion);
        return nextProducerId == NO_ID ? changed : changed.withProducerId(nextProducerId);
    }

    boolean needsProducerId() {
        return producerId == NO_ID || transaction.epoch() == Short.MAX_VALUE && nextProducerId == NO_ID;
    }

    /** Changes to a new id: immediately, or when the markers for the old one are written. */
    StoredTransaction withProducerId(long id) {
        return state().isPrepared()
                ? new StoredTransaction(producerId, previousProducerId, id, transaction, timeoutMs, updatedMs, startedMs, version)
                : new StoredTransaction(id, producerId, NO_ID, new Transaction(0, state(), Set.of()), timeoutMs, updatedMs,
                        startedMs, version);
    }

    /** Returns the id and the epoch with which the producer continues. */
    ProducerIdAndEpoch forProducer() {
        return nextProducerId == NO_ID ? new ProducerIdAndEpoch(producerId, (short) transaction.epoch())
                : new ProducerIdAndEpoch(nextProducerId, (short) 0);
    }

    /** Returns the producer's epoch, counted as if the id had not changed; empty if it does not have one of our ids. */
    OptionalInt epochOf(TransactionalProducer producer) {
        if (producer.id() == NO_ID || producer.epoch() < 0 || producer.epoch() == Short.MAX_VALUE) {
            return OptionalInt.empty();
        }
        if (producer.id() == previousProducerId) {
            return OptionalInt.of(producer.epoch() - Short.MAX_VALUE);
        }
        if (producer.id() == nextProducerId) {
            return OptionalInt.of(producer.epoch() + Short.MAX_VALUE);
        }
        return producer.id() == producerId ? OptionalInt.of(producer.epoch()) : OptionalInt.empty();
    }

    /** Returns true if the last transaction had this epoch and its end has raised it, which the producer may not know. */
    boolean hasEnded(int epoch) {
        return version == RAISES_EPOCH && epoch == transaction.epoch() - 1;
    }

    boolean isTimedOut(long nowMs) {
        return state() == TransactionState.ONGOING && nowMs - startedMs > timeoutMs;
    }
}
