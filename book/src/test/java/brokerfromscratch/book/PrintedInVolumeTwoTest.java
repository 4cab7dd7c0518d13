package brokerfromscratch.book;

import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;

@DisplayName("What is printed outside the recommended course runs")
@Tag("release")
class PrintedInVolumeTwoTest extends PrintedTest {
    @Override
    boolean runs(Path file, Course course) {
        return !super.runs(file, course);
    }
}
