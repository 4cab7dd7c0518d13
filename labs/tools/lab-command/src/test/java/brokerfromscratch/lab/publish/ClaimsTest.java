package brokerfromscratch.lab.publish;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.Progress;
import brokerfromscratch.lab.tasks.TaskResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("What is published")
class ClaimsTest {
    @TempDir
    private Path folder;

    @Test
    @DisplayName("has no path or name of the computer, but keeps words that only contain such a name")
    void privacy() {
        var clone = folder.resolve("my clone");
        var privacy = new Privacy(List.of(clone), List.of("ann", "anns-mac", ""));

        assertThat(privacy.publicLines(List.of("The log is kept:", clone.resolve("a.log").toString(), "by ann", "As planned:",
            "500 readings", "on anns-mac.", "Open " + clone.toUri(), "./lab check")))
            .containsExactly("As planned:", "500 readings");
    }

    @Test
    @DisplayName("links to the course if its address is known")
    void address() {
        assertThat(Readme.courseAt(Optional.empty())).isEqualTo("*Broker from Scratch*");
        assertThat(Readme.courseAt(Optional.of("git@example.org:school/broker.git")))
            .isEqualTo("[*Broker from Scratch*](https://example.org/school/broker)");
    }

    @Test
    @DisplayName("calls an examination passed only if all of it was judged")
    void examination() throws IOException {
        Files.writeString(folder.resolve("result.txt"), "Passed.");
        assertThat(ExamResult.read(0, folder).verdict()).endsWith("has passed it.");
        assertThat(ExamResult.read(1, folder).verdict()).contains("not passed");
        assertThat(ExamResult.read(3, folder).verdict()).contains("not judged");
        assertThat(ExamResult.read(3, folder).lines()).isEmpty();

        Files.writeString(folder.resolve("result.txt"), "The cuts were not judged.\nPassed.");
        assertThat(ExamResult.read(0, folder).verdict()).contains("the part that was judged");
    }

    @Test
    @DisplayName("says how much of a small broker is the book's, and mentions finished code only where no task was answered")
    void guided() throws IOException {
        var course = Course.of(new Repository(Path.of("../../..")));
        var lab = course.ownBrokerLabs().get(0);
        var work = LabSnapshot.read(lab, lab.oursAfter(1).writeTo(folder.resolve("typed")));
        var use = new SolutionUse(work, Progress.of(new Repository(folder)), List.of(), Set.of());
        assertThat(use.ofProject(course)).singleElement().asString().contains("100%", "the book builds");

        Folders.write(folder.resolve(".lab/progress.json"), "{\"labs\": {\"31\": {\"taken\": true}}}");
        assertThat(use.ofProject(course)).contains("In lab 31, I got finished code from the course.");

        var solved = new TaskResult("31-validate", 3, "Topics.validate", TaskResult.State.SOLVED, "");
        var typed = new SolutionUse(work, Progress.of(new Repository(folder)), List.of(solved), Set.of(solved.id()));
        assertThat(typed.ofProject(course)).as("an answer that may be typed from the book").isEqualTo(use.ofProject(course));

        var withAnswer = new SolutionUse(work, Progress.of(new Repository(folder)), List.of(solved), Set.of());
        assertThat(String.join(" ", withAnswer.ofProject(course))).contains("I wrote 1 of the 1", "provides the code around them")
            .doesNotContain("finished");
    }

    @Test
    @DisplayName("has a pom for the small broker with a version of Kafka, and none of the course's artifacts")
    void project() throws IOException {
        var lab = Course.of(new Repository(Path.of("../../.."))).ownBrokerLabs().get(0);
        var files = ProjectFiles.of(lab).files();

        assertThat(new String(files.get("pom.xml"), UTF_8)).doesNotContain("@", "brokerfromscratch", "<parent>")
            .containsPattern("kafka-clients</artifactId>\\s*<version>\\d+\\.\\d+\\.\\d+<");
        assertThat(files).containsKeys("config/node-3.properties", "deploy/Dockerfile", "deploy/my-broker.yaml",
            "deploy/clients/Dockerfile", "deploy/clients/clients.yaml", "deploy/clients/client.sh");
    }
}
