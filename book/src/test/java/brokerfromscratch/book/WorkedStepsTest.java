package brokerfromscratch.book;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("A step with a worked answer")
class WorkedStepsTest {
    private static final Path ROOT = Path.of(System.getProperty("book.root")).toAbsolutePath().normalize();
    private static final Pattern STEP = Pattern.compile("(?s)// tag::step-(\\d+)\\[](.*?)// end::step-\\1\\[]");
    private static final String FOLD = "[%collapsible.rules]";
    private static final int TERMINAL_COLUMNS = 80;

    /** @param open the text before the fold */
    record Step(String lab, String number, String open, String fold) {
        @Override
        public String toString() {
            return lab + ", step " + number;
        }
    }

    @ParameterizedTest
    @MethodSource("steps")
    @DisplayName("has one promise, which is short enough for the top of a terminal")
    void promise(Step step) {
        assertThat(step.open().split("\n\n")).filteredOn(paragraph -> paragraph.startsWith("*Your promise:* "))
            .singleElement().asString().hasSizeLessThan(4 * TERMINAL_COLUMNS);
    }

    @ParameterizedTest
    @MethodSource("steps")
    @DisplayName("answers each of its numbered questions")
    void answers(Step step) {
        assertThat(numbered(step.fold())).isNotEmpty().hasSameSizeAs(numbered(step.open()));
    }

    @ParameterizedTest
    @MethodSource("steps")
    @DisplayName("prints the signatures as its file has them")
    void signatures(Step step) throws IOException {
        var name = between(step.open(), "minutes* · `", "`");
        var signatures = between(step.open(), "[source.signatures,java]\n----\n", "\n----").split("\n(?! )");

        try (var files = Files.walk(ROOT.resolve("solutions").resolve(step.lab()).resolve("src/main/java"))) {
            var source = Files.readString(files.filter(file -> file.endsWith(name)).findFirst().orElseThrow());
            assertThat(source).containsIgnoringWhitespaces(signatures);
        }
    }

    static List<Step> steps() throws IOException {
        var steps = new ArrayList<Step>();
        for (var chapter : Sources.of(ROOT).course().chapters()) {
            for (var step : STEP.matcher(LabSteps.chapter(ROOT, chapter.folder())).results().toList()) {
                var parts = step.group(2).split(Pattern.quote(FOLD));
                if (parts.length > 1) {
                    steps.add(new Step(chapter.folder(), step.group(1), parts[0], between(parts[1], "====", "====")));
                }
            }
        }
        return steps;
    }

    private static List<String> numbered(String text) {
        return text.lines().filter(line -> line.startsWith(". ") && !line.contains("[[must-")).toList();
    }

    private static String between(String text, String before, String after) {
        assertThat(text).containsSubsequence(before, after);
        var start = text.indexOf(before) + before.length();
        return text.substring(start, text.indexOf(after, start));
    }
}
