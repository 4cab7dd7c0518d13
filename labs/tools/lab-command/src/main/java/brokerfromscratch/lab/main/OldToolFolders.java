package brokerfromscratch.lab.main;

import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.Repository;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;

/**
 * Removes the folders in which earlier versions had their tools. {@code git pull} leaves them, because git does not delete
 * build output.
 */
final class OldToolFolders {
    private static final List<String> NAMES = List.of("author", "brokers", "checks", "command", "console", "containers", "proofs",
        "simulator", "style", "testkit", "wire-testkit", "zookeeper",
        "tools/broker-processes", "tools/container-clusters",
        "tools/compare-scenarios", "tools/diagnose-puzzles", "tools/jshell-commands", "tools/handler-testkit",
        "tools/request-words");

    private OldToolFolders() {}

    /** A folder stays if it has a file outside of {@code target}, because that may be somebody's work. */
    static void removeFrom(Repository repository) {
        for (var name : NAMES) {
            var folder = repository.root().resolve("labs").resolve(name);
            if (Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS) && hasOnlyBuildOutput(folder)) {
                Folders.deleteIfPossible(folder);
            }
        }
    }

    private static boolean hasOnlyBuildOutput(Path folder) {
        var output = folder.resolve("target");
        try (var paths = Files.walk(folder)) {
            return paths.allMatch(path -> path.startsWith(output) || Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS));
        } catch (IOException | UncheckedIOException e) {
            return false;
        }
    }
}
