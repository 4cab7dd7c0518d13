package brokerfromscratch.lab.classroom.showing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.classroom.running.Grade;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A feedback page")
class PathFilterTest {
    private static final String HOME = "/users/the instructor";

    private final PathFilter filter = new PathFilter(List.of(HOME, HOME + "/my course", "/in", "/"));

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        Seed 3 fails. Open this page in a browser: file:///a%20b/seed-3.html | Seed 3 fails.
        Seed 3 fails. Open this page in a browser: file:///a%20b/se ...      | Seed 3 fails.
        Seed 3 fails. Open this page in a browser: fil ...                   | Seed 3 fails.
        Seed 3 fails. page: file:///a/seed-3.html replay: seed 3             | Seed 3 fails. replay: seed 3
        loaded from jar:file:/opt/lib.jar, twice                             | loaded from lib.jar, twice
        at file:/o'brien/K%C3%BCrs%20(2027),x/A.class and more               | at A.class and more
        / by zero. It printed target/lab/grade/7/node-1.log                  | / by zero. It printed node-1.log
        NoSuchFileException: ~/my course/tmp/0.log.                          | NoSuchFileException: 0.log.
        cannot read ~/week-1 (denied)                                        | cannot read (a path) (denied)
        your home is ~                                                       | your home is (a path)
        cannot read ~/my co ...                                              | cannot read (a path) ...
        /an old/clone/target/lab/grade/7/run1/A.java:3: error                | A.java:3: error
        in C:\\An old\\clone\\target\\lab\\grade\\7\\A.java:3                | in A.java:3
        /an old/clone/labs/tools/target/libs/a.jar:/an old/clone/labs/to ... | a.jar:(a path) ...
        in target/lab/grade/7/run1/A.java:3                                  | in A.java:3
        """)
    @DisplayName("shows no path or address on the instructor's computer, even if it's cut off or from another clone")
    void removed(String failure, String shown) {
        assertThat(filter.apply(failure.replace("~", HOME))).isEqualTo(shown);
    }

    @Test
    @DisplayName("keeps the paths that belong to a lab")
    void kept() {
        var failure = "Missing file: /controller, /users/1, /in-sync and /tmp/kafka-logs. See labs/A.java, or ./lab hint ...";

        assertThat(filter.apply(failure)).isEqualTo(failure);
    }

    @Test
    @DisplayName("hides the folder of any week in the grade book, which the instructor's table still shows")
    void page(@TempDir Path out) throws IOException {
        var sent = SampleClass.typed("A", 1);
        new SampleTerm(out).run(new Grade(sent.origin(), "02-a", Grade.State.NOT_GRADED, Map.of(), List.of(),
            List.of("cannot read /usb/week/A.zip"), List.of(), sent.copies(), List.of()));
        assertThat(out.resolve("feedback/feedback-A.html")).content(UTF_8).contains("<li>cannot read A.zip</li>");
        assertThat(out.resolve("grades.csv")).content(UTF_8).contains("/usb/week/A.zip");
    }
}
