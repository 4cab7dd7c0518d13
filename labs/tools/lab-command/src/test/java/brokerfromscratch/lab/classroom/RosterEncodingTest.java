package brokerfromscratch.lab.classroom;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.WrongUse;
import brokerfromscratch.lab.classroom.collecting.CoverSheet;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

@DisplayName("The encoding of a roster")
class RosterEncodingTest {
    private static final String ADVICE = "CSV UTF-8";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"windows-1250, Student \u010d\u0119", "windows-1254, Student \u015e\u011f"})
    @DisplayName("is named, with the remedy, if it isn't Unicode and a name outside ASCII is missing")
    void otherCodePage(String encoding, String name) throws Exception {
        assertThat(graded(name, encoding, name)).contains("isn't Unicode", "Windows-1252", ADVICE);
    }

    @ParameterizedTest
    @CsvSource({"windows-1250, Student \u0141\u0105", "GBK, \u674e\u6f22"})
    @DisplayName("is refused if it has turned a letter into a sign")
    void garbled(String encoding, String name) {
        assertThatThrownBy(() -> graded(name, encoding, name)).isInstanceOf(WrongUse.class).hasMessageContaining(ADVICE);
    }

    @Test
    @DisplayName("is named with the names as they were read, even if nobody is missing")
    void everyWeek() throws Exception {
        assertThat(graded("Student \u00c9\u00f1", "windows-1252", "Student \u00c9\u00f1")).contains("): Student \u00c9\u00f1");

    }

    @ParameterizedTest
    @CsvSource({"UTF-8", "UTF-16"})
    @DisplayName("isn't mentioned if it is Unicode")
    void unicode(String encoding) throws Exception {
        assertThat(graded("Student B", encoding, "Student \u0141\u0105")).contains("02-segments: Student \u0141\u0105")
            .doesNotContain(ADVICE);
    }

    /** The hand-in has no sources, so no checks run. */
    private String graded(String sender, String encoding, String... names) throws Exception {
        var small = SmallClass.in(folder);
        small.write("sent/a/" + CoverSheet.FILE, "{\"name\": \"" + sender + "\", \"edition\": 1, \"lab\": \"02\"}");
        var roster = Files.write(folder.resolve("class.csv"),
            ("Name\r\n" + String.join("\r\n", names)).getBytes(Charset.forName(encoding)));
        return graded(List.of("--roster", roster.toString()));
    }

    private String graded(List<String> options) throws Exception {
        var printed = new ArrayList<Terminal.Said>();
        var arguments = Stream.concat(Stream.of(folder.resolve("sent").toString(), "--lab", "02", "--out",
            folder.resolve("grades").toString()), options.stream());
        CommandLine.populateCommand(new GradeCommand(), arguments.toArray(String[]::new))
            .grade(new SmallClass(folder).repository(), Terminal.recording(printed), null);
        return String.join("\n", printed.stream().map(Terminal.Said::text).toList());
    }
}
