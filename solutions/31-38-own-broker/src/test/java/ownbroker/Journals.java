package ownbroker;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Makes journals and their folders. A journal is written as the terms of its entries, such as "112". */
final class Journals {
    private Journals() {}

    /** Returns an empty folder. A journal stays open until its process ends, so JUnit couldn't delete it on Windows. */
    static Path newFolder() throws IOException {
        return Files.createTempDirectory(Path.of("target"), "journal");
    }

    static List<Entry> entries(String terms) {
        return terms.chars().mapToObj(term -> new Entry(term - '0', new byte[0])).toList();
    }

    static Journal of(String terms) throws IOException {
        var journal = new Journal(newFolder(), true);
        entries(terms).forEach(journal::append);
        return journal;
    }

    /** Returns a folder with a journal that isn't open. */
    static Path folderWith(String terms) throws IOException {
        var folder = newFolder();
        entries(terms).forEach(new Journal(folder)::append);
        return afterKill(folder);
    }

    /** Returns a folder with the journal that a restart would find. It's a copy, because the original stays locked. */
    static Path afterKill(Path folder) throws IOException {
        var copy = newFolder();
        Files.write(copy.resolve("journal"), Files.readAllBytes(folder.resolve("journal")));
        return copy;
    }

    static String termsOf(Journal journal) {
        return IntStream.range(0, journal.size()).mapToObj(index -> "" + journal.termAt(index)).collect(Collectors.joining());
    }

    /** Returns the settings of node 1 with this folder. Nothing listens at its addresses. */
    static Settings settings(Path folder, int voters) throws IOException {
        var addresses = IntStream.rangeClosed(1, voters).mapToObj(id -> id + "@127.0.0.1:0").collect(Collectors.joining(","));
        return new Settings(Files.write(folder.resolve("node.properties"), List.of("node.id=1",
            "listeners=PLAINTEXT://127.0.0.1:0", "controller.quorum.voters=" + addresses,
            "log.dirs=" + folder.toString().replace('\\', '/'))));
    }
}
