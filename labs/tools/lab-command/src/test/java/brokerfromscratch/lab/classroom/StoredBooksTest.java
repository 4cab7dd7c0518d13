package brokerfromscratch.lab.classroom;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each sample is a folder {@code book} as {@code lab grade} wrote it, beside the totals and the marks to import of that run. */
@DisplayName("A stored grade book")
class StoredBooksTest {
    @TempDir
    private Path out;

    @ParameterizedTest
    @ValueSource(strings = {"schema-1-of-release-24", "schema-2"})
    @DisplayName("opens with the marks that it had, and has them again after it was saved")
    void sameMarks(String name) throws IOException {
        var sample = Path.of("src/test/resources/grade-books", name);
        try (var files = Files.list(sample.resolve(GradeBook.FOLDER))) {
            for (var file : files.toList()) {
                TextFiles.write(out.resolve(GradeBook.FOLDER).resolve(file.getFileName()), Files.readAllBytes(file));
            }
        }
        for (int run = 0; run < 2; run++) {
            var term = new GradeBook(out, lab -> List.of()).save(List.of(), false);
            var byHand = HandEntered.in(out);
            byHand.assumeOffered(term);
            new Imports(term, byHand, false, Terminal.recording(new ArrayList<>()))
                .writeTo(SmallClass.writePages(term, out), List.of(), Set.of(), false);

            assertThat(marks(out)).isEqualTo(marks(sample));
            assertThat(Campus.rowsOf(out.resolve("canvas-31-own-topics.csv")))
                .isEqualTo(Campus.rowsOf(sample.resolve("canvas-31-own-topics.csv")));
        }
    }

    private static List<List<String>> marks(Path folder) throws IOException {
        return Campus.rowsOf(folder.resolve(GradeTable.TOTALS)).stream().map(row ->
            Stream.of("name", "31-own-topics", "32-own-records", "total", "max points", "missing").map(row::get).toList())
            .toList();
    }
}
