package brokerfromscratch.book;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.owasp.encoder.Encode;

@DisplayName("The page of a manual")
class ManualPageTest {
    private static final String SETTINGS = """
        # Settings

        ## Replace a disk

        | Topic | Broker | Meaning |
        |---|---|---|
        | `retention.ms` | `log.retention.ms` | How long a record is kept. |
        """;

    private final Problems problems = new Problems();
    private LinkedFiles files;

    @TempDir
    private Path root;

    @BeforeEach
    void repository() throws IOException {
        files = new LinkedFiles(root);
        for (var file : List.of("book/outline.adoc", "book/jshell.adoc", "broker/NOTES.md", "broker/console.png",
                ".ci/run", "broker/src/NOTES.md", "broker/src/target/Main.class")) {
            write(file, "");
        }
        write("broker/src/Main.java", """
            import java.util.List;

            class Main {
                int last;     // what next() returned

                // tag::next[]
                List<Main> next() {}
            }
            """);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        Reset a group's offsets            | reset-a-groups-offsets
        Add or remove a disk (JBOD)        | add-or-remove-a-disk-jbod
        With `group.protocol=consumer`     | with-groupprotocolconsumer
        1. Delete a pod                    | 1-delete-a-pod
        lab --all                          | lab---all
        `read_committed` & *Göteborg*?     | read_committed--göteborg
        """)
    @DisplayName("has GitHub's anchor for a heading, with a number if the heading comes again")
    void anchors(String heading, String anchor) throws IOException {
        var page = manual("broker/A.md", "# A\n\n## %s\n\n## %1$s\n".formatted(heading));

        assertThat(page.sections()).extracting(Page.Section::id).containsExactly(anchor, anchor + "-1");
    }

    @Test
    @DisplayName("has only one title, and makes sections of the others")
    void titles() throws IOException {
        var page = manual("broker/A.md", "# A\n\n# B\n\n## C\n");

        assertThat(page.title()).isEqualTo("A");
        assertThat(page.sections()).extracting(Page.Section::level).containsExactly(2, 3);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        [x](README.md#replace-a-disk)        | href="../../manuals/broker/README.html#replace-a-disk"
        [x](../broker)                       | href="../../manuals/broker/README.html"
        [x](../book/jshell.adoc#faults)      | href="../../jshell.html#faults"
        [x](src/Main.java#L3)                | href="../../files/broker/src/Main.java.html"
        [x](src/Main.java#next)              | href="../../files/broker/src/Main.java.html#Main-next"
        [x](../.ci/run)                      | href="../../files/dot-ci/run.html"
        [x](src/)                            | href="../../files/broker/src/index.html"
        ![x](console.png)                    | src="../../files/broker/console.png"
        [x](../labs/31-own/src/main/A.java)  | <a>x</a>
        """)
    @DisplayName("links to manuals, chapters, files, folders and pictures, but not to the learner's code")
    void links(String link, String html) throws IOException {
        assertThat(resolved(link)).contains(html);
        assertThat(problems.all()).isEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        [x](GONE.md)                  | leads nowhere
        [x](../book/jshell.html)      | leads nowhere
        [x](#gone)                    | no anchor 'gone' in broker/A.md
        [x](../book/jshell.adoc#gone) | no anchor 'gone' in book/jshell.adoc
        [x](README.md#retention.ms)   | no anchor 'retention.ms'
        [x](src/Main.java#gone)       | no method 'gone' in broker/src/Main.java
        [x](src#next)                 | no method 'next' in broker/src
        [x](NOTES.md)                 | broker/NOTES.md is missing in book/manuals.adoc
        ![x](gone.png)                | is not in the repository
        """)
    @DisplayName("has a problem, with file and line, if a link would be dead on the site or in the repository")
    void dead(String link, String problem) throws IOException {
        resolved(link);

        assertThat(problems.all()).singleElement().asString().startsWith("broker/A.md:5: ").contains(problem);
    }

    @Test
    @DisplayName("lists the files of a folder, without notes and what a build has made")
    void folder() throws IOException {
        resolved("[x](src)");

        assertThat(files.folderPages()).singleElement().extracting(page -> Html.text(page.html()))
            .isEqualTo("broker/src Main.java");
    }

    @Test
    @DisplayName("leads to a page of code that has the anchor at the method, folded imports, and no marks")
    void code() throws IOException {
        resolved("[x](src/Main.java#next)");

        assertThat(codePages()).singleElement().extracting(Page::html).asString().doesNotContain("tag::")
            .containsSubsequence("<details>", "import", "</details>",
                "<a id=\"Main-next\"></a><span class=\"indent\">    </span>List&lt;Main&gt; next()");
    }

    @Test
    @DisplayName("brings a tool's file into the site only if it links to that file")
    void tools() throws IOException {
        write("labs/tools/a/Linked.java", "");
        write("labs/tools/a/Other.java", "");
        resolved("[x](../labs/tools/a) [x](../labs/tools/a/Linked.java)");
        files.copyTo(root.resolve("site"));

        assertThat(codePages()).extracting(Page::title).containsExactly("Linked.java");
        assertThat(root.resolve("site/files/labs/tools/a").toFile().list()).containsExactly("Linked.java.txt");
        assertThat(files.folderPages().get(0).html()).contains("Linked.java</a>", "<li>Other.java</li>");
    }

    @Test
    @DisplayName("gives the search both names of a setting, with the anchor of its row")
    void names() throws IOException {
        var settings = manual("broker/SETTINGS.md", SETTINGS);

        assertThat(settings.html()).contains("<tr id=\"retention.ms\"");
        assertThat(SearchIndex.script(List.of(), List.of(settings))).containsSubsequence("namesInTheManuals",
            "SETTINGS.html#retention.ms", "retention.ms, log.retention.ms", "How long a record is kept.");
    }

    private List<Page> codePages() {
        return files.filePages((language, code) -> "<code>" + Encode.forHtml(code) + "</code>");
    }

    private String resolved(String link) throws IOException {
        var page = manual("broker/A.md", "# A\n\nWhat is gone is gone.\n\n" + link);
        var chapter = new Page(Path.of("book/jshell.adoc"), "jshell.html", "JShell", "<h2 id=\"faults\">Faults</h2>");
        var pages = List.of(page, chapter, manual("broker/README.md", SETTINGS));
        return new Links(Sources.of(root), pages, files, problems).resolved(page).html();
    }

    private Page manual(String file, String text) throws IOException {
        write(file, text);
        var printed = new Markdown((language, code) -> code).page(text);
        return new Page(Path.of(file), new Manuals.Manual(Path.of(file), "").target(), printed.title(), printed.html());
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text);
    }
}
