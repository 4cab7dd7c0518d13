package brokerfromscratch.book;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.Route;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The routes of course.yaml")
class RoutesTest {
    private static final Path ROOT = Path.of(System.getProperty("book.root")).toAbsolutePath().normalize();
    private static final Course COURSE = Course.of(new Repository(ROOT));
    private static final Route SHORT = COURSE.routes().get(0);

    @Test
    @DisplayName("are on the first page, each with its labs and its end")
    void firstPage() throws IOException {
        var entries = section("index.adoc", "The chapters on each route").split("\n\n");
        var routes = List.of(entries).stream().filter(entry -> entry.contains("::\n")).toList();
        var inOrder = COURSE.routes().stream().sorted(Comparator.comparing(route -> !route.isFromScratch())).toList();

        assertThat(routes).zipSatisfy(inOrder, (entry, route) -> {
            assertThat(found("xref:chapters/(\\d\\d)", entry))
                .isEqualTo(Stream.concat(route.stops().stream(), laterChapters(route)).toList());
            assertThat(entry).contains(route.name(), "`./lab " + route.end() + "`");
        });
    }

    @Test
    @DisplayName("are recommended alike in the README and on the first page: the small broker with its hours, then the short one")
    void recommended() throws IOException {
        var minutes = COURSE.ownBrokerLabs().stream().mapToInt(lab -> lab.file().taskMinutes()).sum();

        for (var file : List.of("../README.md", "index.adoc")) {
            assertThat(page(file)).containsSubsequence("./lab start --tasks", "about " + Math.round(minutes / 60.0) + " hours",
                "`./lab --route short`", "six evenings");
        }
        assertThat(SHORT.labs()).hasSize(6);
    }

    @Test
    @DisplayName("lead from each chapter of the short one to the next with a question, and from the last to the finale")
    void chapters() throws IOException {
        var folders = SHORT.labs().stream().map(lab -> COURSE.lab(lab).folder()).toList();
        for (int i = 1; i < folders.size(); i++) {
            assertThat(page("chapters/" + folders.get(i - 1) + ".adoc").strip().lines()).last().asString()
                .contains("?", "xref:" + folders.get(i) + ".adoc");
        }
        assertThat(page("chapters/" + folders.get(folders.size() - 1) + ".adoc")).contains("./lab " + SHORT.end());
    }

    @Test
    @DisplayName("each have a signpost at the end of all their chapters, to the next one or to the finale")
    void signposts() {
        for (var route : COURSE.routes()) {
            var pages = route.stops().stream().map(stop -> Path.of("book", "chapters", COURSE.lab(stop).folder() + ".adoc"))
                .flatMap(Sources::withSequel).toList();
            for (int i = 0; i < pages.size(); i++) {
                var page = pages.get(i);
                var next = i + 1 < pages.size() ? "xref:" + Sources.linkTo(pages.get(i + 1), page) : "./lab " + route.end();
                assertThat(new Signposts(ROOT).after(page).lines()).filteredOn(line -> line.contains(route.title()))
                    .singleElement().asString().contains(next);
            }
        }
        assertThat(signposts("04-wire.adoc")).as("on no route").isEmpty();
    }

    @Test
    @DisplayName("lead on after the exam in one order: in chapter 38's ending, in its signpost, and from page to page")
    void afterTheExam() throws IOException {
        var pages = List.of("12-word-count.adoc", "23-tables-and-windows.adoc", "19-high-availability.adoc",
            "own-broker-on-kubernetes.adoc", "26-kubernetes.adoc", "production-cluster.adoc", "03-partition-log.adoc",
            "11-compaction.adoc", "13-replication.adoc", "14-leader-epochs.adoc", "15-controller.adoc", "21-transactions.adoc",
            "22-read-committed.adoc");

        assertThat(section("outline.adoc", "Volume 1. Build a broker")).containsSubsequence(pages);
        assertThat(page("chapters/38-own-failures.adoc").split("\\[#after-the-exam]")[1]).containsSubsequence(pages.subList(0, 6))
            .contains("outline.adoc#after-volume-1");
        assertThat(signposts("38-own-failures.adoc")).contains(pages.get(0)).doesNotContain(pages.get(1));
        for (int i = 1; i < pages.size(); i++) {
            var name = pages.get(i - 1);
            var page = Path.of("book", Character.isDigit(name.charAt(0)) ? "chapters" : "", name);
            assertThat(new Signposts(ROOT).after(page).lines()).filteredOn(line -> line.contains("the route from scratch"))
                .singleElement().asString().contains(pages.get(i));
        }
    }

    @Test
    @DisplayName("tell the small broker's builder what is new, in each chapter after the exam and on the short route")
    void whatIsNew() throws IOException {
        var afterTheExam = COURSE.routes().stream().filter(Route::isFromScratch).flatMap(RoutesTest::laterChapters);

        for (var number : Stream.concat(afterTheExam, SHORT.labs().stream()).toList()) {
            assertThat(page("chapters/" + COURSE.lab(number).folder() + ".adoc").split("\n== ")[0])
                .contains(".If you've built the small broker");
        }
    }

    @Test
    @DisplayName("have the same order after the exam as volume 1's links to the next page, and as its PDF")
    void volume1(@TempDir Path work) throws IOException {
        var sources = Sources.of(ROOT);
        var pages = Stream.of("chapters/38-own-failures", "own-broker-compared", "chapters/12-word-count",
            "chapters/23-tables-and-windows", "chapters/19-high-availability", "own-broker-on-kubernetes",
            "chapters/26-kubernetes", "production-cluster", "parts/viii-questions")
            .map(name -> "book/" + name + ".adoc").toList();

        for (int i = 1; i < pages.size(); i++) {
            assertThat(sources.after(Path.of(pages.get(i - 1))).get(0).page()).isEqualTo(Path.of(pages.get(i)));
        }
        assertThat(found("include::(.+)\\[", Files.readString(new Manuscript(sources, Volume.THIN).writeTo(work, ""))))
            .containsSequence(pages).doesNotHaveDuplicates();
    }

    @Test
    @DisplayName("put a chapter of both volumes into the EPUB's first, and a pointer into its second")
    void epub() throws IOException {
        assertThat(new Manuscript(Sources.of(ROOT), Volume.ALL).wholeBook()).containsOnlyOnce("12-word-count.adoc")
            .containsSubsequence("38-own-failures.adoc", "12-word-count.adoc", "23-tables-and-windows.adoc",
                "19-high-availability.adoc", "26-kubernetes.adoc", "= Volume 2", "11-compaction.adoc",
                "<<p-12-word-count,in volume 1>>", "<<p-23-tables-and-windows,in volume 1>>", "41-everyday-streams.adoc");
    }

    @Test
    @DisplayName("leave a chapter of both volumes and its sequel their place in volume 2")
    void volume2() throws IOException {
        var sources = Sources.of(ROOT);
        var kubernetes = Path.of("book/chapters/26-kubernetes.adoc");

        assertThat(sources.after(kubernetes)).containsExactly(new Sources.Neighbour("Next", Sources.PRODUCTION_CLUSTER));
        assertThat(sources.after(Sources.PRODUCTION_CLUSTER))
            .endsWith(new Sources.Neighbour("Next in volume 2", kubernetes.resolveSibling("27-security.adoc")));
        assertThat(new Manuscript(sources, Volume.LARGE).wholeBook()).containsOnlyOnce("production-cluster.adoc")
            .containsSubsequence("vi-opening.adoc", "23-tables-and-windows.adoc", "41-everyday-streams.adoc",
                "26-kubernetes.adoc", "production-cluster.adoc", "27-security.adoc");
    }

    @Test
    @DisplayName("agree with the timetables for instructors")
    void timetables() throws IOException {
        var term = section("teaching.adoc", "A term of sixteen weeks");

        assertThat(SHORT.labs()).containsSubsequence(labsOf("day-1", "day-2")).containsAll(labsOf("storage", "clusters"));
        assertThat(COURSE.routes().get(1).labs()).containsSubsequence(labsOf("applications"));
        assertThat(labsOf("operations")).as("the only lab without Java").containsExactly("26");
        assertThat(found("(?m)^\\|[1-6] \\|(\\d\\d) ", section("teaching.adoc", "Eight weeks"))).isEqualTo(SHORT.labs());
        assertThat(found("(?m)^\\|\\d+ \\|(\\d\\d) ", term)).containsSubsequence(SHORT.labs());
        assertThat(COURSE.routes()).filteredOn(route -> !route.isFromScratch())
            .allSatisfy(route -> assertThat(found("(\\d\\d) [a-zA-Z]", term)).containsAll(route.labs()));
    }

    private static Stream<String> laterChapters(Route route) {
        return route.then().stream().flatMap(offer -> found(" (\\d\\d)$", offer.command()).stream());
    }

    private static String signposts(String chapter) {
        return new Signposts(ROOT).after(Path.of("book", "chapters", chapter));
    }

    private static List<String> labsOf(String... workshops) {
        return Stream.of(workshops).flatMap(name -> Workshop.read(ROOT, name, new Problems()).orElseThrow().slides().stream())
            .filter(slide -> slide.id().startsWith("step-")).map(slide -> slide.deck().number()).distinct().toList();
    }

    private static List<String> found(String group, String text) {
        return Pattern.compile(group).matcher(text).results().map(result -> result.group(1)).toList();
    }

    private static String section(String file, String title) throws IOException {
        return page(file).split("\n== " + title + "\n")[1].split("\n== ")[0];
    }

    private static String page(String file) throws IOException {
        return Sources.written(ROOT.resolve("book").resolve(file));
    }
}
