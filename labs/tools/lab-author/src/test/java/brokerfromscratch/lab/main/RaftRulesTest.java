package brokerfromscratch.lab.main;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.brokers.machine.Checkout;
import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.check.RulesRun;
import brokerfromscratch.lab.course.CataloguedMistake;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.marks.OwnBrokerSource;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.pieces.Pieces;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** This class is in this module because it needs the built jars of the checks. */
@DisplayName("The quick tests of the small broker's Raft")
@Tag("long")
class RaftRulesTest {
    private static final Repository REPOSITORY = new Repository(Checkout.root());
    private static final Course COURSE = Course.of(REPOSITORY);
    private static final Pieces OURS = Pieces.read(Checkout.root().resolve("solutions/31-38-own-broker"));

    @TempDir
    private static Path folder;
    private static RulesRun tests;

    @BeforeAll
    static void compile() throws IOException {
        tests = new RulesRun(REPOSITORY, COURSE.lab("36").check().withWork(folder));
    }

    @AfterAll
    static void close() throws IOException {
        tests.close();
    }

    static Stream<Named<Piece>> tasks() {
        return OURS.all().stream().filter(piece -> piece.isTask() && piece.lab() >= 36)
            .map(piece -> Named.of(piece.name(), piece));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("tasks")
    @DisplayName("accept both answers to a task where it stands, and reject its stub")
    void answers(Piece task) throws IOException {
        run(0, task.lab(), OURS.programAfter(task));
        run(0, task.lab(), OURS.withAlternatives().programAfter(task));

        assertThat(run(1, task.lab(), with(task, task.task().stub()))).contains("Your turn: " + task.task().method());
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("tasks")
    @DisplayName("show the situation in which each wrong answer fails")
    void mistakes(Piece task) throws IOException {
        var body = String.join("\n", task.task().body());
        var mistakes = CataloguedMistake.of(COURSE.lab("" + task.lab())).stream()
            .filter(each -> each.mistake().caughtBy().equals(RulesRun.OPTION) && body.contains(each.mistake().replace()))
            .toList();

        assertThat(mistakes).hasSizeGreaterThanOrEqualTo(2);
        for (var each : mistakes) {
            var program = with(task, each.mistake().applyTo(body, each.yaml()).lines().toList());
            assertThat(run(1, task.lab(), program)).contains(each.mistake().message());
        }
    }

    @ParameterizedTest(name = "{1}")
    @CsvSource({"36, decode, 1", "36, raft-is-cluster, 2", "36, raft-answer, 3", "37, raft-commit, 1", "37, send-excerpt, 2",
        "37, raft-accepts, 3"})
    @DisplayName("pass one by one as the first step grows")
    void growing(int lab, String piece, int passed) throws IOException {
        assertThat(run(0, lab, OURS.programAfter(OURS.named(lab, piece)))).contains(passed + " passed, 0 failed");
    }

    @ParameterizedTest(name = "lab {0}")
    @ValueSource(ints = {36, 37, 38})
    @DisplayName("all run on the finished broker, and none on an empty project or another design")
    void otherProjects(int lab) throws IOException {
        var other = OwnBrokerSource.EMPTY;
        for (var name : List.of("Raft", "Election", "Replication", "Message", "Settings")) {
            other = other.with("ownbroker/" + name + ".java", "package ownbroker; record " + name + "(long voters) {}");
        }

        assertThat(run(0, lab, OURS.programAfter(38, 3))).endsWith(" 0 failed.");
        assertThat(run(3, lab, OwnBrokerSource.EMPTY.files())).contains("No test could run");
        assertThat(run(3, lab, other.files())).contains("No test could run");
    }

    private static Map<String, String> with(Piece task, List<String> body) {
        return OURS.withBodies(piece -> piece.equals(task) ? body : piece.task().body()).programAfter(task);
    }

    private static String run(int expectedExitCode, int lab, Map<String, String> program) throws IOException {
        var lines = new ArrayList<String>();
        var exitCode = tests.run("" + lab, Folders.fill(folder.resolve("sources"), program), lines::add);
        var printed = String.join("\n", lines);
        assertThat(exitCode).as("%s", printed).isEqualTo(expectedExitCode);
        return printed;
    }
}
