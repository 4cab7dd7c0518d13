package brokerfromscratch.book;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A page that is put into the one document for paper")
class PaperPageTest {
    private static final Path WIRE = Path.of("book/chapters/04-wire.adoc");
    private static final Path OWN_TOPICS = Path.of("book/chapters/31-own-topics.adoc");
    private static final Path ANSWERS = Path.of("book/answers.adoc");
    private static final Path OUTLINE = Path.of("book/outline.adoc");
    private static final Path JSHELL = Path.of("book/jshell.adoc");
    private static final Path OPENING = Path.of("book/parts/viii-opening.adoc");
    private static final Path GLOSSARY = Glossary.PAGE;
    private static final Course COURSE = new Course(List.of(new Course.Part("ii", "A broker", List.of(
        new Course.Chapter("04", "wire", "You take frames."), new Course.Chapter("05", "produce", "You check."))),
        new Course.Part("viii", "Your own", List.of(new Course.Chapter("31", "own-topics", "You listen.")))));

    @TempDir
    private static Path root;

    @BeforeAll
    static void repository() throws IOException {
        Files.createDirectories(root.resolve("book/chapters"));
        Files.createDirectories(root.resolve("book/parts"));
        Files.writeString(root.resolve(JSHELL), "= The broker in JShell\n");
        Files.writeString(root.resolve(WIRE), "= 04 Wire\n");
        Files.writeString(root.resolve(OWN_TOPICS), "= 31 A socket, and topics\n");
        Files.writeString(root.resolve(OUTLINE), "= All chapters\n");
        Files.writeString(root.resolve(OPENING), "= The small broker: an empty folder\n");
        Files.createFile(Files.createDirectories(root.resolve("mini-broker")).resolve("SITES.md"));
    }

    @Test
    @DisplayName("gets its own names for anchors, because two pages may use the same")
    void anchors() {
        assertThat(paper("* [[inv-order]] *In order.* See <<inv-order>> and <<inv-order,there>>."))
            .isEqualTo("* [[p-04-wire-inv-order]] *In order.* See <<p-04-wire-inv-order>> and <<p-04-wire-inv-order,there>>.\n");
        assertThat(paper("[#tags]\n== Tags")).isEqualTo("[#p-04-wire-tags]\n== Tags\n");
        assertThat(paper("[.question#why]")).isEqualTo("[.question#p-04-wire-why]\n");
        assertThat(paper("= 04 Wire")).isEqualTo("= 04 Wire\n:idprefix: p-04-wire-\n");
    }

    @Test
    @DisplayName("has the hint and the answer of a task at its end, and the text after them on the same line as before")
    void tasks() {
        var source = "[.your-turn#task-a]\n.Who wins?\n****\nDecide.\n****\n\n[%collapsible.hint]\n.A hint\n====\nCount.\n====\n"
            + "\n[%collapsible.answer]\n.Our answer\n====\nanswer::a[]\n====\n\nGo on.\n";

        assertThat(paper(source)).containsSubsequence("#p-04-wire-task-a]\n.Your turn: Who wins?", "<<p-04-wire-hints,", "Go on.",
            "== Hints", "=== Who wins?", "Count.", "== Our answers", "=== Who wins?", "answer::a[lab=04]");
        assertThat(paper(source).lines().toList().indexOf("Go on.")).isEqualTo(source.lines().toList().indexOf("Go on."));
        assertThat(PaperAnswers.withPages(paper(source), Map.of("p-04-wire-hints", 7, "p-04-wire-our-answers", 9)))
            .contains("a hint>> on page 7 and <<p-04-wire-our-answers,our answer>> on page 9.\n");
    }

    @Test
    @DisplayName("has links to what is in the book, and of others only their text")
    void links() {
        assertThat(paper("xref:../answers.adoc#answers-04[the back]")).isEqualTo("xref:p-answers-answers-04[the back]\n");
        assertThat(paper("xref:../answers.adoc[the back]")).isEqualTo("xref:p-answers[the back]\n");
        assertThat(paper("xref:05-produce.adoc[chapter 05]")).isEqualTo("xref:p-outline-chapter-05[chapter 05]\n");
        assertThat(paper("see xref:../../labs/04-wire/README.adoc[lab 04].")).isEqualTo("see lab 04.\n");
        assertThat(paper("link:https://kafka.apache.org[Kafka]")).isEqualTo("link:https://kafka.apache.org[Kafka]\n");
    }

    @Test
    @DisplayName("is named in the index where it links a word of the glossary")
    void index() {
        assertThat(paper("a xref:../glossary.adoc#crc[CRC] fits"))
            .isEqualTo("a xref:p-glossary-crc[CRC]indexterm:[CRC-32C] fits\n");
        assertThat(paper("the xref:../glossary.adoc[glossary]")).isEqualTo("the xref:p-glossary[glossary]\n");
    }

    @Test
    @DisplayName("says what kind of box a box is")
    void boxes() {
        assertThat(paper("[.in-kafka]\n.A *bug*\n****")).isEqualTo("[.in-kafka]\n.In Kafka: A *bug*\n****\n");
        assertThat(paper("[.predict]\n****")).isEqualTo("[.predict,title=Predict]\n****\n");
    }

    @Test
    @DisplayName("keeps its listings as they are")
    void listings() {
        var listing = "----\n[[inv]] <<inv>> xref:a[b]\n----\n....\n----\n<<x>>\n....\n";
        assertThat(paper(listing)).isEqualTo(listing);
    }

    @Test
    @DisplayName("names the other volume after the text of a link into it")
    void otherVolume() {
        var links = "xref:04-wire.adoc[04], xref:31-own-topics.adoc[31]";

        assertThat(paper(WIRE, Volume.LARGE, links)).isEqualTo("xref:p-04-wire[04], 31^vol.{nbsp}1^\n");
        assertThat(paper(OWN_TOPICS, Volume.THIN, links)).isEqualTo("04^vol.{nbsp}2^, xref:p-31-own-topics[31]\n");
        assertThat(paper(WIRE, Volume.ALL, links)).isEqualTo("xref:p-04-wire[04], xref:p-31-own-topics[31]\n");
    }

    @ParameterizedTest(name = "{1}")
    @CsvSource(delimiter = '|', textBlock = """
        THIN  | xref:04-wire.adoc#frames[a frame]           | a frame (vol. 2, chapter 04)
        THIN  | xref:04-wire.adoc[104 bytes]                | 104 bytes (vol. 2, chapter 04)
        THIN  | xref:04-wire.adoc[Lab 04]                   | Lab 04^vol. 2^
        THIN  | xref:04-wire.adoc[in chapter{nbsp}04, Wire] | in chapter 04, Wire^vol. 2^
        THIN  | xref:04-wire.adoc[in volume 2]              | in volume 2 (chapter 04)
        THIN  | xref:../outline.adoc#next[your next labs]   | your next labs (vol. 2, _All chapters_)
        THIN  | xref:../outline.adoc[all chapters]          | all chapters^vol. 2^
        LARGE | xref:31-own-topics.adoc[31{nbsp}topics]     | 31 topics^vol. 1^
        LARGE | xref:../parts/viii-opening.adoc[Volume 1]   | Volume 1
        """)
    @DisplayName("names the chapter or page in the other volume, but doesn't repeat what the link's text says")
    void placeInOtherVolume(Volume volume, String link, String printed) {
        var page = volume == Volume.THIN ? OWN_TOPICS : WIRE;

        assertThat(paper(page, volume, link).replace("{nbsp}", " ")).isEqualTo(printed + "\n");
    }

    @Test
    @DisplayName("says where to find a page or a file that is not on paper")
    void notOnPaper() {
        assertThat(paper("xref:../jshell.adoc#keys[the shell]")).isEqualTo("the shell (on the site: _The broker in JShell_)\n");
        assertThat(paper(WIRE, Volume.ALL, "xref:../jshell.adoc[the shell]")).isEqualTo("xref:p-jshell[the shell]\n");
        assertThat(paper("link:../../mini-broker/SITES.md[a manual]")).isEqualTo("a manual (`+SITES.md+` in mini-broker)\n");
        assertThat(paper("link:../../mini-broker/SITES.md[SITES.md]")).isEqualTo("`+SITES.md+` in mini-broker\n");
    }

    @Test
    @DisplayName("has its guided way at its end, with the pages for the way there and back")
    void guidedWay() {
        var page = paper("== Step 1: Lock\nTour\n\n[%collapsible.guided]\n.The guided way\n=====\npiece::lock[]\n=====\nTask\n");

        assertThat(PaperAnswers.withPages(page, Map.of("p-04-wire-guided-way-1", 9, "p-04-wire-before-guided-way-1", 2)))
            .containsSubsequence("Tour", "[#p-04-wire-before-guided-way-1", "on page 9", "Task", "[#p-04-wire-guided-way-1]",
                "Step 1: Lock", "piece::lock[lab=04]", "on page 2");
        assertThat(page.lines()).element(8).isEqualTo("Task");
    }

    @Test
    @DisplayName("has a step's folded rules at its end, together with the answers to that step's questions")
    void rules() {
        var step = "// tag::step-1[]\n== Step 1: Wait\n\n%s\n[%%collapsible]\n.Why?\n====\nBecause.\n====\n// end::step-1[]\n";

        assertThat(paper(step.formatted("[%collapsible.rules]\n.The rules\n====\n. [[must-x]]count.\n====\n")))
            .containsSubsequence("<<p-04-wire-our-answers,the rules", "Why?", "== Our answers", "Step 1", "count.", "Because.")
            .containsOnlyOnce("count.").containsOnlyOnce("Because.");
        assertThat(paper(step.formatted(""))).isEqualTo(step.formatted(""));
    }

    private static String paper(String source) {
        return paper(WIRE, Volume.LARGE, source);
    }

    private static String paper(Path page, Volume volume, String source) {
        var pages = Set.of(WIRE, OWN_TOPICS, ANSWERS, OUTLINE, GLOSSARY, JSHELL, OPENING);
        return new PaperPage(page, pages, volume, new Sources(root, COURSE),
            Glossary.of("[[crc]]((CRC-32C)):: A checksum. 01\n")).of(source);
    }
}
