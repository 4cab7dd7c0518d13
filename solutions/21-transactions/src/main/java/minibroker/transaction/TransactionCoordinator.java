package minibroker.transaction;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import minibroker.group.CoordinatorEvents;
import minibroker.idempotence.ProducerIds;
import minibroker.offset.CoordinatorLog;
import minibroker.record.Record;
import minibroker.runtime.Clock;
import minibroker.runtime.EventLoop;
import minibroker.runtime.Pacer;
import minibroker.runtime.Settings;
import minibroker.transaction.CoordinatedTransaction.Request;
import minibroker.wire.Responder;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/**
 * The transactional ids that this broker coordinates. Passes their requests to the {@link TransactionStateMachine}, and adds what
 * later versions of the protocol have brought: a producer may ask for a new epoch (KIP-360), and gets one with the end of each
 * transaction (KIP-890). Loop thread only. Kafka: {@code TransactionCoordinator}, {@code TransactionStateManager}.
 */
public final class TransactionCoordinator implements CoordinatorLog.State {

    private final CoordinatedTransaction.Shared shared;
    private final Settings settings;
    private final Pacer pacer;
    private final Map<String, CoordinatedTransaction> transactions = new TreeMap<>();
    private final Map<String, TransactionalProducer> lastStarted = new TreeMap<>();    // to recognise retries; never stored
    private boolean isCleaningUp;

    public TransactionCoordinator(EventLoop loop, Clock clock, Settings settings, CoordinatorLog log, ProducerIds ids,
            MarkerSender markers) {
        this.shared = new CoordinatedTransaction.Shared(loop, clock, log, ids, markers, new CoordinatorEvents(loop, clock));
        this.settings = settings;
        this.pacer = new Pacer(clock::nanos, loop::submit);
        log.begin(this);
    }

    /** Returns the pacer for the requests and timeouts of producers. */
    public Pacer pacer() {
        return pacer;
    }

    /** Returns {@code NONE} if this broker can answer for the id, whether it exists or not; otherwise the error to answer. */
    Errors availability(String transactionalId) {
        return transactionalId.isEmpty() ? Errors.INVALID_REQUEST : shared.log().availability(transactionalId);
    }

    boolean isLoading() {
        return shared.log().isLoading();
    }

    Set<String> transactionalIds() {
        return Collections.unmodifiableSet(transactions.keySet());
    }

    Optional<StoredTransaction> find(String transactionalId) {
        return Optional.ofNullable(transactions.get(transactionalId)).map(CoordinatedTransaction::stored)
                .filter(stored -> stored != StoredTransaction.NEW);
    }

    // ---- requests ----

    /** Gives the producer an id and an epoch, and fences all earlier ones. */
    void start(TransactionalProducer producer, int timeoutMs, Responder reply, BiConsumer<Errors, ProducerIdAndEpoch> then) {
        var isValid = timeoutMs > 0 && timeoutMs <= settings.get(TransactionSettings.MAX_TIMEOUT_MS);
        var error = isValid ? availability(producer.transactionalId()) : Errors.INVALID_TRANSACTION_TIMEOUT;
        if (error != Errors.NONE) {
            then.accept(error, ProducerIdAndEpoch.NONE);
        } else {
            findOrCreate(producer.transactionalId())
                    .submit(new Request(stored -> start(stored, producer), OptionalInt.of(timeoutMs), true, reply, then));
        }
    }

    /** A producer that names its epoch wants to recover from an error. It must not take the id back from a successor. */
    private Decision start(StoredTransaction stored, TransactionalProducer producer) {
        var isNew = producer.id() == StoredTransaction.NO_ID || stored == StoredTransaction.NEW;
        var isCurrent = stored.epochOf(producer).stream()
                .anyMatch(epoch -> epoch == stored.transaction().epoch() || stored.hasEnded(epoch));
        if (isNew || isCurrent) {
            lastStarted.put(producer.transactionalId(), producer);
            return TransactionStateMachine.start(stored.transaction());
        }
        var isRetry = stored.state() == TransactionState.EMPTY && producer.equals(lastStarted.get(producer.transactionalId()));
        return new Decision(stored.transaction(), isRetry ? Errors.NONE : Errors.PRODUCER_FENCED);
    }

    /** Why the coordinator is asked about the partitions of a transaction. */
    enum Addition {
        /** Transaction version 1. Its requests look the same in each transaction, so one that changes nothing needs a write. */
        BY_PRODUCER,
        /** Transaction version 2, in which the epoch identifies the transaction. */
        BY_LEADER,
        /** Changes nothing, and answers {@code TRANSACTION_ABORTABLE} for partitions that were not added before. */
        VERIFY_ONLY;

        static Addition ofLeader(boolean verifyOnly) {
            return verifyOnly ? VERIFY_ONLY : BY_LEADER;
        }
    }

    /** Adds partitions to the producer's transaction, and answers for each of them. */
    void add(TransactionalProducer producer, List<TopicPartition> partitions, Addition addition, Responder reply,
            Consumer<Function<TopicPartition, Errors>> then) {
        var verifyOnly = addition == Addition.VERIFY_ONLY;
        submit(producer, addition == Addition.BY_PRODUCER, reply, (stored, epoch) -> {
            var decision = TransactionStateMachine.add(stored.transaction(), epoch, partitions);
            return verifyOnly ? new Decision(stored.transaction(), decision.error()) : decision;
        }, (error, current) -> {
            var added = find(producer.transactionalId()).orElse(StoredTransaction.NEW).transaction().partitions();
            then.accept(each -> error == Errors.NONE && verifyOnly && !added.contains(each)
                    ? Errors.TRANSACTION_ABORTABLE : error);
        });
    }

    /**
     * Commits or aborts. With {@code raisesEpoch}, a delayed request of this transaction cannot become part of the next one.
     * Without it, a request that looks repeated may be about a later transaction, which only a newer coordinator knows. So it
     * needs a write, too.
     */
    void end(TransactionalProducer producer, boolean commit, boolean raisesEpoch, Responder reply,
            BiConsumer<Errors, ProducerIdAndEpoch> then) {
        submit(producer, !raisesEpoch, reply, (stored, epoch) -> raisesEpoch ? endWithNextEpoch(stored, epoch, commit)
                : TransactionStateMachine.end(stored.transaction(), epoch, commit), then);
    }

    private static Decision endWithNextEpoch(StoredTransaction stored, int epoch, boolean commit) {
        var now = stored.transaction();
        if (stored.hasEnded(epoch)) {
            // A commit that comes after a timeout is no bug of the client, but INVALID_TXN_STATE would end it (KAFKA-20785).
            return commit && now.state().isAborted() ? new Decision(now, Errors.PRODUCER_FENCED)
                    : TransactionStateMachine.end(now, now.epoch(), commit);
        }
        // The producer may abort without knowing whether one of its batches has begun the transaction, so it is begun here.
        var begun = TransactionStateMachine.add(now, epoch, List.of());
        if (begun.error() != Errors.NONE) {
            return begun;
        }
        if (commit && now.state() != TransactionState.ONGOING) {
            return new Decision(now, Errors.INVALID_TXN_STATE);
        }
        var ended = TransactionStateMachine.end(begun.next(), epoch, commit);
        return new Decision(ended.next().withNextEpoch(), ended.error());
    }

    private void submit(TransactionalProducer producer, boolean needsWrite, Responder reply,
            BiFunction<StoredTransaction, Integer, Decision> decide, BiConsumer<Errors, ProducerIdAndEpoch> then) {
        var error = availability(producer.transactionalId());
        var known = transactions.get(producer.transactionalId());
        if (error != Errors.NONE || known == null) {
            then.accept(error != Errors.NONE ? error : Errors.INVALID_PRODUCER_ID_MAPPING, ProducerIdAndEpoch.NONE);
            return;
        }
        known.submit(new Request(stored -> {
            var epoch = stored.epochOf(producer);
            return epoch.isPresent() ? decide.apply(stored, epoch.getAsInt())
                    : new Decision(stored.transaction(), Errors.INVALID_PRODUCER_ID_MAPPING);
        }, OptionalInt.empty(), needsWrite, reply, then));
    }

    private CoordinatedTransaction findOrCreate(String transactionalId) {
        return transactions.computeIfAbsent(transactionalId, id -> new CoordinatedTransaction(id, shared));
    }

    private void cleanUpRegularly() {
        shared.loop().schedule(settings.get(TransactionSettings.CLEANUP_INTERVAL_MS), () -> {
            var nowMs = shared.clock().wallMs();
            transactionsOf(id -> availability(id) == Errors.NONE)
                    .forEach(each -> pacer.run(() -> each.cleanUp(nowMs, settings.get(TransactionSettings.ID_EXPIRATION_MS))));
            pacer.run(this::cleanUpRegularly);
        });
    }

    private List<CoordinatedTransaction> transactionsOf(Predicate<String> keys) {
        return transactions.keySet().stream().filter(keys).map(transactions::get).toList();
    }

    // ---- the log ----

    @Override
    public void replay(Record record) {
        record Stored(String id, Optional<StoredTransaction> transaction) {}
        shared.log().parse(record, (key, value) -> new Stored(TransactionRecordCodec.readKey(key),
                Optional.ofNullable(value).map(TransactionRecordCodec::readValue))).ifPresent(stored ->
                stored.transaction().ifPresentOrElse(value -> findOrCreate(stored.id()).replay(value), () -> drop(stored.id())));
    }

    /** Completes the transactions that the last coordinator has prepared. */
    @Override
    public void loaded(Predicate<String> keys) {
        // tag::loaded[]
        transactionsOf(keys).forEach(CoordinatedTransaction::proceed);
        // end::loaded[]
        if (!isCleaningUp) {
            isCleaningUp = true;
            cleanUpRegularly();
        }
    }

    @Override
    public void dropped(Predicate<String> keys) {
        transactions.keySet().stream().filter(keys).toList().forEach(this::drop);
    }

    private void drop(String transactionalId) {
        lastStarted.remove(transactionalId);
        Optional.ofNullable(transactions.remove(transactionalId)).ifPresent(CoordinatedTransaction::drop);
    }
}
