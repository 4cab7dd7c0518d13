package brokerfromscratch.lab.pages;

import brokerfromscratch.lab.Repository;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** The book, its PDF or EPUB, or the slides, and where they are. */
enum Publication {
    BOOK("book", "book/target/site", "index.html"),
    /** All chapters as two PDFs. The thin one is volume 1. */
    PAPER("book", "book/target", "broker-from-scratch.pdf", "small-broker.pdf"),
    /** The same in one file for an e-book reader. */
    EPUB("book", "book/target", "broker-from-scratch.epub"),
    SLIDES("slides", "slides/target/decks", "index.html");

    private final String module;
    private final String made;
    private final List<String> results;

    Publication(String module, String made, String... results) {
        this.module = module;
        this.made = made;
        this.results = List.of(results);
    }

    String module() {
        return module;
    }

    /** Returns the name of its stamp and its log. */
    String job() {
        return name().toLowerCase(Locale.ROOT);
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

    /** The first page, or the first file. It exists after a build. */
    Path frontPage(Repository repository) {
        return results(repository).get(0);
    }

    /** The files that a reader opens. */
    List<Path> results(Repository repository) {
        return results.stream().map(folder(repository)::resolve).toList();
    }
}
