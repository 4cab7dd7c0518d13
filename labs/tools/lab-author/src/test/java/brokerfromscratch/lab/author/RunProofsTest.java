package brokerfromscratch.lab.author;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.check.CheckJob;
import brokerfromscratch.lab.check.CheckJob.When;
import brokerfromscratch.lab.check.CheckResult;
import brokerfromscratch.lab.check.LabReport;
import brokerfromscratch.lab.check.Problem;
import brokerfromscratch.lab.check.Status;
import brokerfromscratch.lab.marks.MarkedLayer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The proofs that run checks")
@Tag("release")
class RunProofsTest {
    @TempDir
    private Path folder;
    private SmallRepository repository;

    @BeforeEach
    void build() throws IOException {
        repository = SmallRepository.in(folder);
        repository.write("solutions/02-segments/answers/mistakes/by-two.yaml", """
            seen: a reader
            step: 1
            file: Tally.java
            replace: "count + 1"
            with: "count + 2"
            caughtBy: UpCheck.up
            message: counted
              by two
            breaks: a count goes up by one
            """);
        repository.write("solutions/02-segments/answers/alternatives/plus-plus/Tally.java",
            "package minibroker.segment;\n\nclass Tally {}\n");
    }

    @Test
    @DisplayName("give the starter to the checks, made from the marks, and want none of them to pass")
    void starter() {
        var proofs = proofs(job -> {
            assertThat(tally(job)).contains("throw todo(\"Lab 02, step 1: one more\")");
            assertThat(job.signatures()).content(UTF_8).contains("public int count()");
            return report(job, Status.TODO);
        });
        assertThat(proofs.starterScoresNothing(When.ALWAYS).holds()).isTrue();
        assertThat(proofs(job -> report(job, Status.PASSED)).starterScoresNothing(When.ALWAYS).against())
            .containsExactly("UpCheck.up passes on the starter");
    }

    @Test
    @DisplayName("give the finished layer to the checks as it stands, and want all of them to pass")
    void finished() {
        var proofs = proofs(job -> {
            assertThat(tally(job)).isEqualTo(SmallRepository.FINISHED);
            return report(job, Status.PASSED);
        });
        assertThat(proofs.finishedPasses().holds()).isTrue();
        assertThat(proofs(job -> report(job, Status.FAILED)).finishedPasses().against())
            .containsExactly("UpCheck.up: counted by two | 1 | 2 | It counts twice.");
    }

    @Test
    @DisplayName("do not hold if the checks did not run")
    void problem() {
        var proofs = proofs(job -> new LabReport(job.lab(), job.judge(),
            new Problem(Problem.Kind.DOES_NOT_COMPILE, List.of("Tally.java:3")),
            List.of(), 0));
        assertThat(List.of(proofs.starterScoresNothing(When.ALWAYS), proofs.finishedPasses(), proofs.mistakeIsCaught("by-two")))
            .allSatisfy(proof -> assertThat(proof.against())
                .containsExactly("the checks could not run: DOES_NOT_COMPILE", "Tally.java:3"));
        assertThat(proofs(job -> new LabReport(job.lab(), job.judge(), null, List.of(), 0)).finishedPasses().against())
            .containsExactly("no check was found");
    }

    @Test
    @DisplayName("put a mistake into the finished layer, and want its check to fail with its message")
    void mistake() {
        var proofs = proofs(job -> {
            assertThat(tally(job)).contains("atLeastOne(count + 2)");
            assertThat(job.only()).containsExactly("UpCheck.up");
            return report(job, Status.FAILED);
        });
        assertThat(proofs.mistakeIsCaught("by-two").against()).isEmpty();
        assertThat(proofs(job -> report(job, Status.PASSED)).mistakeIsCaught("by-two").against())
            .containsExactly("it does not fail, it is PASSED");
    }

    @Test
    @DisplayName("say what a check says if it is not what the catalogue quotes")
    void otherMessage() throws IOException {
        var yaml = repository.path("solutions/02-segments/answers/mistakes/by-two.yaml");
        Files.writeString(yaml, Files.readString(yaml).replace("by two", "by three"));
        assertThat(proofs(job -> report(job, Status.FAILED)).mistakeIsCaught("by-two").against())
            .containsExactly("it says: counted by two | 1 | 2 | It counts twice.", "and not:  counted by three");
    }

    @Test
    @DisplayName("do not hold for a mistake that fits nowhere")
    void fitsNowhere() throws IOException {
        repository.write(SmallRepository.FINISHED_TALLY, SmallRepository.FINISHED.replace("count + 1", "1 + count"));
        assertThat(proofs(job -> report(job, Status.FAILED)).mistakeIsCaught("by-two").against())
            .singleElement().asString().contains("nowhere in Tally.java");
    }

    @Test
    @DisplayName("put another solution in place of the finished files of its name")
    void alternative() {
        var proofs = proofs(job -> {
            assertThat(tally(job)).endsWith("class Tally {}\n");
            return report(job, Status.PASSED);
        });
        assertThat(Catalogue.read(repository.lab()).alternatives()).singleElement()
            .satisfies(other -> assertThat(proofs.alternativePasses(other, CheckJob.When.ALWAYS).holds()).isTrue());
    }

    @Test
    @DisplayName("find nothing that an earlier proof has left behind")
    void leftBehind() throws IOException {
        repository.write("labs/02-segments/target/author/finished/minibroker/segment/Old.java", "class Old {}");
        proofs(job -> {
            assertThat(MarkedLayer.sourceFiles(job.sources())).hasSize(1);
            return report(job, Status.PASSED);
        }).finishedPasses();
    }

    private RunProofs proofs(Function<CheckJob, LabReport> engine) {
        var places = repository.lab();
        return new RunProofs(places, Starters.generate(places), places.course().layerFor("test").layer(), Catalogue.read(places),
            engine);
    }

    private static String tally(CheckJob job) {
        return MarkedLayer.text(job.sources().resolve(SmallRepository.TALLY));
    }

    private static LabReport report(CheckJob job, Status status) {
        return new LabReport(job.lab(), job.judge(), null,
            List.of(new CheckResult("UpCheck", "up", "up counts", "up", false, 1, false, status,
            "counted by two", "1", "2", "It counts twice.", List.of(), List.of(), 0, 0)), 0);
    }
}
