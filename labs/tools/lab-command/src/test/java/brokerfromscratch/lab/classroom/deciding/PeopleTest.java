package brokerfromscratch.lab.classroom.deciding;

import static brokerfromscratch.lab.classroom.showing.SampleClass.sent;
import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.classroom.showing.SampleTerm;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("Somebody in a new roster")
class PeopleTest {
    private SampleTerm term;

    @BeforeEach
    void begin(@TempDir Path out) {
        term = new SampleTerm(out);
    }

    @ParameterizedTest
    @CsvSource({"ID, 2", "Email, n/a", "Login, guest", "Team, Red"})
    @DisplayName("doesn't get a dropout's marks for the same running number, placeholder or team")
    void newcomer(String column, String cell) throws IOException {
        term.roster("Name," + column + "\nOld," + cell).run(sent("1.zip", "Old", "02-a", 3));
        term.roster("Name," + column + "\nNew," + cell).run(sent("2.zip", "New", "07-b", 1));
        assertThat(term.marks()).containsExactly("New - 1", "Old 3 -");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"Name,Email/Old,a@example.org | Name,Email/New,A@example.org",
        "Name/Old | Name,Alias/New,Old", "name,canvas_user_id/Old,11 | name,canvas_user_id/New,11"})
    @DisplayName("keeps their marks under another name if an address, an alias or Canvas's id proves who they are")
    void renamed(String first, String second) throws IOException {
        term.roster(first.replace('/', '\n')).run(sent("1.zip", "Old", "02-a", 3));
        assertThat(term.roster(second.replace('/', '\n')).run(sent("2.zip", "New", "07-b", 1))).contains("Old is now New");
        term.run(sent("1.zip", "Old", "02-a", 3));
        assertThat(term.marks()).containsExactly("New 3 1");
    }

    @Test
    @DisplayName("is another person than a namesake with another address, until an alias joins them")
    void otherAddress() throws IOException {
        term.roster("Name,Email\nA,a1@example.org").run(sent("1.zip", "A", "02-a", 3));
        term.roster("Name,Email\nA,a2@example.org").run(sent("2.zip", "A", "07-b", 1));
        term.run(sent("1.zip", "A", "02-a", 3));
        assertThat(term.marks()).containsExactly("A (a1@example.org) 3 -", "A (a2@example.org) - 1");
        term.roster("Name,Email,Alias\nA,a2@example.org,a1@example.org").run(sent("2.zip", "A", "07-b", 1));
        assertThat(term.marks()).containsExactly("A 3 1");
    }

    @Test
    @DisplayName("takes no mark from a namesake, even when that lab is graded again")
    void namesake() throws IOException {
        term.roster("Name,Email\nA,a1@example.org").run(sent("1.zip", "A", "02-a", 3));
        term.roster("Name,Email\nA,a1@example.org\nA,a2@example.org").run(sent("1.zip", "A", "02-a", 3));
        assertThat(term.marks()).containsExactly("A (a1@example.org) 3", "A (a2@example.org) -");
    }

    @Test
    @DisplayName("gets an unknown name's file through an alias only when its own lab is graded")
    void alias() throws IOException {
        assertThat(term.roster("Name\nStudent A").run(sent("1.zip", "sa", "02-a", 3))).contains("sa isn't in the roster");
        term.roster("Name,Alias\nStudent A,sa").run(sent("2.zip", "sa", "07-b", 1));
        assertThat(term.marks()).containsExactly("sa 3 -", "Student A - 1");
        term.run(sent("1.zip", "sa", "02-a", 3));
        assertThat(term.marks()).containsExactly("Student A 3 1");
    }
}
