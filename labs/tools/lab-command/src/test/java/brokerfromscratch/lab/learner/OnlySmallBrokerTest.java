package brokerfromscratch.lab.learner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import brokerfromscratch.lab.course.LearnerCode;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A learner whose only green steps are in the small broker")
class OnlySmallBrokerTest {
    @Test
    @DisplayName("is sent from --mine to lab run NN, and is not told that no step is green")
    void mine(@TempDir Path root) throws Exception {
        var course = new SmallCourse(root);
        course.write("labs/31-38-own-broker/steps/32-own-records.yaml", """
            {lab: "32", name: own-records, packageName: ownbroker, learn: all, moment: it works,
             steps: [{number: 1, title: Begin, kind: core, minutes: 10, file: Main.java}]}
            """);
        course.finish("32");
        var code = LearnerCode.of(course.repository());

        assertThatThrownBy(code::requireAny).hasMessageContaining("run 32").hasMessageNotContaining("green");
        assertThat(code.inWords()).singleElement().asString().contains("in the small broker");
    }
}
