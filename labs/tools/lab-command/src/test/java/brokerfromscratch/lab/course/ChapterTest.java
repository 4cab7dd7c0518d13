package brokerfromscratch.lab.course;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.Repository;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("A chapter in the terminal")
class ChapterTest {
    private static final Course COURSE = Course.of(new Repository(Path.of("../../..")));

    @Test
    @DisplayName("keeps the words and the code, and drops the markup")
    void markup() {
        var chapter = new PlainText(Path.of(""), "./lab book 02").of("""
            `./lab` is _xref:a.adoc#b[a link]_,
            *bold*, and `a_b * c_d * e`.

            [start=2]
            . [[must-x]]second

            [horizontal]
            `call()`:: its meaning

            image::a.svg["Two logs",opts=inline]
            """);

        assertThat(chapter.lines()).containsExactly("./lab is a link, bold, and a_b * c_d * e.", "", "  2. second", "",
            "  call()", "      its meaning", "", "  [A picture: ./lab book 02 shows it. Two logs.]", "");
    }

    @Test
    @DisplayName("knows the command for the example after a step's tasks")
    void example() {
        assertThat(Chapter.of(COURSE.lab("31")).exampleAfterTasks(2)).hasValue("run 31");
        assertThat(Chapter.of(COURSE.lab("33")).exampleAfterTasks(1)).hasValue("jshell 33");
        assertThat(Chapter.of(COURSE.lab("38")).exampleAfterTasks(2)).hasValue("jshell 38 --brokers 3");
        assertThat(Chapter.of(COURSE.lab("34")).exampleAfterTasks(2)).as("no example").isEmpty();
        assertThat(Chapter.of(COURSE.lab("34")).exampleAfterTasks(3)).as("no task").isEmpty();
    }

    @Test
    @DisplayName("leaves the guided way folded, and says where to read it")
    void guided() {
        var chapter = Chapter.of(COURSE.lab("31"));

        assertThat(String.join(" ", chapter.section(chapter.sectionOf(1, "")))).contains("[The guided way", "lab book 31");
        assertThat(chapter.lines()).noneMatch(line -> line.contains("piece::"));
    }

    @Test
    @DisplayName("has the folded requirements for a design of your own when a lab starts")
    void design() {
        var chapter = Chapter.withoutAnswers(COURSE.lab("31"));

        assertThat(String.join(" ", chapter.section(chapter.sectionOf(1, "")))).contains("Your broker must", "Metadata 8");
    }

    @Test
    @DisplayName("has a step's tour and task, but nothing about a design of your own, for a reader who goes task by task")
    void tasks() {
        var chapter = Chapter.forTasks(COURSE.lab("32"));

        assertThat(String.join(" ", chapter.section(chapter.sectionOf(1, ""))))
            .contains("THE CODE AROUND", "Which offsets do these records get?")
            .doesNotContain("For your own design", "You'll need these calls");
        assertThat(COURSE.ownBrokerLabs()).flatMap(lab -> Chapter.forTasks(lab).lines())
            .noneMatch(line -> line.startsWith("For your own design"));
    }

    @Test
    @DisplayName("asks a folded question without its answer when a lab starts, and has the answer when it is read in full")
    void folded() {
        var lab = COURSE.lab("00");
        var answer = "Think of an event that always submits another one.";

        assertThat(String.join(" ", Chapter.withoutAnswers(lab).lines())).doesNotContain(answer)
            .containsSubsequence("Why not run an event in the turn", "press c in", "lab watch 00", "Step 2: Run what is due");
        assertThat(String.join(" ", Chapter.of(lab).lines())).contains(answer);
    }

    @Test
    @DisplayName("shows a step's caller, but its folded rules only on request or once it is green")
    void rules() {
        var lab = COURSE.lab("13");
        var rule = "if this broker is no longer the leader";

        assertThat(List.of(Chapter.withoutAnswers(lab), Chapter.withoutRules(lab, step -> step < 3))).allSatisfy(chapter ->
            assertThat(String.join(" ", chapter.section(chapter.sectionOf(0, "leader"))))
                .contains("Step 3", "answer(", "press f").doesNotContain(rule, "include::"));
        assertThat(Chapter.foldsOf(lab, 3)).anyMatch(line -> line.contains(rule));
        assertThat(Chapter.withoutRules(lab, step -> step == 3).lines()).anyMatch(line -> line.contains(rule));
    }

    @Test
    @DisplayName("prints the given code that a tour explains")
    void tour() {
        assertThat(String.join("\n", Chapter.of(COURSE.lab("31")).lines())).contains("ApiMessage handle(Request request) {");
    }

    @Test
    @DisplayName("opens at a requirement's section, or where the reading for it begins")
    void places() {
        var chapter = Chapter.of(COURSE.lab("02"));
        var section = chapter.sectionOf(1, "scan-torn");

        assertThat(chapter.lines().get(section)).startsWith("Step 1, continued");
        assertThat(chapter.lines().get(chapter.readingFor(section))).isEqualTo("A power failure invents a reading");
        assertThat(chapter.readingFor(chapter.sectionOf(1, "scan-all"))).isZero();
        assertThat(chapter.leadsUpTo(section)).isTrue();
        assertThat(chapter.leadsUpTo(chapter.sectionOf(1, ""))).isFalse();
    }

    @Test
    @Tag("long")
    @DisplayName("has the text of each step of each lab, and no AsciiDoc is left")
    void allLabs() {
        for (var lab : COURSE.labs().stream().filter(CourseLab::exists).toList()) {
            var chapter = Chapter.of(lab);
            for (var step : lab.file().steps()) {
                assertThat(chapter.section(chapter.sectionOf(step.number(), ""))).as(lab.folder()).hasSizeGreaterThan(5)
                    .first().asString().startsWith("Step " + step.number());
            }
            assertThat(chapter.lines().stream().filter(line -> line.contains("xref:") || line.contains("[[must")
                || line.contains("include::") || line.contains("tag::") || line.startsWith("["))).as(lab.folder()).isEmpty();
            assertThat(chapter.lines()).as(lab.folder()).noneMatch(line -> line.matches("[a-z]+::.*|.*\\^\\d+\\^.*"))
                .noneMatch(line -> line.matches(".*step \\d+ of the (recording|picture).*"));
        }
    }
}
