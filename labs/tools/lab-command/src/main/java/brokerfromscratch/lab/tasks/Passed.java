package brokerfromscratch.lab.tasks;

import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.OwnBrokerProject;
import brokerfromscratch.lab.course.Progress;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.project.Earned;
import brokerfromscratch.lab.project.Given;
import brokerfromscratch.lab.project.ProjectRecord;
import brokerfromscratch.lab.project.ReaderProject;
import brokerfromscratch.lab.project.Stop;
import brokerfromscratch.lab.project.TaskState;
import brokerfromscratch.lab.rules.RulesReport;
import brokerfromscratch.lab.rules.Verdict;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The verdicts on the learner's answers, each of which counts only until that answer is edited. They are saved in this computer's
 * progress, and in the project's record, so that they reach other computers.
 *
 * <p>A task has <i>passed</i> if its quick tests have. It is <i>settled</i>, and the learner may go on, if it has passed or its
 * step has been green. The two differ because a client can't see every fault, such as a missing {@code force}.
 */
public record Passed(ReaderProject project, Progress progress, OwnBrokerProject shared) {
    /** Call this before a test, so that its verdict isn't taken for that of a later save. */
    public static Passed of(LearnerContext context) {
        var shared = context.course().ownBroker();
        return new Passed(shared.read(), context.progress(), shared);
    }

    public boolean hasPassed(Piece task) {
        if (project.state(task) == TaskState.OPEN) {
            return false;
        }
        var checksum = project.checksum(task);
        return checksum.equals(progress.task(task).quick()) || earned().has(task, Earned.Kind.PASSED, checksum);
    }

    public boolean isSettled(Piece task) {
        if (project.state(task) == TaskState.OPEN) {
            return false;
        }
        return hasPassed(task) || wasGreen(task);
    }

    /** The same as {@link #isSettled}, but the answer may have been edited since. */
    boolean wasEverSettled(Piece task) {
        var saved = progress.task(task);
        var hasVerdictHere = Stream.of(saved.quick(), saved.green()).anyMatch(each -> each != null && !each.isEmpty());
        return isSettled(task) || hasVerdictHere || earned().hasAny(task);
    }

    private boolean wasGreen(Piece task) {
        var checksum = project.checksum(task);
        return checksum.equals(progress.task(task).green()) || earned().has(task, Earned.Kind.GREEN, checksum);
    }

    private boolean isLeftBehind(Piece task) {
        return Stop.of(task).comesBefore(project.position().step());
    }

    /** Returns the tasks that the learner has yet to settle, in the order of the book. */
    public List<Piece> pending() {
        return reached().filter(this::isTheirs).filter(task -> !isSettled(task)).toList();
    }

    /** Returns the learner's answers that haven't passed, whether they are settled or not. */
    public List<Piece> unproven() {
        return reached().filter(task -> project.state(task) == TaskState.READERS && isTheirs(task) && !hasPassed(task)).toList();
    }

    /** Returns the learner's tasks that haven't passed, and whose method they have renamed or removed. */
    List<Piece> missing() {
        return reached().filter(task -> project.state(task) == TaskState.ABSENT && isTheirs(task) && !hasPassed(task)).toList();
    }

    private Stream<Piece> reached() {
        return project.tasks().stream().filter(project.position().step()::includes);
    }

    /**
     * Returns true for a stub, an answer of the learner's, and one that they have removed or renamed. A task without points is
     * theirs only if they got its stub. Otherwise, they have merely edited code that we supplied.
     */
    boolean isTheirs(Piece task) {
        return switch (project.state(task)) {
            case OPEN -> true;
            case READERS -> task.task().earnsPoints() || project.given(task) == Given.STUB;
            case OURS -> false;
            case ABSENT -> project.given(task) == Given.STUB;
        };
    }

    private Earned earned() {
        return project.record().earned();
    }

    // ---- new verdicts ----

    /** Saves the verdicts of quick tests. They never change whether a step is green. */
    public void note(RulesReport report) {
        var decided = report.verdicts().stream().filter(verdict -> verdict.task() != null)
            .filter(verdict -> verdict.kind() != Verdict.Kind.CANNOT_RUN && verdict.kind() != Verdict.Kind.NEEDS_TASK)
            .map(Verdict::task).toList();
        Predicate<Piece> passes = task -> report.of(task).kind() == Verdict.Kind.PASSED;
        progress.changeTasks(decided, (task, old) -> old.withQuick(passes.test(task) ? project.checksum(task) : null));
        for (var task : decided.stream().filter(this::isTheirs).toList()) {
            shared.changeEarned(earned -> passes.test(task) ? earned.with(task, Earned.Kind.PASSED, project.checksum(task))
                : afterFailure(earned, task));
        }
    }

    /** Corrects a record that calls this very answer passed, for example because the tests were weaker then. */
    private Earned afterFailure(Earned earned, Piece task) {
        var checksum = project.checksum(task);
        if (!earned.has(task, Earned.Kind.PASSED, checksum)) {
            return earned;
        }
        var staysSettled = wasGreen(task) || isLeftBehind(task);
        return staysSettled ? earned.without(task).with(task, Earned.Kind.GREEN, checksum) : earned.without(task);
    }

    /** Saves that some steps are green. */
    public void noteGreen(Predicate<Stop> isGreen) {
        var tasks = project.tasks().stream().filter(task -> isGreen.test(Stop.of(task))).toList();
        progress.changeTasks(tasks, (task, old) -> old.withGreen(project.checksum(task)));
        tasks.forEach(task -> shared.changeEarned(earned -> withVerdict(earned, task, project.checksum(task))));
    }

    /** Returns the project's record with the verdicts of this computer. The code supplies whatever the record doesn't say. */
    ProjectRecord asRecord() {
        var record = project.record().at(project.position().step(), project.record().release());
        for (var task : reached().toList()) {
            var isUnrecorded = project.given(task) == null && project.state(task) != TaskState.ABSENT;
            var isReopened = project.given(task) == Given.ANSWER && project.state(task) == TaskState.OPEN;
            if (isUnrecorded || isReopened) {
                record = record.withGiven(task, isTheirs(task) ? Given.STUB : Given.ANSWER);
            }
            record = record.with(withVerdict(record.earned(), task, project.checksum(task)));
        }
        return record;
    }

    /** Adds the verdict on the learner's answer, if it has one, under this checksum. */
    Earned withVerdict(Earned earned, Piece task, String checksum) {
        if (!isTheirs(task) || !isSettled(task)) {
            return earned;
        }
        return earned.with(task, hasPassed(task) ? Earned.Kind.PASSED : Earned.Kind.GREEN, checksum);
    }
}
