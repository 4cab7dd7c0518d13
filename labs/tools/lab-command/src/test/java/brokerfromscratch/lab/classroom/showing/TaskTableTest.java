package brokerfromscratch.lab.classroom.showing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.classroom.common.TextFiles;
import brokerfromscratch.lab.classroom.running.Grade;
import brokerfromscratch.lab.tasks.TaskResult;
import brokerfromscratch.lab.tasks.TaskResult.State;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The scores by task")
class TaskTableTest {
    @TempDir
    private Path out;

    @Test
    @DisplayName("have the rows of grades.csv across runs, and keep a name from becoming a formula")
    void rows() throws IOException {
        new SampleTerm(out).roster("Name,ID,Email\nA,011,a@example.org\nB,12,\nC,=1,c@example.org\n").run();
        run(grade("A & B", "week 1", State.SOLVED, State.OPEN));
        run(grade("=D", "week 2", State.FILLED_IN_BY_US, State.NOT_TESTED));

        assertThat(out.resolve("tasks.csv")).content(UTF_8).startsWith("\ufeffname,file,handed in,lab,status,solved,tasks,"
            + "solved so far,tasks so far,33-original,33-is-enough,33-original state,33-is-enough state,"
            + "remarks,notes,id,email\r\n")
            .contains(",\"011 & 12\",\"a@example.org &\"\r\n", ",\"'=1\",\"c@example.org\"\r\n")
            .containsPattern("\"A & B\",.*,1,2,1,2,1,0,\"solved\",\"open\"").containsPattern("\"C\",.*\"missing\",,,,,,,,,")
            .containsPattern("\"'=D\",.*,0,2,0,2,0,,\"filled in by us\",\"not tested\"");
        assertThat(out.resolve("grades.html")).content(UTF_8).contains("originalOf<small>2 solved", "filled in by us");
        assertThat(out.resolve("feedback/feedback-B.html")).content(UTF_8).containsSubsequence("solved", "Sequences.originalOf")
            .doesNotContain("filled in by us");
    }

    @Test
    @DisplayName("decide between two hand-ins with the same points")
    void tie() throws IOException {
        run(grade("astudent_11_901_x.zip", "week 1", State.FAILING, State.OPEN));
        run(grade("astudent_11_902_x.zip", "week 2", State.SOLVED, State.OPEN));
        assertThat(SampleTerm.rowsOf(out.resolve("tasks.csv"))).extracting(row -> row.get("solved") + row.get("notes"))
            .containsExactly("0Another file counts.", "1");
    }

    @Test
    @DisplayName("are read from a grade book, in which older rows have none")
    void sample() throws IOException {
        var row = """
            {"origin": {"folder": "/w", "file": "%s", "name": "%<s", "signed": "", "time": "", "hash": "h",
                        "sender": {"platform": "NONE", "name": "", "id": "", "late": false}},
             "lab": "33-a", "state": "INCOMPLETE", "scores": {"1": {"title": "One", "points": 3, "maxPoints": 5}},
             "failures": [], "notes": [], "copies": {"notes": [], "fingerprints": {}}%s}""";
        TextFiles.write(out.resolve("book/33-a.json"), "{\"schema\": 1, \"grades\": [%s, %s]}".formatted(row.formatted("Old", ""),
            row.formatted("New", """
                , "tasks": [{"id": "33-original", "step": 3, "method": "Sequences.originalOf", "state": "FAILING",
                             "remark": "fails <this>"}]""")));
        run();

        assertThat(out.resolve("tasks.csv")).content(UTF_8).containsPattern("\"New\",.*,0,1,0,1,0,\"failing\"")
            .containsPattern("\"Old\",.*\"incomplete\",,,,,,,");
        assertThat(out.resolve("grades.html")).content(UTF_8).contains("fails &lt;this&gt;", "grade it again");
    }

    private void run(Grade... grades) throws IOException {
        new SampleTerm(out).run(grades);
    }

    private static Grade grade(String file, String folder, State original, State isEnough) {
        var origin = SampleClass.origin(file, file.endsWith(".zip") ? "" : file, "33", folder);
        return new Grade(origin, "33-a", Grade.State.INCOMPLETE, Map.of(1, new Grade.Score("One", 3, 35)), List.of(), List.of(),
            List.of(), new Grade.Copies(List.of(), Map.of(), List.of()),
            List.of(new TaskResult("33-original", 3, "Sequences.originalOf", original, ""),
                new TaskResult("33-is-enough", 4, "ReadRequests.isEnough", isEnough, "")));
    }
}
