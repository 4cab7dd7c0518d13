package brokerfromscratch.lab.classroom;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The grade book of a term")
class GradeBookTest {
    @TempDir
    private Path out;

    @Test
    @DisplayName("adds up the weeks of a person, although Moodle gives them a new number, and across platforms")
    void weeks() throws IOException {
        run(grade("02-a", "Student A_1_assignsubmission_file", 3), grade("02-a", "Student B_2_assignsubmission_file", 1));
        run(grade("07-b", "Student A_2_assignsubmission_file", 4));
        run(grade("09-c", "astudent_11_901_x.zip", 5), grade("09-c", "bstudent_12_902_x.zip", 2));

        assertThat(totals()).containsExactly("Student A,,12,15,3,4,5,,", "Student B,,3,15,1,,2,07-b,");
    }

    @Test
    @DisplayName("replaces a file that is graded again, counts the better of two downloads, and keeps points when interrupted")
    void again() throws IOException {
        run(grade("02-a", "astudent_11_901_x.zip", 3), grade("02-a", "bstudent_12_902_x.zip", 3));
        var lower = grade("02-a", "astudent_11_903_x.zip", 2);
        run(lower);
        run(Grade.without(lower.origin(), "02-a", Grade.State.RUN_AGAIN, "interrupted"));
        var term = run(grade("02-a", "bstudent_12_904_x.zip", 1, "second download", Grade.Copies.NONE));

        assertThat(totals()).containsExactly("astudent,,2,5,2,,", "bstudent,,3,5,3,,");
        assertThat(term.rows()).extracting(Term.Row::notes).containsExactly("", "Also sent: bstudent_12 (1 of 5).");
    }

    @Test
    @DisplayName("remembers the roster, finds people by name, alias, id and team, and shows who is missing")
    void roster() throws IOException {
        use("Name,ID,Alias,Team\n\"\u00c4, Student\",11,,\nStudent B,12,,Pair 1\n"
            + "Student C,13,c@example.org,Pair 1\nStudent D,14,,\n");
        run(grade("02-a", "astudent_11_901_x.zip", 1), grade("02-a", "renamed_12_902_x.zip", 2), grade("02-a", "c", 3));
        var term = run(grade("07-b", "Pair 1_5_assignsubmission_file", 4), grade("07-b", "Guest_6_assignsubmission_file", 5));

        assertThat(totals()).containsExactly("\u00c4, Student,11,1,10,1,,07-b,", "Guest,,5,10,,5,02-a,",
            "Student B,12,6,10,2,4,,", "Student C,13,7,10,3,4,,", "Student D,14,0,10,,,02-a 07-b,");
        assertThat(term.rowsOf("Student D")).extracting(row -> row.grade().state()).hasSize(2).containsOnly(Grade.State.MISSING);
        assertThat(term.rowsOf("Guest").get(0).notes()).isEqualTo("Not in the roster.");
    }

    @Test
    @DisplayName("keeps namesakes apart, until the roster tells who is who")
    void namesakes() throws IOException {
        run(grade("02-a", "Student A_1_assignsubmission_file", 1), grade("02-a", "Student A_2_assignsubmission_file", 2));
        var term = run(grade("07-b", "Student A_3_assignsubmission_file", 4));
        assertThat(term.everybody()).containsExactly("Student A_1", "Student A_2", "Student A_3");

        use("Name,ID,Alias\nStudent A,11,Student A_1\nStudent A,12,Student A_2 | Student A_3\n");
        run();
        assertThat(totals()).containsExactly("Student A (11),11,1,10,1,,07-b,", "Student A (12),12,6,10,2,4,,");
    }

    @Test
    @DisplayName("tells the instructor about the same code, and hands back pages without anybody else's name")
    void feedback() throws IOException {
        var same = new Grade.Copies(List.of(), Map.of("Step1.java", "hash"));
        var term = run(grade("02-a", "<Student A>", 1, "week", same), grade("02-a", "Student B", 2, "week", same));

        assertThat(term.rows().get(0).notes()).isEqualTo("Apart from starter and hints, the same code as Student B: Step1.java.");
        assertThat(out.resolve("totals.csv")).content(UTF_8)
            .contains("02-a: Apart from starter and hints, the same code as Student B");
        assertThat(out.resolve("grades.html")).content(UTF_8).contains("<td>1 <mark>same code</mark>").doesNotContain("<Student");
        assertThat(out.resolve("feedback/feedback-Student-A.html")).content(UTF_8)
            .contains("&lt;Student A&gt;", "1 of 5", "what failed").doesNotContain("Student B", "2 of 5", "same code");
    }

    @Test
    @DisplayName("shows our share of a small broker beside the totals, and doesn't call it a copy")
    void ourShare() throws IOException {
        var share = "97% of the project's longer lines are ours.";
        var full = grade("31-a", "A", 5);
        run(new Grade(full.origin(), "31-a", full.state(), full.scores(), List.of(), List.of(), List.of(share), full.copies()));
        var term = run();

        assertThat(totals()).containsExactly("A,,5,5,5,,");
        assertThat(term.rows().get(0).copies()).isEmpty();
        assertThat(out.resolve("totals.csv")).content(UTF_8).contains("31-a: " + share);
        assertThat(out.resolve("grades.html")).content(UTF_8).containsSubsequence("Totals", "31-a: 97% of", "<h2>Lab 31-a")
            .doesNotContain("<mark>");
    }

    @Test
    @DisplayName("reads a book of schema 1, and does not write over one that is damaged")
    void sample() throws IOException {
        TextFiles.write(out.resolve("book/02-a.json"), """
            {"schema": 1, "grades": [{
              "origin": {"folder": "/week-1", "file": "w.zip/Student A_1", "name": "Student A", "signed": "",
                         "time": "", "hash": "h",
                         "sender": {"platform": "MOODLE", "name": "Student A", "id": "1", "late": false}},
              "lab": "02-a", "state": "INCOMPLETE", "scores": {"1": {"title": "One", "points": 3, "maxPoints": 5}},
              "failures": ["what failed"], "notes": [], "copies": {"notes": [], "fingerprints": {"Step1.java": "f"}}}]}""");
        TextFiles.write(out.resolve("book/roster.json"), """
            {"people": [{"shown": "Student A", "name": "Student A", "id": "11", "aliases": [], "teams": []}]}""");
        run();
        assertThat(totals()).containsExactly("Student A,11,3,5,3,,");

        TextFiles.write(out.resolve("book/02-a.json"), "{\"schema\": 1, \"gra");
        assertThatThrownBy(this::run).hasMessageContaining("02-a.json cannot be read");
    }

    @Test
    @DisplayName("shows a perfect core as 100 %, even if the book is older and does not name the stretch steps")
    void core() throws IOException {
        var scores = Map.of(Grade.MOMENT, new Grade.Score("", 1, 1), 1, new Grade.Score("", 5, 5), 2, new Grade.Score("", 1, 4));
        var older = new Grade(grade("02-a", "A", 0).origin(), "02-a", Grade.State.CORE_GREEN, scores, null, List.of(), List.of(),
            Grade.Copies.NONE);
        TextFiles.write(out.resolve("book/02-a.json"),
            TextFiles.JSON.writeValueAsBytes(new GradeBook.Page(1, List.of(older), false, null, null)));
        run();

        assertThat(totals()).containsExactly("A,,7,10,7,,");
        assertThat(out.resolve("totals.csv")).content(UTF_8).contains(",6,6,1,4,100,");
        assertThat(out.resolve("grades.csv")).content(UTF_8)
            .contains("notes,core points,max core points,optional points,max optional points", ",6,6,1,4");
        assertThat(out.resolve("feedback/feedback-A.html")).content(UTF_8).contains("6 of 6</b> core points (100 %), and 1 of 4");
    }

    @Test
    @DisplayName("shows each lab's share of the core points, to which stretch steps add nothing")
    void shares() throws IOException {
        var scores = Map.of(1, new Grade.Score("", 3, 10), 2, new Grade.Score("", 0, 40));
        run(grade("02-a", "A", 5), new Grade(grade("07-b", "A", 0).origin(), "07-b", Grade.State.INCOMPLETE, scores, List.of(2),
            List.of(), List.of(), Grade.Copies.NONE));

        assertThat(out.resolve("grades.html")).content(UTF_8).contains("02-a<small>core</small><small>share: 33 %",
            "07-b<small>core</small><small>share: 66 %");
    }

    private GradeBook book() throws IOException {
        return new GradeBook(out, lab -> List.of(2));
    }

    private void use(String roster) throws IOException {
        var book = book();
        book.use(RosterFile.read(Files.writeString(out.resolve("roster.csv"), roster)));
        book.save(List.of(), false);
    }

    private Term run(Grade... grades) throws IOException {
        var term = book().save(List.of(grades), false);
        SmallClass.writePages(term, out);
        return term;
    }

    private static Grade grade(String lab, String file, int points) {
        return grade(lab, file, points, "week of " + lab, Grade.Copies.NONE);
    }

    private static Grade grade(String lab, String file, int points, String folder, Grade.Copies copies) {
        var sender = Sender.of(file);
        var origin = new Grade.Origin(folder, sender.map(Sender::label).orElse(file), sender.orElse(Sender.NONE),
            sender.map(Sender::name).orElse(file), "", "", "hash " + points);
        return new Grade(origin, lab, Grade.State.INCOMPLETE, Map.of(1, new Grade.Score("One", points, 5)), List.of(),
            List.of("what failed"), List.of(), copies);
    }

    /** Returns the rows without quotation marks, up to the column {@code feedback}. */
    private Stream<String> totals() throws IOException {
        return Files.readAllLines(out.resolve("totals.csv")).stream().skip(1)
            .map(line -> line.substring(0, line.indexOf(",\"feedback/")).replace("\"", ""));
    }
}
