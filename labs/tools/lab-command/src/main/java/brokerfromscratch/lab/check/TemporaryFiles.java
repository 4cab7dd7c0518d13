package brokerfromscratch.lab.check;

import brokerfromscratch.lab.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

/** Deletes temporary files of processes that were killed: data of brokers, native libraries, output. */
public final class TemporaryFiles {
    private static final Duration OLD = Duration.ofMinutes(30);

    private TemporaryFiles() {}

    /** Deletes old files in this folder. Files that another process uses remain. */
    public static void deleteIn(Path folder) {
        if (!Files.isDirectory(folder)) {
            return;
        }
        try (var found = Files.newDirectoryStream(folder)) {
            for (var path : found) {
                if (Files.getLastModifiedTime(path).toInstant().isBefore(Instant.now().minus(OLD))) {
                    Folders.deleteIfPossible(path);
                }
            }
        } catch (IOException e) {
            return;                         // another process deletes them at the same time
        }
    }
}
