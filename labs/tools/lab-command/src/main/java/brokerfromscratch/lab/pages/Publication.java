package brokerfromscratch.lab.pages;

import brokerfromscratch.lab.Repository;
import java.nio.file.Path;

/** The book, its PDF or EPUB, or the slides, and where they are. */
enum Publication {
    BOOK("book", "book/target/site", "index.html"),
    /** All chapters as one PDF. */
    PAPER("book", "book/target", "broker-from-scratch.pdf"),
    /** The same for an e-book reader. */
    EPUB("book", "book/target", "broker-from-scratch.epub"),
    SLIDES("slides", "slides/target/decks", "index.html");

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
}
