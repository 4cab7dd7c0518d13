package brokerfromscratch.lab.classroom.collecting;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.classroom.common.TextFiles;
import brokerfromscratch.lab.project.Given;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A cover sheet")
class CoverSheetTest {

    @Test
    @DisplayName("yields what is valid of its record of tasks, and keeps its name")
    void record() throws IOException {
        var notes = new ArrayList<String>();
        assertThat(sheet("").readTasksGiven(notes)).isEmpty();
        assertThat(sheet(", \"tasksGiven\": {\"33-original\": \"STUB\", \"33-is-enough\": \"ANSWER\"}").readTasksGiven(notes))
            .isEqualTo(Map.of("33-original", Given.STUB, "33-is-enough", Given.ANSWER));
        assertThat(notes).isEmpty();

        assertThat(sheet(", \"tasksGiven\": [1], \"tasks\": 7").readTasksGiven(notes)).isEmpty();
        assertThat(sheet(", \"tasksGiven\": {\"33-original\": \"STUB\", \"a\": null, \"b\": {}}").readTasksGiven(notes))
            .containsOnlyKeys("33-original");
        assertThat(notes).hasSize(2);
    }

    private static CoverSheet sheet(String more) throws IOException {
        var sheet = TextFiles.JSON.readValue("{\"schema\": 1, \"name\": \"A\", \"lab\": \"33\"" + more + "}", CoverSheet.class);
        assertThat(sheet.name()).isEqualTo("A");
        return sheet;
    }
}
