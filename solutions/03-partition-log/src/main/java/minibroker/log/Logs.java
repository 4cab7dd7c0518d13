package minibroker.log;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import minibroker.runtime.Pacer;
import org.apache.kafka.common.TopicIdPartition;

/**
 * The logs of a broker, wherever they are. A {@link LogDirectory} has all of them in one place, and layer 28 spreads them over
 * several. Loop thread only.
 */
public interface Logs {
    /** Opens the log of a partition, and creates it if it does not exist. */
    PartitionLog create(TopicIdPartition partition, LogSettings settings) throws IOException;

    /** Returns the log of a partition if it is open. */
    Optional<PartitionLog> log(TopicIdPartition partition);

    /** Deletes the log of a partition if it is open. */
    void delete(TopicIdPartition partition) throws IOException;

    /** Throws an exception unless the disk of this log has room for an append of this size. */
    void requireRoomFor(PartitionLog log, int bytes) throws IOException;

    /** Returns the offset before which no record of an open log can reappear, even after a power loss. */
    long savedLogStart(PartitionLog log);

    /** Raises {@link #savedLogStart} to the log's start. Calls {@code then} once, now or later: with false if the disk fails. */
    void saveLogStart(PartitionLog log, Consumer<Boolean> then);

    /** Returns true if the log must be neither opened nor created, because it is in a directory that is offline. */
    default boolean isOffline(TopicIdPartition partition) {
        return false;
    }

    /** Returns false if the log is offline, or if its directory has not been chosen yet. */
    default boolean mayOpen(TopicIdPartition partition) {
        return !isOffline(partition);
    }

    /** Returns the path of the data directory of a partition. */
    String locationOf(TopicIdPartition partition);

    /** Returns the data directories that are in use. */
    List<LogDirectory> directories();

    /** Returns the paths of the data directories that have failed or are missing. */
    default List<String> offlineDirectories() {
        return List.of();
    }

    /** Runs {@code event} on the event loop after {@code delayMs}, for example to try again after a disk error. */
    void later(long delayMs, Runnable event);

    /** Returns the time of a clock that never jumps, in nanoseconds, to measure how long something takes. */
    long nanos();

    /** Returns a new pacer, for work on many logs. */
    default Pacer newPacer() {
        return new Pacer(this::nanos, event -> later(0, event));
    }
}
