package brokerfromscratch.proofs;

import static java.util.Objects.requireNonNullElse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.check.CheckEngine;
import brokerfromscratch.lab.check.CheckResult;
import brokerfromscratch.lab.check.LabReport;
import brokerfromscratch.lab.check.ReportText;
import brokerfromscratch.lab.check.Status;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.ExerciseLab;
import brokerfromscratch.lab.steps.Mistake;
import brokerfromscratch.lab.steps.YamlFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** To see that a verdict never changes, {@code -Drounds=N} repeats the other answers, and {@code -Danswers=REGEX} picks some. */
@Tag("long")
@DisplayName("In both editions of the failure tests,")
class FailureTestsCheck {
    private static final Repository REPOSITORY = new Repository(Path.of("../../.."));
    private static final CheckEngine ENGINE = CheckEngine.open(REPOSITORY, Path.of("target/failure-tests").toAbsolutePath());
    private static final String TEST_CLASS = """
        package shipping;

        import static org.assertj.core.api.Assertions.*;

        import java.time.Duration;
        import minibroker.testing.*;

        @WithCluster
        class OtherTest {
            static final java.util.concurrent.atomic.AtomicInteger RUNS = new java.util.concurrent.atomic.AtomicInteger();

            @org.junit.jupiter.params.ParameterizedTest
            @org.junit.jupiter.params.provider.%s
            void other(Version version, TestCluster cluster) throws Exception {
                var topics = Topics.empty(cluster);
                %s
            }
        }
        """;

    @TempDir
    private static Path folder;

    /** An entry of {@code answers/others.yaml}, which explains the fields. */
    record Answer(String seen, int step, String test, String source, List<Mistake> edits, String message, String tier) {}

    static List<ExerciseLab> editions() {
        return Course.of(REPOSITORY).exercises().stream().filter(ExerciseLab::exists).toList();
    }

    @AfterAll
    static void close() {
        ENGINE.close();
    }

    @ParameterizedTest
    @MethodSource("editions")
    @DisplayName("the learner begins with the shipped files, and all that they have to write is open")
    void starters(ExerciseLab lab) throws IOException {
        assertThat(lab.starters().changed()).as("files in src that differ from those in judge/src/shipped").isEmpty();
        assertThat(check(lab, lab.starters().texts(), Set.of()).checks()).filteredOn(check -> !check.isMoment())
            .extracting(CheckResult::status).hasSize(6).containsOnly(Status.TODO);
    }

    @ParameterizedTest
    @MethodSource("editions")
    @DisplayName("our tests and fixes finish the lab")
    void finished(ExerciseLab lab) throws IOException {
        var report = check(lab, lab.finished(), Set.of());

        assertThat(report.isAllGreen()).as(text(report, lab)).isTrue();
    }

    @ParameterizedTest
    @MethodSource("editions")
    @DisplayName("the given test finds no bug, and a new comment fixes none")
    void comments(ExerciseLab lab) throws IOException {
        var sources = lab.starters().texts();
        sources.replaceAll((_, text) -> text + "// done\n");

        var report = check(lab, sources, Set.of());

        assertThat(report.checks()).as(text(report, lab)).filteredOn(check -> !check.isMoment()).extracting(CheckResult::status)
            .containsExactly(Status.TODO, Status.FAILED, Status.TODO, Status.FAILED, Status.TODO, Status.FAILED);
    }

    @TestFactory
    @DisplayName("each wrong answer is refused for its own reason, and each right one passes")
    Stream<DynamicTest> otherAnswers() {
        return answers(answer -> answer.tier() == null);
    }

    @TestFactory
    @Tag("release")
    @DisplayName("the same goes for the answers that take long to judge")
    Stream<DynamicTest> slowAnswers() {
        return answers(answer -> answer.tier() != null);
    }

    private static Stream<DynamicTest> answers(Predicate<Answer> which) {
        return IntStream.range(0, Integer.getInteger("rounds", 1)).boxed().flatMap(_ -> editions().stream())
            .flatMap(lab -> Stream.of(YamlFile.read(lab.answers().resolve("others.yaml"), Answer[].class)).filter(which)
                .filter(answer -> (lab.lab() + ": " + answer.seen()).matches(System.getProperty("answers", ".*")))
                .map(answer -> dynamicTest(lab.lab() + ": " + answer.seen(), () -> judge(answer, lab))));
    }

    private static void judge(Answer answer, ExerciseLab lab) throws IOException {
        var name = "Bug%dCheck.%s".formatted(answer.step(), answer.test() == null ? "fix" : "test");
        var report = check(lab, sourcesWith(answer, lab), Set.of(name));
        var verdict = text(report, lab);

        assertThat(report.check(name).map(CheckResult::status)).as("%s%n%s", answer.seen(), verdict)
            .contains(answer.message() == null ? Status.PASSED : Status.FAILED);
        if (answer.message() != null) {
            assertThat(verdict.replaceAll("\\s+", " ")).as("%s%n%s", answer.seen(), verdict).contains(answer.message());
        }
    }

    private static Map<String, String> sourcesWith(Answer answer, ExerciseLab lab) {
        var sources = lab.finished();
        sources.remove("shipping/OurAnswers.java");
        if (answer.test() != null) {
            var version = List.of("ONE", "TWO", "THREE").get(answer.step() - 1);
            var source = requireNonNullElse(answer.source(), "EnumSource(names = {\"%s\", \"CORRECT\"})".formatted(version));
            sources.put("shipping/OtherTest.java", TEST_CLASS.formatted(source, answer.test()));
        } else {
            var monitor = sources.keySet().stream().filter(file -> file.endsWith(answer.step() + ".java")).findAny()
                .orElseThrow();
            answer.edits().forEach(edit -> sources.compute(monitor, (_, text) -> edit.applyTo(text, Path.of("others.yaml"))));
        }
        return sources;
    }

    private static LabReport check(ExerciseLab lab, Map<String, String> sources, Set<String> only) throws IOException {
        return ENGINE.check(lab.check().withSources(Folders.fill(folder.resolve("src"), sources))
            .withWork(folder.resolve("work")).withOnly(only));
    }

    private static String text(LabReport report, ExerciseLab lab) {
        return String.join("\n", ReportText.of(report, lab.home(), true, true, false));
    }
}
