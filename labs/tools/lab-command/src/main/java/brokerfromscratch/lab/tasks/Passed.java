package brokerfromscratch.lab.tasks;

import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.Progress;
import brokerfromscratch.lab.pieces.Piece;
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
 * Says whether a task has passed: its quick tests have, or its step has been green, with the answer as it is now. Verdicts are
 * saved in the learner's progress. {@code lab start} copies them into the project's record, so that they reach other computers.
 */
public record Passed(ReaderProject project, Progress progress) {
    /** Call this before a test, so that its verdict isn't taken for that of a later save. */
    public static Passed of(LearnerContext context) {
        return new Passed(context.course().ownBroker().read(), context.progress());
    }

    /** Returns true if a task doesn't hold the learner back. */
    public boolean isSettled(Piece task) {
        if (project.state(task) == TaskState.OPEN) {
            return false;
        }
        return needsNoTest(task) || project.checksum(task).equals(progress.task(task).green()) || hadInEarlierRelease(task);
    }

    /** Returns true if the quick tests have passed, or {@code lab start} has accepted this answer before. */
    boolean needsNoTest(Piece task) {
        var checksum = project.checksum(task);
        return checksum.equals(progress.task(task).quick()) || checksum.equals(project.record().passed().get(task.id()));
    }

    /** The same as {@link #isSettled}, but the answer may have been edited since. */
    boolean wasEverSettled(Piece task) {
        var saved = progress.task(task);
        return isSettled(task) || Stream.of(project.record().passed().get(task.id()), saved.quick(), saved.green())
            .anyMatch(checksum -> checksum != null && !checksum.isEmpty());
    }

    /** Those releases didn't save which code had passed. Their quick tests count only for the steps that were left behind. */
    private boolean hadInEarlierRelease(Piece task) {
        var saved = progress.task(task);
        if (saved.green() != null || project.record().passed().containsKey(task.id())) {
            return false;
        }
        var wasGreen = saved.untestedStep() == null && progress.lab(String.valueOf(task.lab())).wasEverGreen(task.step());
        var hadPassed = saved.passed() != null && Stop.of(task).comesBefore(project.position().step());
        return wasGreen || hadPassed;
    }

    /** Returns the tasks that the learner has yet to settle, in the order of the book. */
    public List<Piece> pending() {
        return project.tasks().stream().filter(project.position().step()::includes).filter(this::isTheirs)
            .filter(task -> !isSettled(task)).toList();
    }

    /** Returns true for a stub, an answer of the learner's, and one that they have removed or renamed. */
    boolean isTheirs(Piece task) {
        var state = project.state(task);
        return state == TaskState.ABSENT ? project.given(task) == Given.STUB : state != TaskState.OURS;
    }

    /** Saves the verdicts of quick tests. They never change whether a step is green. */
    public void note(RulesReport report) {
        var decided = report.verdicts().stream().filter(verdict -> verdict.task() != null)
            .filter(verdict -> verdict.kind() != Verdict.Kind.CANNOT_RUN && verdict.kind() != Verdict.Kind.NEEDS_TASK);
        progress.changeTasks(decided.map(Verdict::task).toList(),
            (task, old) -> old.withQuick(report.of(task).kind() == Verdict.Kind.PASSED ? project.checksum(task) : null));
    }

    /** Saves that some steps are green. */
    public void noteGreen(Predicate<Stop> isGreen) {
        progress.changeTasks(project.tasks().stream().filter(task -> isGreen.test(Stop.of(task))).toList(),
            (task, old) -> old.withGreen(project.checksum(task)));
    }

    /** Returns the project's record with the verdicts of this computer, and with the position that the code shows. */
    ProjectRecord asRecord() {
        var record = project.record().at(project.position().step(), project.record().release());
        for (var task : project.tasks().stream().filter(record.step()::includes).toList()) {
            var isUnrecorded = project.given(task) == null && project.state(task) != TaskState.ABSENT;
            if (isUnrecorded || project.state(task) == TaskState.OPEN) {
                record = record.withGiven(task, isTheirs(task) ? Given.STUB : Given.ANSWER);
            }
            record = withVerdict(record, task, project.checksum(task));
        }
        return record;
    }

    /** Returns a record that has the verdict on the learner's answer, under this checksum. */
    ProjectRecord withVerdict(ProjectRecord record, Piece task, String checksum) {
        return isTheirs(task) && isSettled(task) ? record.withPassed(task, checksum) : record;
    }
}
