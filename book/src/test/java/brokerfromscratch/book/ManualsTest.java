package brokerfromscratch.book;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The manuals in the site")
class ManualsTest {
    private static final Path ROOT = Path.of(System.getProperty("book.root")).toAbsolutePath().normalize();
    private static final Path SITE = ROOT.resolve("book/target/site");
    private static final Pattern LINK = Pattern.compile("<a\\b[^<>]*?\\shref=\"(?!https?:)([^#\"]+)");
    private static final Pattern ID = Pattern.compile("<[a-z][^<>]*?\\sid=\"([^\"]+)\"");

    /** Elsewhere, a learner may keep notes. A manual there is found by the first link to it, which fails the build. */
    @Test
    @DisplayName("include each Markdown file of the broker, the tools, the book and the slides, once")
    void complete() throws IOException {
        var found = Stream.of("mini-broker", "solutions", "labs/tools", "book", "slides")
            .flatMap(folder -> markdownIn(ROOT.resolve(folder).toFile())).map(ROOT::relativize).toList();
        var listed = Manuals.read(ROOT).all().stream().map(Manuals.Manual::source).toList();

        assertThat(found).isNotEmpty().filteredOn(manual -> !listed.contains(manual))
            .as("manuals that are missing in " + Manuals.CONTENTS).isEmpty();
        assertThat(listed).doesNotHaveDuplicates();
    }

    @Test
    @DisplayName("have no dead link in their frame, and no anchor twice")
    void frame() throws IOException {
        var pages = Stream.concat(Stream.of("manuals.html"), Manuals.read(ROOT).all().stream().map(Manuals.Manual::target));
        for (var page : pages.map(SITE::resolve).toList()) {
            var html = Files.readString(page);

            assertThat(found(LINK, html)).as(page.toString()).isNotEmpty()
                .filteredOn(link -> !Files.exists(page.resolveSibling(link))).isEmpty();
            assertThat(found(ID, html)).as(page.toString()).doesNotHaveDuplicates();
        }
    }

    @Test
    @DisplayName("keep the address that their text had in earlier releases")
    void asText() {
        assertThat(SITE.resolve("files/mini-broker/OPERATIONS.md.txt"))
            .hasSameBinaryContentAs(ROOT.resolve("mini-broker/OPERATIONS.md"));
    }

    @Test
    @DisplayName("are in the search, but the causes of the incidents are not")
    void spoilers() throws IOException {
        var entries = Files.readAllLines(SITE.resolve("theme/search-index.js"));
        var incidents = Spoilers.read(ROOT).incidents();

        assertThat(incidents).contains("santos", "piraeus");
        assertThat(entries).filteredOn(entry -> entry.contains("INSTRUCTORS.html")).singleElement().asString()
            .endsWith("text:\"\"},");
        assertThat(entries).filteredOn(entry -> entry.startsWith("{id:\"chapters/")).isNotEmpty()
            .filteredOn(entry -> incidents.stream().skip(1).anyMatch(entry::contains)).isEmpty();     // 28 starts the first
    }

    @Test
    @DisplayName("are not in the PDF and the EPUB, and neither are their contents")
    void notOnPaper() throws IOException {
        assertThat(Sources.of(ROOT).pages()).doesNotContain(Manuals.CONTENTS)
            .doesNotContainAnyElementsOf(Manuals.read(ROOT).all().stream().map(Manuals.Manual::source).toList());
    }

    private static List<String> found(Pattern pattern, String html) {
        return pattern.matcher(html).results().map(result -> result.group(1)).toList();
    }

    private static Stream<Path> markdownIn(File folder) {
        return Stream.of(folder.listFiles(file -> !file.getName().matches("target|src|vendor|node_modules|\\..*")))
            .flatMap(file -> file.isDirectory() ? markdownIn(file) : Stream.of(file.toPath()).filter(Manuals::isMarkdown));
    }
}
