package brokerfromscratch.lab.learner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.project.ProjectRecord;
import brokerfromscratch.lab.project.Stop;
import brokerfromscratch.lab.tasks.Passed;
import brokerfromscratch.lab.tasks.TaskRoute;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** This class is in this module because the quick tests need the built jars. labs/tools/LONG-TESTS.md has longer runs. */
@DisplayName("A learner who goes task by task")
@Tag("long")
@Timeout(7_200)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "it uses symbolic links")
class DetoursTest {
    private static final Piece COMMIT = Computer.OURS.named(33, "commit-entry");
    private static final String RIGHT = "journal.append(entry); journal.force(); return entry.applyTo(state); // mine";

    @TempDir
    private Path folder;
    private Computer computer;

    @BeforeEach
    void cloneCourse() throws IOException {
        computer = new Computer(folder.resolve("first"));
    }

    @AfterEach
    void removeLinks() throws IOException {
        computer.close();
    }

    @Test
    @DisplayName("loses no line without being told, and always gets on by following lab's advice")
    void randomWalks() throws Exception {
        var first = Long.getLong("seed", 1);
        for (long seed = first; seed < first + Long.getLong("walks", 1); seed++) {
            try (var one = new Computer(folder.resolve(seed + "-one"));
                    var other = new Computer(folder.resolve(seed + "-other"))) {
                new DetourWalk(seed, List.of(one, other)).walk(Integer.getInteger("moves", 4));
            }
        }
    }

    @Test
    @DisplayName("keeps a passing answer with --ours, also in a clone, but not one that was broken since")
    void ours() throws Exception {
        computer.lab("start 33 --tasks");
        computer.answer(COMMIT, RIGHT);
        assertThat(computer.lab("start --ours")).contains("your answers: 1", "write   Journal.findEntries");

        Folders.delete(computer.root().resolve(".lab"));
        assertThat(computer.lab("start --ours")).contains("your answers: 1", "ours    Journal.findEntries");

        computer.edit(COMMIT.path(), "journal.force\\(\\); ", "");
        assertThat(computer.lab("start --ours")).containsPattern("ours    SingleNode.commitEntry, .* edited since it passed");
        assertThat(computer.text(COMMIT.path())).doesNotContain("// mine");
    }

    @Test
    @DisplayName("keeps a right answer with --ours, even if an edit of the given code fails its test")
    void faultElsewhere() throws Exception {
        computer.lab("start 33 --tasks");
        computer.answer(COMMIT, RIGHT);
        assertThat(computer.edit("ownbroker/Journal.java", "void force\\(\\) \\{", "$0 if (true) { return; }")).isTrue();

        assertThat(computer.lab("start --ours")).contains("your answers: 1");
    }

    @Test
    @DisplayName("goes on after a green step, but an answer that fails its quick test isn't called passed")
    void greenStep() throws Exception {
        computer.lab("start 33 --tasks");
        computer.answer(COMMIT, RIGHT.replace("journal.force(); ", ""));
        Passed.of(computer.context()).noteGreen(Stop.of(COMMIT)::equals);

        assertThat(computer.lab("start")).contains("fails the quick test", "check 33 1 --rules", "write   Journal.findEntries");
        assertThat(TaskRoute.current(computer.context()).orElseThrow().tally(computer.context().lab("33"))).startsWith("0 of");

        Folders.delete(computer.root().resolve(".lab"));
        assertThat(computer.lab("start --ours")).contains("your answers: 1");
        assertThat(computer.sources().resolve(ProjectRecord.PATH)).content(UTF_8).contains("33-commit-entry: stub, green");
    }
}
