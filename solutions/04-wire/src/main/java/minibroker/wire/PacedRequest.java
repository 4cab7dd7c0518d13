package minibroker.wire;

import java.util.Collection;
import java.util.function.Consumer;
import java.util.function.Supplier;
import minibroker.runtime.Pacer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Works through the partitions of a large request over several turns, because each of them may need the disk. The work stops when
 * the connection is closed: the memory of the request is used for others then. Loop thread only.
 */
public final class PacedRequest {
    /** A request with up to this many partitions is handled in one turn. */
    public static final int FEW_PARTITIONS = 16;
    private static final Logger LOG = LoggerFactory.getLogger(PacedRequest.class);

    private final Responder reply;
    private boolean isStopped;

    private PacedRequest(Responder reply) {
        this.reply = reply;
    }

    /** Calls {@code action} for each partition, and after that {@code then}. */
    public static <T> void forEach(Collection<T> partitions, Supplier<Pacer> newPacer, Responder reply, Consumer<T> action,
            Runnable then) {
        if (partitions.size() <= FEW_PARTITIONS) {
            partitions.forEach(action);
            then.run();
            return;
        }
        var request = new PacedRequest(reply);
        reply.whenGone(() -> request.isStopped = true);
        var pacer = newPacer.get();
        partitions.forEach(each -> pacer.run(() -> request.attempt(() -> action.accept(each))));
        pacer.run(() -> request.attempt(then));
    }

    private void attempt(Runnable step) {
        try {
            if (!isStopped) {
                step.run();
            }
        } catch (RuntimeException | OutOfMemoryError e) {       // in a later turn, it would stop the broker
            isStopped = true;
            LOG.error("a request with many partitions failed", e);
            reply.close("its request has failed: " + e);
        }
    }
}
