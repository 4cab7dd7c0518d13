package minibroker.metadata;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;

/**
 * Commits changes of the cluster's metadata. Handlers propose records, and every broker applies the committed ones to its
 * {@link MetadataImage} in the same order.
 *
 * <p>With a single broker, a record is committed when it is on the broker's disk ({@link LocalJournal}). From lab 15 on a
 * controller decides, from lab 18 on a quorum. Handlers need no change for that. Loop thread only.
 */
public interface MetadataJournal {
    /**
     * Proposes records that are committed all together or not at all.
     *
     * <p>The caller has decided on them in this turn of the loop, using the records that {@link #onCommitted} has delivered so
     * far. If records of other brokers are committed first, the answer is {@code INVALID_UPDATE_VERSION}, after those records
     * were delivered. Otherwise a leader that removes a replica from its in-sync set could overwrite an election that it has
     * not seen yet. {@link ClusterMetadata#change} then decides again. With a single broker this cannot happen.
     *
     * <p>Every error except {@code REQUEST_TIMED_OUT} means that the records will never be committed. That one means that the
     * connection to the controller broke, so they may still be committed. The journal must always answer, because a broker
     * proposes only one change at a time.
     *
     * @param controllerEpoch the epoch in which the records were decided, normally {@link #epoch()}; if there is a new
     *     controller since then, the answer is {@code NOT_CONTROLLER}
     * @param whenCommitted   is called once, in a later turn: with {@code NONE} after the image holds the records
     */
    void propose(int controllerEpoch, List<MetadataRecord> atomically, Consumer<Errors> whenCommitted);

    /**
     * Calls {@code apply} with every committed record and its offset, in order. The records that are already committed are
     * delivered before this method returns.
     */
    void onCommitted(BiConsumer<MetadataRecord, Long> apply);

    /**
     * Calls {@code replace} with an image that takes the place of the current one, before any records that follow it. This
     * happens at the start if there is a snapshot. It also happens later if this broker could not reach the others for so long
     * that the records in between no longer exist. A journal without snapshots never calls it.
     */
    default void onReplaced(Consumer<MetadataImage> replace) {}

    /**
     * Runs {@code then} when all records have been delivered that were committed before this broker joined. Until then the
     * broker sees an old state of the cluster, in which it may have been a leader. It must not act on that state. A journal that
     * has all records on its own disk runs {@code then} immediately.
     */
    default void whenCaughtUp(Runnable then) {
        then.run();
    }

    /**
     * Runs {@code then} when all records have been delivered that were committed before this call, through any broker. This
     * writes nothing. It waits for as long as the other nodes cannot be reached, so use it through a {@link ReadBarrier}, which
     * has a timeout and makes one call at a time. A journal to which only this broker writes runs {@code then} immediately.
     */
    default void whenCurrent(Runnable then) {
        then.run();
    }

    /** Returns the epoch of the current controller. */
    int epoch();
}
