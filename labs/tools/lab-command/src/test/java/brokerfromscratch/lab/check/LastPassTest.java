package brokerfromscratch.lab.check;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.course.Course;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The last pass")
class LastPassTest {
    @TempDir
    private Path folder;
    private CheckJob job;

    @BeforeEach
    void project() throws IOException {
        var lab = Course.of(new Repository(Path.of("../../.."))).ownBrokerLab(31).file();
        job = new CheckJob(lab, folder.resolve("java"), folder, folder.resolve("checks"), null, folder, Set.of(), Set.of(),
            CheckJob.When.AFTER_GREEN_CORE, false, null, OutsideRun.complete());
        Folders.write(folder.resolve("a.jar"), "old");
    }

    @ParameterizedTest
    @ValueSource(strings = {"java/Main.java", "resources/log.properties", "checks/NewCheck.java", "a.jar", "last-pass.json"})
    @DisplayName("stands in for a run, with its story, until a file changes")
    void untilChange(String file) throws IOException {
        lastPass(job).note(report(Status.PASSED));
        assertThat(lastPass(job).report()).hasValue(report(Status.PASSED));

        Folders.write(folder.resolve(file), "changed");
        assertThat(lastPass(job).report()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"java/Main.java", "checks/NewCheck.java", "a.jar"})
    @DisplayName("of a lab alone leaves only the earlier labs to a full run, until a file changes")
    void labAlone(String file) throws IOException {
        lastPass(job.withJudge(OutsideRun.complete().withoutEarlierLabs())).note(withEarlierLab(Status.NOT_RUN));
        assertThat(lastPass(job).withoutEarlierLabs()).extracting(CheckResult::step).containsExactly(1, 2, 3, 0);

        Folders.write(folder.resolve(file), "changed");
        assertThat(lastPass(job).withoutEarlierLabs()).isEmpty();
    }

    @Test
    @DisplayName("of a full run doesn't shorten the next full run")
    void fullRun() {
        lastPass(job).note(withEarlierLab(Status.PASSED));

        assertThat(lastPass(job).report()).hasValue(withEarlierLab(Status.PASSED));
        assertThat(lastPass(job).withoutEarlierLabs()).isEmpty();
    }

    @Test
    @DisplayName("of one step doesn't count for the lab, and doesn't replace the lab's")
    void oneStep() {
        var step = job.withOnly(Set.of(CheckJob.step(1)));
        lastPass(step).note(report(Status.NOT_RUN));
        assertThat(lastPass(step).report()).isPresent();
        assertThat(lastPass(job).report()).isEmpty();

        lastPass(job).note(report(Status.PASSED));
        lastPass(step).note(report(Status.NOT_RUN));
        assertThat(lastPass(job).report()).isPresent();
    }

    @Test
    @DisplayName("is forgotten when the same code fails")
    void laterFailure() {
        lastPass(job).note(report(Status.PASSED));
        lastPass(job).note(report(Status.FAILED));

        assertThat(lastPass(job).report()).isEmpty();
    }

    @Test
    @DisplayName("counts for neither version of a file that was saved during the run")
    void savedMeanwhile() throws IOException {
        var before = lastPass(job);
        var report = report(Status.PASSED);
        Folders.write(job.sources().resolve("Main.java"), "changed");
        before.note(report);

        assertThat(before.report()).isEmpty();
        assertThat(lastPass(job).report()).isEmpty();
    }

    private LastPass lastPass(CheckJob of) {
        return new LastPass(of, List.of(folder.resolve("a.jar")));
    }

    private LabReport report(Status ofMoment) {
        var step = CheckResult.planned("Check", "step", "a step", "", false, 1, false).ended(Status.PASSED, "");
        var moment = CheckResult.planned("Check", "moment", "a client", "", false, 0, true).ended(ofMoment, "")
            .printing(List.of("a story"), 0);
        return new LabReport(job.lab(), job.judge(), null, List.of(step, moment), 1, Fingerprint.of(job.sources()));
    }

    private LabReport withEarlierLab(Status status) {
        var checks = new ArrayList<>(Stream.of(1, 2, 3, 0)
            .map(step -> CheckResult.planned("Check", "step" + step, "", "", false, step, step == 0).ended(Status.PASSED, ""))
            .toList());
        checks.add(checks.get(0).fromLab("30").ended(status, ""));
        return new LabReport(job.lab(), job.judge(), null, checks, 1, Fingerprint.of(job.sources()));
    }
}
