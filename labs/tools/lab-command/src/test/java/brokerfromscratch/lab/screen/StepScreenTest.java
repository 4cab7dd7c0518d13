package brokerfromscratch.lab.screen;

import static brokerfromscratch.lab.check.Status.FAILED;
import static brokerfromscratch.lab.check.Status.NOT_RUN;
import static brokerfromscratch.lab.check.Status.PASSED;
import static brokerfromscratch.lab.check.Status.TODO;
import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.check.CheckResult;
import brokerfromscratch.lab.check.InsideRun;
import brokerfromscratch.lab.check.LabReport;
import brokerfromscratch.lab.check.OutsideRun;
import brokerfromscratch.lab.check.Problem;
import brokerfromscratch.lab.check.Requirements;
import brokerfromscratch.lab.check.Status;
import brokerfromscratch.lab.steps.LabFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The requirements are those of lab 02: two of step 1, and one of step 2. */
@DisplayName("The screen of lab watch")
class StepScreenTest {
    private static final Path HOME = Path.of("../../02-segments");
    private static final LabFile LAB = LabFile.read(HOME.resolve("lab.yaml"));
    private static final Window USUAL = new Window(79, 24, false);
    private static final String FIRST = "visit every batch in order";

    private Standing standing;
    private Path home = HOME;
    private Set<String> holding = Set.of();
    private List<String> differences = List.of();

    @Test
    @DisplayName("begins with the text of the first requirement, and the place to write it")
    void starter() {
        assertThat(after(TODO, TODO, TODO, TODO)).contains("0 of 2", "Next:  your code must " + FIRST, "HeaderScan.java:29")
            .doesNotContain("expected").doesNotContainPattern("(?m)^\\+");
    }

    @Test
    @DisplayName("begins with the first requirement of the page, even if the first check belongs to another")
    void orderOfThePage() {
        assertThat(after(check(1, "scan-torn", TODO), check(1, "scan-all", TODO)))
            .contains("Next:  your code must " + FIRST, "to write   message of scan-all");
    }

    @Test
    @DisplayName("ticks off a requirement once, and not at all while an example fails")
    void wins() {
        assertThat(after(PASSED, FAILED, FAILED, TODO)).doesNotContain(FIRST)
            .containsSubsequence("Next:  your code must return false at an incomplete header", "Failing", "expected");
        after(TODO, TODO, TODO, TODO);
        assertThat(text(report(PASSED, TODO, TODO, TODO), new Window(79, 40, false))).contains("+ " + FIRST);
        assertThat(text(report(PASSED, TODO, TODO, TODO), new Window(79, 40, false))).doesNotContain(FIRST);
    }

    @Test
    @DisplayName("shows only the failure of the requirement that is next")
    void oneFailure() {
        assertThat(after(FAILED, FAILED, FAILED, FAILED)).contains("must " + FIRST, "message of scan-all")
            .containsOnlyOnce("message of");
    }

    @Test
    @DisplayName("marks no requirement while only a random case fails, and shows that case")
    void inDoubt() {
        assertThat(after(PASSED, PASSED, FAILED, TODO)).contains("the examples pass", "expected").doesNotContain("+ " + FIRST);
    }

    @Test
    @DisplayName("remembers what holds while the code does not compile")
    void compileError() {
        after(PASSED, PASSED, PASSED, TODO);
        var problem = new Problem(Problem.Kind.DOES_NOT_COMPILE, List.of("Segment.java:8"));

        var screen = new StepScreen(standing, USUAL, false);
        assertThat(text(screen.framed(screen.ofProblem(problem, List.of()), "")))
            .containsSubsequence("+ 1  - 2", "Step 2", "Next:  your code must", "does not compile yet", "Segment.java:8");
        assertThat(after(PASSED, PASSED, PASSED, PASSED)).contains("Step 2 is green").doesNotContain("Step 1 is green");
    }

    @Test
    @DisplayName("keeps a step green that a run from outside has not reached")
    void notRun() {
        holding = Set.of(Standing.green(1));
        home = Path.of("../../31-38-own-broker");
        var report = new LabReport(LAB, OutsideRun.complete(), null, report(NOT_RUN, NOT_RUN, NOT_RUN, FAILED).checks(), 0);

        assertThat(text(report, USUAL)).contains("+ 1  - 2", "Next check:  title of find-floor.", "message of find-floor");
    }

    @ParameterizedTest
    @CsvSource({"79, 24", "59, 20", "110, 50"})
    @DisplayName("fits a long failure into the window, breaks it between words, and keeps the likely cause")
    void fits(int width, int height) {
        var words = "mountain ".repeat(40);
        var check = new CheckResult("A", "a", "title", "scan-all", false, 1, false, FAILED, (words + "\n").repeat(30),
            words, words, words + "\nA likely cause: the end", List.of(), List.of("\u001b[2J" + words), 0, 0);

        var text = text(new LabReport(LAB, new InsideRun(), null, List.of(check), 0), new Window(width, height, false));

        assertThat(text.lines()).hasSize(height).allMatch(line -> line.length() <= width);
        assertThat(text).contains("A likely cause: the end", "expected", "got", "q quit").doesNotContain("\u001b")
            .doesNotContainPattern("(?m) (m|mo|mou|moun|mount|mounta|mountai)$");
    }

    @Test
    @DisplayName("scrolls a page no further than its text")
    void page() {
        var window = new Window(79, 6, false);
        var page = new Page(Page.Kind.READING, "Title", List.of("one", "two", "three", "four"), 1);

        assertThat(text(page.lines(window, ""))).contains("more below", "two\nthree");
        assertThat(text(page.turned(9, window).lines(window, ""))).contains("the end", "three\nfour");
        assertThat(text(page.turned(9, window).scrolledBy(-2, window).lines(window, ""))).contains("one\ntwo");
    }

    @Test
    @DisplayName("shows what the code has printed before a todo, even in another check of the step")
    void printedBeforeTodo() {
        var printing = new CheckResult("A", "a", "title", "scan-torn", false, 1, false, TODO, "write it", null, null, "",
            List.of(), List.of("from is 0"), 0, 0);

        assertThat(after(printing)).contains("to write", "printed    from is 0");
        assertThat(after(check(1, "scan-all", TODO), printing)).contains("printed    in A.a:", "from is 0");
    }

    @Test
    @DisplayName("names the class of a failed check, and the requirement that its assertion names")
    void anotherRequirement() {
        var failed = new CheckResult("A", "a", "its title", "scan-all", false, 1, false, FAILED, "a value", "1", "2", "",
            List.of(), List.of(), 0, 0, "scan-torn", "", false);

        assertThat(after(failed, check(1, "scan-torn", PASSED))).doesNotContain(FIRST, "its title")
            .contains("0 of 2", "your code must return false at an incomplete header", "Failing check:  A.a");
    }

    @Test
    @DisplayName("shares its room between a failure and the first differences from the book, and cuts none in half")
    void differences() {
        differences = Stream.of("A", "B", "C", "D", "E", "F")
            .flatMap(name -> Stream.of("  " + name + ".java:1", "    yours  " + name, "    ours   " + name)).toList();

        assertThat(after(FAILED, FAILED, FAILED, TODO)).contains("message of scan-all", "ours   A").doesNotContain("F.java")
            .containsPattern("ours   .\n  Press r for more");
    }

    private String after(CheckResult... checks) {
        return text(new LabReport(LAB, new InsideRun(), null, List.of(checks), 0), USUAL);
    }

    private String after(Status all, Status torn, Status random, Status floor) {
        return text(report(all, torn, random, floor), USUAL);
    }

    private String text(LabReport report, Window window) {
        standing = new Standing(report, new Requirements(home), holding);
        holding = standing.holding();
        var screen = new StepScreen(standing, window, false);
        return text(screen.framed(screen.ofChecks(differences, List.of(), true), ""));
    }

    private static String text(List<Line> lines) {
        return lines.stream().map(Line::text).collect(Collectors.joining("\n"));
    }

    private static LabReport report(Status all, Status torn, Status random, Status floor) {
        return new LabReport(LAB, new InsideRun(), null, List.of(check(1, "scan-all", all), check(1, "scan-torn", torn),
            check(1, "", random), check(2, "find-floor", floor)), 0);
    }

    private static CheckResult check(int step, String must, Status status) {
        return new CheckResult("Check", must.isEmpty() ? "randomCalls" : must, "title of " + must, must, false, step, false,
            status, "message of " + must, "1", "2", "", List.of("HeaderScan.java:29"), List.of(), 0, 0);
    }
}
