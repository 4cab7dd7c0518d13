package brokerfromscratch.lab.classroom.collecting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import brokerfromscratch.lab.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A folder of submissions")
class InboxTest {
    @Test
    @DisplayName("never includes you are grading with, even behind a symbolic link")
    @EnabledOnOs(value = {OS.LINUX, OS.MAC}, disabledReason = "on Windows, creating a link needs a privilege")
    void behindLink(@TempDir Path folder) throws IOException {
        var course = new Repository(Files.createDirectories(folder.resolve("private/course")));
        var linked = Files.createSymbolicLink(folder.resolve("var"), folder.resolve("private"));
        var submission = Files.createFile(linked.resolve("02.zip"));

        assertThat(Inbox.of(linked, course).sent(List.of(course.root()))).containsExactly(submission);
        assertThatThrownBy(() -> Inbox.of(linked.resolve("course"), course)).hasMessageContaining("you are grading with");
    }

    @Test
    @DisplayName("doesn't include the feedback that grade has packed for a platform, although it looks like a download")
    void feedback(@TempDir Path folder) throws IOException {
        var download = Files.createFile(folder.resolve("week-1.zip"));
        Files.createFile(folder.resolve("moodle-feedback-31-own-topics.zip"));
        Files.createFile(folder.resolve("canvas-feedback-02-segments.zip"));

        assertThat(new Inbox(folder, null).sent(List.of())).containsExactly(download);
    }
}
