package brokerfromscratch.lab.pages;

import brokerfromscratch.lab.Repository;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.List;

/** The book, its PDF or EPUB, or the slides: where they are, and whether they are up to date. */
enum Publication {
    BOOK("book", "book/target/site", "index.html"),
    /** All chapters as one PDF. */
    PAPER("book", "book/target", "broker-from-scratch.pdf"),
    /** The same for an e-book reader. */
    EPUB("book", "book/target", "broker-from-scratch.epub"),
    SLIDES("slides", "slides/target/decks", "index.html");

    /** Pages include or run code of the broker and of the labs' checks, so a change there is a change of the book. */
    private static final List<String> SOURCES = List.of("book", "slides", "solutions", "labs", "mini-broker");
    private static final List<String> NO_SOURCES = List.of("target", "lab-author", "lab-command", "lab-testkit");

    private final String module;
    private final String made;
    private final String first;

    Publication(String module, String made, String first) {
        this.module = module;
        this.made = made;
        this.first = first;
    }

    String module() {
        return module;
    }

    /** Returns what messages call it. */
    String title() {
        return switch (this) {
            case BOOK, SLIDES -> module;
            case PAPER -> "PDF";
            case EPUB -> "EPUB";
        };
    }

    /** The folder with the pages. */
    Path folder(Repository repository) {
        return repository.root().resolve(made);
    }

    /** The first page, or the only file. It exists after a build. */
    Path frontPage(Repository repository) {
        return folder(repository).resolve(first);
    }

    /** Returns the class path with which the book was built, which has the playground. It is empty before a build. */
    static List<Path> classPath(Repository repository) throws IOException {
        var file = repository.root().resolve("book/target/class-path.txt");
        return Files.exists(file) ? Files.readAllLines(file).stream().map(Path::of).toList() : List.of();
    }

    boolean isUpToDate(Repository repository) throws IOException {
        if (!Files.isRegularFile(frontPage(repository)) || !isClassPathUsable(repository)) {
            return false;
        }
        var time = Files.getLastModifiedTime(frontPage(repository));
        for (var source : SOURCES) {
            if (isAnythingNewer(repository.root().resolve(source), time)) {
                return false;
            }
        }
        return true;
    }

    /** Returns false if the repository was moved or copied since the build, or if a module was cleaned. */
    private static boolean isClassPathUsable(Repository repository) throws IOException {
        var entries = classPath(repository);
        return !entries.isEmpty() && entries.stream().allMatch(Files::exists)
            && entries.get(0).toRealPath().startsWith(repository.root().toRealPath());
    }

    private static boolean isAnythingNewer(Path tree, FileTime time) throws IOException {
        var newer = new boolean[1];
        Files.walkFileTree(tree, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                return isSource(folder) ? FileVisitResult.CONTINUE : FileVisitResult.SKIP_SUBTREE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                newer[0] |= attributes.lastModifiedTime().compareTo(time) > 0;
                return newer[0] ? FileVisitResult.TERMINATE : FileVisitResult.CONTINUE;
            }
        });
        return newer[0];
    }

    /** The learner's files, in {@code labs/NN/src/main}, are not in any page. */
    private static boolean isSource(Path folder) {
        return !NO_SOURCES.contains(folder.getFileName().toString())
            && !(folder.endsWith("src/main") && folder.getParent().getParent().getParent().endsWith("labs"));
    }
}
