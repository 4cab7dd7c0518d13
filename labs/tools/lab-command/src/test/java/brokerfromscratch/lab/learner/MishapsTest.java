package brokerfromscratch.lab.learner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.marks.OwnBrokerSource;
import brokerfromscratch.lab.project.ProjectRecord;
import brokerfromscratch.lab.project.Stop;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A project that doesn't fit its record")
@Tag("long")
class MishapsTest {
    private SmallCourse course;
    private Path sources;
    private Path record;
    private Path topics;

    @BeforeEach
    void beginAtSecondTask(@TempDir Path root) throws Exception {
        course = OwnBrokerTest.course(root);
        sources = course.ownBroker().sources();
        record = sources.resolve(ProjectRecord.PATH);
        topics = sources.resolve("ownbroker/Topics.java");
        start("validate");
    }

    @Test
    @DisplayName("waits, even for a named step, while it has a conflict, unknown characters, a moved class or a newer release")
    void onlyReaderCanHelp() throws Exception {
        var text = Files.readString(topics);
        Files.writeString(topics, "||||||| base\n" + text);
        assertStops("31 3 --ours", "conflict", "Topics.java:1");

        Files.writeString(topics, text + "// \u0081", StandardCharsets.ISO_8859_1);
        assertStops("31 3", "Topics.java", "UTF-8");

        Files.delete(topics);
        Folders.write(sources.resolve("ownbroker/log/Topics.java"), text.replace("package ownbroker", "package ownbroker.log"));
        assertStops("32 1 --ours", "ownbroker/log/Topics.java");

        Files.writeString(record, Files.readString(record).replaceFirst("release: \\d+", "release: 99"));
        assertStops("31 3", "position.yaml", "99");
    }

    @Test
    @DisplayName("waits while two files declare one of our classes, but not for a class of that name in another package")
    void secondCopy() throws Exception {
        var copy = Files.copy(topics, topics.resolveSibling("Topics 2.java"));
        assertStops("storeBatch", "Topics 2.java", "ownbroker/Topics.java");
        assertStops("31 3 --ours", "Topics 2.java");

        Files.delete(copy);
        Folders.write(sources.resolve("notes/Topics.java"), "package notes; class Topics {}");
        assertThat(start("storeBatch")).contains("write   Partition.storeBatch");
    }

    @Test
    @DisplayName("gets a deleted class or record back when its step is named, and not before")
    void deleted() throws Exception {
        var recorded = Files.readString(record);
        Files.delete(topics);
        assertStops("--ours", "Topics.java", "git add labs", "start 31 3");
        assertThat(start("31 3")).contains("write   Topics.validate");

        Files.delete(record);
        Folders.delete(course.repository().learner());
        assertStops("32", "position.yaml", "start 31 3");
        start("31 3");
        assertThat(record).usingCharset(StandardCharsets.UTF_8).hasContent(recorded);
    }

    @Test
    @DisplayName("stays at its recorded step if its code is from a later one")
    void oldRecord() throws Exception {
        Files.writeString(record, Files.readString(record).replace("31.3", "31.2"));

        assertStops("--tasks", "says step 31.2", "start 31 3");
        assertThat(course.ownBroker().read().position().step()).isEqualTo(new Stop(31, 2));
    }

    @Test
    @DisplayName("doesn't result from a step that can't be recorded: code and record are put back, and a second try works")
    void refusedRecord() throws Exception {
        var shared = course.ownBroker();
        var before = shared.read();
        var lab = Course.of(course.repository()).ownBrokerLab(32);

        assertThatThrownBy(() -> shared.write(before, lab.oursAfter().files(), lab, copy -> {
            shared.save(before.record().at(new Stop(32, 1), before.record().release()));
            throw new LabException("progress.json is open");
        })).hasMessageStartingWith("progress.json is open").hasMessageContaining(lab.aside().toString());

        assertThat(shared.read().files()).isEqualTo(before.files());
        assertThat(shared.record()).isEqualTo(before.record());
        assertThat(start("storeBatch")).contains("write   Partition.storeBatch");
    }

    private void assertStops(String arguments, String... words) throws IOException {
        var files = OwnBrokerSource.read(sources);
        var recorded = ProjectRecord.in(sources);
        assertThatThrownBy(() -> start(arguments)).hasMessageContainingAll(words).hasMessageNotContaining("--ours");
        assertThat(course.firstScreen()).contains(words);
        assertThat(OwnBrokerSource.read(sources)).isEqualTo(files);
        assertThat(ProjectRecord.in(sources)).isEqualTo(recorded);
    }

    private String start(String arguments) throws Exception {
        return course.say(new StartCommand(), arguments.split(" "));
    }
}
