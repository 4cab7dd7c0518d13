package minibroker.metadata;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import minibroker.runtime.EventLoop;
import org.apache.kafka.common.protocol.Errors;

/**
 * Waits until this broker's image has every change that was committed before, through any broker. A decision without records
 * needs that, because no rejected proposal would show that it was made on an outdated image.
 *
 * <pre>
 *   await      a        b  c  d
 *   rounds     ├───────────────┤───────────────┤
 *   released                   a               b  c  d
 * </pre>
 *
 * <p><b>Invariant:</b> a caller is released only by a round that began after its call, because the answer to an earlier question
 * may be outdated. All callers that are waiting when a round begins share it, so a flood of requests sends no more to the other
 * nodes than a single busy client does. Loop thread only.
 */
public final class ReadBarrier {
    private final EventLoop loop;
    private final Consumer<Runnable> round;
    private final Set<Waiter> waiting = new LinkedHashSet<>();
    private final Set<Waiter> served = new LinkedHashSet<>();   // those of them that the running round will release
    private boolean isInRound;

    /** @param round usually {@link MetadataJournal#whenCurrent} */
    public ReadBarrier(EventLoop loop, Consumer<Runnable> round) {
        this.loop = loop;
        this.round = round;
    }

    /**
     * Calls {@code then} once: with {@code NONE} when the image is current, or with {@code REQUEST_TIMED_OUT}. On a single
     * broker, that happens before this method returns.
     */
    public void await(long timeoutMs, Consumer<Errors> then) {
        waiting.add(new Waiter(timeoutMs, then));
        beginRound();
    }

    private void beginRound() {
        if (isInRound || waiting.isEmpty()) {
            return;
        }
        served.addAll(waiting);
        isInRound = true;
        round.accept(this::endRound);
    }

    private void endRound() {
        try {
            List.copyOf(served).forEach(waiter -> waiter.release(Errors.NONE));
        } finally {                                             // if a caller throws, the next round releases the others
            isInRound = false;
            beginRound();
        }
    }

    private final class Waiter {
        private final Consumer<Errors> then;
        private final EventLoop.Timer timeout;

        Waiter(long timeoutMs, Consumer<Errors> then) {
            this.then = then;
            this.timeout = loop.schedule(timeoutMs, () -> release(Errors.REQUEST_TIMED_OUT));
        }

        void release(Errors error) {
            if (waiting.remove(this)) {
                served.remove(this);                            // without a majority, a round can take hours
                timeout.cancel();
                then.accept(error);
            }
        }
    }
}
