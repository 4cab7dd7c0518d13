package brokerfromscratch.lab.tasks;

import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.project.ReaderProject;
import brokerfromscratch.lab.project.TaskState;
import brokerfromscratch.lab.rules.RulesReport;
import brokerfromscratch.lab.rules.Verdict;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses the task with which a learner needs help, and points to our reasoning for those that have passed. */
public final class TaskHelp {
    private final Passed passed;
    private final List<Piece> pending;
    private final List<Piece> candidates;           // the pending ones first

    /** @param which the tasks that the learner may be asking about */
    public TaskHelp(LearnerContext context, Predicate<Piece> which) {
        passed = Passed.of(context);
        var project = passed.project();
        pending = passed.pending().stream().filter(which).toList();
        var unproven = project.tasks().stream().filter(which).filter(task -> project.state(task) == TaskState.READERS)
            .filter(task -> !project.checksum(task).equals(passed.progress().task(task).quick()));
        candidates = Stream.concat(pending.stream(), unproven).distinct().toList();
    }

    /** Returns the tasks whose quick tests must run before {@link #choose}. Usually there are none: the code decides. */
    public List<Piece> toTest() {
        var isFirstUnwritten = !pending.isEmpty() && passed.project().state(pending.get(0)) != TaskState.READERS;
        return pending.size() == 1 || isFirstUnwritten ? List.of() : candidates;
    }

    /** Returns the first task that is open or fails. An answer that passes, or that waits for another task, needs no help. */
    public Optional<Piece> choose(Optional<RulesReport> tested) {
        var kinds = tested.stream().flatMap(report -> report.verdicts().stream())
            .collect(Collectors.toMap(verdict -> verdict.task().id(), Verdict::kind));
        return candidates.stream().filter(task -> switch (kinds.getOrDefault(task.id(), Verdict.Kind.CANNOT_RUN)) {
            case FAILED, OPEN -> true;
            case CANNOT_RUN -> pending.contains(task);
            case PASSED, NEEDS_TASK -> false;
        }).findFirst().or(() -> pending.stream().filter(task -> kinds.get(task.id()) == Verdict.Kind.NEEDS_TASK).findFirst());
    }

    /** Returns our answer to a task, with its comment. */
    public static String answerTo(Piece task) {
        return String.join("\n", task.added()).stripTrailing().stripIndent().strip();
    }

    /** Returns the learner's own answers that have passed in this report. */
    public static List<Piece> solvedIn(RulesReport report, ReaderProject project) {
        return report.verdicts().stream().filter(verdict -> verdict.task() != null && verdict.kind() == Verdict.Kind.PASSED)
            .map(Verdict::task).filter(task -> project.state(task) == TaskState.READERS).toList();
    }

    /** Returns one line for each chapter that has some of these tasks. */
    public static List<String> whereToReadOn(List<Piece> tasks) {
        return tasks.stream().collect(Collectors.groupingBy(Piece::lab, TreeMap::new, Collectors.toList())).values().stream()
            .map(TaskHelp::lineAbout).toList();
    }

    private static String lineAbout(List<Piece> ofLab) {
        var others = ofLab.stream().skip(1).map(task -> task.task().method()).collect(Collectors.joining(", "));
        return "Our reasoning: " + LearnerContext.type("book", ofLab.get(0).lab(), ofLab.get(0).task().method())
            + (others.isEmpty() ? "" : " (or " + others + ")");
    }
}
