package brokerfromscratch.lab.classroom.collecting;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.classroom.Instructor;
import brokerfromscratch.lab.classroom.common.TextFiles;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.StarterFiles;
import brokerfromscratch.lab.project.Given;
import brokerfromscratch.lab.project.ProjectRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A small broker's position.yaml")
@Tag("long")
class SentRecordTest {
    private static final Repository REPOSITORY = new Repository(Path.of("../../..").toAbsolutePath().normalize());
    private static final Course COURSE = Course.of(REPOSITORY);
    private static final SubmissionReader READER = new SubmissionReader(COURSE, null);
    private static final String SOURCES = "labs/31-38-own-broker/src/main/java";
    private static final String RECORD = "pace: tasks\nstep: \"31.3\"\n31-settings-self: stub\n31-validate: answer\n";

    @TempDir
    private Path folder;

    @Test
    @DisplayName("names the lab of a Git clone, and is not among the sources that are compared for copies")
    void gitClone() throws IOException {
        var sent = read(cloneAt("clone", 32, 1, "pace: tasks\nstep: \"32.1\"\n31-settings-self: stub\n"));

        assertThat(sent.lab().lab()).isEqualTo("32");
        assertThat(sent.work().record().given()).containsEntry("31-settings-self", Given.STUB);
        assertThat(sent.written()).doesNotContainKey(ProjectRecord.PATH);
    }

    @Test
    @DisplayName("alone counts as nothing written")
    void onlyPace() throws IOException {
        TextFiles.write(folder.resolve("clone").resolve(SOURCES).resolve(ProjectRecord.PATH), "pace: lines\n");

        assertThat(read(folder.resolve("clone")).rejection()).startsWith("nothing is written");
    }

    @Test
    @DisplayName("wins against hand-in.json, which fills its gaps")
    void coverSheet() throws IOException {
        var sent = cloneAt("sent", 31, 3, "31-settings-self: answer\n");
        TextFiles.write(sent.resolve(CoverSheet.FILE), """
            {"lab": "31", "tasksGiven": {"31-settings-self": "STUB", "31-validate": "ANSWER"}}""");

        assertThat(read(sent).work().record().given())
            .isEqualTo(Map.of("31-settings-self", Given.ANSWER, "31-validate", Given.ANSWER));
    }

    @Test
    @DisplayName("is found among loose files that Canvas has renamed")
    void loose() throws IOException {
        for (var file : COURSE.ownBrokerLab(31).oursAfter().files().entrySet()) {
            TextFiles.write(folder.resolve("download/astudent_11_901_" + StarterFiles.simple(file.getKey())), file.getValue());
        }
        TextFiles.write(folder.resolve("download/astudent_11_902_position-1.yaml"), RECORD);

        assertThat(read(folder.resolve("download")).work().record().given()).containsEntry("31-validate", Given.ANSWER);
    }

    @Test
    @DisplayName("decides which tasks earn points with --tasks, and without it the tests decide")
    void graded() throws Exception {
        cloneAt("in/writer", 31, 3, RECORD);
        cloneAt("in/taker", 31, 3, RECORD.replace("stub", "answer"));
        for (var file : COURSE.ownBrokerLab(31).oursAfter(3).files().entrySet()) {
            TextFiles.write(folder.resolve("in/loose/" + StarterFiles.simple(file.getKey())), file.getValue());
        }
        assertThat(new Instructor(folder).grade("in", "--tasks")).containsOnlyOnce("no record").contains("no record  loose,");
        assertThat(folder.resolve("grades/totals.csv")).content(UTF_8)
            .contains("\"writer\",\"\",1,2,", "\"taker\",\"\",0,2,", "\"loose\",\"\",2,2,");
    }

    private Path cloneAt(String name, int lab, int step, String record) throws IOException {
        var sources = TextFiles.writeAll(folder.resolve(name).resolve(SOURCES), COURSE.ownBrokerLab(lab).oursAfter(step).files());
        TextFiles.write(sources.resolve(ProjectRecord.PATH), record);
        return folder.resolve(name);
    }

    private Submission read(Path sent) throws IOException {
        var found = new Unpacker(READER, Files.createDirectories(folder.resolve("work"))).of(sent);
        assertThat(found).hasSize(1);
        return found.get(0);
    }
}
