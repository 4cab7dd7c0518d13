package brokerfromscratch.lab.learner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.MAP;

import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.Milestones;
import brokerfromscratch.lab.course.OwnBrokerLab;
import brokerfromscratch.lab.marks.OwnBrokerSource;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.project.Given;
import brokerfromscratch.lab.project.Pace;
import brokerfromscratch.lab.project.ProjectRecord;
import brokerfromscratch.lab.project.Stop;
import brokerfromscratch.lab.project.TaskState;
import brokerfromscratch.lab.rules.RulesReport;
import brokerfromscratch.lab.rules.Verdict;
import brokerfromscratch.lab.tasks.NextStep;
import brokerfromscratch.lab.tasks.Passed;
import brokerfromscratch.lab.tasks.StartRequest;
import brokerfromscratch.lab.tasks.TaskRoute;
import brokerfromscratch.lab.tasks.TaskStart;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The pace task by task")
class PaceTest {
    @TempDir
    private Path root;
    private SmallCourse course;
    private List<OwnBrokerLab> labs;

    @BeforeEach
    void freshClone() throws IOException {
        course = OwnBrokerTest.course(root.resolve("here"));
        labs = Course.of(course.repository()).ownBrokerLabs();
    }

    @Test
    @DisplayName("is chosen by the first start, which brings the first task and stays there while that is open")
    void firstTask() throws Exception {
        var first = labs.get(0).pieces().tasks().get(0);

        assertThat(start("--tasks")).contains("write   " + Verdict.titleOf(first), "from the beginning");
        assertThat(start()).contains(Verdict.titleOf(first) + " is not written yet", "start --ours");
        assertThat(course.ownBroker().record().step()).isEqualTo(new Stop(31, first.step()));
        assertThat(printed(CourseOverview::showBriefly)).contains("the route from scratch", "task by task", "0 of ", " tasks",
            labs.get(0).file().taskMinutes() + " min", "Your next task is");
    }

    @Test
    @DisplayName("asks for the quick test again when an answer changes after it has passed")
    void changedAnswer() throws Exception {
        start("--tasks");
        var task = answerTasksHere().get(0);
        assertThat(next()).contains("lab start");

        var line = task.task().alternative().get(0);
        edit(task.path(), line, "// only a comment\n" + line);
        assertThat(next()).contains("lab start");

        edit(task.path(), line, "System.exit(1);" + line);
        assertThat(next()).contains("Your next task is " + Verdict.titleOf(task));
    }

    @Test
    @Tag("long")
    @DisplayName("stops at each task and at each lab's check, keeps every answer, and ends with the exam")
    void wholeRoute() throws Exception {
        var met = new ArrayList<Piece>();
        start("--tasks");
        for (var lab : labs) {
            while (!next().contains("Now let Kafka's own clients")) {
                met.addAll(answerTasksHere());
                start();                            // at the end of a lab, this changes nothing
            }
            assertThat(course.ownBroker().record().step()).isEqualTo(new Stop(numberOf(lab), lab.file().steps().size()));
            new Milestones(course.progress()).passedAgain(lab.file());
            start();
        }

        var lab = labs.get(0);
        assertThat(met).isEqualTo(lab.pieces().tasks());
        assertThat(met).map(lab.shared().read()::state).containsOnly(TaskState.READERS);
        assertThat(start()).contains("check 38 --exam");
    }

    @Test
    @DisplayName("begins with a bare start at a terminal, and is recommended without one")
    void newcomer() throws Exception {
        assertThat(course.asked("", new StartCommand())).contains("write   Frames.read");
        assertThat(OwnBrokerTest.course(root.resolve("script")).say(new StartCommand())).contains("Lab 02", "start --tasks");
    }

    @Test
    @DisplayName("leaves another design alone, and a project that was stashed")
    void obstacles() throws Exception {
        start("--tasks");
        var main = OwnBrokerSource.EMPTY.files();
        Folders.fill(labs.get(0).sourceRoot(), main);
        assertThatThrownBy(this::start).hasMessageContainingAll("stashed", "start 31 1");

        edit("ownbroker/Main.java", "Exception {", "Exception {" + "System.exit(7);\n".repeat(20));
        assertThatThrownBy(this::start).hasMessageContainingAll("a design of its own", "--pace design", "start 31 1");
        assertThat(start("31", "1")).contains("System.exit(7);", "write   Frames.read");
    }

    @Test
    @DisplayName("doesn't undo a save that was made while start ran")
    void savedMeanwhile() throws Exception {
        start("self");
        var context = LearnerContext.at(course.repository(), Terminal.into(System.out));
        var running = new TaskStart(context, StartRequest.onward(new Stop(31, 3), false));
        edit("ownbroker/Broker.java", "class Broker {", "class Broker { // saved");

        assertThatThrownBy(() -> running.run("lab start")).hasMessageContaining("Run it again");
        assertThat(labs.get(0).sources().resolve("Broker.java")).content(UTF_8).contains("// saved");
    }

    @Test
    @Tag("long")
    @DisplayName("takes a learner who has typed some labs on from where their project is, and can be left again")
    void changeOfPace() throws Exception {
        start("33", "3", "--ours");
        new Milestones(course.progress()).checked(labs.get(2).file(), Map.of(2, true));

        assertThat(start("--tasks")).contains("Lab 33, step 3", "write   Sequences.originalOf");
        assertThat(start("31")).contains("nothing has changed");

        choose(Pace.LINES);
        assertThat(start("34")).contains("The guided way");
        assertThat(labs.get(0).sources().resolve("Offsets.java")).doesNotExist();
        assertThatThrownBy(() -> Pace.named("fast")).hasMessageContaining("tasks, lines, design");
    }

    @Test
    @DisplayName("counts a lab as done whose checks have passed as part of a later one")
    void earlierLab() throws Exception {
        course.progress().started("33");
        printed(context -> new LiveProgress(context, labs.get(2), true).isStillGreen("31"));

        assertThat(course.progress().lab("31").isFinished()).isTrue();
        assertThat(course.progress().lab("32").isFinished()).isFalse();
        assertThat(course.progress().current()).contains("33");
    }

    @Test
    @DisplayName("is taken over from the progress file of release 10")
    void savedFile() throws Exception {
        try (var sample = getClass().getResourceAsStream("/progress/release-10-pace.json")) {
            Files.createDirectories(course.repository().learner());
            Files.copy(sample, course.repository().progressFile());
        }

        var stub = labs.get(0).pieces().named(33, "require-next");
        Folders.fill(labs.get(0).sourceRoot(), labs.get(0).pieces()
            .withBodies(task -> task.equals(stub) ? task.task().stub() : task.task().body()).programAfter(33, 3));
        printed(TaskRoute::followProject);

        assertThat(printed(CourseOverview::showBriefly)).contains("task by task", "in step 3");
        assertThat(start()).contains("Sequences.requireNext is not written yet");
        assertThat(course.repository().progressFile()).content(UTF_8).doesNotContain("givenUpTo", "STUB");
        assertThat(ProjectRecord.in(labs.get(0).sourceRoot()).orElseThrow())
            .matches(record -> record.pace() == Pace.TASKS && record.step().equals(new Stop(33, 3)))
            .extracting(ProjectRecord::given, MAP).containsEntry("33-original", Given.STUB)
            .containsEntry("31-validate", Given.ANSWER);
    }

    @Test
    @Tag("long")
    @DisplayName("goes on with the code that release 10 gave, which isn't the learner's, and names the command that refreshes it")
    void earlierRelease() throws Exception {
        Folders.fill(labs.get(0).sourceRoot(), labs.get(0).pieces().programAfter(35, 3));
        for (var file : List.of("Group.java", "ReadRequests.java")) {
            Files.copy(Path.of("src/test/resources/release-10/" + file + ".txt"), labs.get(0).sources().resolve(file),
                StandardCopyOption.REPLACE_EXISTING);
        }
        course.write(".lab/progress.json", """
            {"pace": "tasks", "givenUpTo": {"lab": 35, "step": 3}, "piecesRelease": 10}""");

        assertThat(start("36")).contains("kept    ours: 16", "Group.java", "ReadRequests.java", "start 36 2");
        assertThat(start("36", "2")).doesNotContain("replaced", "This release");
        assertThat(course.ownBroker().read().files()).containsEntry("ownbroker/ReadRequests.java",
            labs.get(0).pieces().programAfter(36, 2).get("ownbroker/ReadRequests.java"));
        assertThat(labs.get(0).sources().resolve("Group.java")).content(UTF_8)
            .contains(labs.get(0).pieces().named(35, "expire").added());
    }

    private List<Piece> answerTasksHere() throws IOException {
        var tasks = tasksHere();
        for (var task : tasks) {
            var file = labs.get(0).sourceRoot().resolve(task.path());
            Files.writeString(file, Files.readString(file).replace(String.join("\n", task.task().stub()),
                String.join("\n", task.task().alternative())));
        }
        passed().note(report(tasks, Verdict.Kind.PASSED));
        return tasks;
    }

    private List<Piece> tasksHere() {
        var here = course.ownBroker().record().step();
        return labs.get(0).pieces().of(here.lab(), here.step()).stream().filter(Piece::isTask).toList();
    }

    private static RulesReport report(List<Piece> tasks, Verdict.Kind kind) {
        var tests = List.of(new Verdict.Test("a test", kind, List.of(), null));
        return new RulesReport(Optional.empty(), tasks.stream().map(task -> new Verdict(task, task.id(), tests)).toList());
    }

    private static int numberOf(OwnBrokerLab lab) {
        return Integer.parseInt(lab.lab());
    }

    private Passed passed() {
        return new Passed(course.ownBroker().read(), course.progress(), course.ownBroker());
    }

    private void choose(Pace pace) throws IOException {
        new RouteChoice(LearnerContext.at(course.repository(), Terminal.into(System.out))).choose(pace);
    }

    private void edit(String path, String old, String text) throws IOException {
        var file = labs.get(0).sourceRoot().resolve(path);
        assertThat(file).content(UTF_8).contains(old);
        Files.writeString(file, Files.readString(file).replace(old, text));
    }

    private String next() {
        return printed(context -> context.terminal().say("%s", NextStep.of(context).summary()));
    }

    private String printed(Consumer<LearnerContext> command) {
        var out = new ByteArrayOutputStream();
        command.accept(LearnerContext.at(course.repository(), Terminal.into(new PrintStream(out, true, UTF_8))));
        return out.toString(UTF_8);
    }

    private String start(String... arguments) throws Exception {
        return course.say(new StartCommand(), arguments);
    }
}
