package brokerfromscratch.lab.check;

import brokerfromscratch.lab.LabException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A lock for the output folder of a lab, because {@code lab watch} and {@code lab check} may run at the same time. The operating
 * system releases it when its owner ends.
 */
final class WorkLock implements AutoCloseable {
    static final String FILE = "lock";

    private static final long POLL_MS = 20;
    private static final long SILENT_MS = 3_000;

    private final FileChannel channel;              // null if this folder cannot be locked

    private WorkLock(FileChannel channel) {
        this.channel = channel;
    }

    static WorkLock on(Path work) {
        return on(work, new JobListener() {});
    }

    /**
     * Waits for the lock, or until the job is cancelled. If the folder cannot be written to, there is no lock, and the checks
     * will report the problem.
     */
    static WorkLock on(Path work, JobListener listener) {
        try {
            Files.createDirectories(work);
            var channel = FileChannel.open(work.resolve(FILE), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            waitFor(channel, listener);
            return new WorkLock(channel);
        } catch (IOException e) {
            return new WorkLock(null);
        }
    }

    private static void waitFor(FileChannel channel, JobListener listener) throws IOException {
        for (var waitedMs = 0L; !listener.isCancelled() && !isLocked(channel); waitedMs += POLL_MS) {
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

    private static boolean isLocked(FileChannel channel) throws IOException {
        try {
            return channel.tryLock() != null;
        } catch (OverlappingFileLockException e) {
            return false;                           // another engine of this process
        }
    }

    @Override
    public void close() {
        try {
            if (channel != null) {
                channel.close();
            }
        } catch (IOException e) {
            throw new LabException("the lock of the checks cannot be released: " + e, e);
        }
    }
}
