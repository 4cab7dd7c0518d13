package brokerfromscratch.lab.classroom.collecting;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import brokerfromscratch.lab.classroom.SmallClass;
import brokerfromscratch.lab.classroom.common.FullDisk;
import brokerfromscratch.lab.course.Course;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A work folder that can't be written to")
class FullDiskTest {
    @TempDir
    private Path folder;

    /** A file in its place refuses every write, as a full disk does, and also for root. */
    @Test
    @DisplayName("ends the run, and isn't blamed on the hand-in")
    void unpacking() throws IOException {
        var small = SmallClass.in(folder);
        small.write("sent/Step1.java", SmallClass.source(1, "return 1;"));
        var reader = new SubmissionReader(Course.of(small.repository()), null);
        var unpacker = new Unpacker(reader, Files.createFile(folder.resolve("work")));

        assertThatThrownBy(() -> unpacker.of(folder.resolve("sent"))).isInstanceOf(FullDisk.class)
            .hasMessageContaining("No mark has changed");
    }
}
