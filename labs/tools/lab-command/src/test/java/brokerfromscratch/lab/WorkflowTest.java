package brokerfromscratch.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The GitHub workflow")
class WorkflowTest {
    private static final String VARIABLE = "vars.RUN_WORKFLOW == 'true'";
    private static final String TOPIC = "contains(github.event.pull_request.base.repo.topics, 'run-workflow')";

    @Test
    @DisplayName("runs only where it was turned on, and tests a fork's pull request, which has no variables, without publishing")
    void conditions() throws IOException {
        JsonNode jobs = new YAMLMapper().readTree(Path.of("../../../.github/workflows/build.yml").toFile()).get("jobs");

        assertThat(jobs).isNotEmpty().allSatisfy(job -> {
            var alternatives = List.of(job.get("if").asText().split(" \\|\\| "));
            if (job.has("permissions")) {
                assertThat(alternatives).singleElement().asString().startsWith(VARIABLE + " && ");
            } else {
                assertThat(alternatives).containsExactly(VARIABLE, TOPIC);
            }
        });
    }
}
