package brokerfromscratch.lab.learner;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.project.Pace;
import brokerfromscratch.lab.project.TaskState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("lab start with a task's name")
@Tag("long")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "it uses symbolic links")
class CatchUpTest {
    private static final List<Piece> MORNING = Computer.OURS.of(37, 1).stream().filter(Piece::isTask).toList();

    private Computer computer;

    @BeforeEach
    void cloneCourse(@TempDir Path folder) throws IOException {
        computer = new Computer(folder);
    }

    @AfterEach
    void removeLinks() throws IOException {
        computer.close();
    }

    @Test
    @DisplayName("brings a newcomer to that task and its pace, and changes nothing for somebody who is there or further on")
    void newcomer() throws Exception {
        catchUp(1);
        var files = computer.project().files();

        assertThat(computer.context().pace()).contains(Pace.TASKS);
        assertThat(MORNING).map(computer.project()::state)
            .containsExactly(TaskState.OURS, TaskState.OPEN, TaskState.OPEN, TaskState.OPEN);
        assertThat(List.of(catchUp(1), catchUp(0), computer.lab("start Topics.validate")))
            .allMatch(said -> said.contains("nothing has changed"));
        assertThat(computer.project().files()).isEqualTo(files);
    }

    @Test
    @DisplayName("replaces only the earlier answers that fail or have a syntax error, even within a step")
    void withinStep() throws Exception {
        catchUp(0);
        computer.answer(MORNING.get(0), "// is right\n" + String.join("\n", MORNING.get(0).task().alternative()));
        computer.answer(MORNING.get(1), "throw new IllegalStateException(); // is wrong");
        computer.answer(MORNING.get(2), "if (halfWritten");
        computer.answer(MORNING.get(3), "throw new IllegalStateException(); // is current");

        var said = catchUp(3);

        assertThat(String.join("", computer.project().files().values())).as(said).contains("// is right", "// is current")
            .doesNotContain("// is wrong", "halfWritten");
        assertThat(catchUp(3)).contains("nothing has changed");
    }

    @Test
    @DisplayName("supplies a task without points like given code, which a restore repairs")
    void restored() throws Exception {
        computer.lab("start validate");
        var frames = computer.sources().resolve("ownbroker/Frames.java");
        var given = Files.readString(frames);
        Files.writeString(frames, given.replace("length > MAX_BYTES", "length > 20"));

        assertThat(computer.lab("start 31 3")).contains("Frames.read, which has replaced yours");
        assertThat(Files.readString(frames)).isEqualTo(given);
    }

    @Test
    @DisplayName("can't be mistaken for a lab, and lists the tasks after a typo")
    void names() throws Exception {
        assertThat(Computer.OURS.tasks()).allMatch(task -> computer.context().course().find(task.task().typed()).isEmpty());
        assertThat(computer.lab("start onAcepted")).startsWith("lab: ").contains("Replication.onAccepted");
    }

    private String catchUp(int index) throws Exception {
        return computer.lab("start " + MORNING.get(index).task().method());
    }
}
