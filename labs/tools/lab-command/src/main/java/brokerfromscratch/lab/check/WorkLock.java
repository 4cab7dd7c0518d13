package brokerfromscratch.lab.check;

import brokerfromscratch.lab.LabException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A lock for a folder that two commands may use at the same time: a lab's output folder or a grade book. The operating system
 * releases it when its owner ends, so a lock file that was left behind or copied locks nothing.
 */
public final class WorkLock implements AutoCloseable {
    static final String FILE = "lock";

    private static final long POLL_MS = 20;
    private static final long SILENT_MS = 3_000;
    private static final WorkLock NONE = new WorkLock(null, null, null);
    /** This process must not open these files again: on Linux and macOS, closing any channel of a file releases its lock. */
    private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();

    private final Path file;
    private final FileChannel channel;              // null if it locks nothing
    private final IOException failure;

    private WorkLock(Path file, FileChannel channel, IOException failure) {
        this.file = file;
        this.channel = channel;
        this.failure = failure;
    }

    static WorkLock on(Path work) {
        return on(work, new JobListener() {});
    }

    /** Waits for the lock, or until the job is cancelled. */
    static WorkLock on(Path work, JobListener listener) {
        for (var waitedMs = 0L; ; waitedMs += POLL_MS) {
            var lock = tryOn(work, FILE);
            if (lock.isPresent() || listener.isCancelled()) {
                return lock.orElse(NONE);
            }
            if (waitedMs == SILENT_MS) {
                listener.waitsForOtherCommand();
            }
            try {
                Thread.sleep(POLL_MS);                   // another process has the lock, and cannot notify this one
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new LabException("interrupted", e);
            }
        }
    }

    /**
     * Returns the lock, or empty if somebody else has it. Creates the folder if it's missing. If the folder can't be written to
     * or its disk has no locks, the result locks nothing, and has a {@link #failure}. The caller can continue.
     */
    public static Optional<WorkLock> tryOn(Path folder, String fileName) {
        try {
            var existing = Files.isDirectory(folder) ? folder : Files.createDirectories(folder);      // some JDKs reject a link
            var file = existing.toRealPath().resolve(fileName);
            return HELD.add(file) ? tryOn(file) : Optional.empty();
        } catch (IOException e) {
            return Optional.of(new WorkLock(null, null, e));
        }
    }

    private static Optional<WorkLock> tryOn(Path file) throws IOException {
        FileChannel channel = null;
        var isLocked = false;
        try {
            channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            isLocked = channel.tryLock() != null;
            return isLocked ? Optional.of(new WorkLock(file, channel, null)) : Optional.empty();
        } catch (OverlappingFileLockException e) {
            return Optional.empty();                     // this process has it under another real path, such as a hard link
        } finally {
            if (!isLocked) {
                release(file, channel);
            }
        }
    }

    private static void release(Path file, FileChannel channelOrNull) throws IOException {
        try {
            if (channelOrNull != null) {
                channelOrNull.close();
            }
        } finally {
            HELD.remove(file);
        }
    }

    /** Returns why the file couldn't be locked, or empty if it could. */
    public Optional<IOException> failure() {
        return Optional.ofNullable(failure);
    }

    @Override
    public void close() {
        try {
            if (channel != null && channel.isOpen()) {
                release(file, channel);
            }
        } catch (IOException e) {
            throw new LabException("the lock %s cannot be released: %s".formatted(file, e), e);
        }
    }
}
