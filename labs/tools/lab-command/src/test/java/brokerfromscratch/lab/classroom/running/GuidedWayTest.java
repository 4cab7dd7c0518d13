package brokerfromscratch.lab.classroom.running;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.OwnBrokerLab;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("A small broker that was typed from the book")
class GuidedWayTest {
    private final List<OwnBrokerLab> labs = Course.of(new Repository(Path.of("../../.."))).ownBrokerLabs();

    @Test
    @DisplayName("is not taken for a copy of somebody else's, even in the middle of a step")
    void noCopy() {
        var lab = labs.get(0);
        var own = new OwnCode(lab.answerKey().free(Set.of()));

        assertThat(lab.pieces().of(31, 1)).isNotEmpty().allMatch(piece -> own.fingerprint(piece.after().text()).isEmpty());
    }

    @Test
    @Tag("long")
    @DisplayName("is recognised as ours step by step, even without its comments")
    void recognised() {
        for (var lab : labs) {
            var key = lab.answerKey();
            for (int step = 1; step <= lab.file().steps().size(); step++) {
                var typed = new TreeMap<>(lab.oursAfter(step).files());
                typed.replaceAll((name, text) -> text.replaceAll("(?m)^ *[/*].*", ""));

                assertThat(key.hasFinishedCode(step, typed)).as("lab %s, step %d", lab.lab(), step).isTrue();
                assertThat(key.hasFinishedCode(step, lab.oursAfter(step - 1).files())).isFalse();
            }
            assertThat(key.percentOurs(Map.of("Main.java", "class Main { int ofAnotherDesign; }"))).isEmpty();
        }
    }
}
