package brokerfromscratch.lab.classroom.book;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.classroom.common.TextFiles;
import brokerfromscratch.lab.classroom.deciding.WaitingFile;
import brokerfromscratch.lab.classroom.showing.SampleTerm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each sample is a folder {@code book} as {@code lab grade} wrote it, beside the totals of that run. */
@DisplayName("A stored grade book")
class StoredBooksTest {
    private static final Path SAMPLES = Path.of("src/test/resources/grade-books");

    @TempDir
    private Path out;

    @ParameterizedTest
    @ValueSource(strings = {"schema-1-of-release-24", "schema-2", "schema-3", "schema-3-of-release-26",
        "schema-3-of-release-27"})
    @DisplayName("opens with the marks that it had, even without its tables, and is converted only once")
    void sameMarks(String name) throws IOException {
        Folders.copy(SAMPLES.resolve(name), out);
        Files.delete(out.resolve("totals.csv"));
        new SampleTerm(out).run();
        var converted = GradeBook.textsIn(out.resolve(GradeBook.FOLDER), ".*");
        assertThat(new SampleTerm(out).run()).doesNotContain("changed");
        assertThat(marks(out)).isEqualTo(marks(SAMPLES.resolve(name)));
        assertThat(GradeBook.textsIn(out.resolve(GradeBook.FOLDER), ".*")).isEqualTo(converted);
    }

    @ParameterizedTest
    @ValueSource(strings = {"schema-3-of-release-26", "schema-3-of-release-27"})
    @DisplayName("keeps its stray files and our share of each project")
    void strays(String name) throws IOException {
        Folders.copy(SAMPLES.resolve(name), out);
        var book = new GradeBook(out, _ -> List.of()).content();
        assertThat(book.strays()).extracting(stray -> stray.grade().origin().file()).containsExactly("empty.zip");
        assertThat(book.versions().findFirst().orElseThrow().grade().ourShare().percent()).isGreaterThan(90);
    }

    @Test
    @DisplayName("keeps the files that it has set aside, and the numbers of a lab's worksheet")
    void setAside() throws IOException {
        Folders.copy(SAMPLES.resolve("schema-3-of-release-27"), out);
        var book = new GradeBook(out, _ -> List.of()).content();
        assertThat(book.waitingFor("33-own-disk")).extracting(WaitingFile::source).containsExactly("/course/in/eli.zip");
        assertThat(book.labs().get("31-own-topics").worksheet()).containsExactly("11", "12");
    }

    @Test
    @DisplayName("is converted to the same marks after a crash between two of its files")
    void crash() throws IOException {
        Folders.copy(SAMPLES.resolve("schema-2"), out);
        new GradeBook(out, _ -> List.of());
        for (var left : List.of("book/32-own-records.json", "book/roster.json")) {
            TextFiles.write(out.resolve(left), Files.readAllBytes(SAMPLES.resolve("schema-2").resolve(left)));
        }
        new SampleTerm(out).run();
        assertThat(marks(out)).isEqualTo(marks(SAMPLES.resolve("schema-2")));
    }

    @ParameterizedTest
    @CsvSource({"true, Kim", "false, Kim s/o One"})
    @DisplayName("follows its last table where names were matched by other rules, unless somebody has edited that")
    void followsTable(boolean isUnedited, String name) throws IOException {
        var totals = "\ufeffname,id,total,max points,02-a\r\n\"Kim\",\"\",3,5,3\r\n";
        TextFiles.writeAll(out, Map.of("totals.csv", totals + (isUnedited ? "" : "\r\n"), "book/written.json",
            "{\"schema\": 1, \"files\": {\"totals.csv\": \"" + TextFiles.hash(totals) + "\"}}", "book/02-a.json", """
            {"schema": 1, "grades": [{
              "origin": {"folder": "/w", "file": "1.zip", "name": "Kim s/o One", "signed": "Kim s/o One", "time": "", "hash": "h",
                         "sender": {"platform": "NONE", "name": "", "id": "", "late": false}},
              "lab": "02-a", "state": "INCOMPLETE", "scores": {"1": {"title": "One", "points": 3, "maxPoints": 5}},
              "failures": [], "notes": [], "copies": {"notes": [], "fingerprints": {}}}]}"""));
        var term = new SampleTerm(out);
        term.run();
        assertThat(term.marks()).filteredOn(row -> !row.endsWith("-")).containsExactly(name + " 3");
    }

    private static List<List<String>> marks(Path folder) throws IOException {
        return SampleTerm.rowsOf(folder.resolve("totals.csv")).stream().map(row ->
            Stream.of("name", "31-own-topics", "32-own-records", "total", "max points", "missing")
                .map(title -> row.getOrDefault(title, "")).toList()).toList();
    }
}
