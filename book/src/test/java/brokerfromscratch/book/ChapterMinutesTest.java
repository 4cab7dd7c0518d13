package brokerfromscratch.book;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.steps.LabFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("The minutes in a chapter on the small broker")
class ChapterMinutesTest {
    private static final Path ROOT = Path.of(System.getProperty("book.root")).toAbsolutePath().normalize();
    private static final Course COURSE = Course.of(new Repository(ROOT));

    static Stream<String> chapters() {
        return COURSE.ownBrokerLabs().stream().map(CourseLab::folder);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("chapters")
    @DisplayName("are those of its steps in the lab, for both paces")
    void steps(String chapter) throws IOException {
        var steps = COURSE.lab(chapter).file().steps();

        assertThat(numbers("\\|\\d \\|<<step.* \\|(\\d+) \\|\\d+", chapter))
            .isEqualTo(numbers("\\*(\\d+) minutes\\*, task by task", chapter))
            .isEqualTo(steps.stream().map(LabFile.Step::taskMinutes).toList());
        assertThat(numbers("\\|\\d \\|<<step.* \\|(\\d+)", chapter))
            .isEqualTo(numbers("\\.The guided way: line by line, (\\d+) minutes", chapter))
            .isEqualTo(steps.stream().map(LabFile.Step::minutes).toList());
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("chapters")
    @DisplayName("add up to the lab's, and the menu shows those of the recommended pace")
    void totals(String chapter) throws IOException {
        var lab = COURSE.lab(chapter).file();
        var sources = Sources.of(ROOT);

        assertAddsUp(numbers("\\|\\d? \\|.* \\|(\\d+) \\|\\d+", chapter), lab.taskMinutes());
        assertAddsUp(numbers("\\|\\d? \\|.* \\|\\d+ \\|(\\d+)", chapter), lab.minutes());
        assertThat(sources.course().chapter(chapter).flatMap(sources::minutesOfLab)).contains(String.valueOf(lab.taskMinutes()));
    }

    private static void assertAddsUp(List<Integer> column, int total) {
        assertThat(column).endsWith(total);
        assertThat(column.stream().limit(column.size() - 1L).mapToInt(Integer::intValue).sum()).isEqualTo(total);
    }

    /** Returns the number in the first group of each line that matches. */
    private static List<Integer> numbers(String line, String chapter) throws IOException {
        var text = Files.readString(ROOT.resolve("book/chapters/" + chapter + ".adoc"));
        return Pattern.compile("(?m)^" + line + "$").matcher(text).results().map(found -> Integer.valueOf(found.group(1)))
            .toList();
    }
}
