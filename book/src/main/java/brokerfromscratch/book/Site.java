package brokerfromscratch.book;

import brokerfromscratch.brokers.machine.Stamp;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Builds the site: {@code Site ROOT TARGET}. */
final class Site {
    /** {@code lab book} shows the lines that begin like this, for the site and for the PDFs. */
    static final String PROGRESS = "[site] ";
    private static final int PAGES_PER_REPORT = 20;

    private final Path root;
    private final Path target;
    private final LinkedFiles files;
    private final Problems problems = new Problems();
    private final Problems problemsInCode = new Problems();         // a second thread begins these
    /** The second thread waits for this, because it would slow down the page that a reader is waiting for. */
    private final CompletableFuture<Page> firstPage = new CompletableFuture<>();

    private Site(Path root, Path target) {
        this.root = root;
        this.target = target;
        this.files = new LinkedFiles(root);
    }

    public static void main(String[] arguments) throws IOException {
        var root = Path.of(arguments[0]).toRealPath();
        var target = Path.of(arguments[1]);
        var stamp = Stamp.ofPages(root, "book");
        if (!stamp.isCurrent()) {
            stamp.delete();
            new Site(root, target).make();
        }
        PlaygroundEngine.copyTo(target.resolve("site/theme"), root);         // depends on Maven's profile, not on a source
        addDecks(root, target.resolve("site/slides"));
        addJavadoc(root, target.resolve("site/javadoc"));
        stamp.save(List.of(target.resolve("site/index.html").toRealPath()));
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
        var forCode = firstPage.thenApplyAsync(ready -> colourSolutions(pictures));
        var manuals = Manuals.read(root);
        try (var press = PageRenderer.forPages(root, pictures, problems)) {
            var printed = printed(press, sources, manuals);
            System.out.println(PROGRESS + "adding the source files and the search");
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
        var solutions = files.forAnotherThread();
        solutions.folder(Path.of("solutions"));
        solutions.filePages(press::listing);
        problemsInCode.take();                      // such a listing isn't cached, so its page reports the problem again
        return press;
    }

    private void make(Sources sources, Manuals manuals, List<Page> printed, PageRenderer codePress) throws IOException {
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

        var site = target.resolve("site");
        var writer = new PageWriter(sources, manuals, pages, files, site);
        writer.startWithTheme();
        for (var page : Stream.of(pages, files.folderPages(), code).flatMap(List::stream).toList()) {
            writer.write(page);
        }
        for (var moved : sources.movedPages()) {
            moved.writeTo(site);
        }
        files.copyTo(site);
        Files.writeString(site.resolve("theme/search-index.js"), searchIndex.join());
    }

    /** Returns the pages of the book, then the contents of the manuals, and then the manuals. None has its text yet. */
    private List<Page> planned(Sources sources, Manuals manuals) throws IOException {
        var pages = new ArrayList<Page>();
        for (var source : Stream.concat(sources.pages().stream(), Stream.of(Manuals.CONTENTS)).toList()) {
            pages.add(new Page(source, Sources.target(source), sources.titleOf(source), ""));
        }
        for (var manual : manuals.all()) {
            if (Files.exists(root.resolve(manual.source()))) {                  // if not, Links reports it
                pages.add(new Page(manual.source(), manual.target(), manual.name(), ""));
            }
        }
        return pages;
    }

    /** Returns the pages in the planned order, even if a reader has asked for a later one first. */
    private List<Page> printed(PageRenderer press, Sources sources, Manuals manuals) throws IOException {
        var planned = planned(sources, manuals);
        var drafts = Boolean.getBoolean("book.drafts") ? new Drafts(sources, manuals, planned, target) : null;
        var printed = new HashMap<Page, Page>();
        var remaining = new ArrayList<>(planned);
        while (!remaining.isEmpty()) {
            var next = drafts == null ? remaining.get(0) : drafts.nextOf(remaining);
            Collections.rotate(remaining, -remaining.indexOf(next));            // the reader will go on from there
            remaining.remove(next);
            printed.put(next, printed(press, next.source(), next.target()));
            if (drafts != null) {
                drafts.write(printed.get(next));
            }
            if (printed.size() == 1 || printed.size() % PAGES_PER_REPORT == 0) {
                System.out.println(PROGRESS + printed.size() + " of " + planned.size() + " pages");
            }
            firstPage.complete(next);
        }
        return planned.stream().map(printed::get).toList();
    }

    private Page printed(PageRenderer press, Path source, String address) throws IOException {
        var file = root.resolve(source);
        var page = Manuals.isMarkdown(source) ? new Markdown(press::listing).page(Files.readString(file)) : press.page(file);
        return new Page(source, address, Html.text(page.title()), Diagrams.described(page.html(), Sources.written(file)));
    }
}
