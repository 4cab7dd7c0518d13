package brokerfromscratch.lab.learner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import brokerfromscratch.lab.course.StarterFiles;
import brokerfromscratch.lab.marks.MarkedLayer;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.project.Stop;
import brokerfromscratch.lab.tasks.Passed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
@DisplayName("In the small broker, lab reset")
class ResetTaskTest {
    @TempDir
    private Path root;
    private SmallCourse course;
    private Piece task;
    private Path topics;
    private String withStub;

    @BeforeEach
    void beginWithStub() throws Exception {
        course = OwnBrokerTest.course(root);
        course.say(new StartCommand(), "validate");
        task = course.ownBroker().pieces().named(31, "validate");
        topics = course.ownBroker().sources().resolve(task.path());
        withStub = Files.readString(topics, UTF_8).replace("class Topics {", "class Topics {\n    int mine; // my note\n");
    }

    @Test
    @DisplayName("brings back one task's stub, even for a method that can't be parsed, and leaves all other code as it is")
    void oneTask() throws Exception {
        var main = topics.resolveSibling("Main.java");
        var brokenMain = Files.readString(main, UTF_8).replaceFirst("\\);", ")");
        Files.writeString(main, brokenMain, UTF_8);
        for (var attempt : new String[] {"return Errors.NONE;", "if (true) {\n            return null"}) {
            answer(attempt);

            var copy = folderIn(reset("validate"), "sources is in");

            assertThat(topics).content(UTF_8).isEqualTo(withStub);
            assertThat(main).content(UTF_8).isEqualTo(brokenMain);
            assertThat(copy.resolve(task.path())).content(UTF_8).contains(attempt);
        }
        assertThat(reset("31 validate")).startsWith("Nothing to do");
    }

    @Test
    @DisplayName("is named by start --stub, and refuses if it can't tell the task's method from other code")
    void refusals() throws Exception {
        answer("return Errors.NONE;");
        assertThatThrownBy(() -> course.say(new StartCommand(), "--stub", "validate")).hasMessageContaining("lab reset validate");
        assertThatThrownBy(() -> reset("voteFor")).hasMessageContaining("doesn't have Election.voteFor");
        assertThatThrownBy(() -> reset("validateIt")).hasMessageContaining("Topics.validate");

        answer("return helper()\n    }\n    Errors helper() {\n        return null;");
        assertThatThrownBy(() -> reset("validate")).hasMessageContaining("syntax error");
        assertThat(topics).content(UTF_8).contains("Errors helper()");

        answer("return null; //" + "x".repeat(500_000));
        assertThatThrownBy(() -> reset("validate")).hasMessageContainingAll("Topics.java", "at most 500 kB");
    }

    @ParameterizedTest(name = "reset {0}")
    @ValueSource(strings = {"31", "Topics.java"})
    @DisplayName("names the answers that leave with their files, and its way back restores them with their verdicts")
    void wayBack(String typed) throws Exception {
        answer("return Errors.NONE;");
        passed().noteGreen(Stop.of(task)::equals);
        var before = course.ownBroker().read();

        var said = reset(typed);
        assertThat(said).contains("Removed: ", "have left the project: Topics.validate").doesNotContain("Settings.self");

        var copy = folderIn(said, "saved in");
        StarterFiles.copy(copy, MarkedLayer.sourceFiles(copy).stream().map(file -> MarkedLayer.name(copy, file)).toList(),
            folderIn(said, "same places in"));
        assertThat(course.ownBroker().read().files()).isEqualTo(before.files());
        assertThat(course.ownBroker().record()).isEqualTo(before.record());
        assertThat(course.firstScreen()).contains("Kafka's own clients");
    }

    private Path folderIn(String said, String wordsBefore) {
        return root.resolve(Pattern.compile(wordsBefore + "\\s+(.+)").matcher(said).results().findFirst().orElseThrow().group(1));
    }

    private void answer(String code) throws IOException {
        Files.writeString(topics, withStub.replace(String.join("\n", task.task().stub()).strip(), code), UTF_8);
    }

    private Passed passed() {
        return new Passed(course.ownBroker().read(), course.progress(), course.ownBroker());
    }

    private String reset(String arguments) throws Exception {
        return course.say(new ResetCommand(), arguments.split(" "));
    }
}
