package minibroker.log;

import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayDeque;
import java.util.Set;
import minibroker.runtime.Storage;
import org.apache.kafka.common.TopicPartition;

/**
 * Stops the broker if the data directory, or that of a log, has been deleted. Open files can still be written after that, so
 * appends would succeed, and producers would get acknowledgements for records that the next start does not find.
 *
 * <p>It looks at a few logs at a time, because thousands of them would block the event loop. Loop thread only.
 */
final class FolderWatch {
    static final long INTERVAL_MS = 1_000;
    private static final int LOGS_PER_TURN = 200;

    private final Storage storage;
    private final Set<TopicPartition> open;
    private final ArrayDeque<TopicPartition> unchecked = new ArrayDeque<>();       // in this round

    /** @param open a live view of the partitions whose logs are open */
    FolderWatch(Storage storage, Set<TopicPartition> open) {
        this.storage = storage;
        this.open = open;
    }

    /**
     * Checks the next logs, and returns the milliseconds until the next call.
     *
     * @throws UncheckedIOException it ends the event loop and with it the broker, unless the broker has other directories
     */
    long checkSome() {
        if (unchecked.isEmpty()) {
            require(MetaProperties.FILE, storage.location());
            unchecked.addAll(open);
        }
        for (int i = 0; i < LOGS_PER_TURN && !unchecked.isEmpty(); i++) {
            check(unchecked.remove());
        }
        return unchecked.isEmpty() ? INTERVAL_MS : 0;
    }

    private void check(TopicPartition partition) {
        if (open.contains(partition)) {                      // its topic may have been deleted since the round began
            var directory = PartitionDirectory.of(storage, partition);
            require(directory.metadata().name(), storage.location() + "/" + directory.name());
        }
    }

    private void require(String file, String folder) {
        if (!storage.exists(file)) {
            throw new UncheckedIOException(("the folder %s was deleted or moved while the broker was running. New records would "
                    + "be lost, so the broker stops. To continue without the old records, start it again; to keep them, put the "
                    + "folder back first").formatted(folder), new NoSuchFileException(file));
        }
    }
}
