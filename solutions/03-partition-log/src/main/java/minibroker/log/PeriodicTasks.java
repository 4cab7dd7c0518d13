package minibroker.log;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import minibroker.runtime.EventLoop;
import minibroker.runtime.Pacer;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs retention, the checkpoints and the {@link FolderWatch} of one data directory at their intervals. Loop thread only. */
final class PeriodicTasks {
    private static final Logger LOG = LoggerFactory.getLogger(PeriodicTasks.class);
    private static final long FIRST_RETENTION_CHECK_MS = 30_000;

    private final BackgroundTasks background;
    private final Checkpoints checkpoints;
    private final Map<TopicPartition, PartitionLog> logs;
    private final Map<String, EventLoop.Timer> timers = new LinkedHashMap<>();           // the next run of each task
    private final Set<TopicPartition> dueForRetention = new LinkedHashSet<>();
    private final Pacer pacer;

    /** @param logs a live view of the open logs */
    PeriodicTasks(BackgroundTasks background, Checkpoints checkpoints, Map<TopicPartition, PartitionLog> logs) {
        this.background = background;
        this.checkpoints = checkpoints;
        this.logs = logs;
        this.pacer = new Pacer(background.env().clock()::nanos, event -> background.in(0, event));
    }

    /** Schedules the first run of each task. {@code whenDeleted} is called if a folder has disappeared. */
    void start(LogDirectorySettings settings, Consumer<UncheckedIOException> whenDeleted) {
        watchFolders(new FolderWatch(background.env().storage(), logs.keySet()), FolderWatch.INTERVAL_MS, whenDeleted);
        every("retention", Math.min(FIRST_RETENTION_CHECK_MS, settings.retentionCheckIntervalMs()),
                settings.retentionCheckIntervalMs(), this::applyRetention);
        every("recovery points", settings.checkpointIntervalMs(), settings.checkpointIntervalMs(),
                () -> checkpoints.writeRecoveryPointsLater(background));
        every("log starts", settings.logStartCheckpointIntervalMs(), settings.logStartCheckpointIntervalMs(),
                () -> checkpoints.saveLogStarts(isSaved -> {}));
    }

    private void every(String task, long firstMs, long intervalMs, Runnable work) {
        timers.put(task, background.in(Math.max(1, firstMs), () -> {
            every(task, intervalMs, intervalMs, work);
            work.run();
        }));
    }

    private void watchFolders(FolderWatch watch, long delayMs, Consumer<UncheckedIOException> whenDeleted) {
        timers.put("folders", background.in(delayMs, () -> {
            try {
                watchFolders(watch, watch.checkSome(), whenDeleted);
            } catch (UncheckedIOException e) {
                whenDeleted.accept(e);
            }
        }));
    }

    /** Takes several turns if many logs have work, as when the segments of a large topic reach their age together. */
    private void applyRetention() {
        for (var name : List.copyOf(logs.keySet())) {
            if (dueForRetention.add(name)) {
                pacer.run(() -> applyRetention(name));
            }
        }
    }

    private void applyRetention(TopicPartition name) {
        try {
            if (dueForRetention.remove(name) && logs.containsKey(name)) {
                logs.get(name).applyRetention(background.nowMs());
            }
        } catch (IOException e) {
            LOG.warn("Could not apply retention to {}: {}", logs.get(name), e.toString());
        }
    }

    void cancel() {
        dueForRetention.clear();
        timers.values().forEach(EventLoop.Timer::cancel);
    }
}
