package brokerfromscratch.lab.check;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.course.Chapter;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.CourseLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A quoted requirement")
class RequirementsTest {
    private static final Course COURSE = Course.of(new Repository(Path.of("../../..")));
    /** Code marks, passthroughs, emphasis, links, anchors, attributes, escapes and entities. */
    private static final Pattern MARKUP = Pattern.compile(
        "`|\\+\\S*\\+|(?<!\\w)([*_#])\\S.*\\1(?!\\w)|\\w:\\S*\\[|<<|\\[\\[|\\{[\\w-]+}|\\\\|&#?\\w+;|([~^])\\S+\\2");

    @ParameterizedTest
    @DisplayName("has the words and the code that the book shows")
    @CsvSource(delimiter = '|', textBlock = """
        accept `+*+` or `+User:*+`;                        | accept * or User:*
        return `a * b`, or `a_b_c` in `C++`.               | return a * b, or a_b_c in C++
        keep *all* _old_ `__consumer_offsets`;             | keep all old __consumer_offsets
        compare with `\\<=`, for 5{nbsp}ms;                | compare with <=, for 5 ms
        use xref:../a.adoc#b[a `Log`] of <<step-1,step 1>> | use a Log of step 1
        """)
    void markup(String written, String shown, @TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("README.adoc"), ". [[must-x]]" + written);

        assertThat(new Requirements(folder).words("x")).contains(shown);
    }

    @Test
    @DisplayName("has no markup left, and reads as in its chapter, in every lab")
    void allLabs() {
        var labs = COURSE.layerLabs().stream().filter(CourseLab::exists).toList();
        assertThat(labs).isNotEmpty();
        for (var lab : labs) {
            var requirements = new Requirements(lab.home());
            var chapter = Chapter.of(lab);
            var stale = "labs/%s/README.adoc is stale; run: ./lab author starters %s".formatted(lab.folder(), lab.file().lab());
            assertThat(requirements.names()).as(stale).isNotEmpty();
            for (var name : requirements.names()) {
                var words = requirements.words(name).orElseThrow();
                assertThat(chapter.anchors()).as(stale).containsKey("must-" + name);
                assertThat(chapter.lines().get(chapter.anchors().get("must-" + name)).replace('\u00a0', ' ')).as(stale)
                    .contains(words);
                assertThat(words).as(lab.folder()).doesNotContainPattern(MARKUP);
            }
        }
    }

    @Test
    @DisplayName("or a promise opens every step in lab watch, and the methods to call have no markup left")
    void allSteps() {
        assertThat(COURSE.layerLabs().stream().filter(CourseLab::exists)).allSatisfy(lab -> lab.file().steps().forEach(step -> {
            var page = new Requirements(lab.home());
            var goal = page.promiseOf(step.number()).or(() -> page.openIn(step.number()).findFirst().flatMap(page::words));
            assertThat(goal.orElse("")).as("%s, step %d", lab.folder(), step.number()).isNotBlank().doesNotContainPattern(MARKUP);
            assertThat(String.join("\n", page.toolsOf(step.number(), ""))).doesNotContain("`", "xref:", "----", "|===");
        }));
    }
}
