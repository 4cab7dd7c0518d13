package brokerfromscratch.lab.tasks;

import static brokerfromscratch.lab.tasks.TaskResult.State.FAILING;
import static brokerfromscratch.lab.tasks.TaskResult.State.FILLED_IN_BY_US;
import static brokerfromscratch.lab.tasks.TaskResult.State.NOT_FOUND;
import static brokerfromscratch.lab.tasks.TaskResult.State.OPEN;
import static brokerfromscratch.lab.tasks.TaskResult.State.SOLVED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.OwnBrokerLab;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.pieces.Task;
import brokerfromscratch.lab.project.Given;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The tasks of a small broker")
class TaskJudgeTest {
    private static final OwnBrokerLab LAB = (OwnBrokerLab) Course.of(new Repository(Path.of("../../.."))).lab("33");

    @TempDir
    private Path folder;

    @Test
    @Tag("long")
    @DisplayName("are tested if they have our code and no record, and are open until they are reached")
    void typed() throws IOException {
        assertThat(judge(LAB.oursAfter(2).files(), Map.of())).extracting(TaskResult::state, TaskResult::hasOurCode)
            .containsExactly(tuple(SOLVED, true), tuple(SOLVED, true), tuple(OPEN, false), tuple(OPEN, false),
                tuple(OPEN, false));
    }

    @Test
    @DisplayName("are not found in another design, or in sources that are too large")
    void otherDesign() throws IOException {
        var other = "package ownbroker;\nclass Main {\n    int aFieldOfAnotherDesign = 1;\n}\n";

        assertThat(judge(Map.of("ownbroker/Main.java", other), Map.of())).extracting(TaskResult::state).containsOnly(NOT_FOUND);
        assertThat(judge(Map.of("ownbroker/Main.java", other.repeat(10_000)), Map.of())).extracting(TaskResult::state)
            .containsOnly(NOT_FOUND);
    }

    @Test
    @DisplayName("earn nothing if they were given as our answer, even after an edit")
    void editedAnswer() throws IOException {
        var files = with(Map.of("33-intact-entries", LAB.pieces().named(33, "intact-entries").task().alternative()));

        assertThat(judge(files, allGiven())).extracting(TaskResult::state).containsOnly(FILLED_IN_BY_US);
    }

    @Test
    @DisplayName("are not found if their stub was renamed, which is not the same as not reached")
    void renamed() throws IOException {
        var files = new TreeMap<>(LAB.oursAfter().files());
        files.replaceAll((path, text) -> text.replace("isEnough", "suffices"));
        var given = allGiven();
        given.put("33-is-enough", Given.STUB);

        assertThat(judge(files, given)).last().extracting(TaskResult::state).isEqualTo(NOT_FOUND);
    }

    @Test
    @Tag("long")
    @DisplayName("are solved even if another file is beyond repair")
    void besideBrokenFile() throws IOException {
        var files = with(Map.of());
        var broken = LAB.pieces().named(33, "is-enough");
        files.compute(broken.path(), (path, text) -> text.replace(";\n", "\n"));
        files.put("ownbroker/Scratch.java", "class Scratch { int unfinished(");
        var given = allGiven();
        given.putAll(Map.of("33-original", Given.STUB, broken.id(), Given.STUB));

        assertThat(judge(files, given)).extracting(TaskResult::state)
            .contains(SOLVED).last().matches(state -> !state.isJudged());
    }

    @Test
    @Tag("long")
    @DisplayName("are solved even if their tests meet another task that is open, and others do not compile")
    void besideStub() throws IOException {
        var files = with(Map.of("33-commit-entry", LAB.pieces().named(33, "commit-entry").task().stub(),
            "33-intact-entries", LAB.pieces().named(33, "intact-entries").task().alternative(),
            "33-original", Task.bodyOf("return 1;"), "33-is-enough", Task.bodyOf("return 0;")));
        var given = allGiven();
        given.replaceAll((id, answer) -> id.startsWith("33-") ? Given.STUB : answer);

        assertThat(judge(files, given)).extracting(TaskResult::state)
            .containsExactly(OPEN, SOLVED, FAILING, SOLVED, FAILING);
    }

    @Test
    @DisplayName("get our answer with its imports in place of a stub")
    void imports() throws IOException {
        var task = LAB.pieces().named(33, "require-next");
        var files = with(Map.of(task.id(), task.task().stub()));
        assertThat(files.get(task.path())).doesNotContain("protocol.Errors;");

        var project = LAB.shared().read(Folders.fill(folder, files), Map.of());
        assertThat(project.with(Given.ANSWER, List.of(task)).get(task.path()))
            .contains("protocol.Errors;", String.join("\n", task.task().body())).doesNotContain(Task.YOUR_TURN);
    }

    private static Map<String, Given> allGiven() {
        return new TreeMap<>(LAB.pieces().tasks().stream().filter(task -> task.lab() <= 33)
            .collect(Collectors.toMap(Piece::id, _ -> Given.ANSWER)));
    }

    private static Map<String, String> with(Map<String, List<String>> bodies) {
        return new TreeMap<>(LAB.pieces().withBodies(task -> bodies.getOrDefault(task.id(), task.task().body()))
            .programAfter(33, Integer.MAX_VALUE));
    }

    /** Returns the results of lab 33's own tasks. */
    private List<TaskResult> judge(Map<String, String> files, Map<String, Given> given) throws IOException {
        var judge = new TaskJudge(LAB, Folders.fill(folder.resolve("sources"), files), given, folder.resolve("work"));
        assertThat(judge.test()).isTrue();
        return judge.results().stream().filter(task -> task.lab().equals("33")).toList();
    }
}
