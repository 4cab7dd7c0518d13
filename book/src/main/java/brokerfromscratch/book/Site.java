package brokerfromscratch.book;

import brokerfromscratch.brokers.machine.Stamp;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Builds the site: {@code Site ROOT TARGET}. */
final class Site {
    private final Path root;
    private final Path target;
    private final Problems problems = new Problems();
    private final Problems problemsInCode = new Problems();         // a second thread begins these

    private Site(Path root, Path target) {
        this.root = root;
        this.target = target;
    }

    public static void main(String[] arguments) throws IOException {
        var root = Path.of(arguments[0]).toRealPath();
        var target = Path.of(arguments[1]);
        var stamp = Stamp.ofPages(root, "book");
        if (!stamp.isCurrent()) {
            new Site(root, target).make();
            stamp.save(List.of(target.resolve("site/index.html").toRealPath()));
        }
        PlaygroundEngine.copyTo(target.resolve("site/theme"), root);         // depends on Maven's profile, not on a source
        addDecks(root, target.resolve("site/slides"));
        addJavadoc(root, target.resolve("site/javadoc"));
    }

    /** Only some of Maven's profiles make the Javadoc. Without it, its link leads to a page with the command. */
    private static void addJavadoc(Path root, Path folder) throws IOException {
        Trees.delete(folder);
        if (Boolean.getBoolean("book.javadoc")) {
            Trees.copy(root.resolve("labs/tools/lab-testkit/target/reports/apidocs"), folder);
        } else {
            Files.copy(root.resolve("book/theme/no-javadoc.html"), Files.createDirectories(folder).resolve("index.html"));
        }
    }

    /** A site for a web server has the decks. A reader of {@code lab book} need not wait for them, and gets their commands. */
    private static void addDecks(Path root, Path folder) throws IOException {
        Trees.delete(folder);
        if (PlaygroundEngine.isCompiled()) {
            Trees.copy(Decks.build(root, root.resolve("slides/target")), folder);
        } else {
            new DeckIndex(root, Workshop.all(root, new Problems()), false).writeTo(folder);      // `lab slides` reports them
        }
    }

    private void make() throws IOException {
        var sources = Sources.of(root);
        var pictures = target.resolve("pictures");
        Pictures.copy(sources, pictures);
        var forCode = CompletableFuture.supplyAsync(() -> colourSolutions(pictures));
        var manuals = Manuals.read(root);
        try (var press = PageRenderer.forPages(root, pictures, problems)) {
            var printed = printed(press, sources, manuals);
            try (var codePress = forCode.join()) {
                make(sources, manuals, printed, codePress);
            }
        }
    }

    /**
     * Fills the {@link ListingCache} while the main thread converts the book, because the brokers' sources are most of the
     * site's pages. Returns its renderer, for the other files.
     */
    private PageRenderer colourSolutions(Path pictures) {
        var press = PageRenderer.forListings(root, pictures, problemsInCode);
        var files = new LinkedFiles(root);
        files.folder(Path.of("solutions"));
        files.filePages(press::listing);
        problemsInCode.take();                      // such a listing isn't cached, so its page reports the problem again
        return press;
    }

    private void make(Sources sources, Manuals manuals, List<Page> printed, PageRenderer codePress) throws IOException {
        var files = new LinkedFiles(root);
        var links = new Links(sources, printed, files, problems);
        var pages = printed.stream().map(links::resolved).toList();
        var book = pages.subList(0, sources.pages().size());
        var ofManuals = pages.subList(book.size(), pages.size());
        var spoilers = Spoilers.read(root);
        var searchIndex = CompletableFuture.supplyAsync(() -> SearchIndex.script(
            book.stream().map(spoilers::removedFrom).toList(), ofManuals.stream().map(spoilers::removedFrom).toList()));
        var code = files.filePages(codePress::listing);
        problems.addAll(problemsInCode.all());
        problems.exitIfAny();

        var site = emptySite();
        writeBook(book, new Navigation(sources, book, ofManuals.get(0)), site);
        var navigation = new ManualNavigation(manuals, ofManuals.get(0), files);
        for (var page : Stream.of(ofManuals, files.folderPages(), code).flatMap(List::stream).toList()) {
            write(page, navigation.sidebar(page), navigation.wayOn(page), site);
        }
        files.copyTo(site);
        Files.writeString(site.resolve("theme/search-index.js"), searchIndex.join());
    }

    /** Returns the folder of the site, with only the theme in it. */
    private Path emptySite() throws IOException {
        var site = target.resolve("site");
        Trees.delete(site);
        Trees.copy(root.resolve("book/theme"), site.resolve("theme"));
        Recordings.copyPlayerTo(site.resolve("theme"));
        Files.copy(root.resolve("book/pictures/picture.css"), site.resolve("theme/picture.css"));
        return site;
    }

    /** Returns the pages of the book, then the contents of the manuals, and then the manuals. */
    private List<Page> printed(PageRenderer press, Sources sources, Manuals manuals) throws IOException {
        var pages = new ArrayList<Page>();
        for (var source : Stream.concat(sources.pages().stream(), Stream.of(Manuals.CONTENTS)).toList()) {
            pages.add(printed(press, source, Sources.target(source)));
        }
        for (var manual : manuals.all()) {
            if (Files.exists(root.resolve(manual.source()))) {                  // if not, Links reports it
                pages.add(printed(press, manual.source(), manual.target()));
            }
        }
        return pages;
    }

    private Page printed(PageRenderer press, Path source, String address) throws IOException {
        var file = root.resolve(source);
        var page = Manuals.isMarkdown(source) ? new Markdown(press::listing).page(Files.readString(file)) : press.page(file);
        return new Page(source, address, Html.text(page.title()), Diagrams.described(page.html(), Sources.written(file)));
    }

    private void writeBook(List<Page> pages, Navigation navigation, Path site) throws IOException {
        for (var page : pages) {
            write(page, navigation.course(page), navigation.wayOn(page), site);
        }
    }

    private void write(Page page, String sidebar, String wayOn, Path site) throws IOException {
        var file = site.resolve(page.target());
        Files.createDirectories(file.getParent());
        Files.writeString(file, Files.readString(root.resolve("book/theme/page.html"))
            .replace("{{title}}", Html.escaped(page.title()))
            .replace("{{root}}", page.toRoot())
            .replace("{{course}}", sidebar)
            .replace("{{way-on}}", wayOn)
            .replace("{{text}}", Accessibility.corrected(Listings.withColumns(Listings.withPrompts(page.html())))));
    }
}
