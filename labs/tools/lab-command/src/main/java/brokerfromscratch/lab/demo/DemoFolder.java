package brokerfromscratch.lab.demo;

import brokerfromscratch.lab.Folders;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * The data folders of demos: {@code target/demo/run-PID}. The data is kept after a demo, so that the reader can examine it. The
 * next demo deletes it, unless the earlier demo or a broker still uses it.
 */
public final class DemoFolder {
    private static final String PREFIX = "run-";

    private DemoFolder() {}

    /** Deletes unused folders of earlier demos, and creates a folder for this process. */
    public static Path fresh(Path demos, long pid) throws IOException {
        Files.createDirectories(demos);
        for (var folder : runs(demos)) {
            if (!isUsed(folder, pid)) {
                Folders.delete(folder);
            }
        }
        return Files.createDirectory(demos.resolve(PREFIX + pid));
    }

    private static List<Path> runs(Path demos) throws IOException {
        try (var entries = Files.list(demos)) {
            return entries.filter(f -> f.getFileName().toString().matches(PREFIX + "\\d{1,18}")).sorted().toList();
        }
    }

    private static boolean isUsed(Path folder, long ownPid) throws IOException {
        var pid = Long.parseLong(folder.getFileName().toString().substring(PREFIX.length()));
        var demoRuns = pid != ownPid && ProcessHandle.of(pid).isPresent();      // an earlier process may have had the same id
        return demoRuns || isLocked(folder.resolve("data/.lock")) || isLocked(folder.resolve("data/broker-1/data/.lock"));
    }

    /** A running broker locks its data directory. The operating system removes the lock when the process ends. */
    private static boolean isLocked(Path lockFile) throws IOException {
        if (!Files.exists(lockFile)) {
            return false;
        }
        try (var channel = FileChannel.open(lockFile, StandardOpenOption.WRITE); var lock = channel.tryLock()) {
            return lock == null;
        } catch (OverlappingFileLockException e) {
            return true;
        }
    }
}
