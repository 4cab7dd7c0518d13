package brokerfromscratch.lab.learner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.NextStep;
import brokerfromscratch.lab.course.OwnBrokerLab;
import brokerfromscratch.lab.course.Pace;
import brokerfromscratch.lab.course.Stop;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.rules.RulesReport;
import brokerfromscratch.lab.rules.Verdict;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
        assertThat(course.progress().givenUpTo()).contains(new Stop(31, first.step()));
        assertThat(printed(CourseOverview::showBriefly)).contains("the route from scratch", "task by task", "0 of ", " tasks",
            labs.get(0).file().taskMinutes() + " min", "Your next task is");
    }

    @Test
    @DisplayName("asks for the quick test again when an answer changes after it has passed")
    void changedAnswer() throws Exception {
        start("--tasks");
        var task = answerTasksHere().get(0);
        assertThat(next()).contains("lab start");

        Files.writeString(labs.get(0).sourceRoot().resolve(task.path()), "// changed\n", StandardOpenOption.APPEND);

        assertThat(next()).contains("Your next task is " + Verdict.titleOf(task));
    }

    @Test
    @Tag("long")
    @DisplayName("stops at each task and at each lab's check, keeps every answer, and ends with the exam")
    void wholeRoute() throws Exception {
        var met = new ArrayList<Piece>();
        start("--tasks");
        for (var lab : labs) {
            while (!next().contains("lab check " + lab.lab())) {
                met.addAll(answerTasksHere());
                start();                            // at the end of a lab, this changes nothing
            }
            assertThat(course.progress().givenUpTo()).contains(new Stop(numberOf(lab), lab.file().steps().size()));
            course.progress().passedAgain(lab.file());
            start();
        }

        var lab = labs.get(0);
        assertThat(met).isEqualTo(lab.pieces().tasks());
        assertThat(lab.readProject(lab.sourceRoot(), course.progress().tasksGiven()).states().values()).extracting(Enum::name)
            .containsOnly("READERS");
        assertThat(start()).contains("check 38 --exam");
    }

    @Test
    @Tag("long")
    @DisplayName("goes on after a green step even if its quick test fails, and with our answer on request")
    void neverBlocks() throws Exception {
        printed(context -> new RouteChoice(context).choosePace("tasks"));
        start("33");
        course.progress().quickTested(report(tasksHere(), Verdict.Kind.FAILED));
        course.progress().checked(labs.get(2).file(), Map.of(1, true));

        assertThat(start()).contains("write   Journal.findEntries", "from step 2");
        assertThat(start("--ours")).contains("ours    Journal.findEntries", "Lab 33, step 3");
    }

    @Test
    @Tag("long")
    @DisplayName("takes a learner who has typed some labs on from where their project is, and can be left again")
    void changeOfPace() throws Exception {
        start("33", "3", "--ours");
        course.progress().checked(labs.get(2).file(), Map.of(2, true));

        assertThat(start("--tasks")).contains("Lab 33, step 3", "write   Sequences.originalOf");
        assertThat(start("31")).contains("nothing has changed");

        printed(context -> new RouteChoice(context).choosePace("lines"));
        assertThat(start("34")).contains("The guided way");
        assertThat(labs.get(0).sources().resolve("Offsets.java")).doesNotExist();
        assertThatThrownBy(() -> Pace.named("fast")).hasMessageContaining("tasks, lines, design");
    }

    @Test
    @DisplayName("counts a lab as done whose checks have passed as part of a later one")
    void earlierLab() throws Exception {
        course.progress().started("33");
        printed(context -> new LiveProgress(context.progress(), context.terminal()).isStillGreen("Lab 31"));

        assertThat(course.progress().lab("31").isFinished()).isTrue();
        assertThat(course.progress().lab("32").isFinished()).isFalse();
        assertThat(course.progress().current()).contains("33");
    }

    @Test
    @DisplayName("is read from a saved progress file")
    void savedFile() throws IOException {
        try (var sample = getClass().getResourceAsStream("/progress/release-10-pace.json")) {
            Files.createDirectories(course.repository().learner());
            Files.copy(sample, course.repository().progressFile());
        }

        assertThat(course.progress().pace()).contains(Pace.TASKS);
        assertThat(printed(CourseOverview::showBriefly)).contains("1 of 5 tasks", "in step 3");
    }

    private List<Piece> answerTasksHere() throws IOException {
        var tasks = tasksHere();
        for (var task : tasks) {
            var file = labs.get(0).sourceRoot().resolve(task.path());
            Files.writeString(file, Files.readString(file).replace(task.task().stub().get(0),
                String.join("\n", task.task().alternative())));
        }
        course.progress().quickTested(report(tasks, Verdict.Kind.PASSED));
        return tasks;
    }

    private List<Piece> tasksHere() {
        var here = course.progress().givenUpTo().orElseThrow();
        return labs.get(0).pieces().of(here.lab(), here.step()).stream().filter(Piece::isTask).toList();
    }

    private static RulesReport report(List<Piece> tasks, Verdict.Kind kind) {
        var tests = List.of(new Verdict.Test("a test", kind, List.of(), null));
        return new RulesReport(List.of(), tasks.stream().map(task -> new Verdict(task, task.id(), tests)).toList());
    }

    private static int numberOf(OwnBrokerLab lab) {
        return Integer.parseInt(lab.lab());
    }

    private String next() {
        return printed(context -> context.terminal().say("%s", new NextStep(context).inOneLine()));
    }

    private String printed(Consumer<LearnerContext> command) {
        var out = new ByteArrayOutputStream();
        command.accept(LearnerContext.at(course.repository(), Terminal.into(new PrintStream(out, true))));
        return out.toString();
    }

    private String start(String... arguments) throws Exception {
        return course.say(new StartCommand(), arguments);
    }
}
