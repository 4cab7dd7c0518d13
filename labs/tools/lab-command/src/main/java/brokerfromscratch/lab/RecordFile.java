package brokerfromscratch.lab;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Replaces and deletes the files in which {@code lab} keeps its records. Windows refuses both while another program has the file
 * open, such as an editor, a virus scanner or {@code lab watch}. That usually ends soon, so each method retries for two seconds.
 * Then it throws a {@link LabException} that names the file and the remedy.
 */
public final class RecordFile {
    private static final int RETRIES = 40;
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(50);

    /** A change of one file, which can be repeated if it fails. */
    public interface Change {
        void make() throws IOException;
    }

    private RecordFile() {}

    public static void replace(Path file, String text) throws IOException {
        replace(file, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Replaces or creates a file in one step, so that neither a reader nor an interrupted run finds half of it. */
    public static void replace(Path file, byte[] content) throws IOException {
        replace(file, content, () -> { });
    }

    /** @param lastLook runs immediately before each attempt, and can prevent it with an exception */
    public static void replace(Path file, byte[] content, Runnable lastLook) throws IOException {
        var folder = file.toAbsolutePath().getParent();
        var fresh = (Files.isDirectory(folder) ? folder : Files.createDirectories(folder)).resolve("." + UUID.randomUUID());
        try {
            Files.write(fresh, content);
            retry(file, () -> {
                lastLook.run();
                Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE);
            });
        } finally {
            delete(fresh);
        }
    }

    /** Deletes a file if it exists. */
    public static void delete(Path file) throws IOException {
        if (Files.exists(file)) {
            retry(file, () -> Files.deleteIfExists(file));
        }
    }

    public static void retry(Path file, Change change) throws IOException {
        retry(file, change, () -> LockSupport.parkNanos(PAUSE_NS));
    }

    /** Windows reports an open file with several error codes, and Java has no exception for just those. */
    static void retry(Path file, Change change, Runnable pause) throws IOException {
        for (int retries = 0; ; retries++) {
            try {
                change.make();
                return;
            } catch (FileSystemException refusal) {
                if (retries == RETRIES) {
                    throw new LabException(adviceFor(file, refusal), refusal);
                }
                pause.run();
            }
        }
    }

    private static String adviceFor(Path file, FileSystemException refusal) {
        var reason = refusal.getReason() == null ? "" : " (" + refusal.getReason().strip() + ")";
        return "cannot change %s%s.%nClose any program that has this file open, check that it isn't read-only, and try again."
            .formatted(file, reason);
    }
}
