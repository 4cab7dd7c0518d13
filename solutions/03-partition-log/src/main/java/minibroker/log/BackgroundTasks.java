package minibroker.log;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import minibroker.runtime.Environment;
import minibroker.runtime.EventLoop;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the slow disk work of a log on the worker thread, and its delayed events on the event loop. */
final class BackgroundTasks {
    private static final Logger LOG = LoggerFactory.getLogger(BackgroundTasks.class);

    private final Environment env;
    private final EventLoop loop;

    BackgroundTasks(Environment env, EventLoop loop) {
        this.env = env;
        this.loop = loop;
    }

    Environment env() {
        return env;
    }

    long nowMs() {
        return env.clock().wallMs();
    }

    /** Runs {@code event} on the event loop after {@code delayMs}. */
    EventLoop.Timer in(long delayMs, Runnable event) {
        return loop.schedule(delayMs, event);
    }

    /** Runs {@code job} on the worker thread, and then {@code whenDone} or {@code whenFailed} on the event loop. */
    void onWorker(Callable<Void> job, Runnable whenDone, Consumer<Exception> whenFailed) {
        env.worker().run(job, (nothing, failure) -> {
            if (failure == null) {
                whenDone.run();
            } else {
                whenFailed.accept(failure);
            }
        });
    }

    /** Deletes the files of removed segments after {@code delayMs}. If this fails, the next start deletes them. */
    void deleteLater(LogFiles files, List<LogFiles.RemovedFiles> gone, long delayMs) {
        in(delayMs, () -> onWorker(
                () -> {
                    files.delete(gone);
                    return null;
                },
                () -> LOG.debug("Deleted the files of {} segments in {}", gone.size(), files.directory()),
                failure -> cleanUpFailed("delete files in", files.directory(), failure)));
    }

    /** Logs a failed clean-up. It is no failure if the folder is gone, as after the deletion of its topic. */
    void cleanUpFailed(String action, String folder, Exception failure) {
        if (env.storage().exists(folder)) {
            LOG.warn("Could not {} {}; it will be tried again, at the next start at the latest: {}", action, folder,
                    failure.toString());
        }
    }
}
