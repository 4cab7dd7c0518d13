package brokerfromscratch.lab.classroom.book;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import brokerfromscratch.lab.classroom.common.TextFiles;
import brokerfromscratch.lab.classroom.running.Grade;
import brokerfromscratch.lab.classroom.running.OurShare;
import brokerfromscratch.lab.classroom.showing.SampleClass;
import brokerfromscratch.lab.classroom.showing.SampleTerm;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The grade book of a term")
class GradeBookTest {
    @TempDir
    private Path out;
    private SampleTerm term;

    @BeforeEach
    void begin() {
        term = new SampleTerm(out);
    }

    @Test
    @DisplayName("adds up the weeks of a person, although Moodle gives them a new number, and across platforms")
    void weeks() throws IOException {
        term.run(grade("02-a", "Student A_1_assignsubmission_file", 3), grade("02-a", "Student B_2_assignsubmission_file", 1));
        term.run(grade("07-b", "Student A_2_assignsubmission_file", 4));
        term.run(grade("09-c", "astudent_11_901_x.zip", 5), grade("09-c", "bstudent_12_902_x.zip", 2));
        assertThat(term.marks()).containsExactly("Student A 3 4 5", "Student B 1 - 2");
    }

    @Test
    @DisplayName("keeps every version, whatever its file is called, and keeps its points when a run is interrupted")
    void versions() throws IOException {
        var better = grade("02-a", "Student A_1_assignsubmission_file", 3);
        term.run(better);
        term.run(grade("02-a", "Student A_1_assignsubmission_file", 2));
        term.run(new Grade(better.origin(), "02-a", Grade.State.RUN_AGAIN, Map.of(), List.of(), List.of("Ctrl-C"), List.of(),
            better.copies(), List.of()));
        assertThat(SampleTerm.rowsOf(out.resolve("grades.csv"))).extracting(row -> row.get("points") + row.get("counts for"))
            .containsExactly("3Student A", "2");
    }

    @Test
    @DisplayName("remembers the roster, finds people by name, alias, id and team, and shows who is missing")
    void roster() throws IOException {
        term.roster("name,canvas_user_id,Alias,Team\n\"\u00c4, Student\",11,,\nStudent B,12,,Pair 1\n"
            + "Student C,13,c@example.org,Pair 1\nStudent D,14,,\n");
        term.run(grade("02-a", "astudent_11_901_x.zip", 1), grade("02-a", "renamed_12_902_x.zip", 2), grade("02-a", "c", 3));
        assertThat(term.run(grade("07-b", "Pair 1_5_assignsubmission_file", 4),
            grade("07-b", "Guest_6_assignsubmission_file", 5)))
            .contains("07-b: \u00c4, Student; Student D", "Guest isn't in the roster");
        assertThat(term.marks()).containsExactly("\u00c4, Student 1 -", "Guest - 5", "Student B 2 4", "Student C 3 4",
            "Student D - -");
    }

    @Test
    @DisplayName("keeps namesakes apart, until the roster tells who is who")
    void namesakes() throws IOException {
        var first = grade("02-a", "Student A_1_assignsubmission_file", 1);
        term.run(first, grade("02-a", "Student A_2_assignsubmission_file", 2));
        assertThat(term.marks()).containsExactly("Student A_1 1", "Student A_2 2");
        term.roster("Name,ID,Alias\nStudent A,11,Student A_1\nStudent A,12,Student A_2\n").run(first);
        assertThat(term.marks()).containsExactly("Student A (11) 1", "Student A (12) 2");
    }

    @Test
    @DisplayName("tells the instructor about the same code, and hands back pages without anybody else's name")
    void feedback() throws IOException {
        term.run(SampleClass.withSameCode(grade("02-a", "<Student A>", 1)),
            SampleClass.withSameCode(grade("02-a", "Student B", 2)));
        assertThat(term.text("totals.csv"))
            .contains("02-a: Apart from starter and hints, the same code as Student B: Step1.java.");
        assertThat(term.text("grades.html")).contains("<td>1 <mark>same code</mark>").doesNotContain("<Student");
        assertThat(term.text("feedback/feedback-Student-A.html")).contains("&lt;Student A&gt;", "1 of 9", "what failed")
            .doesNotContain("Student B", "2 of 9", "same code");
    }

    @Test
    @DisplayName("shows our share of a small broker beside the totals, and doesn't call it a copy")
    void ourShare() throws IOException {
        var share = "97% of the project's longer lines are ours.";
        term.run(grade("31-a", "A", 5).with(List.of(), new OurShare(97, false, List.of())));
        assertThat(term.text("totals.csv")).contains("31-a: " + share);
        assertThat(term.text("grades.html")).containsSubsequence("Totals", "31-a: 97% of", "<h2>Lab 31-a")
            .doesNotContain("<mark>");
    }

    @Test
    @DisplayName("keeps the notes on our code that an earlier release stored as sentences")
    void earlierNotes() throws IOException {
        var steps = "Has our code, which the book's guided way prints: steps 1, 3.";
        var share = "97% of the project's longer lines are ours.";
        term.run(grade("31-a", "A", 5).with(List.of("Another note.", steps, share), OurShare.NONE));
        term.run();
        assertThat(term.text("totals.csv")).contains("31-a: " + share);
        assertThat(term.text("grades.csv")).contains("Another note. " + steps + " " + share);
        assertThat(term.text("book/31-a.json")).doesNotContain("longer lines", "guided way");
    }

    @Test
    @DisplayName("reads the oldest book, which names no stretch steps, and does not write over one that is damaged")
    void oldest() throws IOException {
        TextFiles.write(out.resolve("book/02-a.json"), """
            {"schema": 1, "grades": [{
              "origin": {"folder": "/week-1", "file": "w.zip/Student A_1", "name": "Student A", "signed": "",
                         "time": "", "hash": "h",
                         "sender": {"platform": "MOODLE", "name": "Student A", "id": "1", "late": false}},
              "lab": "02-a", "state": "CORE_GREEN", "scores": {"1": {"title": "One", "points": 5, "maxPoints": 5},
                                                               "2": {"title": "Two", "points": 1, "maxPoints": 4}},
              "failures": ["what failed"], "notes": [], "copies": {"notes": [], "fingerprints": {"Step1.java": "f"}}}]}""");
        TextFiles.write(out.resolve("book/roster.json"), """
            {"people": [{"shown": "Student A", "name": "Student A", "id": "11", "aliases": [], "teams": []}]}""");
        term.run();
        assertThat(term.text("totals.csv")).contains("\"Student A\",\"11\",6,9,6,", ",5,5,1,4,100,");
        assertThat(term.text("feedback/feedback-Student-A.html")).contains("5 of 5</b> core points (100 %), and 1 of 4");
        TextFiles.write(out.resolve("book/02-a.json"), "{\"schema\": 1, \"gra");
        assertThatThrownBy(term::run).hasMessageContaining("02-a.json cannot be read");
    }

    @Test
    @DisplayName("shows each lab's share of the core points, to which stretch steps add nothing")
    void shares() throws IOException {
        var other = grade("07-b", "A", 0);
        term.run(grade("02-a", "A", 5), new Grade(other.origin(), "07-b", other.state(), Map.of(1, new Grade.Score("", 3, 18), 2,
            new Grade.Score("", 0, 40)), List.of(2), List.of(), List.of(), other.copies(), List.of()));
        assertThat(term.text("grades.html")).contains("02-a<small>core</small><small>share: 33 %",
            "07-b<small>core</small><small>share: 66 %");
    }

    private static Grade grade(String lab, String file, int points) {
        return SampleClass.sent(file, "", lab, points);
    }
}
