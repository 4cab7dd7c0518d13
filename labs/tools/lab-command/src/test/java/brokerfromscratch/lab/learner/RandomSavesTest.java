package brokerfromscratch.lab.learner;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.check.CheckJob;
import brokerfromscratch.lab.check.CheckResult;
import brokerfromscratch.lab.check.LabReport;
import brokerfromscratch.lab.check.Problem;
import brokerfromscratch.lab.check.Status;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.Progress;
import brokerfromscratch.lab.course.TaskText;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.rules.RulesReport;
import brokerfromscratch.lab.rules.Verdict;
import brokerfromscratch.lab.screen.Assignment;
import brokerfromscratch.lab.screen.Checks;
import brokerfromscratch.lab.screen.Findings;
import brokerfromscratch.lab.screen.Findings.Stage;
import brokerfromscratch.lab.screen.Line;
import brokerfromscratch.lab.screen.QuickResult;
import brokerfromscratch.lab.screen.Window;
import brokerfromscratch.lab.tasks.Outlook;
import brokerfromscratch.lab.tasks.Outlook.Way;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each result names its save, as in {@code <7>}, so the screen reveals where it came from. {@code -Dseed=N} replays a run. */
@DisplayName("After any sequence of saves, late results and keys, lab watch")
class RandomSavesTest {
    private static final Window WINDOW = new Window(79, 40, true);
    private static final Course COURSE = Course.of(new Repository(Path.of("../../..")));
    private static final Piece TASK = COURSE.ownBroker().pieces().named(31, "validate");
    private static final CheckJob JOB = COURSE.ownBrokerLab(31).check();
    private static final Assignment ASSIGNMENT = new Assignment(JOB.lab(), 3,
        List.of(new Assignment.Item(TASK, JOB.lab(), TaskText.of(TASK, COURSE), true)), Optional.empty());
    private static final Pattern MARK = Pattern.compile("<(\\d+)>");
    private static final String KEYS = "nnrrtqj\r\r\r";

    /** What a result means for the learner, and the words that the main screen then has. */
    private enum Truth {
        UNKNOWN("May this topic be created?"), OPEN("not written yet"), BROKEN("does not compile"), FAILS("FAILED"),
        PASSES("ok  "), RED("Failing check"), DONE("You have finished"), BLOCKED("a conflict"), BUSY("busy");

        private final String words;

        Truth(String words) {
            this.words = words;
        }
    }

    private record Result(Findings found, Truth truth) {}

    private final Set<Truth> seen = EnumSet.noneOf(Truth.class);

    @Test
    @DisplayName("shows only the latest save, and offers only what that has earned")
    void latestSaveOnly(@TempDir Path root) {
        var repository = new Repository(root);
        var view = new TaskView(new LearnerContext(repository, COURSE, Progress.of(repository), Terminal.into(System.out)), root);
        var replayed = Long.getLong("seed");
        if (replayed != null) {
            new Run(replayed, view).play();
            return;
        }
        LongStream.rangeClosed(1, 20).forEach(seed -> new Run(seed, view).play());
        assertThat(seen).containsExactly(Truth.values());
    }

    private final class Run {
        private final List<Queue<Result>> underWay = new ArrayList<>();     // the results of one save keep their order
        private final String name;
        private final Random random;
        private final WatchState state;
        private Truth truth;

        Run(long seed, TaskView view) {
            name = "-Dseed=" + seed;
            random = new Random(seed);
            state = new WatchState(view, ASSIGNMENT);
        }

        void play() {
            save();
            for (int i = 0; i < 80; i++) {
                switch (random.nextInt(8)) {
                    case 0 -> save();
                    case 1, 2 -> press(KEYS.charAt(random.nextInt(KEYS.length())));
                    case 3, 4 -> deliver(1 + random.nextInt(latest()));
                    default -> deliver(latest());
                }
                checkRules();
            }
        }

        private int latest() {
            return underWay.size();
        }

        private void save() {
            state.saved(List.of());
            underWay.add(new ArrayDeque<>(resultsOf(state.latest(), "<" + (latest() + 1) + ">")));
            truth = Truth.UNKNOWN;
        }

        private void deliver(int save) {
            var result = underWay.get(save - 1).poll();
            if (result != null) {
                state.found(result.found());
                truth = save == latest() ? result.truth() : truth;
            }
        }

        private void press(char key) {
            if (state.press(key, WINDOW) == WatchState.Effect.GO_ON && truth != Truth.UNKNOWN) {
                state.moveRefused();
            }
        }

        private void checkRules() {
            var screen = state.lines(WINDOW, state.latest().since()).stream().map(Line::text).collect(Collectors.joining("\n"));
            assertThat(MARK.matcher(screen).results().map(mark -> Integer.valueOf(mark.group(1)))).as(name)
                .allMatch(save -> save == latest());
            if (truth == Truth.DONE || truth == Truth.UNKNOWN) {
                assertThat(screen).as(name).doesNotContain("must pass first", "Not yet", "fails");
            }
            if (screen.startsWith("Lab 31")) {
                seen.add(truth);
                assertThat(screen).as(name).contains(truth.words);
                assertThat(screen.contains(Truth.UNKNOWN.words)).as(name).isEqualTo(truth != Truth.DONE);
                exactlyIf(screen, "ok  ", Truth.PASSES, Truth.RED, Truth.DONE);
                exactlyIf(screen, "Press a", Truth.PASSES, Truth.RED, Truth.DONE);
                exactlyIf(screen, "the example", Truth.PASSES, Truth.DONE);
                exactlyIf(screen, "Press n", Truth.DONE);
                exactlyIf(screen, "You have finished", Truth.DONE);
            }
        }

        private void exactlyIf(String screen, String words, Truth... truths) {
            assertThat(screen.contains(words)).as("%s: '%s' in%n%s", name, words, screen)
                .isEqualTo(List.of(truths).contains(truth));
        }

        /** In one case, a quick test fails although {@code lab check} has opened the way. */
        private List<Result> resultsOf(Findings empty, String mark) {
            var tested = empty.at(Stage.TESTED);
            return switch (random.nextInt(10)) {
                case 0 -> List.of(new Result(empty.at(Stage.BLOCKED).withRemarks(List.of("a conflict " + mark)), Truth.BLOCKED));
                case 1 -> List.of(new Result(empty.at(Stage.NOT_JUDGED).withRemarks(List.of("busy " + mark)), Truth.BUSY));
                case 2 -> List.of(new Result(tested.with(quick(Verdict.Kind.CANNOT_RUN, mark)), Truth.BROKEN));
                case 3 -> List.of(new Result(tested.with(quick(Verdict.Kind.OPEN, mark)), Truth.OPEN));
                case 4 -> List.of(new Result(tested.with(quick(Verdict.Kind.FAILED, mark)), Truth.FAILS));
                case 5 -> List.of(new Result(tested.with(quick(Verdict.Kind.FAILED, mark)).with(outlook(Way.OPEN)), Truth.FAILS));
                default -> afterPass(empty.with(quick(Verdict.Kind.PASSED, mark)).with(outlook(Way.END_OF_LAB, TASK)), mark);
            };
        }

        private List<Result> afterPass(Findings passed, String mark) {
            var ended = passed.at(Stage.CHECKED).with(outlook(Way.OPEN, TASK));
            return List.of(new Result(passed.at(Stage.WAITING), Truth.PASSES),
                new Result(passed.at(Stage.CHECKING).with(checks(Status.NOT_RUN, mark)), Truth.PASSES),
                random.nextBoolean() ? new Result(ended.with(checks(Status.PASSED, mark)), Truth.DONE)
                    : new Result(ended.with(checks(Status.FAILED, mark)), Truth.RED));
        }
    }

    private static QuickResult quick(Verdict.Kind kind, String mark) {
        var verdict = new Verdict(TASK, "validate " + mark, List.of(new Verdict.Test(mark, kind, List.of(mark), null)));
        var compileError = Optional.of(new Problem(Problem.Kind.DOES_NOT_COMPILE, List.of(mark)))
            .filter(any -> kind == Verdict.Kind.CANNOT_RUN);
        return new QuickResult(new RulesReport(compileError, List.of(verdict)), List.of());
    }

    private static Outlook outlook(Way way, Piece... solved) {
        return new Outlook(way, List.of(solved), Optional.of("Try the example."), true, "");
    }

    private static Checks checks(Status status, String mark) {
        var all = IntStream.of(1, 2, 3, 0).mapToObj(step -> new CheckResult("Check", "step" + step, mark, "", false, step,
            step == 0, status, mark, null, null, "", List.of(), List.of(mark), 0, 0)).toList();
        return Checks.of(JOB, new LabReport(JOB.lab(), JOB.judge(), null, all, 0),
            status == Status.NOT_RUN ? Optional.of(all.get(0)) : Optional.empty());
    }
}
