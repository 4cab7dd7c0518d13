package brokerfromscratch.lab.project;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.pieces.Pieces;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.Logger;

@DisplayName("A reader's project that moves to another step")
class MoveTest {
    private static final Path MODULE = Path.of("../../../solutions/31-38-own-broker");
    private static final Pieces OURS = Pieces.read(MODULE);
    private static final List<Stop> STEPS = OURS.all().stream().map(Stop::of).distinct().toList();
    private static final String BROKER = "ownbroker/Broker.java";
    private static final String ELECTION = "ownbroker/Election.java";
    private static final String PARTITION = "ownbroker/Partition.java";
    private static final String TOPICS = "ownbroker/Topics.java";
    private static OurCode code;
    private static Analysis analysis;

    private Map<String, String> files;
    private Stop here;

    @BeforeAll
    static void open() throws IOException {
        code = new OurCode(OURS, MODULE);
        analysis = new Analysis(Analysis.jarsOf(Errors.class, Logger.class));
    }

    @AfterAll
    static void close() throws IOException {
        analysis.close();
    }

    @Test
    @Tag("long")
    @DisplayName("is exactly our program after each step, if the reader has changed nothing")
    void untouched() {
        begin(31, 0);
        for (var step : STEPS) {
            forward(step, List.of());

            assertThat(files).as("step %s", step).isEqualTo(OURS.programAfter(step.lab(), step.step()));
            assertThat(project(null).position()).as("without a record, step %s", step)
                .matches(position -> position.step().equals(step) && position.behind().isEmpty());
        }
    }

    @Test
    @Tag("long")
    @DisplayName("keeps all answers through every step, however untidy they are, even if the given code is restored")
    void untidy() {
        for (long seed = 1; seed <= Long.getLong("answers.seeds", 1); seed++) {
            var reader = new UntidyAnswers(seed);
            begin(31, 0);
            for (var step : STEPS) {
                var tasks = OURS.tasks().stream().filter(task -> Stop.of(task).equals(step)).toList();
                forward(step, tasks);
                files = step.step() == 3 ? move(step, true, false).files() : files;

                var text = String.join("", files.values()).replaceAll("\\s", "");
                assertThat(reader.mustSurvive()).as("seed %d, step %s", seed, step)
                    .allMatch(each -> text.contains(each.replaceAll("\\s", "")));
                tasks.forEach(task -> files = reader.answer(files, task));
            }
        }
    }

    @Test
    @Tag("long")
    @DisplayName("keeps a print and a comment at the start of every method, in the layout of a formatter")
    void printsAndLayout() {
        begin(31, 2);
        for (var step : STEPS.stream().filter(here::comesBefore).toList()) {
            files.replaceAll((path, text) -> text.replace("    ", "\t").replaceAll("(?m)(^\t(?!.*record )\\w.*\\)[ \\w,]*) \\{$",
                "$1\n\t{\n\t\t// entered\n\t\tSystem.out.println(\"entered\");"));
            var before = String.join("", files.values()).split("entered").length;
            var move = move(step, false, false);

            assertThat(move.error()).as("step %s", step).isEmpty();
            assertThat(move.lost()).as("a print in a method that step %s removes is named", step)
                .hasSize(before - String.join("", move.files().values()).split("entered").length);
            assertThat(move.files().keySet().stream().filter(files::containsKey).map(move.files()::get))
                .noneMatch(text -> text.contains("\n    "));
            files = new TreeMap<>(move.files());
            here = step;
        }
    }

    @Test
    @DisplayName("keeps lines of the reader's beside ours, and leaves the files alone that the steps don't touch")
    void addsOnly() {
        begin(32, 3);
        edit(BROKER, "case FETCH ->", "case DELETE_GROUPS -> null; // mine\n            case FETCH ->");
        edit("ownbroker/Frames.java", "out.flush();", "");
        var frames = files.get("ownbroker/Frames.java");

        forward(new Stop(34, 3), List.of());

        assertThat(files.get(BROKER)).contains("case DELETE_GROUPS -> null; // mine\n", "case HEARTBEAT");
        assertThat(files.get("ownbroker/Frames.java")).isEqualTo(frames);
    }

    @Test
    @DisplayName("names a line that both have changed, and then gives up nothing outside its method")
    void overlap() {
        begin(32, 3);
        edit(BROKER, "synchronized (topics)", "synchronized (this)");
        edit(BROKER, "case FETCH ->", "case DELETE_GROUPS -> null;\n            case FETCH ->");

        var move = move(new Stop(33, 1), false, false);

        assertThat(move.overlaps()).extracting(Place::text).containsExactly("synchronized (this) {");
        assertThat(move.lost()).isEqualTo(move.overlaps());
        assertThat(move.files().get(BROKER)).contains("synchronized (state)", "case DELETE_GROUPS");
    }

    @Test
    @DisplayName("names the error if our new line needs a variable that was renamed, and then restores only that method")
    void renamedParameter() {
        begin(33, 2);
        edit(PARTITION, "var batch = onlyBatchOf(records);\n        return storeBatch(batch,",
            "var only = onlyBatchOf(records);\n        return storeBatch(only,");
        edit(PARTITION, "batch.ensureValid();", "System.gc();\nbatch.ensureValid();");

        var move = move(new Stop(33, 3), false, false);

        assertThat(move.causedError().orElseThrow().message()).contains("batch");
        assertThat(move.lost()).hasSize(2).allMatch(place -> place.text().contains("only"));
        assertThat(move.files().get(PARTITION)).contains("System.gc();");
    }

    @Test
    @DisplayName("names a renamed field that the next step needs, and never has two of it")
    void renamedField() {
        begin(32, 1);
        edit(PARTITION, "byLastOffset", "batchesByOffset");

        var move = move(new Stop(32, 2), false, false);

        assertThat(move.overlaps()).singleElement().asString().contains("batchesByOffset = new TreeMap");
        assertThat(move.files()).isEqualTo(OURS.programAfter(32, 2));
    }

    @Test
    @DisplayName("knows a renamed class from a missing one")
    void renamedClass() {
        begin(32, 1);
        files.replaceAll((path, text) -> text.replaceAll("\\bVersions\\b", "Offered"));
        files.put("ownbroker/Offered.java", files.remove("ownbroker/Versions.java"));
        files.remove(PARTITION);

        assertThat(MisplacedClass.allIn(project(here))).map(each -> each.foundAt().map(Place::path).orElse("gone"))
            .containsExactly("gone", "ownbroker/Offered.java");
    }

    @Test
    @DisplayName("gets the rest of a step that the reader has begun to type")
    void halfTyped() {
        begin(32, 1);
        files = OURS.programAfter(OURS.named(32, "handle-list-offsets"));

        forward(new Stop(32, 2), List.of());

        assertThat(files).isEqualTo(OURS.programAfter(32, 2));
    }

    @Test
    @DisplayName("notices a file from an earlier step, but not a removed line or a line like a later one")
    void position() {
        begin(33, 4);
        edit("ownbroker/State.java", "notifyAll();", "");
        edit("ownbroker/Versions.java", "static {", "static {\nHIGHEST.put(ApiKeys.DELETE_GROUPS, 1);");
        assertThat(project(here).position()).matches(position -> position.isRecorded() && position.behind().isEmpty());

        files.put(PARTITION, OURS.programAfter(32, 2).get(PARTITION));
        assertThat(project(here).position().behind()).containsExactly(PARTITION);
        assertThat(project(new Stop(31, 2)).position().step()).isEqualTo(here);
    }

    @Test
    @DisplayName("keeps the constructor's line that sets an answer's field when the given code is restored")
    void constructor() {
        begin(36, 3);
        edit(ELECTION, "private int term;", "private int term;\n    private int votesNeeded;");
        edit(ELECTION, "file = settings.logDir()", "votesNeeded = voters / 2 + 1;\n        file = settings.logDir()");
        edit(ELECTION, "1 + others > voters / 2", "1 + others >= votesNeeded");

        var move = move(new Stop(38, 3), true, false);

        assertThat(move.lost()).isEmpty();
        assertThat(move.files().get(ELECTION)).containsSubsequence("voters = ", "votesNeeded = voters", ">= votesNeeded");
    }

    @Test
    @DisplayName("gets other names for the reader's fields, methods and classes that a later piece needs")
    void collisions() {
        answerValidate("return produce(new Journal().size); } static Errors produce(int produce) { return null;");
        files.put("ownbroker/Journal.java", "package ownbroker;\nclass Journal { int size; Journal() {} }\n");

        forward(new Stop(38, 3), List.of());

        assertThat(files.get(TOPICS)).contains("myProduce(new MyJournal().size)", "Errors myProduce(int produce)");
        assertThat(files).containsKey("ownbroker/MyJournal.java")
            .containsEntry("ownbroker/Journal.java", OURS.programAfter(38, 3).get("ownbroker/Journal.java"));
    }

    @Test
    @DisplayName("gets those names in record patterns, too, and keeps a module import and a compact source file")
    void patterns() {
        answerValidate("return switch ((Object) name) { case Journal(Journal(_, var size), _) when size > 0 -> null; "
            + "case Journal _ -> Stream.<Errors>empty().toList().getFirst(); default -> null; };");
        edit(TOPICS, "package ownbroker;", "package ownbroker;\nimport module java.base;");
        files.put("ownbroker/Journal.java", "package ownbroker;\n/// Mine.\nrecord Journal(Journal before, int size) {}\n");
        files.put("Scratch.java", "void main() {}\n");
        assertThat(project(here).syntaxErrors()).isEmpty();

        forward(new Stop(33, 1), List.of());

        assertThat(files.get(TOPICS)).contains("import module java.base;", "MyJournal(MyJournal(_, var size), _)", "MyJournal _");
        assertThat(files).containsEntry("Scratch.java", "void main() {}\n");
    }

    @Test
    @DisplayName("loses the edits of given code when that is restored, and each of those is named with its line")
    void restores() {
        answerValidate("return Errors.NONE;");
        var expected = new TreeMap<>(files);
        edit("ownbroker/Frames.java", "out.flush();", "System.out.println(1);\n out.flush();\n out.flush();");
        edit("ownbroker/Main.java", "arguments[0]", "arguments[1]");
        edit(TOPICS, "import java.util.Set;", "");

        var move = move(here, true, false);

        assertThat(move.lost()).hasSize(3).allSatisfy(place ->
            assertThat(files.get(place.path()).lines().toList().get(place.line() - 1))
                .containsAnyOf("println(1)", "flush", "[1]"));
        assertThat(move.files()).allSatisfy((path, text) -> assertThat(text).isEqualToIgnoringWhitespace(expected.get(path)));
    }

    @Test
    @DisplayName("doesn't bring along the calls of another design, which would run beside ours")
    void otherDesign() {
        begin(31, 0);
        files.put("ownbroker/Mine.java",
            "package ownbroker;\nclass Mine { static void run() {" + "run();\n".repeat(20) + "} }\n");
        edit("ownbroker/Main.java", "Exception {", "Exception {\nMine.run();");
        assertThat(project(null).hasOtherDesign()).isTrue();

        var move = move(new Stop(31, 1), true, false);

        assertThat(move.lost()).extracting(Place::text).containsExactly("Mine.run();");
        assertThat(move.files()).containsAllEntriesOf(OURS.programAfter(31, 1)).containsKey("ownbroker/Mine.java");
    }

    @Test
    @DisplayName("gets our new lines in our static block, not in one of the reader's")
    void staticBlock() {
        begin(31, 3);
        edit("ownbroker/Versions.java", "static {", "static { System.gc(); }\n\n    static {");
        edit("ownbroker/Versions.java", "METADATA, 8", "METADATA, 7");

        forward(new Stop(32, 1), List.of());

        assertThat(files.get("ownbroker/Versions.java")).containsSubsequence("static { System.gc(); }", "METADATA, 7", "PRODUCE");
    }

    @Test
    @DisplayName("blames a method that was pasted after the last brace, and not the member above it")
    void afterLastBrace() {
        answerValidate("return Errors.NONE;");
        var expected = files.get(TOPICS);
        files.put(TOPICS, expected + "int pasted() {\n    return 1;\n}\n");

        assertThat(project(here).syntaxErrors().get(TOPICS).text()).isEqualTo("int pasted() {");
        assertThat(analysis.firstError(files).orElseThrow().place().text()).isEqualTo("int pasted() {");
        assertThat(move(here, false, true).files().get(TOPICS)).isEqualTo(expected);
    }

    @Test
    @DisplayName("gets the pieces that a newer release has added to its step, and keeps the reader's edits")
    void grownStep() {
        begin(38, 3);
        files = OURS.programAfter(OURS.named(38, "dissolve-on-follower"));
        edit("ownbroker/Journal.java", "findEntries();", "findEntries();\nSystem.gc();");
        var project = new ReaderProject(code, files, ProjectRecord.NONE.at(here, 11), true);

        var move = new Move(project, new Move.Plan(here, List.of(), List.of(), false, false, List.of()), analysis);

        assertThat(project.isFromUnknownRelease()).isFalse();
        assertThat(move.causedError()).isEmpty();
        assertThat(move.files().get("ownbroker/Journal.java")).contains("System.gc();", "refuseIfWrittenAlone(folder);");
    }

    @ParameterizedTest(name = "step {0}.{1}")
    @CsvSource({"33, 3", "35, 1", "38, 2"})
    @DisplayName("goes on without the pieces that a newer release has added to an earlier step")
    void grownEarlierStep(int lab, int step) {
        begin(lab, step);
        files = new TreeMap<>(files);
        files.put(TOPICS, OURS.named(33, "heap-costs").before().text());
        edit("ownbroker/Partition.java", "long heapBytes;", "");
        edit("ownbroker/Broker.java", "state.topics().admit(request)", "request");
        var project = new ReaderProject(code, files, ProjectRecord.NONE.at(here, 14), true);

        var move = new Move(project, new Move.Plan(new Stop(38, 3), List.of(), List.of(), false, false, List.of()), analysis);

        assertThat(project.position().behind()).isEmpty();
        assertThat(move.causedError()).isEmpty();
        assertThat(move.overlaps()).isEmpty();
    }

    @Test
    @DisplayName("keeps an answer below a method that lacks a brace")
    void missingBrace() {
        answerValidate("return Errors.NONE; // mine");
        edit(TOPICS, "class Topics {", "class Topics {\n\n    void broken() {\n        if (true) {\n    }\n");

        var move = move(new Stop(32, 1), false, true);

        assertThat(move.files().get(TOPICS)).contains("// mine").doesNotContain("broken");
        assertThat(move.lost()).extracting(Place::text).containsExactly("void broken() {", "if (true) {");
    }

    @Test
    @Tag("long")
    @DisplayName("has answers that are told from stubs, from ours and from the printed methods that tasks replace")
    void states() {
        var other = OURS.withAlternatives();
        var stubs = OURS.withStubs();
        assertThat(OURS.tasks()).isNotEmpty().allSatisfy(task -> {
            var gotStub = Map.of(task.id(), Given.STUB);
            var before = other.all().get(OURS.all().indexOf(task) - 1);
            assertThat(state(task, other.programAfter(before), Map.of())).isEqualTo(TaskState.ABSENT);
            assertThat(state(task, stubs.programAfter(task), Map.of())).isEqualTo(TaskState.OPEN);
            assertThat(state(task, other.programAfter(task), Map.of())).isEqualTo(TaskState.READERS);
            assertThat(state(task, OURS.programAfter(task), Map.of())).isEqualTo(TaskState.OURS);
            assertThat(state(task, OURS.programAfter(task), gotStub)).isEqualTo(TaskState.READERS);
        });
    }

    private static TaskState state(Piece task, Map<String, String> program, Map<String, Given> record) {
        var itsFile = new TreeMap<>(program);
        itsFile.keySet().retainAll(List.of(task.path()));
        return new ReaderProject(code, itsFile, ProjectRecord.ofTasks(record)).state(task);
    }

    private void begin(int lab, int step) {
        files = OURS.programAfter(lab, step);
        here = new Stop(lab, step);
    }

    private ReaderProject project(Stop recordedOrNull) {
        return new ReaderProject(code, files, ProjectRecord.NONE.at(recordedOrNull, code.changes().latest()));
    }

    private Move move(Stop target, boolean restores, boolean mayReplace) {
        return new Move(project(here), new Move.Plan(target, List.of(), List.of(), restores, mayReplace, List.of()), analysis);
    }

    /** Goes on, and expects that nothing is in the way. */
    private void forward(Stop target, List<Piece> stubs) {
        var move = new Move(project(here), new Move.Plan(target, stubs, List.of(), false, false, List.of()), analysis);
        assertThat(move.causedError().or(move::error)).as("step %s", target).isEmpty();
        assertThat(move.overlaps()).as("step %s", target).isEmpty();
        assertThat(move.lost()).as("step %s", target).isEmpty();
        files = new TreeMap<>(move.files());
        here = target;
    }

    private void answerValidate(String answer) {
        begin(31, 3);
        edit(TOPICS, String.join("\n", OURS.named(31, "validate").task().body()), answer);
    }

    private void edit(String path, String old, String text) {
        assertThat(files.get(path)).contains(old);
        files.put(path, files.get(path).replace(old, text));
    }
}
