package brokerfromscratch.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.brokers.machine.Checkout;
import brokerfromscratch.brokers.machine.Processes;
import brokerfromscratch.brokers.machine.Stamp;
import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.check.LabClassPath;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.marks.OwnBrokerSource;
import brokerfromscratch.lab.pieces.Piece;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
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
    private static final Piece FIRST = OURS.tasks().get(0);
    private static final String STUB = "throw new UnsupportedOperationException(\"Your turn: read\");";
    private static final String WRONG = "return new byte[in.readInt()];";
    private static final String RIGHT = String.join("\n", FIRST.task().body());
    private static final String SCRIPT = OS.WINDOWS.isCurrentOs() ? "lab.cmd" : "lab";

    private static Path root;

    private String withStub;

    @BeforeAll
    static void copyCourse(@TempDir(deletionStrategy = IfPossible.class) Path folder) throws IOException {
        root = folder.resolve("my course");
        for (var part : List.of(PROJECT + "/steps", PROJECT + "/src/test/java/ownbroker/checks", FINISHED + "/pieces",
                FINISHED + "/src/main", "book/chapters")) {
            Folders.copy(BUILT.root().resolve(part), root.resolve(part));
        }
        var classPath = LabClassPath.of(BUILT);
        var files = new ArrayList<>(List.of(BUILT.listOfJars(), BUILT.commandJar(), BUILT.plainCommandJar(), BUILT.brokerJar()));
        files.add(BUILT.root().resolve(SCRIPT));
        files.addAll(classPath.ours());
        files.addAll(classPath.thirdParty());
        for (var file : files) {
            var copy = root.resolve(BUILT.root().relativize(file));
            Files.createDirectories(copy.getParent());
            Files.copy(file, copy);
        }
        Stamp.ofJars(root).save(List.of());         // so that the script builds nothing
    }

    @Test
    @DisplayName("our answer to the first task gets a green check")
    void oneTask() throws IOException {
        start();
        save(RIGHT);

        assertThat(lab(0, "check")).contains("Step 1 is green", "Get your next task");
    }

    @Test
    @Tag("long")
    @DisplayName("the first task goes from start through a wrong and a right answer under a piped watch to a green check")
    void firstTask() throws IOException {
        start();
        try (var watch = RunningWatch.piped(command("watch"))) {
            watch.shows("Checking 31-own-topics whenever you save", "open    Frames.read");

            save(WRONG);
            watch.shows("FAILED  Frames.read");
            assertThat(lab(1, "check", "31", "1", "--rules")).contains("FAILED  Frames.read");

            save(RIGHT);
            watch.shows("ok      Frames.read", "Step 1 is green", "after the change", "Step 1  green");
        }
        assertThat(lab(0, "check")).contains("Step 1 is green", "Get your next task");
    }

    @Test
    @Tag("long")
    @EnabledOnOs(value = {OS.LINUX, OS.MAC}, disabledReason = "it needs a pseudo-terminal")
    @DisplayName("watch at a terminal shows a compile error, a failure and a pass, goes on with n, and leaves no process after q")
    void atTerminal() throws IOException {
        start();
        try (var watch = RunningWatch.inTerminal(command("watch"), 100, 40)) {
            var task = watch.shows("read: ", "EOFException", "open    Frames.read", "a task is open").stream()
                .takeWhile(line -> !line.startsWith("open ")).toArray(String[]::new);

            save("return nonsense;");
            assertThat(watch.shows("there is no variable nonsense", "your code doesn't compile")).startsWith(task);
            save(WRONG);
            assertThat(watch.shows("FAILED  Frames.read", "a quick test fails")).startsWith(task);
            Folders.delete(root.resolve(PROJECT + "/target"));          // as mvn clean does
            Folders.delete(root.resolve("target/lab/rules"));           // as another command does after a long break
            save(RIGHT);
            watch.shows("ok      Frames.read", "Press n to go on", "the step's checks pass");

            watch.press('n');
            watch.shows("Lab 31, step 2", "open    Settings.self", "a task is open");
            watch.press('q');
            assertThat(watch.awaitEnd()).isZero();
        }
    }

    @Test
    @Tag("long")
    @DisplayName("a check fails if the clients notice nothing, but a quick test does")
    void greenMeansRight() throws IOException {
        start();
        save("return in.readNBytes(in.readInt());");

        assertThat(lab(1, "check")).contains("Step 1 is green", "a quick test finds a fault", "FAILED  Frames.read");
        assertThat(Files.readString(root.resolve(PROJECT + "/target/lab/results.json"))).contains("failedQuickTests");
    }

    @Test
    @Tag("long")
    @DisplayName("the quick tests of a later step or lab say where the project is")
    void laterStep() throws IOException {
        var where = "Your project is at step 31.1";
        start();

        assertThat(lab(3, "check", "33", "1", "--rules")).contains(where).doesNotContain("own design");
        assertThat(lab(3, "check", "33", "--rules")).contains(where).doesNotContain("own design");
        assertThat(lab(1, "check", "31", "--rules")).doesNotContain(where);
        assertThat(lab(3, "check", "33", "1", "--rules", "--sources", PROJECT + "/src/main/java")).contains("own design");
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

    private void start() throws IOException {
        Folders.delete(new Repository(root).learner());
        Folders.fill(sources(), OwnBrokerSource.EMPTY.files());
        assertThat(lab(0, "start", "--tasks")).containsPattern("write +Frames.read");
        withStub = Files.readString(sources().resolve(FIRST.path()));
        assertThat(withStub).contains(STUB);
    }

    private void save(String answer) throws IOException {
        Files.writeString(sources().resolve(FIRST.path()), withStub.replace(STUB, answer));
    }

    private static Path sources() {
        return root.resolve(PROJECT + "/src/main/java");
    }

    private static String lab(int exitCode, String... words) throws IOException {
        var ended = Processes.run(command(words));
        assertThat(ended.exitCode()).as("%s", ended.output()).isEqualTo(exitCode);
        return ended.output();
    }

    private static ProcessBuilder command(String... words) {
        var command = new ArrayList<>(OS.WINDOWS.isCurrentOs() ? List.of("cmd", "/c", SCRIPT) : List.of("sh", SCRIPT));
        command.addAll(List.of(words));
        var builder = new ProcessBuilder(command).directory(root.toFile());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        return builder;
    }
}
