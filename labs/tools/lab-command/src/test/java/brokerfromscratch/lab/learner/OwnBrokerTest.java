package brokerfromscratch.lab.learner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.check.LabReport;
import brokerfromscratch.lab.check.OutsideRun;
import brokerfromscratch.lab.check.Problem;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.main.TypedCommand;
import brokerfromscratch.lab.marks.MarkedLayer;
import brokerfromscratch.lab.marks.OwnBrokerSource;
import brokerfromscratch.lab.pieces.ChangedPieces;
import brokerfromscratch.lab.pieces.Pieces;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The project of labs 31 to 38")
class OwnBrokerTest {
    private static final String MAIN = "labs/31-38-own-broker/src/main/java/ownbroker/Main.java";
    private static final Path COURSE = Path.of("../../..");
    private static final Pieces OURS = Pieces.read(COURSE.resolve("solutions/31-38-own-broker"));

    @TempDir
    private Path root;

    @Test
    @DisplayName("is offered our code of the steps before while it is empty, and gets it on request")
    void beginsWithOurs() throws Exception {
        var course = course(root);

        assertThat(course.say(new StartCommand(), "31")).contains("guided way").doesNotContain("--ours");
        assertThat(course.say(new StartCommand(), "33")).contains("start 33 1 --ours");
        assertThat(course.say(new StartCommand(), "33", "--ours")).doesNotContain("--ours", "A copy");

        assertThat(project()).isEqualTo(OURS.programAfter(32, 3));
    }

    @Test
    @DisplayName("gets our code before any step, and the learner keeps a copy of all sources, and the progress")
    void keepsTheirs() throws Exception {
        var course = course(root);
        course.write(MAIN.replace("Main", "net/Mine"), "class Mine {}");
        course.finish("31");
        var theirs = project();

        var said = course.say(new StartCommand(), "33", "2", "--ours");

        var copy = root.resolve(".lab/aside/31-38-own-broker").toFile().listFiles()[0];
        assertThat(said).contains(copy.getName(), "Step 2 of 4");
        assertThat(sourcesIn(copy.toPath())).isEqualTo(theirs);
        assertThat(project()).isEqualTo(OURS.programAfter(33, 1));
        assertThat(course.progress().lab("31").isFinished()).isTrue();
        assertThat(course.progress().lab("33")).matches(lab -> lab.wasOursTaken() && !lab.hasResults());
    }

    @Test
    @DisplayName("gets single files, or our whole program, as they are after a step")
    void takes() throws Exception {
        var course = course(root);
        var theirs = course.write(MAIN, "class Main { int mine; }");

        course.say(new SolutionCommand(), "31", "1", "--take", "Frames.java", "Request");
        assertThat(project()).containsOnlyKeys("ownbroker/Main.java", "ownbroker/Frames.java", "ownbroker/Request.java");
        assertThat(theirs).usingCharset(UTF_8).hasContent("class Main { int mine; }");

        course.say(new SolutionCommand(), "38", "3", "--take");
        assertThat(project()).isEqualTo(OURS.programAfter(38, 3));
    }

    @Test
    @DisplayName("gets a step's program with its task as a stub, and our answer to an earlier task that is still open")
    void tasks() throws Exception {
        var course = course(root);

        assertThat(course.say(new StartCommand(), "31", "2", "--tasks")).containsPattern("Settings.java:\\d+");
        assertThat(project())
            .isEqualTo(OURS.withBodies(task -> task.step() == 2 ? task.task().stub() : task.task().body()).programAfter(31, 2));
        assertThat(course.progress().lab("31").wasOursTaken()).isFalse();

        assertThat(course.say(new StartCommand(), "34", "3", "--tasks")).contains("A copy", "ours    Settings.self", "no task");
        assertThat(project()).isEqualTo(OURS.programAfter(34, 3));
    }

    @Test
    @Tag("long")
    @DisplayName("can keep another answer to every task up to the last step")
    void keepsAll() throws Exception {
        var course = course(root);
        var other = OURS.withAlternatives();
        Folders.fill(root.resolve("labs/31-38-own-broker/src/main/java"), other.programAfter(38, 2));

        course.say(new StartCommand(), "38", "3", "--tasks");

        var project = project();
        assertThat(other.programAfter(38, 3)).allSatisfy((name, text) ->
            assertThat(project.get(name)).endsWith(text.substring(text.indexOf("/**"))));
    }

    @Test
    @Tag("long")
    @DisplayName("keeps an answer with its helpers and imports, until the learner catches up without a green step")
    void keepsAnswers() throws Exception {
        var course = course(root);
        course.say(new StartCommand(), "31", "3", "--tasks");
        course.write(MAIN.replace("Main", "Rules"),
            "package ownbroker; class Rules { static <T> T of(Object any) { return null; } }");
        course.write(MAIN.replace("Main", "Topics"), "\uFEFF" + project().get("ownbroker/Topics.java")
            .replace("Set<String> existing", "Set<String> taken").replaceFirst("import ", "import java.util.BitSet;\nimport ")
            .replaceFirst("throw .*Your turn.*",
                "return mine(\"}\"); } static BitSet legal; static Errors mine(String s) { return Rules.of(legal);")
            .replace("\n", "\r\n"));

        course.say(new StartCommand(), "31", "3", "--tasks");
        assertThat(course.say(new StartCommand(), "32", "1", "--tasks")).contains("yours   Topics.validate, which hasn't passed");
        assertThat(project()).containsKey("ownbroker/Rules.java");
        assertThat(project().get("ownbroker/Topics.java")).containsOnlyOnce("BitSet legal;")
            .contains("import java.util.BitSet;", "Set<String> taken", "mine(\"}\")", "Errors mine(", " produce(");

        course.say(new StartCommand(), "32", "1", "--tasks", "--ours");
        assertThat(project().get("ownbroker/Topics.java")).contains(OURS.named(31, "validate").task().body());
        assertThat(project().get("ownbroker/Partition.java")).contains(OURS.named(32, "store-batch").task().stub());
    }

    @Test
    @Tag("long")
    @DisplayName("isn't replaced while an answer has a syntax error, and catching up then keeps the green answers")
    void halfAnAnswer() throws Exception {
        var course = course(root);
        var other = OURS.withAlternatives();
        Folders.fill(root.resolve("labs/31-38-own-broker/src/main/java"), other.programAfter(32, 2));
        course.write(MAIN.replace("Main", "Partition"), "class Partition {\n void read() { if ( }\n}");
        course.finish("31");
        var theirs = project();

        assertThatThrownBy(() -> course.say(new StartCommand(), "32", "3", "--tasks")).hasMessageContaining("Partition.java:2");
        assertThat(project()).isEqualTo(theirs);

        course.say(new StartCommand(), "32", "3", "--tasks", "--ours");
        assertThat(project().get("ownbroker/Topics.java")).contains(other.named(31, "validate").task().body());
        assertThat(project().get("ownbroker/Partition.java")).contains(OURS.named(32, "batches-from").task().body());
    }

    @Test
    @DisplayName("stays unchanged if a step or a file does not exist")
    void wrongUse() throws Exception {
        var course = course(root);

        assertThatThrownBy(() -> course.say(new StartCommand(), "33", "9", "--ours")).hasMessageContaining("no step 9");
        assertThatThrownBy(() -> course.say(new StartCommand(), "02", "--tasks")).hasMessageContaining("labs 31 to 38");
        assertThatThrownBy(() -> course.say(new SolutionCommand(), "33", "--take")).hasMessageContaining("and a step");
        assertThatThrownBy(() -> course.say(new SolutionCommand(), "31", "1", "--take", "Frames", "Raft"))
            .hasMessageContaining("no Raft.java");
        assertThat(project()).isEqualTo(OwnBrokerSource.EMPTY.files());
    }

    @Test
    @Tag("long")
    @DisplayName("is compared with a step's solution, which shows each changed file with its imports")
    void solution() throws Exception {
        var course = course(root);
        course.say(new SolutionCommand(), "33", "2", "--take");
        course.write(MAIN, "// my comment\n" + project().get("ownbroker/Main.java"));
        course.write(MAIN.replace("Main", "Journal"), project().get("ownbroker/Journal.java").replace("() > end", "() < end"));

        assertThat(course.say(new SolutionCommand(), "33", "2")).doesNotContain("Main.java", "Sequences")
            .contains("==== Entry.java", "==== Journal.java", "ours-after-33-2")
            .containsPattern("Journal.java:\\d+, piece \\d+\\s+yours .* < end.*\\s+ours .* > end");
        assertThat(sourcesIn(root.resolve("labs/31-38-own-broker/target/ours-after-33-2"))).isEqualTo(OURS.programAfter(33, 2));
        assertThat(course.say(new SolutionCommand(), "31", "2")).contains("Settings.java (a new file)", "- import java.net.URI;");
    }

    @Test
    @DisplayName("is compared with the book after a failure, unless a command is judged, and that isn't a look at the solution")
    void afterFailure() throws Exception {
        var course = course(root);
        course.say(new StartCommand(), "31", "2", "--ours");
        course.write(MAIN.replace("Main", "Frames"), project().get("ownbroker/Frames.java").replace("flush", "flash"));
        var lab = Course.of(course.repository()).lab("31");
        var error = new Problem(Problem.Kind.DOES_NOT_COMPILE, List.of());
        BiFunction<String, Problem, List<String>> after = (command, problem) -> lab.differences(lab.sourceRoot(),
            new LabReport(lab.file(), OutsideRun.complete().of(command), problem, List.of(), 0));

        assertThat(after.apply(null, error)).contains("    ours   out.flush();");
        assertThat(after.apply("python3 broker.py", error)).isEmpty();
        assertThat(after.apply(null, null)).isEmpty();
        assertThat(course.progress().lab("31").wasSolutionShown(1)).isFalse();
    }

    @Test
    @DisplayName("counts as begun under an earlier release, unless it was started empty or has received all our code")
    void release() throws Exception {
        var latest = ChangedPieces.read(COURSE.resolve("solutions/31-38-own-broker")).latest();
        var fresh = course(root.resolve("fresh"));
        fresh.say(new StartCommand(), "31");
        assertThat(fresh.ownBroker().record().release()).isEqualTo(latest);

        var course = course(root);
        course.write(MAIN, "class Main { int mine; }");
        course.say(new StartCommand(), "31");
        course.say(new SolutionCommand(), "31", "1", "--take", "Frames");
        assertThat(course.ownBroker().record().release()).isZero();

        course.say(new SolutionCommand(), "31", "1", "--take");
        assertThat(course.ownBroker().record().release()).isEqualTo(latest);
    }

    @Test
    @DisplayName("loses the green steps of a lab only by a reset of that lab or an earlier one, which says so")
    void reset() throws Exception {
        var course = course(root);
        var theirs = course.write(MAIN, "class Main { int mine; }");
        course.finish("31");
        course.finish("32");

        assertThatThrownBy(() -> course.say(new ResetCommand(), "33")).hasMessageContainingAll("start 33 --ours", "reset 31");
        assertThat(theirs).content(UTF_8).contains("mine");
        assertThat(course.progress().lab("32").isFinished()).isTrue();

        assertThat(course.say(new ResetCommand(), "31")).contains("labs 31 and 32 are open again");
        assertThat(course.progress().lab("32").hasResults()).isFalse();
    }

    @Test
    @DisplayName("waits while the learner is on another route, and goes on where it was when they return")
    void otherRoute() throws Exception {
        var course = course(root);
        course.addLab("10", "clients");
        course.say(new StartCommand(), "storeBatch");

        assertThat(TypedCommand.in(root, "--route", "applications").output()).contains("lab start 10").doesNotContain("lab 32");
        assertThat(course.say(new StartCommand())).contains("10-clients");
        assertThat(TypedCommand.in(root, "--route", "scratch").output()).contains("You are in lab 32", "storeBatch");
        assertThat(TypedCommand.in(root, "--route", "applications").output()).contains("You are in lab 10");
    }

    @Test
    @DisplayName("has a route, which a newcomer is told of, and which ends with the examination")
    void route() throws Exception {
        var course = course(root);
        var context = LearnerContext.at(course.repository(), Terminal.into(System.out));
        assertThat(course.firstScreen()).containsSubsequence("task by task", "-> 31", "lab start --tasks", "lab --route short");
        assertThat(course.firstScreen().lines()).hasSizeLessThan(24).allMatch(line -> line.length() <= 80);

        course.progress().routeChosen("scratch");
        assertThat(course.firstScreen()).contains("-> 31", "lab start --tasks", "lab --pace")
            .doesNotContain("after it", "anywhere");
        assertThat(course.firstScreen().lines()).hasSizeLessThan(24).allMatch(line -> line.length() <= 80);

        context.course().ownBrokerLabs().forEach(lab -> course.finish(lab.lab()));
        assertThat(course.firstScreen()).contains("-> the finale", "lab check 38 --exam");
        assertThat(course.firstScreen().lines()).hasSizeLessThan(24);

        ProgressUpdate.examinationPassed(context, true);
        assertThat(course.firstScreen()).contains("done; to repeat it", "--publish").containsSubsequence("-> and after it",
            "lab start 12", "lab start 23", "lab book 19", "lab book own-broker-on-kubernetes", "lab start 26", "lab start 03");
        assertThat(course.firstScreen().lines()).hasSizeLessThan(24).allMatch(line -> line.length() <= 80);
    }

    @Test
    @DisplayName("becomes the route of a newcomer who begins it, but not of somebody who has begun elsewhere")
    void firstLabChoosesRoute() throws Exception {
        var fresh = course(root.resolve("fresh"));
        fresh.say(new StartCommand(), "31");
        assertThat(fresh.firstScreen()).contains("You are on the route from scratch");

        var elsewhere = course(root.resolve("elsewhere"));
        elsewhere.say(new StartCommand());
        elsewhere.say(new StartCommand(), "31");
        assertThat(elsewhere.progress().lab("02").isStarted()).as("start without a lab opens lab 02").isTrue();
        assertThat(elsewhere.firstScreen()).doesNotContain("the route from scratch");
    }

    @Test
    @DisplayName("comes along into a new clone, with the progress of each lab")
    void isImported() throws Exception {
        var old = course(root.resolve("old"));
        old.write(MAIN.replace("Main", "net/Server"), "class Server {}");
        old.finish("32");
        old.finish("33");
        var fresh = course(root.resolve("new"));

        fresh.say(new ImportCommand(), root.resolve("old").toString());

        assertThat(root.resolve("new").resolve(MAIN.replace("Main", "net/Server"))).usingCharset(UTF_8)
            .hasContent("class Server {}");
        assertThat(fresh.progress().lab("32").isFinished()).isTrue();
        assertThat(fresh.progress().lab("33").isFinished()).isTrue();
    }

    static SmallCourse course(Path root) throws IOException {
        var course = new SmallCourse(root);
        course.write(MAIN, OwnBrokerSource.EMPTY.files().get("ownbroker/Main.java"));
        for (var folder : List.of("solutions/31-38-own-broker/src/main", "solutions/31-38-own-broker/pieces",
                "labs/31-38-own-broker/steps")) {
            Folders.copy(COURSE.resolve(folder), root.resolve(folder));
        }
        return course;
    }

    private Map<String, String> project() {
        return sourcesIn(root.resolve("labs/31-38-own-broker/src/main/java"));
    }

    private static Map<String, String> sourcesIn(Path folder) {
        return MarkedLayer.sourceFiles(folder).stream().filter(file -> file.toString().endsWith(".java"))
            .collect(Collectors.toMap(file -> MarkedLayer.name(folder, file), MarkedLayer::text));
    }
}
