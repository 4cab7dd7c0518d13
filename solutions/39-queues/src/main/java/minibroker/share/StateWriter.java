package minibroker.share;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import minibroker.runtime.EventLoop;
import minibroker.runtime.Pacer;
import org.apache.kafka.common.protocol.Errors;

/**
 * Stores the state of one {@link SharePartition}. One write is in flight at a time. It has the complete state, so it serves all
 * requests that have made a change since the last one began. A write that fails is repeated. Loop thread only.
 */
final class StateWriter {
    static final int RETRY_MS = 100;

    private record Waiter(long giveUpAtMs, Consumer<Errors> then) {}

    private final EventLoop loop;
    private final Pacer pacer;
    private final Supplier<Long> nowMs;
    private final Consumer<Consumer<Errors>> write;
    private final Consumer<Errors> afterEachWrite;
    private final List<Waiter> waiters = new ArrayList<>();         // oldest first
    private boolean isBusy;
    private boolean isFailing;
    private boolean isClosed;

    /** @param write sends the state as it is at that moment, and reports the result */
    StateWriter(EventLoop loop, Pacer pacer, Supplier<Long> nowMs, Consumer<Consumer<Errors>> write,
            Consumer<Errors> afterEachWrite) {
        this.loop = loop;
        this.pacer = pacer;
        this.nowMs = nowMs;
        this.write = write;
        this.afterEachWrite = afterEachWrite;
    }

    /**
     * Calls {@code then} once, in a later turn: with {@code NONE} when all changes so far are stored, or with an error when a
     * write fails after {@code patienceMs}. Then the changes may still be stored later.
     */
    void store(long patienceMs, Consumer<Errors> then) {
        waiters.add(new Waiter(nowMs.get() + patienceMs, then));
        if (!isBusy) {
            isBusy = true;
            loop.schedule(0, this::send);                           // other requests of this turn can still join
        }
    }

    private void send() {
        pacer.run(() -> {
            var included = waiters.size();
            if (!isClosed) {
                write.accept(error -> written(included, error));
            }
        });
    }

    private void written(int included, Errors error) {
        if (error == Errors.FENCED_LEADER_EPOCH || error == Errors.FENCED_STATE_EPOCH) {
            close();
        } else if (!isClosed) {
            isFailing = error != Errors.NONE;
            var done = isFailing ? waiters.stream().filter(waiter -> waiter.giveUpAtMs <= nowMs.get()).toList()
                    : List.copyOf(waiters.subList(0, included));
            done.forEach(waiters::remove);
            isBusy = isFailing || !waiters.isEmpty();
            if (isBusy) {
                loop.schedule(isFailing ? RETRY_MS : 0, this::send);
            }
            done.forEach(waiter -> waiter.then.accept(isFailing ? Errors.COORDINATOR_NOT_AVAILABLE : Errors.NONE));
        }
        afterEachWrite.accept(error);
    }

    /** Stops writing, because this broker's state is no longer the valid one. */
    void close() {
        isClosed = true;
        while (!waiters.isEmpty()) {
            waiters.remove(0).then.accept(Errors.NOT_LEADER_OR_FOLLOWER);
        }
    }

    boolean isBusy() {
        return isBusy;
    }

    /** Returns true if the last write has failed. */
    boolean isFailing() {
        return isFailing;
    }

    boolean isClosed() {
        return isClosed;
    }
}
