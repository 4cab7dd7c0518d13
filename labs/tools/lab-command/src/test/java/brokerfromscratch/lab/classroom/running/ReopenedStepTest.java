package brokerfromscratch.lab.classroom.running;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.classroom.SmallClass;
import brokerfromscratch.lab.classroom.common.TextFiles;
import brokerfromscratch.lab.course.LayerLab;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.Progress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A step that lab start has filled in")
class ReopenedStepTest {

    @Test
    @DisplayName("stays ours when it's edited or another file is reset, and is the learner's once its own file is reset")
    void reopened(@TempDir Path folder) throws IOException {
        var small = SmallClass.in(folder);
        var lab = (LayerLab) small.lab();
        var progress = Progress.of(small.repository());
        lab.start(2, false, LearnerContext.at(small.repository(), Terminal.recording(new ArrayList<>())));
        small.write("clone/" + SmallClass.SOURCES + "Step1.java", SmallClass.source(1, "return 2 - 1;"));
        lab.noteReset(progress);
        assertThat(progress.lab("02").givenSteps()).containsExactly(1);
        TextFiles.writeAll(lab.sourceRoot(), lab.starters().texts());
        lab.noteReset(progress);
        assertThat(progress.lab("02").givenSteps()).isEmpty();
    }
}
