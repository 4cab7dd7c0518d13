package brokerfromscratch.lab.learner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.OperatingSystem;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.check.CheckJob;
import brokerfromscratch.lab.check.CheckResult;
import brokerfromscratch.lab.check.ExamRun;
import brokerfromscratch.lab.check.JobListener;
import brokerfromscratch.lab.check.LabReport;
import brokerfromscratch.lab.check.Status;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.Milestones;
import brokerfromscratch.lab.course.Route;
import brokerfromscratch.lab.demo.DemoReport;
import brokerfromscratch.lab.main.TypedCommand;
import brokerfromscratch.lab.project.Given;
import brokerfromscratch.lab.project.Pace;
import brokerfromscratch.lab.project.Stop;
import brokerfromscratch.lab.rules.RulesReport;
import brokerfromscratch.lab.rules.Verdict;
import brokerfromscratch.lab.screen.FullScreen;
import brokerfromscratch.lab.screen.Line;
import brokerfromscratch.lab.screen.QuickResult;
import brokerfromscratch.lab.screen.Window;
import brokerfromscratch.lab.tasks.FinaleAdvice;
import brokerfromscratch.lab.tasks.NextStep;
import brokerfromscratch.lab.tasks.Passed;
import brokerfromscratch.lab.tasks.TaskRoute;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** The results of the checks are scripted: a lab passes if it's finished or the reader works on it. Others have only stubs. */
@DisplayName("The next step")
@Tag("long")
class NextStepTest implements SaveJudge.Tools {
    private static final Window WINDOW = new Window(200, 40, false);

    /** A command ends with its sentence or its line. The advice also mentions three that aren't a step. */
    private static final Pattern COMMAND = Pattern.compile(
        Pattern.quote(OperatingSystem.labCommand()) + " (?!hint|hand-in|--help)([a-z-][\\w -]*?)(?=[.,\n]|  |$)");
    private static final List<String> OTHER_LABS = List.of("38", "26", "22", "02", "31");
    private static final int MOST_TURNS = 200;

    private SmallCourse course;
    private Course labs;
    private int detours;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        a newcomer in another lab   | 03 | lab start --tasks           |    | lab start --tasks
        mid-task                    | 31 | Frames.read                 |    | Frames.read
        after the exam              | 38 | lab start 12                | 12 | lab start 12
        a lab followed by a lab     | 12 | lab start 23                | 23 | lab start 23
        a lab followed by a page    | 23 | lab book 19                 |    | lab book 19
        the next such lab           | 26 | lab book production-cluster |    | lab book production-cluster
        a detour after the exam     | 07 | lab start 12                | 12 | lab start 12
        another route               | 06 | lab start 07                | 07 | Lab 07-groups
        its lab followed by a page  | 17 | lab book 19                 |    | lab book 19
        its finale                  | 20 | lab demo --mine --brokers 3 |    | lab demo --mine --brokers 3
        the end                     | 22 | the end of the course       |    | the end of the course
        """)
    @DisplayName("is the same in lab alone, the demo, check, watch with its key n, and start")
    void agree(String state, String lab, String named, String openedByN, String afterStart, @TempDir Path root) throws Exception {
        course = OwnBrokerTest.course(root);
        reach(lab);

        assertThat(course.firstScreen()).as("lab").contains(named);
        assertThat(printed(DemoReport::tellNextStep)).as("demo").contains(named);
        assertThat(printed(this::check)).as("check").contains(named);
        watch(named, openedByN);
        assertThat(course.say(new StartCommand())).as("start").contains(afterStart);
    }

    @ParameterizedTest
    @ValueSource(strings = {"short", "applications", "operations", "scratch", Course.NO_ROUTE})
    @DisplayName("leads a reader who obeys it through their whole route, in spite of red checks of other labs")
    void obey(String name, @TempDir Path root) throws Exception {
        course = OwnBrokerTest.course(root);
        addLabs();
        if (!name.equals("scratch")) {              // that's where a newcomer is led anyway
            assertThat(TypedCommand.in(root, "--route", name).exitCode()).isZero();
        }

        var advised = new LinkedHashSet<String>();
        for (int turn = 0; obeyOnce(ask(turn), advised); turn++) {
            assertThat(turn).as("turns after " + advised).isLessThan(MOST_TURNS);
        }

        assertThat(advised).containsExactlyElementsOf(wholeRoute(name));
    }

    @Test
    @DisplayName("follows a reader from the small broker to the applications route, and back")
    void otherRoute(@TempDir Path root) throws Exception {
        course = OwnBrokerTest.course(root);
        addLabs();
        assertThat(TypedCommand.in(root, "start", "--tasks").exitCode()).isZero();

        assertThat(TypedCommand.in(root, "--route", "applications").exitCode()).isZero();
        assertThat(course.firstScreen()).contains("lab start 10");
        assertThat(TypedCommand.in(root, "start").exitCode()).isZero();
        assertThat(NextStep.of(context()).lab()).contains("10");

        assertThat(TypedCommand.in(root, "start", "--tasks").exitCode()).isZero();
        assertThat(NextStep.of(context()).lab()).contains("31");
    }

    /** Takes a detour, and then types {@code next}. That is slow, so within a lab, only every thirteenth turn does it. */
    private String ask(int turn) {
        var step = NextStep.of(context());
        if (Set.of(NextStep.Kind.CODE, NextStep.Kind.COMMAND).contains(step.kind()) && turn % 13 != 1) {
            return String.join("\n", step.lines());
        }
        var other = OTHER_LABS.get(detours++ % OTHER_LABS.size());
        if (course.progress().current().filter(lab -> !lab.equals(other)).isPresent()) {     // or it would be their first lab
            var said = printed(context -> new LiveProgress(context, context.lab(other), true)
                .conclude(report(context.lab(other).check(), Status.TODO), false));
            if (!course.progress().lab(other).isFinished()) {
                said += printed(context -> WatchCommand.sayNextStep(context.lab(other), context));
            }
            assertThat(commandsIn(said)).as("advice after a red check of lab " + other).isEmpty();
            assertThat(NextStep.of(context())).as("the step after a red check of lab " + other).isEqualTo(step);
        }
        return TypedCommand.in(course.repository().root(), "next").output();
    }

    /** Nothing records that a page was read, so this goes on to the command after it. Returns false if there is none. */
    private boolean obeyOnce(String advice, Set<String> advised) throws Exception {
        for (var command : commandsIn(advice)) {
            var route = context().course().route(course.progress()).filter(each -> each.end().equals(command));
            var words = List.of(command.split(" "));
            if (route.isPresent()) {
                advised.add(command);
                new Milestones(course.progress()).finalePassed(command);
                var offered = commandsIn(String.join("\n", new FinaleAdvice(context(), route.get()).lines()));
                offered.stream().filter(offer -> !offer.matches("(start|--route) .*")).forEach(advised::add);
            } else if (words.get(0).equals("start")) {
                CommandLine.populateCommand(new StartCommand(), words.stream().skip(1).toArray(String[]::new)).at(context());
                advised.add("start " + course.progress().current().orElseThrow());
            } else if (command.matches("(watch|check|moment).*")) {
                work(words.size() > 1 ? words.get(1) : null);
            } else {
                advised.add(command);
                continue;
            }
            return true;
        }
        return false;
    }

    private static List<String> commandsIn(String advice) {
        return COMMAND.matcher(advice).results().map(found -> found.group(1)).filter(each -> !each.equals("--route")).toList();
    }

    /** Answers the open tasks, or if there are none, passes the lab. */
    private void work(String labOrNull) throws IOException {
        var context = context();
        var lab = context.lab(labOrNull);
        var open = TaskRoute.through(lab, context).map(TaskRoute::pending).orElse(List.of());
        if (open.isEmpty()) {
            new ProgressUpdate(context, lab).save(report(lab.check(), Status.PASSED));
            return;
        }
        for (var file : context.course().ownBroker().read().with(Given.ANSWER, open).entrySet()) {
            Folders.write(lab.sourceRoot().resolve(file.getKey()), file.getValue());
        }
        var passed = List.of(new Verdict.Test("a test", Verdict.Kind.PASSED, List.of(), null));
        var verdicts = open.stream().map(task -> new Verdict(task, "", passed)).toList();
        Passed.of(context).note(new RulesReport(Optional.empty(), verdicts));
    }

    /** Returns what course.yaml says, as commands. */
    private List<String> wholeRoute(String name) {
        var all = context().course();
        return all.routes().stream().filter(route -> route.name().equals(name)).findFirst()
            .map(route -> Stream.of(route.stops().stream().map(stop -> (all.lab(stop).exists() ? "start " : "book ") + stop),
                Stream.of(route.end()), route.then().stream().map(Route.Offer::command)).flatMap(part -> part))
            .orElseGet(() -> all.labs().stream().filter(CourseLab::exists).map(lab -> "start " + lab.lab())).toList();
    }

    private void addLabs() throws IOException {
        for (var lab : context().course().layerLabs().stream().filter(each -> !each.lab().equals("19")).toList()) {
            course.addLab(lab.lab(), lab.name());
        }
    }

    private void reach(String lab) throws Exception {
        addLabs();
        switch (lab) {
            case "03" -> course.say(new StartCommand(), "3");
            case "31" -> course.say(new StartCommand(), "--tasks");
            case "06" -> finish("short", "02 06");
            case "20" -> finish("short", "02 06 07 13 17 20");
            case "17" -> finish("operations", "13 15 17");
            case "07" -> finishAfterExam("07");
            case "38" -> finishAfterExam("38");
            default -> finishAfterExam("12 23 26 03 11 13 14 15 21 22".replaceFirst("(?<=" + lab + ").*", ""));
        }
    }

    private void finishAfterExam(String labs) throws IOException {
        var project = course.ownBroker();
        Folders.fill(project.sources(), project.pieces().programAfter(38, 3));
        project.save(project.record().at(new Stop(38, 3), project.ours().changes().latest()).withPace(Pace.TASKS));
        finish("scratch", "31 32 33 34 35 36 37 38");
        new Milestones(course.progress()).finalePassed(ExamRun.COMMAND);
        finish("scratch", labs);
    }

    private void finish(String route, String labs) {
        course.progress().routeChosen(route);
        for (var lab : labs.split(" ")) {
            course.progress().started(lab);
            course.finish(lab);
        }
    }

    private void check(LearnerContext context) {
        var lab = context.lab(null);
        var report = report(lab.check());
        new LiveProgress(context, lab, true).conclude(report, report.isAllGreen());
    }

    /** The key opens the next step if that is a lab. Otherwise the screen names it. */
    private void watch(String named, String openedByN) throws IOException {
        var project = new WatchedProject(context(), context().lab(null), null);
        try (var session = new WatchSession(project, this, Optional.empty())) {
            session.judgeFiles(List.of());
            session.turn(FullScreen.NONE, WINDOW);
            if (course.progress().lab(project.lab().lab()).isFinished()) {
                assertThat(screenOf(session)).contains("Press c for the end of the chapter",
                    openedByN == null ? named : "n for lab " + openedByN);
            }
            session.turn('n', WINDOW);
            session.turn(FullScreen.NONE, WINDOW);

            assertThat(session.ending().flatMap(WatchSession.Ending::nextLab).map(CourseLab::lab))
                .isEqualTo(Optional.ofNullable(openedByN));
            assertThat(screenOf(session)).contains(openedByN == null ? named.replace("Settings.", "") : openedByN);
        }
    }

    private static String screenOf(WatchSession session) {
        return session.state().lines(WINDOW, LocalDateTime.now()).stream().map(Line::text).collect(Collectors.joining("\n"));
    }

    private LabReport report(CheckJob job) {
        return report(job, course.progress().lab(job.lab().lab()).isFinished() ? Status.PASSED : Status.TODO);
    }

    private static LabReport report(CheckJob job, Status status) {
        var checks = Stream.concat(job.lab().steps().stream().map(step -> step.number()), Stream.of(0))
            .map(step -> new CheckResult("Check", "step" + step, "a title", "", false, step, step == 0, status, "", null, null,
                "", List.of(), List.of(), 0, 0));
        return new LabReport(job.lab(), job.judge(), null, checks.toList(), 0);
    }

    private LearnerContext context() {
        return context(new PrintStream(OutputStream.nullOutputStream(), false, UTF_8));
    }

    /** The course keeps the small broker's pieces, which are slow to read. */
    private LearnerContext context(PrintStream out) {
        labs = labs == null ? Course.of(course.repository()) : labs;
        return new LearnerContext(course.repository(), labs, course.progress(), Terminal.into(out));
    }

    private String printed(Consumer<LearnerContext> command) {
        var out = new ByteArrayOutputStream();
        command.accept(context(new PrintStream(out, true, UTF_8)));
        return out.toString(UTF_8);
    }

    @Override
    public void onTestThread(Runnable work) {
        work.run();
    }

    @Override
    public void onCheckThread(Runnable work) {
        work.run();
    }

    @Override
    public QuickResult quickTest(CourseLab lab) {
        return QuickResult.NONE;
    }

    @Override
    public Optional<LabReport> check(CheckJob job, JobListener listener) {
        return Optional.of(report(job));
    }

    @Override
    public void abandonCheck() {}
}
