package brokerfromscratch.book;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.pieces.Pieces;
import brokerfromscratch.lab.pieces.Task;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.owasp.encoder.Encode;

/** Reads each listing from its stand-in, which {@link CodeHostTest} keeps current. */
@DisplayName("A tour of the small broker's given code")
class ToursTest {
    private static final Path ROOT = Path.of(System.getProperty("book.root")).toAbsolutePath().normalize();
    private static final Pieces PIECES = Pieces.read(ROOT.resolve(SmallBrokerMacro.MODULE));
    private static final Pattern STEP = Pattern.compile("(?ms)^== Step (\\d):.*?(?=^== )");
    private static final Pattern LISTING = Pattern.compile("(?ms)^program::(?:\\V+\\R)+?----$(.*?)^----$");
    /** A shorter line, such as {@code restartTimer();}, tells nothing by itself. */
    private static final int TELLING_LENGTH = 30;

    record Step(String chapter, int lab, int number, String text) {
        List<String> listings() {
            return LISTING.matcher(text).results().map(found -> found.group(1)).toList();
        }

        @Override
        public String toString() {
            return chapter + ", step " + number;
        }
    }

    static List<Step> steps() throws IOException {
        var steps = new ArrayList<Step>();
        for (var chapter : GuidedWayTest.chapters().toList()) {
            var lab = Integer.parseInt(chapter.substring(0, 2));
            STEP.matcher(Files.readString(ROOT.resolve("book/chapters/" + chapter + ".adoc"))).results()
                .forEach(found -> steps.add(new Step(chapter, lab, Integer.parseInt(found.group(1)), found.group())));
        }
        return steps;
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("steps")
    @DisplayName("prints the code of its own step, on a code host and on the site")
    void printsItsStep(Step step) throws IOException {
        var site = Html.text(Files.readString(ROOT.resolve("book/target/site/chapters/" + step.chapter() + ".html")));

        assertThat(step.text()).containsSubsequence("\n=== The ", "\nprogram::", ".The guided way");
        assertThat(step.text().lines()).filteredOn(line -> line.startsWith("program::"))
            .allMatch(line -> line.endsWith(",lab=%d,step=%d]".formatted(step.lab(), step.number())));
        assertThat(step.listings()).allMatch(code -> site.contains(Html.text(Encode.forHtml(code))));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("steps")
    @DisplayName("shows the code that calls each of its tasks, unless the reader writes that code in the same step")
    void showsCallers(Step step) {
        var tasks = PIECES.of(step.lab(), step.number()).stream().filter(Piece::isTask).map(Piece::task).toList();
        var answers = tasks.stream().flatMap(task -> task.body().stream());
        var callers = Stream.concat(step.listings().stream(), answers).collect(Collectors.joining("\n"));

        assertThat(tasks).allSatisfy(task -> assertThat(callers).containsPattern("\\b" + task.method() + "[()]"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("steps")
    @DisplayName("has no part of an answer that is still to come, and no link to the finished program")
    void givesNothingAway(Step step) {
        var shown = String.join(" ", statements(step.listings().stream().flatMap(String::lines)));

        assertThat(PIECES.tasks()).filteredOn(task -> task.compareToStep(step.lab(), step.number()) >= 0)
            .allSatisfy(task -> assertThat(tellingParts(task.task())).as(task.name()).isNotEmpty().noneMatch(shown::contains));
        assertThat(step.text()).doesNotContainPattern("(xref|link):\\S*(small-broker\\.adoc|" + SmallBrokerMacro.MODULE + ")");
    }

    @Test
    @DisplayName("gets only the stub if it names a task")
    void stub() {
        assertThat(listing("fits", "1")).contains(Task.YOUR_TURN + "fits").doesNotContain("termBefore");
    }

    @Test
    @DisplayName("gets a method without the lines that a later step adds")
    void asInThatStep() {
        assertThat(listing("propose", "2")).doesNotContain("MESSAGE_TOO_LARGE");
        assertThat(listing("propose", "3")).contains("MESSAGE_TOO_LARGE");
    }

    @Test
    @DisplayName("can't name a method or a step that doesn't exist")
    void mistakes() {
        assertThatIllegalArgumentException().isThrownBy(() -> listing("accept+makeRoomFor", "1"))
            .withMessage("in step 1 of lab 37, Replication has no method makeRoomFor");
        assertThatIllegalArgumentException().isThrownBy(() -> listing("accept", "4")).withMessage("lab 37 has no step 4");
        assertThatIllegalArgumentException().isThrownBy(() -> listing("accept", "one")).withMessageContaining("step=");
    }

    private static String listing(String methods, String step) {
        var attributes = Map.of("method", methods, "lab", "37", "step", step);
        return String.join("\n", GivenMethods.of("Replication", attributes).linesIn(PIECES));
    }

    /** Returns each long line of our answer, and each two lines in a row. */
    private static List<String> tellingParts(Task task) {
        var lines = statements(task.body().stream());
        var pairs = IntStream.range(1, lines.size()).mapToObj(index -> lines.get(index - 1) + " " + lines.get(index));
        return Stream.concat(lines.stream().filter(line -> line.length() >= TELLING_LENGTH), pairs).toList();
    }

    private static List<String> statements(Stream<String> lines) {
        return lines.map(String::strip).filter(line -> !line.isEmpty() && !line.equals("}")).toList();
    }
}
