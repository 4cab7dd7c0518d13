package brokerfromscratch.lab.check;

import brokerfromscratch.lab.NotJudged;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * The files that a run depends on, as they were when it began. Other programs can delete or rebuild them at any time, and the
 * failure that follows looks like a fault in the learner's code.
 */
public final class RunFiles {
    private static final int PROBE_BYTES = 8_192;

    private final Map<Path, String> stamps = new HashMap<>();

    /** Adds a file, or a folder without its content. */
    void add(Path path) {
        stamps.put(path, stampOf(path));
    }

    /** Adds everything in a folder. */
    public void addContentOf(Path folder) {
        try (var all = Files.walk(folder)) {
            all.forEach(this::add);
        } catch (IOException | UncheckedIOException e) {
            throw lost(folder);
        }
    }

    boolean areIntact() {
        return firstChanged().isEmpty();
    }

    /** @throws NotJudged if one of them is gone or has changed */
    public void requireIntact() {
        firstChanged().ifPresent(path -> {
            throw lost(path);
        });
    }

    /** @throws NotJudged if a test couldn't have created its files in this folder */
    static void requireRoomIn(Path folder) {
        try {
            var probe = folder.resolve("probe-" + UUID.randomUUID());
            Files.delete(Files.write(probe, new byte[PROBE_BYTES], StandardOpenOption.CREATE_NEW));
        } catch (IOException e) {
            throw NotJudged.byDisk(e);
        }
    }

    private Optional<Path> firstChanged() {
        return stamps.keySet().stream().filter(path -> !stamps.get(path).equals(stampOf(path))).min(Comparator.naturalOrder());
    }

    /** A folder that was deleted and made again has another key, and a process that works in the old one can't use it. */
    private static String stampOf(Path path) {
        try {
            var file = Files.readAttributes(path, BasicFileAttributes.class);
            return file.isDirectory() ? "folder " + file.fileKey() : file.size() + " bytes at " + file.lastModifiedTime();
        } catch (IOException e) {
            return "missing";
        }
    }

    private static NotJudged lost(Path path) {
        return new NotJudged(("your code was not judged, because %s was deleted or changed during the tests. "
            + "If Maven or your IDE is building, let it finish, and then try again.").formatted(path));
    }
}
