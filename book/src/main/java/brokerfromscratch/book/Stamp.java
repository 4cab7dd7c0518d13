package brokerfromscratch.book;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists the name, size and time of each source, to find out whether pages must be made again. Pages include code and run it, so
 * each file of the repository counts.
 */
final class Stamp {
    private final Path frontPage;
    private final Path file;
    private final String sources;

    /** @param pages the folder that is made */
    Stamp(Path root, Path pages) {
        frontPage = pages.resolve("index.html");
        file = pages.resolveSibling(pages.getFileName() + "-sources.txt");
        sources = filesIn(root.toFile()).map(source -> source + " " + source.length() + " " + source.lastModified())
            .sorted().collect(Collectors.joining("\n"));
    }

    /** Returns whether the pages were made of these sources. If not, the old stamp is removed. */
    boolean isCurrent() throws IOException {
        var current = Files.exists(frontPage) && Files.exists(file) && Files.readString(file).equals(sources);
        if (!current) {
            Files.deleteIfExists(file);
        }
        return current;
    }

    void save() throws IOException {
        Files.writeString(file, sources);
    }

    private static Stream<File> filesIn(File file) {
        var files = file.listFiles(child -> !child.getName().matches("target|\\..*"));
        return files == null ? Stream.of(file) : Stream.of(files).flatMap(Stamp::filesIn);
    }
}
