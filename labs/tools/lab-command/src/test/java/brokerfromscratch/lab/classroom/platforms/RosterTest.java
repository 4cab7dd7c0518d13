package brokerfromscratch.lab.classroom.platforms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A roster")
class RosterTest {
    private static final String PLAIN = "First name,Last name,ID\nStudent,\u00c4,11\nStudent,B,12\n";

    @TempDir
    private Path folder;

    @Test
    @DisplayName("is the same with other separators, encodings and line ends, and with a title")
    void asSaved() throws IOException {
        var expected = read(PLAIN, "UTF-8");

        assertThat(expected).extracting(Roster.Row::name).containsExactly("Student \u00c4", "Student B");
        for (var encoding : List.of("UTF-8", "windows-1252", "UTF-16", "x-UTF-16LE-BOM")) {
            assertThat(read("sep=;\r\nClass list, autumn;;\r\n;;\r\n" + PLAIN.replace(',', ';').replace("\n", " \r\n") + ";;\r\n",
                encoding)).as(encoding).isEqualTo(expected);
        }
        assertThat(read("\ufeff" + PLAIN.replace(',', '\t').replace('\n', '\r'), "UTF-8")).isEqualTo(expected);
        assertThat(read(PLAIN.replace(',', ':'), "UTF-8")).isEqualTo(expected);
        assertThat(read("Name,\nStudent B,\n", "UTF-8")).extracting(Roster.Row::name).containsExactly("Student B");
        assertThat(read("ID;Name;Vorname\n11,0;\u00c4;Student\n12;B;Student\n", "UTF-8")).isEqualTo(expected);
    }

    @Test
    @DisplayName("can have the last name first, also in a single column, and can be the grade book of Canvas")
    void lastNameFirst() throws IOException {
        for (var text : List.of("Name\nA, Student\n", "Student,ID,Section\n    Points Possible,,\n\"A, Student\",11,1\n")) {
            assertThat(read(text, "UTF-8")).extracting(Roster.Row::name).containsExactly("A, Student");
        }
    }

    @Test
    @DisplayName("keeps namesakes apart")
    void namesakes() throws IOException {
        assertThat(read("Name,ID\nStudent A,11\nStudent A,12\nStudent A,11\n", "UTF-8")).extracting(Roster.Row::id)
            .containsExactly("11", "12");
        assertThat(read("name,user_id,canvas_user_id\nA,s1,11\n", "UTF-8")).extracting(Roster.Row::id).containsExactly("11");
    }

    @Test
    @DisplayName("has a remark for each row that is left out, repeated or doubtful")
    void remarks() throws IOException {
        var roster = RosterFile.read(Files.writeString(folder.resolve("roster.csv"), """
            Autumn
            Name,Email,Group
            Student A,,Monday

            Student A,,Pair 1
            ,b@example.org,
            Sum,sum@example.org,
            C, Student,c@example.org,Monday
            Total,4,
            """));

        assertThat(roster.rows()).extracting(Roster.Row::name).containsExactly("Student A", "b@example.org", "Sum", "C");
        assertThat(roster.rows().get(0).teams()).containsExactly("Monday", "Pair 1");
        assertThat(roster.remarks()).zipSatisfy(List.of("Row 1 is not read", "Row 5 is read as the same", "Row 6 has no name",
            "Row 8 has more cells", "Row 9 is not read"), (remark, start) -> assertThat(remark).startsWith(start));
    }

    @Test
    @DisplayName("is rejected with the reason if it has no header or no names, or is not CSV")
    void rejected() {
        assertThatThrownBy(() -> read("Student A\nStudent B\n", "UTF-8")).hasMessageContaining("no header with a Name column");
        assertThatThrownBy(() -> read("Name\n\n", "UTF-8")).hasMessageContaining("no names");
        assertThatThrownBy(() -> read("PK\3\4\0\0", "UTF-8")).hasMessageContaining("save the roster as CSV");
    }

    private List<Roster.Row> read(String text, String encoding) throws IOException {
        return RosterFile.read(Files.write(folder.resolve("roster.csv"), text.getBytes(encoding))).rows().stream()
            .map(row -> new Roster.Row(row.name(), row.id(), "", "", row.aliases(), row.teams(), List.of())).toList();
    }
}
