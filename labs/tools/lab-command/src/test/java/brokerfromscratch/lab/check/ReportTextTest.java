package brokerfromscratch.lab.check;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.steps.LabFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A report for the reader")
class ReportTextTest {
    private static final LabFile LAB = new LabFile("98", "tally", "Tally", "tally", "to count", "It counts.", List.of(
        new LabFile.Step(1, "Count", LabFile.Kind.core, 10, "Tally.java", "count", List.of(), false, List.of(), 0),
        new LabFile.Step(2, "Count more", LabFile.Kind.core, 10, "Tally.java", "count", List.of(), false, List.of(), 0),
        new LabFile.Step(3, "Count all", LabFile.Kind.stretch, 10, "Tally.java", "count", List.of(), false, List.of(), 0)),
        null, 1, null, 0, 0);

    @TempDir
    private Path home;

    private static CheckResult remark(int step, String method) {
        return new CheckResult("CountCheck", method, "counts " + method, "", true, step, false, Status.FAILED, "count", null, null,
            "", List.of(), List.of(), 0, 0.1);
    }

    private static CheckResult check(int step, String method, Status status, String must) {
        var failed = status == Status.FAILED;
        return new CheckResult("CountCheck", method, "counts " + method, must, false, step, false, status, failed ? "count" : "",
            failed ? "at 0  01\nat 1  02" : null, failed ? "at 0  01\nat 1  03" : null, failed ? "One too many?" : "",
            failed ? List.of("Tally.count, Tally.java:5") : List.of(), List.of("hello"), 0, 0.1);
    }

    private List<String> lines(boolean all, CheckResult... checks) {
        return ReportText.of(new LabReport(LAB, new InsideRun(), null, List.of(checks), 1), home, all, false, false);
    }

    @Test
    @DisplayName("shows the first failing check of the first open step in full, then a line for each step")
    void first() throws IOException {
        Files.writeString(home.resolve("README.adoc"), """
            * [[must-all]] count `all`
              that come;
            * [[must-none]] forget none.
            """);

        var lines = lines(false, check(1, "one", Status.PASSED, ""), check(2, "two", Status.TODO, ""),
            check(2, "three", Status.FAILED, "all"), check(2, "four", Status.FAILED, ""));

        assertThat(lines.get(0)).startsWith("Step 2  counts three").endsWith("98-tally");
        assertThat(lines).containsSequence("  count", "  expected   at 0  01", "             at 1  02", "  got        at 0  01",
            "             at 1  03", "  One too many?", "  your code  Tally.count, Tally.java:5",
            "  rule       You must count all that come.", "  printed    hello");
        assertThat(lines).endsWith("  + Step 1  green    Count", "  x Step 2  0 of 3   Count more");
        assertThat(lines).noneMatch(line -> line.contains("counts four"));
    }

    @Test
    @DisplayName("shows the random case after a named check, with its line for JShell unbroken, and alone if nothing else fails")
    void randomCase() {
        var pasted = "  RandomCalls.repeat(TallyCalls.class, \"1" + " a1_0".repeat(40) + "\")";
        var random = check(1, "randomCalls", Status.FAILED, "").suspecting("To repeat it:\n" + pasted);

        var lines = lines(false, check(1, "one", Status.FAILED, ""), random);
        assertThat(lines.get(0)).startsWith("Step 1  counts one");
        assertThat(lines).containsSubsequence("  One too many?",
            "Random calls of step 1 fail, too. They also test requirements that seem to be met.", "  " + pasted);
        assertThat(lines(false, check(1, "one", Status.PASSED, ""), random).get(0)).startsWith("Step 1  counts randomCalls");
    }

    @Test
    @DisplayName("blames the requirement that an assertion names, and leaves that of its check open")
    void anotherRequirement() throws IOException {
        Files.writeString(home.resolve("README.adoc"), ". [[must-all]]count all;\n. [[must-none]]forget none.\n");

        assertThat(lines(false, check(1, "one", Status.FAILED, "all").breaking("none"), check(1, "two", Status.PASSED, "none")))
            .contains("  rule       You must forget none.", "  check      CountCheck.one")
            .endsWith("      - count all", "      x forget none").noneMatch(line -> line.contains("counts one"));
    }

    @Test
    @DisplayName("names the page of a failed simulated run, even if another check of its step comes first")
    void page() {
        var story = check(1, "outages", Status.FAILED, "").suspecting("3 steps are enough\nOpen this page in a browser: file:///a");

        assertThat(lines(false, check(1, "one", Status.FAILED, ""), story))
            .containsSubsequence("  One too many?", "  Open this page in a browser: file:///a");
        assertThat(lines(false, story)).containsOnlyOnce("  Open this page in a browser: file:///a");
    }

    @Test
    @DisplayName("shows which requirements of the current step hold, in the order of the page")
    void requirements() throws IOException {
        Files.writeString(home.resolve("README.adoc"), """
            . [[must-all]]count `all`;
            . [[must-none]]forget none;
            . [[must-last]]keep the last one.
            """);
        var all = check(1, "one", Status.PASSED, "all");

        assertThat(lines(false, check(1, "two", Status.PASSED, "none"), check(1, "three", Status.FAILED, "none"), all,
            check(1, "four", Status.TODO, "last"), check(2, "five", Status.TODO, "all")))
            .endsWith("  x Step 1  1 of 3   Count", "      + count all", "      x forget none", "      - keep the last one",
                "  - Step 2  to do    Count more");
    }

    @Test
    @DisplayName("gives no requirement a check mark if only a random case fails, because it may break any of them")
    void inDoubt() throws IOException {
        Files.writeString(home.resolve("README.adoc"), ". [[must-all]]count all;\n. [[must-none]]forget none.");
        var all = check(1, "one", Status.PASSED, "all");
        var random = check(1, "randomCalls", Status.FAILED, "");

        assertThat(lines(false, all, check(1, "two", Status.PASSED, "none"), random)).containsSequence(
            "  x Step 1  almost   Count", "      ? count all", "      ? forget none", "      x counts randomCalls");
        assertThat(lines(false, all, check(1, "two", Status.FAILED, "none"), random))
            .endsWith("  x Step 1  1 of 2   Count", "      + count all", "      x forget none");
    }

    @Test
    @DisplayName("names a cause only for the first failure of a step, because a later one may follow from it")
    void laterCause() {
        assertThat(lines(true, check(1, "one", Status.FAILED, "").suspecting("A likely cause: this"),
            check(1, "two", Status.FAILED, "").suspecting("A fact.\nA likely cause: that")))
            .contains("  A likely cause: this", "  A fact.").doesNotContain("  A likely cause: that");
    }

    @Test
    @DisplayName("of a broker that is judged from outside shows which checks of the current step hold")
    void requirementsFromOutside() {
        var report = new LabReport(LAB, new OutsideRun(List.of(), "", 1, true, OutsideRun.Scope.WITH_EARLIER_LABS), null,
            List.of(check(1, "one", Status.PASSED, ""),
            check(1, "two", Status.FAILED, ""), check(1, "three", Status.NOT_RUN, "")), 1);

        assertThat(ReportText.of(report, home, false, true, false))
            .endsWith("  x Step 1  1 of 3   Count", "      + counts one", "      x counts two", "      - counts three",
                "        `check --all` also runs the checks after a failure.");
    }

    @Test
    @DisplayName("shows a check that fails before a part that is not written yet, also in an earlier step")
    void failureFirst() {
        assertThat(lines(false, check(1, "one", Status.TODO, ""), check(2, "two", Status.FAILED, "")).get(0))
            .startsWith("Step 2  counts two");
    }

    @Test
    @DisplayName("shows a failed stretch step before the moment runs, and nothing if there is none")
    void beforeMoment() {
        var green = check(1, "one", Status.PASSED, "");
        var report = new LabReport(LAB, new InsideRun(), null, List.of(green, check(3, "three", Status.FAILED, "")), 1);

        assertThat(ReportText.beforeMoment(report, home, false).get(0)).startsWith("Step 3  counts three");
        var notBegun = new LabReport(LAB, new InsideRun(), null, List.of(green, check(3, "three", Status.TODO, "")), 1);
        assertThat(ReportText.beforeMoment(notBegun, home, false)).isEmpty();
    }

    @Test
    @DisplayName("shows a requirement without the markup of its links and emphasized words")
    void markup() throws IOException {
        Files.writeString(home.resolve("README.adoc"), """
            . [[must-all]]remove it. This is a xref:../../book/glossary.adoc#tombstone[tombstone], see <<step-2,step 2>>, and _not_ `MAX_SIZE_MS`;
            """);

        assertThat(lines(false, check(1, "one", Status.FAILED, "all"))).contains(
            "  rule       You must remove it. This is a tombstone, see step 2, and not MAX_SIZE_MS.");
    }

    @Test
    @DisplayName("shows a remark of the code review when no requirement fails, and counts the others")
    void remarks() {
        var remarks = List.of(remark(1, "two"), remark(1, "three"));
        var green = check(1, "one", Status.PASSED, "");

        var lines = lines(false, green, remarks.get(0), remarks.get(1), check(2, "four", Status.TODO, ""));
        assertThat(lines.get(0)).startsWith("Code review of step 1  counts two");
        assertThat(lines).anyMatch(line -> line.startsWith("Step 2  counts four"))
            .noneMatch(line -> line.contains("counts three")).contains("  + Step 1  green    Count; 2 remarks");

        assertThat(lines(false, green, remarks.get(0), check(2, "four", Status.FAILED, "")))
            .noneMatch(line -> line.contains("counts two")).anyMatch(line -> line.startsWith("Step 2  counts four"));
    }

    @Test
    @DisplayName("shows why the moment failed, also if a stretch step is not written or fails")
    void moment() {
        var moment = new CheckResult("Moment", "it", "the moment", "", false, 0, true, Status.FAILED, "no bytes", null, null, "",
            List.of(), List.of(), 0, 0);

        for (var stretch : List.of(Status.TODO, Status.FAILED)) {
            assertThat(lines(false, check(1, "one", Status.PASSED, ""), check(2, "two", Status.PASSED, ""),
                check(3, "three", stretch, ""), moment))
                .anyMatch(line -> line.startsWith("The moment  the moment")).containsOnlyOnce("  no bytes");
        }
    }

    @Test
    @DisplayName("names an endless loop also if it is not in the first open step, because the checks after it were not run")
    void endlessLoop() {
        var loop = check(2, "two", Status.FAILED, "").ended(Status.FAILED, CheckResult.TOOK_TOO_LONG + " 10 s: in Tally.java:5");

        assertThat(lines(false, check(1, "one", Status.FAILED, ""), loop, check(2, "three", Status.NOT_RUN, "")))
            .endsWith("  Checks that were not run: 1, because a check in step 2 took too long",
                "    counts two: it had not finished after 10 s: in Tally.java:5");
    }

    @Test
    @DisplayName("shows all that did not pass if asked")
    void all() {
        assertThat(lines(true, check(1, "one", Status.FAILED, ""), check(2, "two", Status.FAILED, "")))
            .anyMatch(line -> line.startsWith("Step 1  counts one")).anyMatch(line -> line.startsWith("Step 2  counts two"));
    }

    @Test
    @DisplayName("breaks off a line that no terminal shows, and says how much more there is")
    void longLine() {
        var check = check(1, "one", Status.FAILED, "").printing(List.of("x".repeat(5_000)), 0);

        assertThat(lines(false, check)).contains("  printed    " + "x".repeat(400) + " ... and 4,600 more characters");
    }

    @Test
    @DisplayName("of one step says nothing about a moment that was not to run")
    void part() {
        var moment = new CheckResult("Moment", "it", "the moment", "", false, 0, true, Status.NOT_RUN, "", null, null, "", List.of(),
            List.of(), 0, 0);
        var report = new LabReport(LAB, new InsideRun(), null, List.of(check(1, "one", Status.PASSED, ""), moment), 1);

        assertThat(ReportText.of(report, home, false, true, false)).containsExactly("  + Step 1  green    Count");
        assertThat(ReportText.of(report, home, false, false, false)).anyMatch(line -> line.contains("Moment"));
    }

    @Test
    @DisplayName("shows one failure in full, without what was printed, where that was shown as it came")
    void oneFailure() {
        assertThat(ReportText.failure(check(1, "one", Status.FAILED, ""), LAB, new InsideRun(), home))
            .contains("  count", "  One too many?", "  your code  Tally.count, Tally.java:5")
            .noneMatch(line -> line.contains("printed"));
    }

    @Test
    @DisplayName("is in ASCII where the terminal knows nothing else")
    void ascii() {
        assertThat(String.join("", lines(true, check(1, "one", Status.FAILED, ""), check(2, "two", Status.TODO, ""))))
            .matches("\\p{ASCII}*");
    }
}
