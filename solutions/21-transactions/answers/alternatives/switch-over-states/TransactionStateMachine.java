package minibroker.transaction;

import static minibroker.transaction.TransactionState.COMPLETE_ABORT;
import static minibroker.transaction.TransactionState.COMPLETE_COMMIT;
import static minibroker.transaction.TransactionState.EMPTY;
import static minibroker.transaction.TransactionState.ONGOING;
import static minibroker.transaction.TransactionState.PREPARE_ABORT;
import static minibroker.transaction.TransactionState.PREPARE_COMMIT;
import static org.apache.kafka.common.protocol.Errors.CONCURRENT_TRANSACTIONS;
import static org.apache.kafka.common.protocol.Errors.INVALID_TXN_STATE;
import static org.apache.kafka.common.protocol.Errors.NONE;
import static org.apache.kafka.common.protocol.Errors.PRODUCER_FENCED;

import java.util.Collection;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/** A correct answer that follows the diagram, with one case for each state. */
public final class TransactionStateMachine {
    private TransactionStateMachine() {}

    public static Decision start(Transaction now) {
        return switch (now.state()) {
            case EMPTY, COMPLETE_COMMIT, COMPLETE_ABORT -> new Decision(new Transaction(now.epoch() + 1, EMPTY, Set.of()), NONE);
            case ONGOING -> new Decision(timedOut(now), CONCURRENT_TRANSACTIONS);
            case PREPARE_COMMIT, PREPARE_ABORT -> new Decision(now, CONCURRENT_TRANSACTIONS);
        };
    }

    public static Decision add(Transaction now, int epoch, Collection<TopicPartition> partitions) {
        return epoch != now.epoch() ? new Decision(now, PRODUCER_FENCED) : switch (now.state()) {
            case EMPTY, COMPLETE_COMMIT, COMPLETE_ABORT ->
                new Decision(new Transaction(epoch, ONGOING, Set.copyOf(partitions)), NONE);
            case ONGOING -> new Decision(now.withMorePartitions(partitions), NONE);
            case PREPARE_COMMIT, PREPARE_ABORT -> new Decision(now, CONCURRENT_TRANSACTIONS);
        };
    }

    public static Decision end(Transaction now, int epoch, boolean commit) {
        return epoch != now.epoch() ? new Decision(now, PRODUCER_FENCED) : switch (now.state()) {
            case EMPTY -> new Decision(now, INVALID_TXN_STATE);
            case ONGOING -> new Decision(now.withState(commit ? PREPARE_COMMIT : PREPARE_ABORT), NONE);
            case PREPARE_COMMIT, COMPLETE_COMMIT -> new Decision(now, commit ? NONE : INVALID_TXN_STATE);
            case PREPARE_ABORT, COMPLETE_ABORT -> new Decision(now, commit ? INVALID_TXN_STATE : NONE);
        };
    }

    public static Transaction timedOut(Transaction now) {
        return now.state() == ONGOING ? new Transaction(now.epoch() + 1, PREPARE_ABORT, now.partitions()) : now;
    }

    public static Transaction markersWritten(Transaction now) {
        return new Transaction(now.epoch(), now.state() == PREPARE_COMMIT ? COMPLETE_COMMIT : COMPLETE_ABORT, Set.of());
    }
}
