package minibroker.log;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;

/**
 * The three checkpoint files of a data directory. They also contain the partitions that are on disk but not open yet, with the
 * offsets from the last run. Otherwise, a checkpoint written during a start would lose these offsets.
 *
 * <p><b>Invariant:</b> an offset in these files never describes other records than those that it was written for. So it is
 * lowered before a truncation, before a shortened log grows again, and before a new log takes a name. Deleting a log writes
 * nothing, because a start ignores the offsets of a partition that has no directory.
 */
final class Checkpoints {
    private final Collection<PartitionLog> logs;
    private final Checkpoint recoveryPoints;
    private final Checkpoint logStarts;
    private final Checkpoint highWatermarks;
    private final DurableCheckpoint durableLogStarts;
    private final Map<TopicPartition, SavedOffsets> unopened = new LinkedHashMap<>();

    /** @param logs a live view of the open logs */
    Checkpoints(BackgroundTasks background, Collection<PartitionLog> logs) {
        var storage = background.env().storage();
        this.logs = logs;
        recoveryPoints = new Checkpoint(new OffsetCheckpoint(storage, "recovery-point-offset-checkpoint"),
                PartitionLog::recoveryPoint, SavedOffsets::recoveryPoint);
        logStarts = new Checkpoint(new OffsetCheckpoint(storage, "log-start-offset-checkpoint"),
                log -> log.offsets().logStartOffset(), SavedOffsets::logStartOffset);
        highWatermarks = new Checkpoint(new OffsetCheckpoint(storage, "replication-offset-checkpoint"),
                log -> log.offsets().highWatermark(), SavedOffsets::highWatermark);
        durableLogStarts = new DurableCheckpoint(logStarts.file, logStarts::offsets, background);
    }

    void read(Collection<TopicPartition> onDisk) throws IOException {
        recoveryPoints.file.read();
        logStarts.file.read();
        highWatermarks.file.read();
        for (var partition : onDisk) {
            unopened.put(partition, new SavedOffsets(recoveryPoints.file.onDisk(partition), logStarts.file.onDisk(partition),
                    highWatermarks.file.onDisk(partition)));
        }
    }

    /** Returns the partitions that were found on disk and have not been opened yet. */
    List<TopicPartition> unopened() {
        return new ArrayList<>(unopened.keySet());
    }

    boolean isUnopened(TopicPartition partition) {
        return unopened.containsKey(partition);
    }

    /** Returns the checkpointed offsets of a partition that is about to be opened. */
    SavedOffsets saved(TopicPartition partition) {
        return unopened.getOrDefault(partition, SavedOffsets.NOTHING);
    }

    /** Removes the old offsets of a partition, because its log is open now or its directory was renamed. */
    void forget(TopicPartition partition) {
        unopened.remove(partition);
    }

    /** Sets the old offsets of an unopened partition to 0, because its topic was deleted. The next write stores that. */
    void outdate(TopicPartition partition) {
        unopened.replace(partition, SavedOffsets.NOTHING);
    }

    /**
     * Sets all offsets of a partition to 0, on disk too, because they may be those of an earlier log. If that belonged to a
     * deleted topic, its other logs may still wait for their deletion. They are left out, or each would need a write of its own.
     */
    void reset(TopicIdPartition partition) throws IOException {
        forget(partition.topicPartition());
        lower(partition.topicPartition(), 0, 0,
                other -> !other.topic().equals(partition.topic()) || other.topicId().equals(partition.topicId()));
    }

    /**
     * Returns the guard for a log that is about to be opened.
     *
     * @param intact whether a start refuses this log if it ends before its high watermark
     */
    RecoveryPoint.Guard guard(TopicPartition partition, boolean intact) {
        var saved = saved(partition);
        return new RecoveryPoint.Guard() {
            @Override
            public void beforeTruncation(long recoveryPoint, long newEnd) throws IOException {
                lower(partition, recoveryPoint, newEnd, any -> true);
            }

            @Override
            public void beforeStartOver() throws IOException {
                if (intact) {
                    highWatermarks.lowerEvenIfFull(partition, 0, any -> true);
                }
            }

            @Override
            public void beforeFirstAppend(long recoveryPoint, long end) throws IOException {
                if (saved.recoveryPoint() > end) {
                    recoveryPoints.lower(partition, recoveryPoint, any -> true);
                }
                if (saved.highWatermark() > end) {
                    highWatermarks.lowerEvenIfFull(partition, end, any -> true);
                }
            }
        };
    }

    /**
     * Lowers the offsets on disk if they are higher. After a crash, a log start after {@code newEnd} would remove all records,
     * and such a high watermark would commit records that no other replica has.
     */
    private void lower(TopicPartition partition, long recoveryPoint, long newEnd, Predicate<TopicIdPartition> isKept)
            throws IOException {
        try {
            recoveryPoints.lower(partition, recoveryPoint, isKept);
        } catch (IOException e) {
            recoveryPoints.file.delete();            // needs no room; but a start after a crash then treats all logs as unforced
        }
        logStarts.lower(partition, newEnd, isKept);
        highWatermarks.lowerEvenIfFull(partition, newEnd, isKept);
    }

    void writeRecoveryPointsLater(BackgroundTasks background) {
        recoveryPoints.file.writeLater(recoveryPoints.offsets(), background);
        highWatermarks.file.writeLater(highWatermarks.offsets(), background);
    }

    /** See {@link DurableCheckpoint#save}. */
    void saveLogStarts(Consumer<Boolean> then) {
        durableLogStarts.save(then);
    }

    long durableLogStart(TopicPartition partition) {
        return logStarts.file.durable(partition);
    }

    void writeAllNow() throws IOException {
        for (var checkpoint : List.of(recoveryPoints, logStarts, highWatermarks)) {
            checkpoint.file.writeNow(checkpoint.offsets());
        }
    }

    /** One of the files, and where its offsets come from. {@code isKept} selects the open logs that a new text contains. */
    private final class Checkpoint {
        private final OffsetCheckpoint file;
        private final ToLongFunction<PartitionLog> ofLog;
        private final ToLongFunction<SavedOffsets> ofUnopened;

        Checkpoint(OffsetCheckpoint file, ToLongFunction<PartitionLog> ofLog, ToLongFunction<SavedOffsets> ofUnopened) {
            this.file = file;
            this.ofLog = ofLog;
            this.ofUnopened = ofUnopened;
        }

        void lower(TopicPartition partition, long offset, Predicate<TopicIdPartition> isKept) throws IOException {
            file.lower(partition, offset, () -> offsetsWith(partition, offset, isKept));
        }

        void lowerEvenIfFull(TopicPartition partition, long offset, Predicate<TopicIdPartition> isKept) throws IOException {
            try {
                lower(partition, offset, isKept);
            } catch (IOException e) {
                file.lowerWithoutRoom(offsetsWith(partition, offset, isKept));
            }
        }

        private Map<TopicPartition, Long> offsetsWith(TopicPartition partition, long offset, Predicate<TopicIdPartition> isKept) {
            var offsets = offsets(isKept);
            offsets.put(partition, offset);
            return offsets;
        }

        Map<TopicPartition, Long> offsets() {
            return offsets(any -> true);
        }

        private Map<TopicPartition, Long> offsets(Predicate<TopicIdPartition> isKept) {
            var offsets = new LinkedHashMap<TopicPartition, Long>();
            unopened.forEach((partition, saved) -> offsets.put(partition, ofUnopened.applyAsLong(saved)));
            logs.stream().filter(log -> isKept.test(log.partition()))
                    .forEach(log -> offsets.put(log.partition().topicPartition(), ofLog.applyAsLong(log)));
            return offsets;
        }
    }
}
