package brokerfromscratch.lab.classroom;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import brokerfromscratch.lab.NotJudged;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.check.SmallLab;
import brokerfromscratch.lab.check.Status;
import brokerfromscratch.lab.classroom.running.ExtraChecks;
import brokerfromscratch.lab.classroom.running.LabScorer;
import brokerfromscratch.lab.classroom.running.SubmissionRunner;
import brokerfromscratch.lab.course.Course;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@DisplayName("Grading a class")
@Tag("long")
class GradeTest {
    private static final long LIMIT_MS = 2_000;
    private static final Terminal TERMINAL = Terminal.into(new PrintStream(new ByteArrayOutputStream(), true, UTF_8));

    @TempDir
    private static Path folder;
    private static SmallClass small;

    /** A new process takes seconds, so all tests share one run and one engine. */
    @BeforeAll
    static void handInAndGrade() throws Exception {
        small = SmallClass.in(folder);
        var right = SmallClass.source(1, "return 1;");
        small.write("clone/" + SmallClass.SOURCES + "Step1.java", right);
        small.write("sent/deleted/" + SmallClass.SOURCES + "Step1.java", right);
        small.write("sent/given/" + SmallClass.SOURCES + "Step1.java", SmallClass.source(1, "final int one = 1; return one;"));
        small.write("sent/given/.lab/progress.json", "{\"labs\": {\"02\": {\"edition\": 2, \"given\": [1]}}}");
        small.write("sent/endless/Step1.java", SmallClass.source(1, "for (;;) java.util.concurrent.locks.LockSupport.park();"));
        small.write("sent/endless/Step2.java", SmallClass.source(2, "return 1 + 1;"));
        small.write("sent/skips/Step1.java", SmallClass.source(1, "throw new org.opentest4j.TestAbortedException(\"later\");"));
        small.write("sent/peeks/Step2.java", SmallClass.source(2, "try { throw new Error(\"seen \" + Class.forName("
            + "\"minibroker.segment.ExtraCheck\")); } catch (ClassNotFoundException e) { return 0; }"));
        small.write("sent/empty.zip", "");
        small.write("extra/ExtraCheck.java", SmallClass.check("ExtraCheck", 2, 2));
        try (var engine = SmallLab.engine(folder, LIMIT_MS)) {
            var file = CommandLine.populateCommand(new HandInCommand(), "02", "--name", "=<b>\"A\"", "--out", path("sent"))
                .handIn(small.lab(), TERMINAL, engine);
            Files.move(file, file.resolveSibling("renamed.zip"));
            assertThat(grade((any, run) -> run.apply(engine))).isZero();
        }
    }

    @Test
    @DisplayName("gives a hand-in file a point for each check that passes, and counts the instructor's checks")
    void points() throws IOException {
        assertThat(row("renamed.zip")).contains("\"incomplete\",\"1\",1,3,1,0,0,\"Step 2 is not written yet.\"");
    }

    @Test
    @DisplayName("gives no points for our code in place of a deleted file, or for a filled-in step, even after a change")
    void finishedCode() throws IOException {
        assertThat(row("deleted")).contains(",1,3,1,0,0,", "graded as not written: Step2.java");
        assertThat(row("given")).contains(",0,3,0,0,0,", "No points for what `lab start --step` filled in");
    }

    @Test
    @DisplayName("gives no point for a check that was skipped")
    void skipped() throws IOException {
        assertThat(row("skips")).contains(",0,3,0,0,0,", "skipped: later");
    }

    @Test
    @DisplayName("tells a student which of the instructor's checks failed, but no message from a run that could read them")
    void privateChecks() throws IOException {
        assertThat(folder.resolve("grades/feedback/feedback-peeks.html")).content(UTF_8)
            .contains("expected 2, got 0", "it did not pass").doesNotContain("ExtraCheck");
        assertThat(row("peeks")).contains("seen class minibroker.segment.ExtraCheck");
    }

    @Test
    @DisplayName("continues after an empty file, and with the step after an endless loop")
    void continues() throws IOException {
        assertThat(row("empty.zip")).contains("not graded", "the file is empty");
        assertThat(row("endless")).contains(",2,3,0,2,0,", "it had not finished after 2 s");
    }

    @Test
    @DisplayName("shows a name as text, not as a formula or as HTML")
    void text() throws IOException {
        assertThat(row("renamed.zip")).startsWith("\"'=<b>\"\"A\"\"\",");
        assertThat(Files.readString(folder.resolve("grades/grades.html"))).contains("=&lt;b&gt;").doesNotContain("=<b>");
    }

    @Test
    @DisplayName("runs only new sources the next time, and does not take a busy computer for zero points")
    void resumes() throws Exception {
        var before = row("endless");
        small.write("sent/late/Step1.java", SmallClass.source(1, "return 7;"));

        assertThat(grade((any, run) -> {
            throw new NotJudged("busy");
        })).isEqualTo(NotJudged.EXIT_CODE);
        assertThat(row("endless")).isEqualTo(before);
        assertThat(row("late")).contains("\"run again\",\"\",,,");
    }

    @Test
    @DisplayName("rejects an instructor's check that would not run")
    void unusedCheck() throws IOException {
        small.write("unused/ExtraTest.java", SmallClass.check("ExtraTest", 1, 1));

        assertThatThrownBy(() -> ExtraChecks.in(folder.resolve("unused"), Course.of(small.repository())))
            .hasMessageContaining("must end with Check");
    }

    @Test
    @DisplayName("names a nested class of checks, and runs the checks that a class inherits")
    void nestedAndInherited() throws IOException {
        var check = SmallClass.check("MineCheck", 1, 1);
        small.write("nested/MineCheck.java", check.replaceFirst("}\\s*$", "@org.junit.jupiter.api.Nested class Empty { } }"));
        small.write("inherited/MineCheck.java", check.replace("class MineCheck", "class MineCheck extends Shared"));
        small.write("inherited/Shared.java", "package minibroker.segment;\n"
            + "abstract class Shared { @org.junit.jupiter.api.Test void inherited() { } }");
        var course = Course.of(small.repository());

        assertThatThrownBy(() -> ExtraChecks.in(folder.resolve("nested"), course))
            .hasMessageContaining("Empty in MineCheck.java would not run");
        try (var engine = SmallLab.engine(folder, LIMIT_MS)) {
            var runner = new SubmissionRunner((any, run) -> run.apply(engine), folder, folder.resolve("saved"));
            var extra = ExtraChecks.in(folder.resolve("inherited"), course).byLab().values().iterator().next();

            assertThat((List<?>) LabScorer.of(small.lab(), extra, runner).plan())
                .filteredOn("status", Status.PASSED).extracting("name")
                .containsExactly("MineCheck.answers", "MineCheck.inherited");
        }
    }

    private static int grade(SubmissionRunner.Engines engines) throws Exception {
        return CommandLine.populateCommand(new GradeCommand(), path("sent"), "--out", path("grades"), "--checks", path("extra"),
            "--jobs", "1").grade(small.repository(), TERMINAL, engines);
    }

    private static String path(String name) {
        return folder.resolve(name).toString();
    }

    private static String row(String file) throws IOException {
        return Files.readAllLines(folder.resolve("grades/grades.csv")).stream()
            .filter(line -> line.contains(",\"" + file + "\",")).findFirst().orElseThrow();
    }
}
