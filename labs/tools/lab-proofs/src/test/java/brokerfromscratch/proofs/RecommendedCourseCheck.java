package brokerfromscratch.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.brokers.machine.Checkout;
import brokerfromscratch.brokers.machine.Processes;
import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.check.LabClassPath;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.marks.OwnBrokerSource;
import brokerfromscratch.lab.pieces.Pieces;
import brokerfromscratch.lab.rules.RulesRun;
import brokerfromscratch.lab.rules.Verdict;
import brokerfromscratch.testkit.TemporaryFolders.IfPossible;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Works in a temporary course, which has none of a reader's code or progress. Its files are copies, because Windows doesn't
 * let every user create symbolic links.
 */
@DisplayName("Task by task,")
@Timeout(600)
class RecommendedCourseCheck {
    private static final Repository BUILT = new Repository(Checkout.root());
    private static final String PROJECT = "labs/31-38-own-broker";
    private static final String FINISHED = "solutions/31-38-own-broker";
    private static final Pieces OURS = Pieces.read(BUILT.root().resolve(FINISHED));

    private static Path root;

    @BeforeAll
    static void copyCourse(@TempDir(deletionStrategy = IfPossible.class) Path folder) throws IOException {
        root = folder.resolve("my course");
        for (var part : List.of(PROJECT + "/steps", PROJECT + "/src/test/java/ownbroker/checks", FINISHED + "/pieces",
                FINISHED + "/src/main", "book/chapters")) {
            Folders.copy(BUILT.root().resolve(part), root.resolve(part));
        }
        var classPath = LabClassPath.of(BUILT);
        var files = new ArrayList<>(List.of(BUILT.listOfJars(), BUILT.commandJar(), BUILT.plainCommandJar(), BUILT.brokerJar()));
        files.addAll(classPath.ours());
        files.addAll(classPath.thirdParty());
        for (var file : files) {
            var copy = root.resolve(BUILT.root().relativize(file));
            Files.createDirectories(copy.getParent());
            Files.copy(file, copy);
        }
    }

    @Test
    @DisplayName("the first task goes from start through a wrong and a right answer to a green check")
    void firstTask() throws IOException {
        var task = OURS.tasks().get(0);
        var file = Folders.fill(root.resolve(PROJECT + "/src/main/java"), OwnBrokerSource.EMPTY.files()).resolve(task.path());
        var stub = "throw new UnsupportedOperationException(\"Your turn: self\");";

        assertThat(lab(0, "start", "--tasks")).containsPattern("write +Settings.self");
        var given = Files.readString(file);
        assertThat(given).contains(stub);

        Files.writeString(file, given.replace(stub, "return new Node(0, \"127.0.0.1\", 1);"));
        assertThat(lab(1, "check", "31", "2", "--rules")).containsPattern("FAILED +Settings.self");

        Files.writeString(file, given.replace(stub, String.join("\n", task.task().body())));
        assertThat(lab(0, "check")).contains("Step 2 is green", "Get your next task");
    }

    @Test
    @DisplayName("our finished broker passes the quick tests of all tasks and of the given code")
    void ourAnswers() throws IOException {
        var repository = new Repository(root);
        try (var tests = new RulesRun(repository, Course.of(repository).lab("38").check(), () -> OURS)) {
            var report = tests.ofAllLabs(root.resolve(FINISHED + "/src/main/java"));

            assertThat(report.verdicts()).as("%s", String.join("\n", report.lines())).hasSizeGreaterThan(OURS.tasks().size())
                .extracting(Verdict::kind).containsOnly(Verdict.Kind.PASSED);
        }
    }

    private static String lab(int exitCode, String... words) throws IOException {
        var command = Processes.java("-Dlab.root=" + root, "-jar", new Repository(root).commandJar().toString());
        command.addAll(List.of(words));
        var ended = Processes.run(new ProcessBuilder(command).directory(root.toFile()));
        assertThat(ended.exitCode()).as("%s", ended.output()).isEqualTo(exitCode);
        return ended.output();
    }
}
