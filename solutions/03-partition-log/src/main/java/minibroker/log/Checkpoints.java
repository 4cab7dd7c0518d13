package minibroker.log;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import minibroker.runtime.Storage;
import org.apache.kafka.common.TopicPartition;

/**
 * The three checkpoint files of a data directory. They also contain the partitions that are on disk but not open yet, with the
 * offsets from the last run. Otherwise, a checkpoint written during a start would lose these offsets.
 */
final class Checkpoints {
    private final OffsetCheckpoint recoveryPoints;
    private final OffsetCheckpoint logStarts;
    private final OffsetCheckpoint highWatermarks;
    private final Map<TopicPartition, SavedOffsets> unopened = new LinkedHashMap<>();

    Checkpoints(Storage storage) {
        recoveryPoints = new OffsetCheckpoint(storage, "recovery-point-offset-checkpoint");
        logStarts = new OffsetCheckpoint(storage, "log-start-offset-checkpoint");
        highWatermarks = new OffsetCheckpoint(storage, "replication-offset-checkpoint");
    }

    void read(Collection<TopicPartition> onDisk) throws IOException {
        recoveryPoints.read();
        logStarts.read();
        highWatermarks.read();
        for (var partition : onDisk) {
            unopened.put(partition, new SavedOffsets(recoveryPoints.onDisk(partition), logStarts.onDisk(partition),
                    highWatermarks.onDisk(partition)));
        }
    }

    /** Returns the partitions that were found on disk and have not been opened yet. */
    List<TopicPartition> unopened() {
        return new ArrayList<>(unopened.keySet());
    }

    /** Returns the checkpointed offsets of a partition that is about to be opened. */
    SavedOffsets saved(TopicPartition partition) {
        return unopened.getOrDefault(partition, SavedOffsets.NOTHING);
    }

    /** Removes the old offsets of a partition, because its log is open now or its directory was renamed. */
    void forget(TopicPartition partition) {
        unopened.remove(partition);
    }

    /** Returns the guard for one log. {@code logs} must be a view that always has all open logs. */
    RecoveryPoint.Guard guard(TopicPartition partition, Collection<PartitionLog> logs) {
        return new RecoveryPoint.Guard() {
            @Override
            public void beforeTruncation(long recoveryPoint, long logStartOffset) throws IOException {
                lower(partition, recoveryPoint, logStartOffset, logs);
            }

            @Override
            public void beforeAppend(long recoveryPoint) throws IOException {
                lower(recoveryPoints, partition, recoveryPoint, () -> recoveryPoints(logs));
            }
        };
    }

    /**
     * Lowers both offsets on disk if they are higher; see {@link RecoveryPoint.Guard}. The log start matters, too: if it were
     * after the end of the log, the next start would remove all records.
     */
    void lower(TopicPartition partition, long recoveryPoint, long logStartOffset, Collection<PartitionLog> logs)
            throws IOException {
        try {
            lower(recoveryPoints, partition, recoveryPoint, () -> recoveryPoints(logs));
        } catch (IOException e) {
            recoveryPoints.delete();                 // needs no room; but a start after a crash then treats all logs as unforced
        }
        lower(logStarts, partition, logStartOffset, () -> logStarts(logs));
    }

    private static void lower(OffsetCheckpoint checkpoint, TopicPartition partition, long offset,
            Supplier<Map<TopicPartition, Long>> offsets) throws IOException {
        checkpoint.lower(partition, offset, () -> {
            var now = offsets.get();
            now.put(partition, offset);
            return now;
        });
    }

    void writeRecoveryPointsLater(Collection<PartitionLog> logs, BackgroundTasks background) {
        recoveryPoints.writeLater(recoveryPoints(logs), background);
        highWatermarks.writeLater(highWatermarks(logs), background);
    }

    void writeLogStartsLater(Collection<PartitionLog> logs, BackgroundTasks background) {
        logStarts.writeLater(logStarts(logs), background);
    }

    void writeAllNow(Collection<PartitionLog> logs) throws IOException {
        recoveryPoints.writeNow(recoveryPoints(logs));
        logStarts.writeNow(logStarts(logs));
        highWatermarks.writeNow(highWatermarks(logs));
    }

    private Map<TopicPartition, Long> recoveryPoints(Collection<PartitionLog> logs) {
        return offsets(logs, PartitionLog::recoveryPoint, SavedOffsets::recoveryPoint);
    }

    private Map<TopicPartition, Long> logStarts(Collection<PartitionLog> logs) {
        return offsets(logs, log -> log.offsets().logStartOffset(), SavedOffsets::logStartOffset);
    }

    private Map<TopicPartition, Long> highWatermarks(Collection<PartitionLog> logs) {
        return offsets(logs, log -> log.offsets().highWatermark(), SavedOffsets::highWatermark);
    }

    private Map<TopicPartition, Long> offsets(
            Collection<PartitionLog> logs, ToLongFunction<PartitionLog> ofLog, ToLongFunction<SavedOffsets> ofUnopened) {
        var offsets = new LinkedHashMap<TopicPartition, Long>();
        unopened.forEach((partition, saved) -> offsets.put(partition, ofUnopened.applyAsLong(saved)));
        logs.forEach(log -> offsets.put(log.partition().topicPartition(), ofLog.applyAsLong(log)));
        return offsets;
    }
}
