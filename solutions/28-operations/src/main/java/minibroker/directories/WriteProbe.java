package minibroker.directories;

import java.io.IOException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import minibroker.log.LogDirectory;
import minibroker.runtime.Worker;

/**
 * Finds out that a disk accepts no changes any more, also while no client writes to it. Each second, the worker renames an empty
 * file.
 *
 * <p>Kafka takes a directory offline after any failed write. But a disk that is full, or a process without file handles, recovers
 * by itself, so these take only single partitions offline (layer 05). A rename needs no handle and hardly any room.
 */
record WriteProbe(LogDirectory directory, Worker worker, BooleanSupplier isOnline, Consumer<Exception> whenBroken) {
    private static final long INTERVAL_MS = 1_000;
    private static final int ATTEMPTS = 3;                      // on Windows, a virus scanner may hold the file for a moment
    private static final long NEARLY_FULL_BYTES = 1 << 20;
    private static final String ONE_NAME = ".probe.a";
    private static final String OTHER_NAME = ".probe.b";

    void start() {
        probeLater(ATTEMPTS);
    }

    private void probeLater(int attemptsLeft) {
        directory.later(INTERVAL_MS, () -> worker.run(this::rename, (nothing, failure) -> {
            if (!isOnline.getAsBoolean()) {
                return;
            }
            if (failure != null && attemptsLeft == 1) {
                whenBroken.accept(failure);
            } else {
                probeLater(failure == null ? ATTEMPTS : attemptsLeft - 1);
            }
        }));
    }

    private Void rename() throws IOException {
        var storage = directory.storage();
        try {
            if (storage.exists(ONE_NAME)) {
                storage.rename(ONE_NAME, OTHER_NAME);
            } else if (storage.exists(OTHER_NAME)) {
                storage.rename(OTHER_NAME, ONE_NAME);
            } else {
                storage.open(ONE_NAME).release();
            }
        } catch (IOException e) {
            if (storage.usableBytes() >= NEARLY_FULL_BYTES) {
                throw e;
            }
        }
        return null;
    }
}
