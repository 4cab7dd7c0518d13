package brokerfromscratch.lab.classroom.showing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.classroom.running.Grade;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A platform's export as the roster")
class ImportsTest {
    private static final String LAB = "02-segments";
    private static final Grade A = grade(LAB, "Student A_1", 6);
    private static final Grade B = grade(LAB, "Student B_2", 4);
    private static final Grade C = grade(LAB, "Student C_3", 3);

    @TempDir
    private Path out;
    private SampleTerm term;

    @BeforeEach
    void begin() {
        term = new SampleTerm(out);
    }

    @Test
    @DisplayName("fills Canvas's blank cells, and puts each other value into the terminal and a second file")
    void canvas() throws IOException {
        assertThat(term.roster(sample("canvas-grades")).run(A, B, C, grade(LAB, "Guest_9", 1))).doesNotContain("Student, Test,")
            .contains("B, Student, 02-segments: the platform has EX", "has 7; the mark is 3 of 6, which is 6.25 of 12.50",
                "unknown): Guest");
        assertThat(term.lines("canvas-" + LAB + ".csv")).containsExactly(
            "Student,ID,SIS User ID,SIS Login ID,Section,Lab 02 (71)",
            "Points Possible,,,,,12.50", "\u00c4, Student,11,s011,a@example.org,Monday,12.50");
        assertThat(term.lines("review-canvas-" + LAB + ".csv")).hasSize(4)
            .endsWith("C, Student,13,s013,c@example.org,Monday,6.25");
    }

    @ParameterizedTest
    @CsvSource({"Real, 0.00, true", "Real, 67.00, true", "Real, 66.67, false", "Percentage, 80.00 %, true",
        "Percentage, 66.67 %, false", "Letter, B-, true"})
    @DisplayName("never overwrites a grade, however Moodle shows it")
    void filled(String display, String cell, boolean differs) throws IOException {
        term.roster(sample("moodle-grades").replace("Real", display).replace("b@example.org,-", "b@example.org," + cell))
            .run(A, B);
        assertThat(term.text("moodle-" + LAB + ".csv")).contains("a@example.org").doesNotContain("b@example.org");
        assertThat(Files.exists(out.resolve("review-moodle-" + LAB + ".csv"))).isEqualTo(differs);
    }

    @Test
    @DisplayName("is used only in its own run, and only for a lab whose column it has")
    void noMemory() throws IOException {
        assertThat(term.roster(sample("canvas-grades")).run(A, grade("07-groups", "Student A_5", 6)))
            .contains("not written for 07-groups");
        assertThat(term.run(A)).contains("give a fresh export");
        assertThat(out).isDirectoryNotContaining("glob:**/canvas-*");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"Lab 20 (2),Lab2 (8),Lab 2 Final Score | Lab2 (8)",
        "Lab 1: Segments (7),Lab 2: Fetch (8) | Lab 1: Segments (7)", "Lab 1 (7),Lab 2 (8) |",
            "Lab 02 code (7),Lab 02 report (8) |"})
    @DisplayName("has a lab's assignment only if its title leaves no doubt")
    void titles(String titles, String found) throws IOException {
        assertThat(term.roster("Student,ID,Section," + titles + "\nPoints Possible,,,5,5,5\nStudent A,1,,,,\n").run(A))
            .contains(found == null ? "not written" : "for \"" + found + "\"");
    }

    @Test
    @DisplayName("gives Moodle's grade book percent and points, and can count the optional ones")
    void moodle() throws IOException {
        term.roster(sample("moodle-grades")).run(A, B);
        assertThat(term.lines("moodle-" + LAB + ".csv")).containsExactly("First name,Last name,ID number,Email address,"
            + "Last downloaded from this course,Lab 02-segments (of 100),Lab 02-segments (of 6)",
            "Student,\u00c4,011,a@example.org,1790000000,100.00,6.00", "Student,B,,b@example.org,1790000000,66.67,4.00");
        term.roster(sample("moodle-grades")).withOptional().run(A, B);
        assertThat(term.lines("moodle-" + LAB + ".csv").getLast()).endsWith(",50.00,5.00");
    }

    @Test
    @DisplayName("fills Moodle's worksheet, but not with the lab of another assignment")
    void worksheet() throws IOException {
        term.roster(sample("moodle-worksheet")).run(B);
        assertThat(term.roster(sample("moodle-worksheet")).run(grade("07-groups", "Student B_5", 6)))
            .contains("not written for 07-groups");
        assertThat(term.lines("moodle-worksheet-" + LAB + ".csv")).containsExactly(
            "Identifier,Full name,Email address,Grade,Maximum grade,Last modified (grade)",
            "Participant 2,Student B,b@example.org,13.33,20,-");
        assertThat(out.resolve("moodle-worksheet-07-groups.csv")).doesNotExist();
    }

    @Test
    @DisplayName("can be a worksheet for groups in a language that we don't know")
    void otherLanguage() throws IOException {
        term.roster("""
            Tunniste,Koko nimi,Osoite,Tila,Ryhm\u00e4,Arviointi,Enint\u00e4\u00e4n,Voi muuttaa,Palautettu,Arvioitu,Kommentit
            Osallistuja 1,Student A,a@example.org,Palautettu -  - ,Bits & Bytes,,"10,00",Kyll\u00e4,"6. tammik. 2027, 06.13",-,
            Osallistuja 2,Student B,b@example.org,Palautettu -  - ,Bits & Bytes,,"10,00",Kyll\u00e4,"6. tammik. 2027, 06.13",-,x
            """).run(grade(LAB, "Bits amp; Bytes_2", 3));
        assertThat(term.lines("moodle-worksheet-" + LAB + ".csv")).containsExactly(
            "Tunniste,Koko nimi,Osoite,Arviointi,Enint\u00e4\u00e4n,Arvioitu", "Osallistuja 1,Student A,a@example.org,5.00,10,-",
            "Osallistuja 2,Student B,b@example.org,5.00,10,-");
        assertThat(zip("moodle")).containsOnlyKeys("Bits-Bytes_2_assignsubmission_file_feedback.html");
    }

    @Test
    @DisplayName("can be anonymous week after week, and each lab gets its names when they are revealed")
    void anonymous() throws IOException {
        var hidden = "ID;Bewertung;Bestwertung;Zuletzt ge\u00e4ndert (Bewertung)\nTeilnehmer/in%d;;7,50;-\n";
        var revealed = "ID;Name;E-Mail;Bewertung;Bestwertung;Zuletzt ge\u00e4ndert (Bewertung)\n"
            + "Teilnehmer/in%d;A;a@example.org;;7;-";
        for (var lab : List.of(LAB, "07-groups")) {
            var number = Integer.parseInt(lab.substring(0, 2));
            term.roster(hidden.formatted(number)).run(grade(lab, "Teilnehmerin_" + number, 4));
            assertThat(term.lines("moodle-worksheet-" + lab + ".csv")).endsWith("Teilnehmer/in" + number + ",5.00,7,50,-");
            term.roster(revealed.formatted(number)).run(grade(lab, "Teilnehmerin_" + number, 4));
        }
        assertThat(term.marks()).containsExactly("A 5 5");
    }

    @Test
    @DisplayName("tells namesakes apart by the worksheets of all weeks")
    void namesakes() throws IOException {
        var first = sample("moodle-worksheet").replace("Student C", "Student B");
        term.roster(first).run(B, grade(LAB, "Student B_3", 1));
        term.roster(first.replace("Participant ", "Participant 1")).run(grade("07-groups", "Student B_13", 5));
        assertThat(term.marks()).contains("Student B (b@example.org) 5 -", "Student B (c@example.org) 2 6");
    }

    @ParameterizedTest
    @CsvSource({"moodle-participants, Pair 1_5_assignsubmission_file", "canvas-groups, pair_1_11_901_hand-in-02-A.zip"})
    @DisplayName("keeps the teams of the list of participants or groups that it replaces")
    void teams(String list, String file) throws IOException {
        term.roster(sample(list)).run(SampleClass.sent(file, "", LAB, 3));
        term.roster(sample("moodle-grades")).run(SampleClass.sent(file, "", "07-groups", 2));
        assertThat(term.marks()).extracting(row -> row.substring(row.length() - 3)).containsExactly("3 2", "3 2", "- -");
    }

    @Test
    @DisplayName("gives Moodle a page with only this lab for each sender, and for a partner who has sent nothing")
    void feedbackForMoodle() throws IOException {
        term.run(grade("07-groups", "Student B_5", 1));
        term.roster(sample("moodle-worksheet"))
            .run(SampleClass.sent("Student B_2_assignsubmission_file", "Student B & Student C", LAB, 4));
        assertThat(zip("moodle")).containsOnlyKeys("Student-B_2_assignsubmission_file_feedback.html",
            "Student-C_3_assignsubmission_file_feedback.html")
            .allSatisfy((_, page) -> assertThat(page).asString(UTF_8).contains("4 of 9").doesNotContain("07-groups"));
    }

    @Test
    @DisplayName("gives Canvas a zip for each sender's last file, but none for a group in which one member has a remark")
    void feedbackForCanvas() throws IOException {
        term.roster(sample("canvas-groups")).correct("a@example.org,02,0,Copied");
        assertThat(term.run(SampleClass.sent("cstudent_13_99_x.zip", "", LAB, 4),
            SampleClass.sent("cstudent_13_100_x.zip", "", LAB, 1),
            SampleClass.sent("anon_aB3x9_7_x.zip", "", LAB, 2), SampleClass.sent("pair1_11_8_x.zip", "", LAB, 3)))
            .contains("have different marks or remarks");
        assertThat(zip("canvas")).containsOnlyKeys("for-cstudent_13_100_feedback.zip", "anon_aB3x9_7_feedback.zip");
        assertThat(entries(zip("canvas").get("for-cstudent_13_100_feedback.zip")).get("feedback.html")).asString(UTF_8)
            .contains("4 of 9");
    }

    private Map<String, byte[]> zip(String platform) throws IOException {
        return entries(Files.readAllBytes(out.resolve(platform + "-feedback-" + LAB + ".zip")));
    }

    private static Map<String, byte[]> entries(byte[] zip) throws IOException {
        var entries = new TreeMap<String, byte[]>();
        try (var in = new ZipInputStream(new ByteArrayInputStream(zip))) {
            for (var entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                entries.put(entry.getName(), in.readAllBytes());
            }
        }
        return entries;
    }

    /** The core has 6 points. Everybody has 1 of the 4 optional ones. */
    private static Grade grade(String lab, String label, int core) {
        return new Grade(SampleClass.origin(label + "_assignsubmission_file", "", lab, "hash"), lab, Grade.State.INCOMPLETE,
            Map.of(1, new Grade.Score("", core, 6), 2, new Grade.Score("", 1, 4)), List.of(2), List.of(), List.of(),
            new Grade.Copies(List.of(), Map.of(), List.of()), List.of());
    }

    private static String sample(String name) throws IOException {
        try (var in = ImportsTest.class.getResourceAsStream("/rosters/" + name + ".csv")) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }
}
