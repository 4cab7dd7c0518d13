package brokerfromscratch.book;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.owasp.encoder.Encode;

/** Puts pages into their frame, with the navigation, and writes them into the folder of the site or of its {@link Drafts}. */
final class PageWriter {
    private final Path root;
    private final Path folder;
    private final List<Path> book;
    private final Navigation ofBook;
    private final ManualNavigation ofManuals;

    /** @param pages those of the book, followed by the contents of the manuals */
    PageWriter(Sources sources, Manuals manuals, List<Page> pages, LinkedFiles files, Path folder) throws IOException {
        this.root = sources.root();
        this.folder = folder;
        this.book = sources.pages();
        this.ofBook = new Navigation(sources, pages.subList(0, book.size()), pages.get(book.size()));
        this.ofManuals = new ManualNavigation(manuals, pages.get(book.size()), files);
    }

    /** Replaces everything in the folder with the theme. */
    void startWithTheme() throws IOException {
        Trees.delete(folder);
        Trees.copy(root.resolve("book/theme"), folder.resolve("theme"));
        Recordings.copyPlayerTo(folder.resolve("theme"));
        Files.copy(root.resolve("book/pictures/picture.css"), folder.resolve("theme/picture.css"));
    }

    /** Writes under another name first, so a web server never sends half a page. */
    void write(Page page) throws IOException {
        var isInBook = book.contains(page.source()) && page.target().equals(Sources.target(page.source()));
        var text = Listings.withLines(Listings.withColumns(Listings.withPrompts(page.html())));
        var file = folder.resolve(page.target());
        var unfinished = Files.createDirectories(file.getParent()).resolve("page.tmp");
        Files.writeString(unfinished, Files.readString(root.resolve("book/theme/page.html"))
            .replace("{{title}}", Encode.forHtml(page.title()))
            .replace("{{root}}", page.toRoot())
            .replace("{{course}}", isInBook ? ofBook.course(page) : ofManuals.sidebar(page))
            .replace("{{way-on}}", isInBook ? ofBook.wayOn(page) : ofManuals.wayOn(page))
            .replace("{{text}}", Accessibility.corrected(text)));
        Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
    }
}
