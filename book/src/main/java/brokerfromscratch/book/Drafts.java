package brokerfromscratch.book;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * Writes each page into {@code target/drafts} as soon as it is converted, so that {@code lab book} can show it during the build.
 * A draft looks like the finished page, but its links are unchecked, because the other pages' anchors aren't known yet.
 *
 * <p>The build begins with the page that the reader asked for. If they follow a link to a page that isn't ready, the browser says
 * so, and that page is converted next. The pages of source files and the search come last. {@code --no-serve} and Maven write no
 * drafts, and return when the site is complete. After an interrupted or failed build, the next command builds again.
 */
final class Drafts {
    /** The list of hits is empty only until the search has loaded its index, which is built last. */
    private static final String SEARCH_NOTICE = """
        #search:focus:not(:placeholder-shown) ~ #found:empty { display: block; padding: 1rem; }
        #found:empty::before { content: "The search will answer as soon as the whole book is built."; }
        """;

    private final Path wanted;
    private final Links links;
    private final PageWriter writer;

    /** @param planned all pages, of which only the titles and addresses are needed */
    Drafts(Sources sources, Manuals manuals, List<Page> planned, Path target) throws IOException {
        var files = new LinkedFiles(sources.root());
        wanted = target.resolve("wanted-page.txt");
        links = new Links(sources, planned, files, new Problems());
        writer = new PageWriter(sources, manuals, planned, files, target.resolve("drafts"));
        writer.startWithTheme();
        PlaygroundEngine.copyTo(target.resolve("drafts/theme"), sources.root());
        Files.writeString(target.resolve("drafts/theme/book.css"), SEARCH_NOTICE, StandardOpenOption.APPEND);
    }

    /** Returns the page that the reader is waiting for, or else the first one. {@code lab book} writes its address to a file. */
    Page nextOf(List<Page> remaining) throws IOException {
        var address = Files.readString(wanted);
        return remaining.stream().filter(page -> page.target().equals(address)).findFirst().orElse(remaining.get(0));
    }

    void write(Page page) throws IOException {
        writer.write(links.resolved(page));
    }
}
