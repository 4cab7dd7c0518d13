package brokerfromscratch.lab.classroom;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The hand-in file of a pair")
class PairTest {
    private static final String MOODLE = "Student A_1_assignsubmission_file";
    private static final String CANVAS = "astudent_11_901_x.zip";
    private static final Roster ROSTER =
        new Roster(Stream.of("Student A", "Student B", "Student C").map(Roster.Person::named).toList(), List.of(), Export.NONE,
            false);

    @Test
    @DisplayName("counts for both, however it arrives, with a roster or without")
    void both() {
        for (var file : List.of(MOODLE, CANVAS, "hand-in.zip")) {
            for (var roster : List.of(ROSTER, Roster.NONE)) {
                var term = SampleClass.term(List.of(sent(file, "Student B & Student A", 3)), roster);

                assertThat(withPoints(term)).as(file).containsExactly("Student A 3", "Student B 3");
                assertThat(notes(term, "Student B")).contains("counts for both");
            }
        }
    }

    @Test
    @DisplayName("can have the names as people type them")
    void spellings() {
        for (var names : List.of("student a AND student b", "Student A, Student B", "A, Student; B, Student", "A+B")) {
            assertThat(withPoints(SampleClass.term(List.of(sent(CANVAS, names, 3)), ROSTER))).as(names)
                .containsExactly("Student A 3", "Student B 3");
        }
        assertThat(withPoints(SampleClass.term(List.of(sent(MOODLE, "A, Student", 3)), Roster.NONE)))
            .containsExactly("Student A 3");
    }

    @Test
    @DisplayName("counts once if both upload it, and is no copy")
    void twice() {
        var term = SampleClass.term(List.of(sent(CANVAS, "Student A & Student B", 3),
            sent("bstudent_12_902_x.zip", "Student B & Student A", 4)), Roster.NONE);

        assertThat(withPoints(term)).containsExactly("Student A 4", "Student B 4");
        assertThat(notes(term, "Student A")).doesNotContain("same code");
    }

    @Test
    @DisplayName("takes no points from somebody who has handed in alone, and hides no copy of their code")
    void disagree() {
        var term = SampleClass.term(List.of(sent(MOODLE, "Student A & Student B", 3),
            sent("Student B_2_assignsubmission_file", "Student B", 4)), ROSTER);

        assertThat(withPoints(term)).containsExactly("Student A 3", "Student B 4");
        assertThat(notes(term, "Student A")).contains("same code as Student B");
    }

    @Test
    @DisplayName("gets a note if a name is unclear, or if its sender is not one of the two")
    void unclear() {
        var term = SampleClass.term(List.of(sent("hand-in.zip", "Student A & Student & Guest", 3)), ROSTER);

        assertThat(withPoints(term)).containsExactly("Guest 3", "Student 3", "Student A 3");
        assertThat(notes(term, "Student A")).contains("Student matches several people", "Guest matches nobody");
        assertThat(notes(SampleClass.term(List.of(sent(MOODLE, "Student B & Student C", 3)), ROSTER), "Student A"))
            .contains("Sent by Student A, whose name is not in the file");
    }

    @Test
    @DisplayName("shows no names under anonymous grading")
    void anonymous() {
        var term = SampleClass.term(List.of(sent("Participant_1_assignsubmission_file", "Student A & Student B", 3)), ROSTER);

        assertThat(notes(term, "Participant_1")).contains("file is from a pair").doesNotContain("Student");
    }

    private static Stream<String> withPoints(Term term) {
        return term.everybody().stream().filter(name -> term.points(name) > 0).map(name -> name + " " + term.points(name));
    }

    private static String notes(Term term, String person) {
        return term.counted(person, "02-a").orElseThrow().notes();
    }

    /** All these files have one source in common. */
    private static Grade sent(String file, String names, int points) {
        var sender = Sender.of(file);
        var origin = new Grade.Origin("week", file, sender.orElse(Sender.NONE), sender.map(Sender::name).orElse(names), names,
            "", "hash " + points);
        return new Grade(origin, "02-a", Grade.State.INCOMPLETE, Map.of(1, new Grade.Score("One", points, 5)), List.of(),
            List.of(), List.of(), new Grade.Copies(List.of(), Map.of("Step1.java", "hash")));
    }
}
