package minibroker.transaction;

import java.util.ArrayDeque;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import minibroker.group.CoordinatorEvents;
import minibroker.idempotence.ProducerIds;
import minibroker.offset.CoordinatorLog;
import minibroker.record.BatchBuilder;
import minibroker.runtime.Clock;
import minibroker.runtime.EventLoop;
import minibroker.wire.Responder;
import org.apache.kafka.common.protocol.Errors;

/**
 * Carries out the decisions about one transactional id, one at a time.
 *
 * <pre>
 *   request ──▶ waits its turn ──▶ decide ──▶ write ──▶ committed ──▶ response
 *                                                           └──▶ if prepared: markers ──▶ write that it is complete
 * </pre>
 *
 * <p><b>Invariant:</b> responses and markers follow only from committed records, because the next coordinator may lack the
 * others. If that is in doubt, after loading or after a timeout, the record is written again.
 *
 * <p>A request that arrives before the last markers are written waits for them. Kafka rejects it, and its sender tries again
 * after a pause. Loop thread only.
 */
final class CoordinatedTransaction {
    private static final long LONGEST_WAIT_MS = 500;           // then the connection is free for other requests
    private static final long RETRY_MS = 100;

    /** What all transactional ids of a broker use. */
    record Shared(EventLoop loop, Clock clock, CoordinatorLog log, ProducerIds ids, MarkerSender markers,
            CoordinatorEvents events) {}

    /**
     * A request, and what to do with its answer.
     *
     * @param needsWrite whether it may succeed only after a write, even if it changes nothing. A coordinator that was replaced
     *     may not know that yet, but it cannot commit a record
     * @param reply      guards the decision and {@code then}, which may run in a later turn
     */
    record Request(Function<StoredTransaction, Decision> decide, OptionalInt newTimeoutMs, boolean needsWrite, Responder reply,
            BiConsumer<Errors, ProducerIdAndEpoch> then) {
        Request {
            then = reply.guarded(then);
        }
    }

    private final String transactionalId;
    private final Shared shared;
    private final ArrayDeque<Request> waiting = new ArrayDeque<>(2);
    private StoredTransaction stored = StoredTransaction.NEW;
    private EventLoop.Timer deadline;                          // of the waiting requests; null if there are none
    private boolean isInDoubt = true;
    private boolean isWriting;
    private boolean isCompleting;
    private boolean isDropped;

    CoordinatedTransaction(String transactionalId, Shared shared) {
        this.transactionalId = transactionalId;
        this.shared = shared;
    }

    StoredTransaction stored() {
        return stored;
    }

    void replay(StoredTransaction record) {
        stored = record;
    }

    /** Decides a request when its turn has come, and calls its {@code then} once with the answer. */
    void submit(Request request) {
        waiting.add(request);
        proceed();
    }

    /** Does all that is possible now: completes a prepared transaction, and decides the requests that wait. */
    void proceed() {
        // tag::proceed[]
        if (!isDropped && !isWriting && !isCompleting && stored.state().isPrepared()) {
            complete();
        }
        // end::proceed[]
        for (int left = waiting.size(); left > 0 && !isWriting && !waiting.isEmpty(); left--) {
            var next = waiting.remove();
            next.reply().guard(() -> decide(next));
        }
        if (waiting.isEmpty() && deadline != null) {
            deadline.cancel();
            deadline = null;
        } else if (!waiting.isEmpty() && deadline == null) {
            deadline = shared.loop().schedule(LONGEST_WAIT_MS, () -> rejectWaiting(Errors.CONCURRENT_TRANSACTIONS));
        }
    }

    private void decide(Request request) {
        var decision = request.decide().apply(stored);
        var isChanged = !decision.next().equals(stored.transaction());
        var needsWrite = isInDoubt || request.needsWrite() && decision.error() == Errors.NONE;
        if (isChanged || needsWrite && stored != StoredTransaction.NEW) {
            var timeoutMs = request.newTimeoutMs().orElse(stored.timeoutMs());
            write(isChanged ? stored.with(decision.next(), timeoutMs, shared.clock().wallMs()) : stored,
                    error -> answer(request, error == Errors.NONE ? decision.error() : error));
        } else {
            answer(request, decision.error());
        }
    }

    private void answer(Request request, Errors error) {
        if (error == Errors.CONCURRENT_TRANSACTIONS) {
            waiting.add(request);
        } else {
            request.then().accept(error, error == Errors.NONE ? stored.forProducer() : ProducerIdAndEpoch.NONE);
        }
    }

    private void rejectWaiting(Errors error) {
        var rejected = List.copyOf(waiting);
        waiting.clear();
        deadline = null;
        rejected.forEach(request -> request.then().accept(error, ProducerIdAndEpoch.NONE));
    }

    private void write(StoredTransaction next, Consumer<Errors> then) {
        isWriting = true;
        if (!next.needsProducerId()) {
            try {
                append(TransactionRecordCodec.value(next), error -> written(error, then));
            } catch (RuntimeException | OutOfMemoryError e) {  // this ends one request, and the others must get their turn
                written(Errors.UNKNOWN_SERVER_ERROR, error -> {});
                throw e;
            }
            return;
        }
        shared.ids().next((error, id) -> {
            if (error == Errors.NONE && !isDropped) {
                write(next.withProducerId(id), then);
            } else {
                written(Errors.COORDINATOR_LOAD_IN_PROGRESS, then);
            }
        });
    }

    /** Continues in an event of its own, because what follows appends to logs, and the caller may be in the middle of that. */
    private void written(Errors error, Consumer<Errors> then) {
        shared.loop().schedule(error == Errors.NONE ? 0 : RETRY_MS, () -> {
            isWriting = false;
            isInDoubt = error != Errors.NONE;
            then.accept(isDropped ? Errors.NOT_COORDINATOR : error);
            proceed();
        });
    }

    // tag::complete[]
    private void complete() {
        if (isInDoubt) {
            write(stored, error -> {});
        } else {
            isCompleting = true;
            shared.markers().send(stored, shared.log().coordinatorEpoch(transactionalId), () -> !isDropped, this::markersWritten);
        }
    }
    // end::complete[]

    /** Nothing waits for the commit of this record. If it is lost, so are all later ones, and the markers are written again. */
    private void markersWritten() {
        if (isDropped) {
            return;
        }
        var complete = TransactionStateMachine.markersWritten(stored.transaction());
        append(TransactionRecordCodec.value(stored.with(complete, stored.timeoutMs(), shared.clock().wallMs())), error -> {});
        if (stored.state().isPrepared()) {                     // the log has rejected it
            shared.loop().schedule(RETRY_MS, this::markersWritten);
        } else {
            isCompleting = false;
            proceed();
        }
    }

    /** Aborts a transaction that has timed out, and deletes the id if it was not used for {@code expirationMs}. */
    void cleanUp(long nowMs, long expirationMs) {
        if (isWriting || isDropped || stored.state().isPrepared()) {
            return;
        }
        if (stored.isTimedOut(nowMs)) {
            abortAfterTimeout(nowMs);
        } else if (stored.state() != TransactionState.ONGOING && nowMs - stored.updatedMs() >= expirationMs) {
            append(null, error -> {});
        }
    }

    private void abortAfterTimeout(long nowMs) {
        var event = "is aborted, because it has timed out after " + (nowMs - stored.startedMs()) + " ms (transaction.timeout.ms="
                + stored.timeoutMs() + ", producer id " + stored.producerId() + ", epoch " + stored.transaction().epoch() + ")";
        write(stored.with(TransactionStateMachine.timedOut(stored.transaction()), stored.timeoutMs(), nowMs), error -> {
            if (stored.state().isAborted()) {                  // otherwise the log has rejected it, and it times out again
                shared.events().log("transaction " + transactionalId, event);
            }
        });
    }

    private void append(byte[] valueOrNull, Consumer<Errors> then) {
        var key = TransactionRecordCodec.key(transactionalId);
        shared.log().append(transactionalId, BatchBuilder.startingAt(0).append(shared.clock().wallMs(), key, valueOrNull), then);
    }

    /** Ends all work, because the id was deleted or has another coordinator. */
    void drop() {
        isDropped = true;
        rejectWaiting(Errors.NOT_COORDINATOR);
    }
}
