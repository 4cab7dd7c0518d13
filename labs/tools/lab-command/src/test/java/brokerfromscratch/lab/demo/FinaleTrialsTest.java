package brokerfromscratch.lab.demo;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.check.Layers;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.steps.Mistake;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The finale's simulation")
@Timeout(600)
@Tag("release")
class FinaleTrialsTest {
    private static final Repository OURS = new Repository(Path.of("../../..").toAbsolutePath().normalize());

    @ParameterizedTest(name = "lab {0}: {1}")
    @CsvSource({
        "02, leaves-the-tail,               was not cut",
        "06, answers-immediately,           answered early",
        "07, accepts-late-commits,          NONE instead of ILLEGAL_GENERATION",
        "13, waits-for-a-majority,          this in-sync follower lacks",
        "17, votes-for-everybody,           have both won",
        "20, remembers-the-last-batch-only, OUT_OF_ORDER_SEQUENCE_NUMBER"})
    @DisplayName("fails with a typical mistake of each lab of the short route, without the help of the lab's checks")
    void mistake(String number, String name, String failure, @TempDir Path folder) throws Exception {
        var lab = Course.of(OURS).lab(number);
        var yaml = lab.answers().resolve("mistakes/" + name + ".yaml");
        var mistake = Mistake.read(yaml);
        var finished = Files.readString(lab.finishedRoot().resolve(lab.folderOfPackage()).resolve(mistake.file()));
        Folders.write(folder.resolve("src").resolve(mistake.file()), mistake.applyTo(finished.replace("\r\n", "\n"), yaml));
        var classPath = Layers.compile(OURS, List.of(folder.resolve("src")), folder.resolve("classes"));

        var result = FinaleTrials.simulate(List.of(number), classPath, folder);

        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.story().events()).last().asString().contains("BROKEN", failure);
    }
}
