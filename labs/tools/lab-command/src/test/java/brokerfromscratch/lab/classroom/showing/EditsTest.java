package brokerfromscratch.lab.classroom.showing;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.classroom.collecting.Inbox;
import brokerfromscratch.lab.classroom.common.TextFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("An instructor's edit of a file that grade has written")
class EditsTest {
    private static final String ROSTER = "Student,ID,SIS User ID,SIS Login ID,Section,Lab 02 (7)\nPoints Possible,,,,,5\n"
        + "Student A,1,,,,\n";
    private static final String PAGE = "feedback/feedback-Student-A.html";

    @TempDir
    private Path out;
    private final List<Terminal.Said> said = new ArrayList<>();

    @Test
    @DisplayName("is the only reason for a copy or a message, even if the marks change")
    void withoutEdit() throws IOException {
        Files.writeString(out.resolve("canvas-export.csv"), ROSTER);
        run("Student A", 1);
        run("Student A", 2);
        Files.delete(out.resolve("totals.csv"));
        run("Student B", 3);

        assertThat(out.resolve(Inbox.BACKUPS)).doesNotExist();
        assertThat(lines()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"grades.csv", "totals.csv", "grades.html", "canvas-02-a.csv", PAGE})
    @DisplayName("is saved byte for byte, and named immediately and in the last lines")
    void saved(String name) throws IOException {
        run("Student A", 1);
        var file = Files.writeString(out.resolve(name), "7,25;\u00e4\r\n", UTF_16);

        run("Student A", 1);

        assertThat(copies()).singleElement().satisfies(copy -> {
            assertThat(copy).content(UTF_16).isEqualTo("7,25;\u00e4\r\n");
            assertThat(lines().get(0)).contains(file.toString(), copy.toString());
            assertThat(String.join("\n", lines())).containsSubsequence("lack your edits", file.toString(), copy.toString());
        });
        assertThat(file).content(UTF_8).contains("Student A");
    }

    @Test
    @DisplayName("gets a copy of its own each time, also between two writes of one run")
    void duringRun() throws IOException {
        try (var files = open()) {
            for (var edit : List.of("first", "second", "first")) {
                files.write("totals.csv", "ours");
                Files.writeString(out.resolve("totals.csv"), edit);
            }
            files.write("totals.csv", "ours");
        }

        assertThat(textsOfCopies()).containsExactlyInAnyOrder("first", "second", "first");
    }

    @Test
    @DisplayName("is saved before a page is deleted, whereas an unchanged page just goes")
    void deleted() throws IOException {
        run("Student A", 1);
        run("Student B", 1);
        run("Student C", 1);
        Files.writeString(out.resolve("feedback/feedback-Student-B.html"), "Well done");
        Files.delete(out.resolve("book/02-a.json"));

        run("Student A", 1);

        assertThat(out.resolve("feedback").toFile().list()).containsExactly("feedback-Student-A.html");
        assertThat(textsOfCopies()).containsExactly("Well done");
        assertThat(lines()).anyMatch(line -> line.contains("feedback-Student-B.html, which is now deleted,"));
    }

    @Test
    @DisplayName("is saved before a file to import is deleted")
    void deletedImport() throws IOException {
        run("Student A", 1);
        Files.writeString(out.resolve("canvas-02-a.csv"), "7.25");
        Files.delete(out.resolve("book/02-a.json"));

        run("Not in the roster", 1);

        assertThat(out.resolve("canvas-02-a.csv")).doesNotExist();
        assertThat(textsOfCopies()).containsExactly("7.25");
    }

    @Test
    @DisplayName("stays in its place if it can't be copied")
    void withoutCopy() throws IOException {
        run("Student A", 1);
        Files.writeString(out.resolve("totals.csv"), "mine");
        Files.writeString(out.resolve(Inbox.BACKUPS), "a file, where the folder should be");

        assertThatThrownBy(() -> run("Student A", 2)).hasMessageContainingAll("totals.csv stays as it is", Inbox.BACKUPS);
        assertThat(out.resolve("totals.csv")).content(UTF_8).isEqualTo("mine");
        assertThat(lines()).isEmpty();
    }

    @Test
    @DisplayName("isn't replaced after Ctrl-C, when the last lines have been printed")
    void afterClose() throws IOException {
        var files = open();
        files.write("totals.csv", "ours");
        Files.writeString(out.resolve("totals.csv"), "mine");
        files.close();

        files.write("totals.csv", "ours");
        files.delete("totals.csv");

        assertThat(out.resolve("totals.csv")).content(UTF_8).isEqualTo("mine");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{\"schema\": 1, \"fil", "{\"schema\": 2, \"files\": {}}"})
    @DisplayName("can't be recognized without a readable record, so all files are saved once, and none is called edited")
    void olderBook(String record) throws IOException {
        run("Student A", 1);
        Files.writeString(out.resolve("canvas-02-a.csv"), "7.25");
        Files.delete(out.resolve("book/written.json"));
        if (!record.isEmpty()) {
            Files.writeString(out.resolve("book/written.json"), record);
        }

        run("Student A", 2);
        run("Student A", 3);

        assertThat(textsOfCopies()).hasSize(5).contains("7.25");
        assertThat(lines()).singleElement().asString().contains("saved once").doesNotContain("edited");
    }

    @Test
    @DisplayName("is recognized by a record of schema 1")
    void sample() throws IOException {
        TextFiles.writeAll(out, Map.of("grades.csv", "a", "totals.csv", "edited", "book/written.json", """
            {"schema": 1, "files": {"grades.csv": "0cc175b9-c0f1-36a8-b1c3-99e269772661",
                                    "totals.csv": "0cc175b9-c0f1-36a8-b1c3-99e269772661"}}"""));

        run("Student A", 1);

        assertThat(textsOfCopies()).containsExactly("edited");
    }

    @ParameterizedTest
    @ValueSource(strings = {".", "grades", "results/week-1"})
    @DisplayName("is never taken for a submission, even if the copy is among them")
    void amongSubmissions(String place) throws IOException {
        var book = out.resolve(place);
        TextFiles.write(book.resolve(Inbox.BACKUPS).resolve("totals-2027-01-31.csv"), "mine");
        var submission = Files.createFile(out.resolve("02.zip"));

        assertThat(Inbox.of(out, new Repository(out.resolve("clone"))).sent(List.of(book))).containsExactly(submission);
    }

    private OutputFiles open() throws IOException {
        return new OutputFiles(out, Terminal.recording(said));
    }

    /** Keeps only the lines about copies. */
    private void run(String name, int points) throws IOException {
        var term = new SampleTerm(out);
        term.roster(ROSTER).run(SampleClass.sent(name, name, "02-a", points));
        said.addAll(term.printed().stream().filter(line -> line.text().matches(".*(edit|saved|" + Inbox.BACKUPS + ").*"))
            .toList());
    }

    private List<String> lines() {
        return said.stream().map(Terminal.Said::text).toList();
    }

    private List<Path> copies() {
        return Stream.of(out.resolve(Inbox.BACKUPS).toFile().list()).map(out.resolve(Inbox.BACKUPS)::resolve).toList();
    }

    private List<String> textsOfCopies() throws IOException {
        var texts = new ArrayList<String>();
        for (var copy : copies()) {
            texts.add(Files.readString(copy));
        }
        return texts;
    }
}
