package brokerfromscratch.lab.classroom.deciding;

import static brokerfromscratch.lab.classroom.showing.SampleClass.typed;
import static java.nio.charset.StandardCharsets.UTF_16;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import brokerfromscratch.lab.WrongUse;
import brokerfromscratch.lab.classroom.running.Grade;
import brokerfromscratch.lab.classroom.showing.SampleClass;
import brokerfromscratch.lab.classroom.showing.SampleTerm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A row in corrections.csv")
class CorrectionsTest {
    private static final String CANVAS = "Student,ID,Section,Lab 02 (7)\nPoints Possible,,,18\nA,1,,\nB,2,,\nC,3,,\n";

    @TempDir
    private Path out;
    private SampleTerm term;

    @BeforeEach
    void pair() throws IOException {
        term = new SampleTerm(out);
        term.roster(CANVAS).run(typed("A & B", 6));
    }

    @Test
    @DisplayName("shows in every table, page and file to import, even for somebody without a file, and only for that person")
    void everywhere() throws IOException {
        var printed = term.correct("a,2,1.5,\"Late, <again>\"", "C,02-segments,9,").roster(CANVAS).run(typed("A & B", 6));
        assertThat(printed).contains("A, 02-segments: from 6 of 9 to 1.5 of 9", "C, 02-segments: from missing to 9 of 9");
        assertThat(term.marks()).containsExactly("A 1.5", "B 6", "C 9");
        assertThat(term.lines("canvas-02-segments.csv")).endsWith("A,1,,,,3.00", "B,2,,,,12.00", "C,3,,,,18.00");
        assertThat(SampleTerm.rowsOf(out.resolve("grades.csv"))).extracting(row -> row.get("counts for") + row.get("points"))
            .containsExactly("A1.5", "B6", "C9");
        assertThat(term.text("grades.html")).contains("1.5 of 9<small>corrected");
        assertThat(term.text("feedback/feedback-A.html")).contains("<b>1.5 of 9</b> core", "Late, &lt;again&gt;");
        assertThat(term.text("feedback/feedback-B.html")).doesNotContain("Late");
    }

    @Test
    @DisplayName("is never written to, withdraws an older file to import, and can be deleted again")
    void onlyRead() throws IOException {
        Files.writeString(out.resolve(Corrections.FILE), "Name;Lab;Points\r\nA;02;0,5\r\n\r\n", UTF_16);
        term.run(SampleClass.sent("1.zip", "B", "07-groups", 1));
        assertThat(term.marks()).contains("A 0.5 -");
        assertThat(out.resolve(Corrections.FILE)).content(UTF_16).isEqualTo("Name;Lab;Points\r\nA;02;0,5\r\n\r\n");
        assertThat(out.resolve("canvas-02-segments.csv")).doesNotExist();
        term.correct().run();
        assertThat(term.marks()).contains("A 6 -");
    }

    @Test
    @DisplayName("is left out of the total and of a file to import while its lab has no maximum")
    void withoutMaximum() throws IOException {
        var unreadable = new Grade(SampleClass.origin("1.zip", "A", "07-groups", ""), "07-groups", Grade.State.NOT_GRADED,
            Map.of(), List.of(), List.of("it is damaged"), List.of(), Grade.Copies.NONE, List.of());
        var printed = term.correct("A,07,5,").roster(CANVAS.replace("Lab 02", "Lab 07")).run(unreadable);
        assertThat(out.resolve("canvas-07-groups.csv")).doesNotExist();
        assertThat(printed).contains("left out (missing, not graded or unknown): A");
        assertThat(term.marks()).contains("A 6 5");
        assertThat(term.text("feedback/feedback-A.html")).contains("<b>6 of 9</b> core", "this mark to <b>5</b>");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Corrections, lab 02, winter\n\nname,lab,points,remark\nA,02,1,\nB,02,2,",
        "Marks by hand;;;\r\nName;Lab;Points;Remark\r\nA;02;1;5 days late\r\nB;02;2,0;",
        "A,02,1,\nname,lab,points,remark\nB,02,2,", "name,points,lab\nA,1,02\nB,2,02",
        "name,lab,points,remark\nA,02,1,\"1 day late,\nsee my mail\"\nB,02,2, 5 days late",
        "name,lab,points,remark\nA,02,1,2027-01-04 by mail\nB,02,2.0,5 days late"})
    @DisplayName("may stand below a title, and may have a remark with a number if that can't be a part of the points")
    void asPeopleWrite(String text) throws IOException {
        Files.writeString(out.resolve(Corrections.FILE), text);
        term.run();
        assertThat(term.marks()).containsExactly("A 1", "B 2", "C -");
    }

    @Test
    @DisplayName("with two meanings is found in a long file, too")
    void farDown() throws IOException {
        term.correct("# a comment that fills the parser's buffer\n".repeat(500) + "A,02,1,5 late", "B,02,1,");
        assertThatThrownBy(term::run).hasMessageContainingAll("line 502", "could be 1 or 1.5");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"D,02,1, | fits nobody", "B,99,1, | no lab", "B,02,, | must be a number",
        "B,02,80, | only 9 points", "B,02,1,5 | comma", "B,02,1,5 late | could be 1 or 1.5",
        "\"B\",02,0,25% off | could be 0 or 0.25", "B,02,1,late,again | comma too many", "A,02,2, | an earlier row"})
    @DisplayName("stops the run with its line if it can't be followed")
    void wrong(String row, String reason) throws IOException {
        term.correct("A,02,1,", "", row);
        assertThatThrownBy(() -> term.run(typed("C", 1))).isInstanceOf(WrongUse.class).hasMessageContainingAll("line 4", reason);
        assertThat(term.marks()).containsExactly("A 6", "B 6", "C -");
    }
}
