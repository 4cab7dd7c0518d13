package brokerfromscratch.lab.screen;

import static brokerfromscratch.lab.check.Status.FAILED;
import static brokerfromscratch.lab.check.Status.PASSED;
import static brokerfromscratch.lab.check.Status.TODO;
import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.check.CheckResult;
import brokerfromscratch.lab.check.InsideRun;
import brokerfromscratch.lab.check.LabReport;
import brokerfromscratch.lab.check.ReportText;
import brokerfromscratch.lab.check.Requirements;
import brokerfromscratch.lab.check.Status;
import brokerfromscratch.lab.steps.LabFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A folded rule, in watch and in check,")
class FoldedRulesTest {
    private static final LabFile LAB = LabFile.read(Path.of("../../02-segments/lab.yaml"));

    @TempDir
    private Path home;

    @BeforeEach
    void page() throws IOException {
        Files.writeString(home.resolve("README.adoc"), """
            == Step 1: Fruit

            *Your promise:* no fruit is lost.

            [%collapsible.rules]
            .The rules that the checks enforce
            ====
            Your code must

            . [[must-apples]]count apples;
            . [[must-pears]]weigh pears.
            ====
            """);
    }

    @Test
    @DisplayName("is hidden on a stub, as are its checks' names, and the reader learns how to see it")
    void stub() {
        assertThat(screens(check("apples", TODO), check("pears", TODO)))
            .allSatisfy(text -> assertThat(text).contains("unfold").doesNotContain("apples", "pears"));
    }

    @Test
    @DisplayName("stays hidden when it is met, or broken by an example that gives its reason, which stands below the promise")
    void explained() {
        var failed = new CheckResult("Check", "a", "title of pears", "pears", false, 1, false, FAILED, "a call", "1", "2",
            "a reason", List.of(), List.of(), 0, 0);
        var screens = screens(check("apples", PASSED), failed);

        assertThat(screens).allSatisfy(text -> assertThat(text).contains("a reason", "unfold").doesNotContain("apples", "pears"));
        assertThat(screens.get(0)).containsSubsequence("Your promise: no fruit is lost.", "a call", "expected");
    }

    @Test
    @DisplayName("appears once its step has passed")
    void passed() {
        var next = new CheckResult("Check", "b", "", "", false, 2, false, TODO, "", null, null, "", List.of(), List.of(), 0, 0);

        assertThat(screens(check("apples", PASSED), check("pears", PASSED), next))
            .allSatisfy(text -> assertThat(text).contains("count apples", "weigh pears"));
    }

    @Test
    @DisplayName("comes with its own failure if nothing else explains that")
    void broken() {
        assertThat(screens(check("apples", TODO), check("pears", FAILED)))
            .allSatisfy(text -> assertThat(text).contains("must weigh pears.").doesNotContain("apples"));
    }

    @Test
    @DisplayName("appears on request")
    void unfolded() {
        var lines = new ReportText(report(check("apples", TODO), check("pears", TODO)), home, new ReportText.Style(false, true))
            .lines(false, false);

        assertThat(lines).contains("      - count apples", "      - weigh pears").noneMatch(line -> line.contains("--unfold"));
    }

    private List<String> screens(CheckResult... checks) {
        var standing = new Standing(report(checks), new Requirements(home), Set.of());
        var screen = new StepScreen(standing, new Window(79, 24, false), false);
        var watch = screen.ofChecks(List.of(), List.of(), false);
        return List.of(watch.stream().map(Line::text).collect(Collectors.joining("\n")),
            String.join("\n", ReportText.of(report(checks), home, true, false, false)));
    }

    private static LabReport report(CheckResult... checks) {
        return new LabReport(LAB, new InsideRun(), null, List.of(checks), 0);
    }

    private static CheckResult check(String must, Status status) {
        return new CheckResult("Check", must, "title of " + must, must, false, 1, false, status, "a message", null, null, "",
            List.of(), List.of(), 0, 0);
    }
}
