package brokerfromscratch.lab.answers;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.pieces.Pieces;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;

@DisplayName("A reader's answers")
class AnswerTransferTest {
    private static final Pieces OURS = Pieces.read(Path.of("../../../solutions/31-38-own-broker"));
    private static final String ELECTION = "ownbroker/Election.java";
    private static final String TOPICS = "ownbroker/Topics.java";
    private static Analysis analysis;

    private Map<String, String> files;

    @BeforeAll
    static void open() throws IOException {
        analysis = new Analysis(Analysis.jarsOf(Errors.class, Logger.class));
    }

    @AfterAll
    static void close() throws IOException {
        analysis.close();
    }

    @Test
    @Tag("long")
    @DisplayName("survive every step, however untidy they are")
    void survive() {
        LongStream.rangeClosed(1, Long.getLong("answers.seeds", 1)).forEach(this::walk);
    }

    private void walk(long seed) {
        var reader = new UntidyAnswers(seed);
        files = OURS.programAfter(31, 0);
        for (var step : OURS.all().stream().map(piece -> List.of(piece.lab(), piece.step())).distinct().toList()) {
            var result = transfer(step.get(0), step.get(1)).keepingAll();
            var where = "seed " + seed + ", step " + step;

            assertThat(result.error()).as(where).isEmpty();
            assertThat(result.replaced()).as(where).isEmpty();
            var text = String.join("", result.files().values()).replaceAll("\\s", "");
            assertThat(reader.mustSurvive()).as(where).allMatch(code -> text.contains(code.replaceAll("\\s", "")));
            assertThat(result.files().keySet()).as(where).containsAll(OURS.programAfter(step.get(0), step.get(1)).keySet());
            files = result.files();
            OURS.of(step.get(0), step.get(1)).stream().filter(Piece::isTask).forEach(task -> files = reader.answer(files, task));
        }
    }

    @Test
    @Tag("long")
    @DisplayName("are never confused with the given code, even if they resemble a method that their task has replaced")
    void resemblingOurs() {
        var stubs = OURS.withStubs();
        for (var step : OURS.all().stream().map(piece -> List.of(piece.lab(), piece.step())).distinct().toList()) {
            var project = new ReaderProject(OURS, OURS.programAfter(step.get(0), step.get(1)), Map.of());

            assertThat(project.given()).as("step %s", step).isEqualTo(stubs.programAfter(step.get(0), step.get(1)));
        }
    }

    @Test
    @DisplayName("keep the constructor's line that sets their field, after the line that it depends on")
    void constructor() {
        files = OURS.programAfter(36, 3);
        edit(ELECTION, "private int term;", "private int term;\n    private int votesNeeded;");
        edit(ELECTION, "file = settings.logDir()", "votesNeeded = voters / 2 + 1;\n        file = settings.logDir()");
        edit(ELECTION, "1 + others > voters / 2", "1 + others >= votesNeeded");

        var result = transfer(38, 3).keepingAll();

        assertThat(result.replaced()).isEmpty();
        assertThat(result.files().get(ELECTION)).containsSubsequence("voters = ", "votesNeeded = voters", ">= votesNeeded");
    }

    @Test
    @DisplayName("get other names for the fields, methods and classes that a later piece needs")
    void collisions() {
        answerValidate("return produce(new Journal().size); } static Errors produce(int produce) { return null;");
        files.put("ownbroker/Journal.java", "package ownbroker;\nclass Journal { int size; Journal() {} }\n");

        var result = transfer(38, 3).keepingAll();

        assertThat(result.error()).isEmpty();
        assertThat(result.files().get(TOPICS)).contains("myProduce(new MyJournal().size)", "Errors myProduce(int produce)");
        assertThat(result.files()).containsKey("ownbroker/MyJournal.java")
            .containsEntry("ownbroker/Journal.java", OURS.programAfter(38, 3).get("ownbroker/Journal.java"));
    }

    @Test
    @DisplayName("don't keep edits of given code, and each of those is named with its line")
    void edits() {
        answerValidate("return Errors.NONE;");
        edit("ownbroker/Frames.java", "out.flush();", "System.out.println(1);\n out.flush();\n out.flush();");
        edit("ownbroker/Main.java", "arguments[0]", "arguments[1]");

        var result = transfer(31, 3).keepingAll();

        assertThat(result.replaced()).hasSize(3).allSatisfy(place ->
            assertThat(files.get(place.path()).lines().toList().get(place.line() - 1))
                .containsAnyOf("println(1)", "flush", "[1]"));
        assertThat(result.files()).containsAllEntriesOf(without(TOPICS, OURS.programAfter(31, 3)));
    }

    @Test
    @DisplayName("don't bring along the calls of another design, which would run beside ours")
    void otherDesign() {
        files = Map.of("ownbroker/Mine.java", "package ownbroker;\nclass Mine { static void run() {} }\n", "ownbroker/Main.java",
            OURS.programAfter(31, 0).get("ownbroker/Main.java").replace("Exception {", "Exception {\nMine.run();"));

        var result = transfer(31, 1).keepingAll();

        assertThat(result.replaced()).extracting(Place::text).containsExactly("Mine.run();");
        assertThat(without("ownbroker/Mine.java", result.files())).isEqualTo(OURS.programAfter(31, 1));
    }

    @Test
    @DisplayName("are found below a method that lacks a brace")
    void missingBrace() {
        answerValidate("return Errors.NONE; // mine");
        edit(TOPICS, "class Topics {", "class Topics {\n\n    void broken() {\n        if (true) {\n    }\n");

        var result = transfer(32, 1).compiling();

        assertThat(result.files().get(TOPICS)).contains("// mine").doesNotContain("broken");
        assertThat(result.replaced()).extracting(Place::text).containsExactly("void broken() {");
    }

    @Test
    @Tag("long")
    @DisplayName("are told from stubs, from our answers and from the printed methods that tasks replace")
    void states() {
        var other = OURS.withAlternatives();
        var stubs = OURS.withStubs();
        assertThat(OURS.tasks()).isNotEmpty().allSatisfy(task -> {
            var gotStub = Map.of(task.id(), Given.STUB);
            assertThat(state(task, other.programAfter(task.lab(), task.step() - 1), Map.of())).isEqualTo(TaskState.ABSENT);
            assertThat(state(task, stubs.programAfter(task), Map.of())).isEqualTo(TaskState.OPEN);
            assertThat(state(task, other.programAfter(task), Map.of())).isEqualTo(TaskState.READERS);
            assertThat(state(task, OURS.programAfter(task), Map.of())).isEqualTo(TaskState.OURS);
            assertThat(state(task, OURS.programAfter(task), gotStub)).isEqualTo(TaskState.READERS);
        });
    }

    private static TaskState state(Piece task, Map<String, String> program, Map<String, Given> record) {
        var itsFile = new TreeMap<>(program);
        itsFile.keySet().retainAll(List.of(task.path()));
        return new ReaderProject(OURS, itsFile, record).states().get(task.id());
    }

    private AnswerTransfer transfer(int lab, int step) {
        var project = new ReaderProject(OURS, files, Map.of());
        var ours = OURS.programAfter(lab, step);
        var program = new TreeMap<>(ours);
        OURS.of(lab, step).stream().filter(Piece::isTask)
            .forEach(task -> program.compute(task.path(), (path, text) -> task.task().withStubIn(text)));
        return new AnswerTransfer(project, OURS.tasks().stream().filter(project::hasWorkIn).toList(), ours, program, analysis);
    }

    private void answerValidate(String code) {
        var task = OURS.named(31, "validate");
        files = OURS.programAfter(31, 3);
        edit(TOPICS, String.join("\n", task.task().body()), code);
    }

    private void edit(String path, String old, String code) {
        assertThat(files.get(path)).contains(old);
        files.put(path, files.get(path).replace(old, code));
    }

    private static Map<String, String> without(String path, Map<String, String> program) {
        var rest = new TreeMap<>(program);
        rest.remove(path);
        return rest;
    }
}
