package brokerfromscratch.lab.main;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import brokerfromscratch.brokers.machine.Checkout;
import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.NotJudged;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.check.Sandbox;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.marks.OwnBrokerSource;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.pieces.Pieces;
import brokerfromscratch.lab.pieces.Task;
import brokerfromscratch.lab.project.ProjectRecord;
import brokerfromscratch.lab.rules.RulesReport;
import brokerfromscratch.lab.rules.RulesRun;
import brokerfromscratch.lab.rules.Verdict;
import brokerfromscratch.lab.rules.Verdict.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** This class is in this module because it needs the built jars. {@code lab author stages} proves the tests themselves. */
@DisplayName("A run of the small broker's quick tests")
@Tag("long")
@Timeout(300)
class QuickTestsTest {
    private static final Repository REPOSITORY = new Repository(Checkout.root());
    private static final Pieces OURS = Pieces.read(Checkout.root().resolve("solutions/31-38-own-broker"));
    private static final Piece REFUSED = OURS.named(37, "on-refused");
    private static final Piece ACCEPTED = OURS.named(37, "on-accepted");
    private static final AtomicLong NOW_MS = new AtomicLong();

    @TempDir
    private static Path folder;
    private static RulesRun tests;
    private static volatile long gapMs;             // between two readings of the clock

    @BeforeAll
    static void open() throws IOException {
        tests = new RulesRun(REPOSITORY, Course.of(REPOSITORY).lab("36").check().withWork(folder), () -> OURS,
            () -> NOW_MS.addAndGet(gapMs), Sandbox.NONE);
    }

    @AfterEach
    void stopPausing() {
        gapMs = 0;
    }

    @AfterAll
    static void close() {
        tests.close();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        synchronized (Replication.class) { while (true) { } }                              | at Replication.onRefused
        while (true) { System.out.println("again"); }                                      | printed more than
        while (true) { org.slf4j.LoggerFactory.getLogger("mine").info("again".repeat(99)); } | didn't return
        var all = new java.util.LinkedList<long[]>(); while (true) { all.add(new long[999]); } | emory
        System.exit(0);                                                                    | exit code 0
        System.err.println("goodbye"); Runtime.getRuntime().halt(7);                       | printed: goodbye
        onRefused(follower, sent, followerSize);                                               | StackOverflowError
        """)
    @DisplayName("fails only the task whose answer never returns")
    void neverReturns(String body, String story) throws IOException {
        var report = tests.ofTasks(write(with(REFUSED, Task.bodyOf(body))), List.of(REFUSED, ACCEPTED));

        assertThat(report.verdicts()).extracting(Verdict::kind).containsExactly(Kind.FAILED, Kind.PASSED);
        assertThat(String.join("\n", report.lines())).startsWith("FAILED  Replication.onRefused: ").contains(story);
        assertThat(report.lines()).hasSizeLessThan(30);
    }

    @Test
    @DisplayName("fails a right answer whose own assert is false")
    void falseAssert() throws IOException {
        var body = Task.bodyOf("assert followerSize < 0 : \"my guess\";\n" + String.join("\n", REFUSED.task().body()));

        var report = tests.ofTasks(write(with(REFUSED, body)), List.of(REFUSED));

        assertThat(report.failures()).contains("my guess", "at Replication.onRefused");
    }

    @Test
    @DisplayName("shows what a wrong answer logs among its printed lines, from info up, but nothing of Kafka's")
    void logged() throws IOException {
        var body = Task.bodyOf("""
            var mine = org.slf4j.LoggerFactory.getLogger("mine");
            mine.debug("too fine");
            mine.info("first");
            System.out.println("second");
            org.slf4j.LoggerFactory.getLogger(org.apache.kafka.common.Node.class).error("not mine");
            org.slf4j.LoggerFactory.getLogger(getClass()).error("third");""");

        var report = tests.ofTasks(write(with(REFUSED, body)), List.of(REFUSED));

        assertThat(report.failures()).doesNotContain("too fine", "not mine")
            .containsSubsequence("printed: INFO mine - first", "printed: second", "printed: ERROR Replication - third");
    }

    @Test
    @DisplayName("shows a printed line after any number of logged ones, and only the learner's frames of a logged exception")
    void loggedException() throws IOException {
        var body = Task.bodyOf("""
            for (int i = 0; i < 20; i++) {
                org.slf4j.LoggerFactory.getLogger("mine").warn("again", new IllegalStateException("why"));
            }
            System.out.println("afterwards");""");

        var report = tests.ofTasks(write(with(REFUSED, body)), List.of(REFUSED));

        assertThat(report.failures()).doesNotContain("org.junit")
            .containsSubsequence("WARN mine - again", "why", "at ownbroker.Replication.onRefused", "printed: afterwards");
    }

    @Test
    @DisplayName("passes a right answer after its folder has been deleted")
    void afterClean() throws IOException {
        var sources = write(with(REFUSED, REFUSED.task().body()));
        tests.ofTasks(sources, List.of(REFUSED));

        Folders.deleteIfPossible(folder.resolve("rules"));

        assertThat(tests.ofTasks(sources, List.of(REFUSED)).of(REFUSED).kind()).isEqualTo(Kind.PASSED);
    }

    @Test
    @DisplayName("doesn't judge a failure if a compiled class was deleted meanwhile")
    void duringClean() throws IOException {
        var sources = write(with(REFUSED, Task.bodyOf("new java.io.File(\"../classes/ownbroker/Main.class\").delete();")));

        assertThatThrownBy(() -> tests.ofTasks(sources, List.of(REFUSED))).isInstanceOf(NotJudged.class)
            .hasMessageContainingAll("not judged", "Main.class", "try again");
    }

    @Test
    @DisplayName("doesn't judge a failure after a pause, but does in the next run")
    void failureAfterPause() throws IOException {
        var sources = write(with(REFUSED, Task.bodyOf("return;")));
        gapMs = 70_000;

        assertThatThrownBy(() -> tests.ofTasks(sources, List.of(REFUSED))).isInstanceOf(NotJudged.class)
            .hasMessageContaining("paused for 70 s");

        gapMs = 0;
        NOW_MS.addAndGet(70_000);
        assertThat(tests.ofTasks(sources, List.of(REFUSED)).of(REFUSED).kind()).isEqualTo(Kind.FAILED);
    }

    @Test
    @DisplayName("counts a pass after a pause, even beside a stub and a task that isn't reached")
    void passAfterPause() throws IOException {
        var sources = write(with(REFUSED, REFUSED.task().stub()));
        gapMs = 70_000;

        var report = tests.ofTasks(sources, List.of(REFUSED, ACCEPTED, OURS.named(38, "make-room")));

        assertThat(report.verdicts()).extracting(Verdict::kind).containsExactly(Kind.OPEN, Kind.PASSED, Kind.CANNOT_RUN);
    }

    @Test
    @DisplayName("names the line of a stub, without a stack trace")
    void stub() throws IOException {
        var sources = write(with(REFUSED, REFUSED.task().stub()));
        var line = Files.readAllLines(sources.resolve(REFUSED.path())).indexOf(REFUSED.task().stub().get(1)) + 1;

        var report = tests.ofTasks(sources, List.of(REFUSED));

        assertThat(report.exitCode()).isEqualTo(1);
        assertThat(report.lines()).hasSize(2).first().asString()
            .startsWith("open    Replication.onRefused is not written yet: ").endsWith("Replication.java:" + line);
    }

    @Test
    @DisplayName("prints what the README shows for its task and its wrong answer")
    void readme() throws IOException {
        var task = OURS.named(33, "commit-entry");
        var wrong = "return entry.applyTo(state);";
        var program = OURS.withBodies(each -> each.id().equals(task.id()) ? Task.bodyOf(wrong) : each.task().body());
        var stub = OURS.withStubs().named(33, task.name()).added().stream().map(line -> line.replaceFirst("^ {4}", ""))
            .collect(Collectors.joining("\n")).strip();

        var lines = tests.ofTasks(write(program.programAfter(33, 1)), List.of(task)).lines();

        assertThat(Files.readString(REPOSITORY.root().resolve("README.md")).replace("\r\n", "\n")).containsSubsequence(
            "you write " + OURS.tasks().size() + " methods", "```java\n" + stub + "\n```", "`" + wrong + "`",
            "$ ./lab check 33 1 --rules\n" + String.join("\n", lines.subList(0, lines.size() - 1)) + "\n```");
    }

    @Test
    @DisplayName("names the other task whose stub a test meets")
    void needsTask() throws IOException {
        var program = OURS.withBodies(task -> task.id().equals(ACCEPTED.id()) ? Task.bodyOf("onRefused(follower, sent, 0);")
            : task.id().equals(REFUSED.id()) ? task.task().stub() : task.task().body()).programAfter(37, 1);

        var verdict = tests.ofTasks(write(program), List.of(ACCEPTED)).of(ACCEPTED);

        assertThat(verdict.kind()).isEqualTo(Kind.NEEDS_TASK);
        assertThat(verdict.inWords()).contains("Replication.onAccepted needs Replication.onRefused first");
    }

    @Test
    @DisplayName("judges no task of a project that doesn't compile")
    void compileError() throws IOException {
        var report = tests.ofTasks(write(with(REFUSED, Task.bodyOf("nonsense"))), List.of(ACCEPTED));

        assertThat(report.exitCode()).isEqualTo(1);
        assertThat(report.compileError().get(0)).contains("Replication.java:");
        assertThat(report.of(ACCEPTED).kind()).isEqualTo(Kind.CANNOT_RUN);
    }

    @ParameterizedTest(name = "{0}, {1}")
    @CsvSource({"tasks, 37.1, true", "tasks, 36.3, false", "lines, 37.1, false"})
    @DisplayName("says that a renamed method wasn't tested, if the project has reached it task by task")
    void renamed(String pace, String step, boolean isSaid) throws IOException {
        var program = new TreeMap<>(OURS.programAfter(37, 1));
        program.replaceAll((path, text) -> text.replace("onRefused", "refused"));
        program.put(ProjectRecord.PATH, "release: 17\npace: %s\nstep: \"%s\"\n".formatted(pace, step));

        var report = tests.ofTasks(write(program), List.of(REFUSED));

        assertThat(report.exitCode()).isEqualTo(3);
        assertThat(report.lines().get(0))
            .startsWith(isSaid ? "skipped Replication.onRefused wasn't tested, because this method is missing" : "No test could");
        assertThat(report.lines()).noneMatch(line -> line.contains("not reached"));
    }

    @ParameterizedTest(name = "{1} in {0}")
    @CsvSource(delimiter = '|', textBlock = """
        Replication | static int seen; void count() { seen++; }                                      | true
        Replication | static final Object seen = new java.util.concurrent.atomic.AtomicLong(0);      | true
        Peer        | static final java.util.List<Long> seen = new java.util.ArrayList<>();          | true
        Replication | static int seen = 3; int negative() { return -seen; }                          | false
        Replication | static final Object seen = new Object();                                       | false
        Replication | static Object seen = new Object(); void see(Object it) { seen = it; }          | true
        Replication | static System.Logger seen = System.getLogger("raft");                          | false
        Topics      | static int seen; void count() { seen++; }                                      | false
        """)
    @DisplayName("names a static field below a failure's story, unless it never changes or belongs to another task")
    void staticField(String type, String members, boolean isNamed) throws IOException {
        var program = new TreeMap<>(with(REFUSED, Task.bodyOf("return;")));
        program.compute("ownbroker/" + type + ".java", (path, text) -> text.replaceFirst("}\\s*$", members + "}"));

        var story = tests.ofTasks(write(program), List.of(REFUSED)).of(REFUSED).decisive().story();

        assertThat(story).hasSizeGreaterThan(2);
        assertThat(story.get(story.size() - 1).matches(".*static field `seen`.*" + type + ".java:\\d+.")).isEqualTo(isNamed);
    }

    @ParameterizedTest(name = "{1}")
    @CsvSource({"36, decode, 1", "36, raft-is-cluster, 2", "36, raft-answer, 3", "37, raft-commit, 1", "37, send-excerpt, 2",
        "37, on-accepted, 20"})
    @DisplayName("passes them one by one as the first step grows")
    void growing(int lab, String piece, int passed) throws IOException {
        assertThat(run(0, lab, OURS.programAfter(OURS.named(lab, piece))).lines()).last().asString()
            .startsWith(passed + " passed, 0 failed");
    }

    @Test
    @DisplayName("runs none on an empty project or another design")
    void otherProjects() throws IOException {
        var other = OwnBrokerSource.EMPTY;
        for (var name : List.of("Raft", "Election", "Replication", "Message", "Settings", "Journal", "Group", "Partition")) {
            other = other.with("ownbroker/" + name + ".java", "package ownbroker; record " + name + "(long voters) {}");
        }
        for (int lab = 31; lab <= 38; lab++) {
            run(3, lab, OwnBrokerSource.EMPTY.files());
            run(3, lab, other.files());
        }
        assertThat(run(3, 36, other.files()).lines().get(0)).startsWith("No test could run");
    }

    private static Map<String, String> with(Piece task, List<String> body) {
        return OURS.withBodies(each -> each.id().equals(task.id()) ? body : each.task().body()).programAfter(37, 1);
    }

    private static Path write(Map<String, String> program) throws IOException {
        return Folders.fill(folder.resolve("sources"), program);
    }

    private static RulesReport run(int exitCode, int lab, Map<String, String> program) throws IOException {
        var report = tests.ofLab(write(program), lab);
        assertThat(report.exitCode()).as("%s", report.lines()).isEqualTo(exitCode);
        return report;
    }
}
