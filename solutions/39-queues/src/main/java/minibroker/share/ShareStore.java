package minibroker.share;

import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import minibroker.reconciliation.Partition;
import org.apache.kafka.common.protocol.Errors;

/** Where a leader reads and writes the state of a group in its partition. Each method calls {@code then} once, now or later. */
public interface ShareStore {
    /**
     * Reads the state, and makes all writes of earlier leaders fail from now on. The state is null after an error.
     *
     * @param log decides where the group begins, or how far it must go back. A leader that knows only the older format
     *            of {@link ShareRecordCodec} sends none; then a new state has no start offset
     */
    void read(String groupId, Partition partition, int leaderEpoch, Optional<LeaderLog> log,
            BiConsumer<Errors, StoredState> then);

    /**
     * Replaces the state. {@link WriteFencing} has the errors that are final; after any other, try again.
     *
     * @param suspects the first range of each delivery of suspects that begins with this write
     * @param then     also gets the first offsets of the suspects that must not be sent; see {@link SuspectHolders}
     */
    void write(String groupId, Partition partition, StoredState state, List<RecordRange> suspects,
            BiConsumer<Errors, List<Long>> then);
}
