package brokerfromscratch.lab.classroom;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A platform's export as the roster")
class ImportsTest {
    private static final String LAB = "02-segments";
    private static final Grade A = grade(LAB, "Student A_1", 6);
    private static final Grade B = grade(LAB, "Student B_2", 4);

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private boolean withOptional;

    @TempDir
    private Path out;

    @Test
    @DisplayName("gives Canvas full marks for a perfect core, and leaves other assignments and missing or excused people alone")
    void canvas() throws IOException {
        run(sample("canvas-grades"), A, B, grade(LAB, "Guest_9", 1));

        assertThat(lines("canvas-" + LAB)).containsExactly("Student,ID,SIS User ID,SIS Login ID,Section,Lab 02 (71)",
            "Points Possible,,,,,12.50", "\u00c4, Student,11,s011,a@example.org,Monday,12.50",
            "B, Student,12,s012,b@example.org,Monday,EX");
        assertThat(printed.toString(StandardCharsets.UTF_8)).contains("unknown): C, Student; Guest").doesNotContain("Test");
    }

    @Test
    @DisplayName("is remembered, makes a new assignment if none fits, and can count the optional points")
    void nextWeek() throws IOException {
        run(sample("canvas-grades"), A);
        withOptional = true;
        run(null, grade("07-groups", "Student B_5", 6));

        assertThat(lines("canvas-07-groups")).containsExactly("Student,ID,SIS User ID,SIS Login ID,Section,Lab 07-groups",
            "Points Possible,,,,,10", "B, Student,12,s012,b@example.org,Monday,7.00");
    }

    @Test
    @DisplayName("has a lab's assignment only if its title leaves no doubt")
    void titles() {
        assertThat(assignment("Lab 20 (2)", "Lab2 (8)", "Lab 2 Final Score")).hasValue(1);
        assertThat(assignment("Lab 1: Segments (7)", "Lab 2: Fetch (8)")).hasValue(0);
        assertThat(assignment("Lab 1 (7)", "Lab 2 (8)")).isEmpty();
        assertThat(assignment("Lab 02 code (7)", "Lab 02 report (8)")).isEmpty();
    }

    @Test
    @DisplayName("gives Moodle's grade book percent and points, with the time of the export")
    void moodle() throws IOException {
        run(sample("moodle-grades"), A, B);

        assertThat(lines("moodle-" + LAB)).containsExactly("First name,Last name,ID number,Email address,"
            + "Last downloaded from this course,Lab 02-segments (of 100),Lab 02-segments (of 6)",
            "Student,\u00c4,011,a@example.org,1790000000,100.00,6.00", "Student,B,,b@example.org,1790000000,66.67,4.00");
    }

    @Test
    @DisplayName("fills Moodle's worksheet, but not with the lab of another assignment")
    void worksheet() throws IOException {
        run(sample("moodle-worksheet"), B);
        run(sample("moodle-worksheet"), grade("07-groups", "Student B_5", 6));

        assertThat(lines("moodle-worksheet-" + LAB)).containsExactly(
            "Identifier,Full name,Email address,Grade,Maximum grade,Last modified (grade)",
            "Participant 2,Student B,b@example.org,13.33,20,-");
        assertThat(out.resolve("moodle-worksheet-07-groups.csv")).doesNotExist();
        assertThat(printed.toString(StandardCharsets.UTF_8)).contains("not written for 07-groups");
    }

    @Test
    @DisplayName("can be a worksheet without names, and in another language")
    void anonymous() throws IOException {
        run("ID;Bewertung;Bestwertung;Zuletzt ge\u00e4ndert (Bewertung)\nTeilnehmer/in7;;7,50;-\n",
            grade(LAB, "Teilnehmerin_7", 4));

        assertThat(lines("moodle-worksheet-" + LAB)).endsWith("Teilnehmer/in7,5.00,7,50,-");
    }

    @Test
    @DisplayName("tells namesakes apart by the worksheets of all weeks")
    void namesakes() throws IOException {
        var first = sample("moodle-worksheet").replace("Student C", "Student B");
        run(first, B, grade(LAB, "Student B_3", 1));
        var term = run(first.replace("Participant ", "Participant 1"), grade("07-groups", "Student B_13", 5));

        assertThat(term.sum("Student B (b@example.org)", Grade::core).points()).isEqualTo(4);
        assertThat(term.sum("Student B (c@example.org)", Grade::core).points()).isEqualTo(6);
    }

    @Test
    @DisplayName("keeps the teams of the list of participants or groups that it replaces")
    void teams() throws IOException {
        for (var list : List.of("moodle-participants", "canvas-groups")) {
            run(sample(list), grade(LAB, "Pair 1_5", 3));
            var term = run(sample("moodle-grades"));

            assertThat(term.everybody()).extracting(term::points).as(list).containsExactly(4, 4, 0);
        }
    }

    private static Optional<Integer> assignment(String... titles) {
        return new Export(Export.Kind.CANVAS, List.of(titles), List.of(), Map.of()).assignmentOf(LAB);
    }

    private Term run(String rosterOrNull, Grade... grades) throws IOException {
        var book = new GradeBook(out, lab -> List.of());
        if (rosterOrNull != null) {
            book.use(RosterFile.read(Files.writeString(out.resolve("roster.csv"), rosterOrNull)));
        }
        var term = book.save(List.of(grades), false);
        var terminal = Terminal.into(new PrintStream(printed, true, StandardCharsets.UTF_8));
        new Imports(term, HandEntered.in(out), withOptional, terminal)
            .writeTo(new OutputFiles(out, terminal), Stream.of(grades).map(Grade::lab).toList(), Set.of(),
                rosterOrNull != null);
        return term;
    }

    /** The core has 6 points. Everybody has 1 of the 4 optional ones. */
    private static Grade grade(String lab, String label, int core) {
        var sender = Sender.of(label + "_assignsubmission_file").orElseThrow();
        return new Grade(new Grade.Origin(lab, label, sender, sender.name(), "", "", "hash"), lab, Grade.State.INCOMPLETE,
            Map.of(1, new Grade.Score("", core, 6), 2, new Grade.Score("", 1, 4)), List.of(2), List.of(), List.of(),
            Grade.Copies.NONE);
    }

    private static String sample(String name) throws IOException {
        try (var in = ImportsTest.class.getResourceAsStream("/rosters/" + name + ".csv")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Returns them without quotation marks. */
    private Stream<String> lines(String name) throws IOException {
        return Files.readString(out.resolve(name + ".csv")).replace("\"", "").lines();
    }
}
