package brokerfromscratch.lab.classroom;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.WrongUse;
import brokerfromscratch.lab.check.Fingerprint;
import brokerfromscratch.lab.check.SmallLab;
import brokerfromscratch.lab.classroom.common.TextFiles;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.Milestones;
import brokerfromscratch.lab.publish.Portfolio;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("lab hand-in --publish")
class PublishTest {
    private static final long LIMIT_MS = 30_000;

    @TempDir
    private Path folder;
    private SmallClass small;
    private LearnerContext context;

    @BeforeEach
    void open() throws IOException {
        small = SmallClass.in(folder);
        small.write("clone/LICENSE", "Apache");
        small.write("clone/labs/02-segments/lab.yaml", "title: Segments\nlearn: files\nmoment: It works.\n" + SmallClass.YAML);
        context = LearnerContext.at(small.repository(), Terminal.into(new PrintStream(OutputStream.nullOutputStream())));
    }

    @Test
    @Tag("long")
    @DisplayName("claims what passes now, whatever the progress says, and tells of a skipped check and of a shown solution")
    void claims() throws Exception {
        write(1, "return 1;");
        write(2, "return 3;");
        small.write("clone/" + SmallClass.SOURCES.replace("main", "test") + "SkippedCheck.java",
            SmallClass.check("SkippedCheck", 1, 1)
                .replace("Expect.", "org.junit.jupiter.api.Assumptions.abort(\"not here\"); Expect."));
        new Milestones(context.progress()).checked(small.lab().file(), Map.of(1, true, 2, true));
        context.progress().solutionShown("02", 1);

        assertThat(publish()).contains("| Step 1: One | 1 of 2 passed, 1 not judged | I have seen the course's solution |",
            "| Step 2: Two | 0 of 1 passed |  |").doesNotContain("\u2713", folder.toString());
    }

    @Test
    @Tag("long")
    @DisplayName("keeps a lab that was reset in the clone, and checks the folder's sources of it")
    void afterReset() throws Exception {
        write(1, "return 2 - 1;");
        assertThat(publish()).contains("Step 1: One | \u2713 1 of 1 passed |");
        TextFiles.writeAll(small.lab().sourceRoot(), small.lab().starters().texts());
        small.write("shown/" + SmallClass.SOURCES + "Step1.java", SmallClass.source(1, "return 7;"));

        assertThat(publish()).contains("Step 1: One | 0 of 1 passed |");
        assertThat(folder.resolve("shown/" + SmallClass.SOURCES + "Step1.java")).content(UTF_8).contains("return 7;");
    }

    @Test
    @Tag("long")
    @DisplayName("begins with the finale, tells if it had other sources, and has no remark on code that only equals ours")
    void finale() throws Exception {
        write(1, "return 1;");
        small.write("clone/.lab/finale.json", """
            {"date": "2026-12-01", "sources": {"02": "%s"}, "summary": ["It ran with your code."], "story": [
              {"title": "One", "events": [{"label": "+1 s", "text": "Its key is <b>.", "code": ["Step1.one()", " -> 1"]}]}]}"""
            .formatted(Fingerprint.of(small.lab().sourceRoot())));

        assertThat(publish()).doesNotContain("course's solution", "<details>").containsSubsequence("## The finale",
            "It ran with my code.", "exactly those sources", "Its key is \\<b\\>.<br>`Step1.one() -> 1`", "## 02 Segments");

        write(1, "return 2 - 1;");

        assertThat(publish()).contains("doesn't contain the sources for lab 02 as they were then");
    }

    @Test
    @Tag("long")
    @DisplayName("takes the other files of a lab, warns of paths in them, names a key that it leaves, and follows a deletion")
    void otherFiles() throws Exception {
        var said = new ByteArrayOutputStream();
        context = LearnerContext.at(small.repository(), Terminal.into(new PrintStream(said, true, UTF_8)));
        write(1, "return 1;");
        small.write("clone/labs/02-segments/notes.txt", "see " + small.repository().root());
        small.write("clone/labs/02-segments/cluster.yaml", "client-key-data: AAAA");

        publish();

        assertThat(said.toString(UTF_8)).contains("notes.txt seems to contain a name or path", "cluster.yaml was left out");
        assertThat(folder.resolve("shown/labs/02-segments/notes.txt")).exists();
        assertThat(folder.resolve("shown/labs/02-segments/cluster.yaml")).doesNotExist();

        Files.delete(folder.resolve("clone/labs/02-segments/notes.txt"));
        publish();

        assertThat(folder.resolve("shown/labs/02-segments/notes.txt")).doesNotExist();
        assertThat(folder.resolve("clone/.lab/aside/published")).isDirectoryRecursivelyContaining("glob:**/notes.txt");
    }

    @Test
    @DisplayName("writes nothing for a learner without code, or into the clone itself")
    void refused() {
        assertThatThrownBy(() -> new Portfolio(context, folder.resolve("shown")).publish(null, "", null))
            .hasMessageContaining("nothing to publish");
        assertThatThrownBy(() -> new Portfolio(context, folder.resolve("clone"))).isInstanceOf(WrongUse.class);
        assertThat(folder.resolve("shown")).doesNotExist();
    }

    private void write(int step, String body) throws IOException {
        small.write("clone/" + SmallClass.SOURCES + "Step" + step + ".java", SmallClass.source(step, body));
    }

    private String publish() throws Exception {
        try (var engine = SmallLab.engine(folder, LIMIT_MS)) {
            new Portfolio(context, folder.resolve("shown")).publish(null, "", engine);
        }
        return Files.readString(folder.resolve("shown/README.md"));
    }
}
