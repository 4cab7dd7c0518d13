package brokerfromscratch.lab.learner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import brokerfromscratch.lab.marks.OwnBrokerSource;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The project of labs 31 to 38")
class OwnBrokerTest {
    private static final String MAIN = "labs/31-38-own-broker/src/main/java/ownbroker/Main.java";
    private static final String OURS = "solutions/31-38-own-broker/src/main/java/ownbroker/";

    @TempDir
    private Path root;

    @Test
    @DisplayName("is offered our code of the lab before while it is empty, and gets it on request")
    void beginsWithOurs() throws Exception {
        var course = course(root);

        assertThat(course.say(new StartCommand(), "33")).contains("start 33 --ours");
        assertThat(course.say(new StartCommand(), "33", "--ours")).doesNotContain("--ours");

        assertThat(root.resolve(MAIN)).hasContent("class Main {\n    int records;\n}");
        assertThat(root.resolve(MAIN).resolveSibling("Journal.java")).doesNotExist();
    }

    @Test
    @DisplayName("never gets our code in place of the learner's, unless that was saved by a reset")
    void keepsTheirs() throws Exception {
        var course = course(root);
        var theirs = course.write(MAIN, "class Main { int mine; }");

        assertThatThrownBy(() -> course.say(new StartCommand(), "33", "--ours")).hasMessageContaining("reset 33");
        assertThat(course.say(new SolutionCommand(), "33", "1")).contains("int disk;");
        assertThat(theirs).hasContent("class Main { int mine; }");

        course.say(new ResetCommand(), "33");
        course.say(new StartCommand(), "33", "--ours");
        assertThat(root.resolve(".lab/aside/31-38-own-broker")).isDirectoryRecursivelyContaining("glob:**Main.java");
    }

    @Test
    @DisplayName("comes along into a new clone, with the progress of each lab")
    void isImported() throws Exception {
        var old = course(root.resolve("old"));
        old.write(MAIN.replace("Main", "net/Server"), "class Server {}");
        old.finish("32");
        old.finish("33");
        var fresh = course(root.resolve("new"));

        fresh.say(new ImportCommand(), root.resolve("old").toString());

        assertThat(root.resolve("new").resolve(MAIN.replace("Main", "net/Server"))).hasContent("class Server {}");
        assertThat(fresh.progress().lab("32").isFinished()).isTrue();
        assertThat(fresh.progress().lab("33").isFinished()).isTrue();
    }

    private static SmallCourse course(Path root) throws IOException {
        var course = new SmallCourse(root);
        course.write(MAIN, OwnBrokerSource.EMPTY.files().get("ownbroker/Main.java"));
        course.write(OURS + "Main.java", "class Main {\n    int records; // since::32\n    int disk; // since::33\n}\n");
        course.write(OURS + "Journal.java", "// since::33\nclass Journal {\n}\n");
        for (var folder : new String[] {"32-own-records", "33-own-disk"}) {
            course.write("labs/31-38-own-broker/steps/" + folder + ".yaml", """
                {lab: "%s", name: %s, packageName: ownbroker, learn: all, moment: it works,
                 steps: [{number: 1, title: Begin, kind: core, minutes: 10, file: Main.java}]}
                """.formatted(folder.substring(0, 2), folder.substring(3)));
        }
        return course;
    }
}
