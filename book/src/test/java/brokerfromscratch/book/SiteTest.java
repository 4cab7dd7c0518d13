package brokerfromscratch.book;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.playground.Challenges;
import brokerfromscratch.playground.game.Solution;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The site")
class SiteTest {
    private static final Path ROOT = Path.of(System.getProperty("book.root")).toAbsolutePath().normalize();
    private static final Path SITE = ROOT.resolve("book/target/site");
    private static final Pattern LOADED =
        Pattern.compile("<(?:link|script|img|iframe|source|object)\\b[^<>]*?\\s(?:href|src|data)=\"([^\"]*)\"");

    @Test
    @DisplayName("loads nothing from elsewhere")
    void offline() throws IOException {
        for (var page : pages()) {
            assertThat(LOADED.matcher(Files.readString(page)).results().map(found -> found.group(1)))
                .as(page.toString()).isNotEmpty()
                .allMatch(target -> target.equals("data:,") || Files.exists(page.resolveSibling(target)));
        }
    }

    @Test
    @DisplayName("shows on each page of the book the whole course, and all of it leads somewhere")
    void navigation() throws IOException {
        var chapters = Course.read(ROOT.resolve("book/outline.adoc")).chapters();
        for (var page : Sources.of(ROOT).pages().stream().map(Sources::target).map(SITE::resolve).toList()) {
            var html = Files.readString(page);
            var course = html.substring(html.indexOf("<nav class=\"course\""), html.indexOf("</nav>"));
            assertThat(course).as(page.toString())
                .contains(chapters.stream().map(chapter -> ">" + chapter.number() + "<").toList());
            Pattern.compile("href=\"([^#\"]+)").matcher(course).results().forEach(link ->
                assertThat(page.resolveSibling(link.group(1))).as(page.toString()).exists());
        }
    }

    @Test
    @DisplayName("leads through volume 1 in both directions, and says on its last page that it ends")
    void volume1() throws IOException {
        var sources = Sources.of(ROOT);
        var pages = sources.course().parts().stream().filter(Course.Part::buildsTheSmallBroker)
            .flatMap(Sources::withSharedChapters).filter(sources.pages()::contains)
            .map(Sources::target).map(SITE::resolve).toList();

        for (int i = 1; i < pages.size(); i++) {
            assertThat(linksInVolume1(pages.get(i - 1), "next")).containsExactly(pages.get(i));
            assertThat(linksInVolume1(pages.get(i), "prev")).containsExactly(pages.get(i - 1));
        }
        assertThat(linksInVolume1(pages.getLast(), "next")).isEmpty();
        assertThat(pages.getLast()).content(UTF_8).contains("the last page of volume 1");
    }

    @Test
    @DisplayName("begins its menu and its list of decks with the course")
    void courseComesFirst() throws IOException {
        assertThat(Files.readString(SITE.resolve("index.html")).split("</nav>")[0]).containsSubsequence("Build a broker", ">31<",
            ">38<", "12-word-count", "19-high-availability", "own-broker-on-kubernetes", "How Kafka does it", ">00<");
        assertThat(Files.readString(SITE.resolve("slides/index.html"))).containsSubsequence("Build a broker", "scratch",
            "scratch-2", "31-own-topics", "38-own-failures", "How Kafka does it", "storage", "00-event-loop");
    }

    @Test
    @DisplayName("has a solution for each challenge, which reaches the goal")
    void solutions() throws IOException {
        var challenges = Files.readString(SITE.resolve("playground.html")).split("id=\"challenge=");

        assertThat(challenges).hasSizeGreaterThan(Challenges.ALL.size());
        assertThat(Stream.of(challenges).filter(html -> html.contains(Solution.UNEXPECTED)).map(html -> html.split("\"")[0]))
            .as("challenges with the wrong result; `lab book` shows their solutions").isEmpty();
    }

    @Test
    @DisplayName("finds the sections of its pages")
    void searchIndex() throws IOException {
        assertThat(Files.readString(SITE.resolve("theme/search-index.js"))).contains("id:\"index.html\"", "id:\"outline.html\"");
    }

    @Test
    @DisplayName("finds a task under its own title, and no open text under a heading of a guided way")
    void tasksInTheSearch() {
        var page = new Page(Path.of("book/a.adoc"), "a.html", "A", """
            <h2 id="step">Step</h2> before
            <details class="guided"><h3 id="typed">Typed</h3><details>inner</details> hidden</details> after
            <div id="task" class="sidebarblock your-turn"><div class="content"><div class="title">Who?</div>Your turn: vote""");

        assertThat(SearchIndex.script(List.of(page), List.of())).containsSubsequence("#step", "\"before after\"",
            "#task", "\"vote: Who?\"", "sectionsOfTheGuidedWays", "#typed", "\"inner hidden\"");
    }

    @Test
    @DisplayName("opens only the current part in the sidebar, and lists the sections of the current chapter there")
    void currentChapter() throws IOException {
        var html = Files.readString(SITE.resolve("chapters/18-raft-log.html"));
        var course = html.substring(html.indexOf("<nav class=\"course\""), html.indexOf("</nav>"));

        assertThat(course).containsOnlyOnce("<details open>")
            .containsSubsequence("<details open>", ">17<", "aria-current=\"page\"", "href=\"#step-1\"", ">19<");
    }

    @Test
    @DisplayName("has a name for each heading's link, each column's header and each diagram")
    void forScreenReaders() throws IOException {
        var unnamed = Pattern.compile("<a class=\"anchor\"(?![^>]*aria-label)|<th\\b[^>]*></th>|\"A sequence diagram\""
            + "|<svg(?![^>]*aria-label)[^>]*data-diagram-type");

        for (var page : Sources.of(ROOT).pages().stream().map(Sources::target).map(SITE::resolve).toList()) {
            assertThat(unnamed.matcher(Files.readString(page)).results().map(MatchResult::group)).as(page.toString()).isEmpty();
        }
    }

    @Test
    @DisplayName("names the file above a listing")
    void fileOfAListing() throws IOException {
        assertThat(Files.readString(SITE.resolve("chapters/02-segments.html")))
            .contains("<div class=\"title\"><code>HeaderScan.java</code> in solutions/02-segments</div>");
    }

    @Test
    @DisplayName("forwards a page's former address to a page that has its anchors")
    void formerAddress() throws IOException {
        var folder = SITE.resolve("before-you-start");

        assertThat(folder.resolve("3-state-machines-in-java-17.html")).content()
            .contains("href=\"3-state-machines.html\"", "location.hash");
        assertThat(folder.resolve("3-state-machines.html")).content().contains("id=\"seed\"").doesNotContain("java-17");
    }

    private static List<Path> linksInVolume1(Path page, String relation) throws IOException {
        var link = Pattern.compile("<a rel=\"" + relation + "\"[^>]* href=\"([^\"]+)\"><span>(Before|Next)( in volume 1)?<");
        return link.matcher(Files.readString(page)).results()
            .map(each -> page.resolveSibling(each.group(1)).normalize()).toList();
    }

    private static List<Path> pages() throws IOException {
        try (var files = Files.walk(SITE)) {
            return files.filter(file -> file.toString().endsWith(".html") && !file.startsWith(SITE.resolve("theme"))).toList();
        }
    }
}
