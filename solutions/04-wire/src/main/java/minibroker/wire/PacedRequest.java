package minibroker.wire;

import java.util.Collection;
import java.util.Iterator;
import java.util.function.Consumer;
import java.util.function.Supplier;
import minibroker.runtime.Pacer;

/**
 * Works through the partitions of a large request over several turns, because each of them may need the disk. The work stops when
 * the connection is closed: the memory of the request is used for others then. Loop thread only.
 */
public final class PacedRequest<T> {
    /** A request with up to this many partitions is handled in one turn. */
    public static final int FEW_PARTITIONS = 16;

    private final Iterator<T> remaining;
    private final Pacer pacer;
    private final Responder reply;
    private final Consumer<T> action;
    private final Runnable then;
    private boolean isStopped;

    private PacedRequest(Iterator<T> remaining, Pacer pacer, Responder reply, Consumer<T> action, Runnable then) {
        this.remaining = remaining;
        this.pacer = pacer;
        this.reply = reply;
        this.action = action;
        this.then = then;
    }

    /** Calls {@code action} for each partition, and after that {@code then}. */
    public static <T> void forEach(Collection<T> partitions, Supplier<Pacer> newPacer, Responder reply, Consumer<T> action,
            Runnable then) {
        if (partitions.size() <= FEW_PARTITIONS) {
            partitions.forEach(action);
            then.run();
        } else {
            inSteps(partitions, newPacer.get(), reply, action, then);
        }
    }

    /** The same, but even a few partitions may take several turns, because each of them can be a lot of work. */
    public static <T> void inSteps(Collection<T> partitions, Pacer pacer, Responder reply, Consumer<T> action, Runnable then) {
        var request = new PacedRequest<>(partitions.iterator(), pacer, reply, action, then);
        reply.whenGone(() -> request.isStopped = true);
        request.planStep();
    }

    /** Calls {@code action} for each item, even if the connection is closed meanwhile. The request must have no records. */
    public static <T> void finishAll(Collection<T> items, Pacer pacer, Responder reply, Consumer<T> action) {
        new PacedRequest<>(items.iterator(), pacer, reply, action, () -> {}).planStep();
    }

    /** Each step plans the next one, so nothing is left in the pacer when the request fails. */
    private void planStep() {
        pacer.run(() -> reply.guard(this::step));
    }

    private void step() {
        if (isStopped) {
            return;
        }
        if (remaining.hasNext()) {
            action.accept(remaining.next());
            planStep();
        } else {
            then.run();
        }
    }
}
