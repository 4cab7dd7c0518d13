package brokerfromscratch.lab.classroom.running;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.tasks.TaskResult;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("If the checks of a small broker count")
class FilledInTest {
    private static final Map<Integer, Grade.Score> PERFECT = Map.of(1, new Grade.Score("", 3, 3), 2, new Grade.Score("", 3, 3),
        Grade.MOMENT, new Grade.Score("", 9, 9));
    private static final List<TaskResult> TASKS = List.of(task("31-a", TaskResult.State.SOLVED),
        task("32-a", TaskResult.State.FILLED_IN_BY_US), task("32-b", TaskResult.State.SOLVED));

    @Test
    @DisplayName("a task that we filled in costs its share of the steps and of the moment")
    void share() {
        var ours = new FilledIn("32", TASKS);

        assertThat(ours.deduct(new TreeMap<>(PERFECT)).values()).extracting(Grade.Score::inWords)
            .containsExactly("6 of 9", "1 of 3", "2 of 3");
        assertThat(ours.note()).get().asString().contains("Task.32-a");
    }

    @Test
    @DisplayName("an answer that only equals ours costs nothing")
    void typed() {
        var typed = new TaskResult("32-a", 1, "Task.32-a", TaskResult.State.SOLVED, "", true);

        assertThat(new FilledIn("32", List.of(typed)).deduct(PERFECT)).isEqualTo(PERFECT);
    }

    private static TaskResult task(String id, TaskResult.State state) {
        return new TaskResult(id, 1, "Task." + id, state, "");
    }
}
