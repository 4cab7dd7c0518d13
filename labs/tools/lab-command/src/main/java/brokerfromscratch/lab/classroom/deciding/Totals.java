package brokerfromscratch.lab.classroom.deciding;

import brokerfromscratch.lab.classroom.common.Points;
import brokerfromscratch.lab.tasks.TaskResult;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Adds up the marks of all labs. A maximum includes the labs in which a person has no mark.
 *
 * <p><b>Invariant:</b> each task counts once. Two labs own the same task if the earlier one was graded after the later one.
 *
 * @param maxima by lab
 */
public record Totals(SortedMap<String, Maximum> maxima) {

    /** @param marks those of one person */
    public Points core(List<Entry> marks) {
        var forChecks = sum(marks.stream().filter(mark -> maximumOf(mark).tasks().isEmpty()), Entry::core);
        var forTasks = pointsByTask(marks).values().stream().reduce(BigDecimal.ZERO, BigDecimal::add);
        return new Points(forChecks.add(forTasks), maxCore());
    }

    public Points optional(List<Entry> marks) {
        return new Points(sum(marks.stream(), Entry::optional), maxOptional());
    }

    /** Leaves out a correction in a lab whose maximum isn't known yet, because it would exceed the maximum of the total. */
    private BigDecimal sum(Stream<Entry> marks, Function<Entry, Optional<Points>> part) {
        return marks.filter(mark -> maximumOf(mark).isKnown()).flatMap(mark -> part.apply(mark).stream())
            .reduce(Points.ZERO, Points::plus).value();
    }

    private Maximum maximumOf(Entry mark) {
        return maxima.getOrDefault(mark.grade().lab(), Maximum.UNKNOWN);
    }

    /** Returns what a person has earned for each task, which is at most one point. */
    private Map<String, BigDecimal> pointsByTask(List<Entry> marks) {
        var earned = new HashMap<String, BigDecimal>();
        marks.stream().filter(mark -> !mark.isCorrected()).flatMap(mark -> solvedIn(mark).stream())
            .forEach(task -> earned.put(task, BigDecimal.ONE));
        marks.stream().filter(Entry::isCorrected).forEach(mark -> addCorrection(mark, earned));
        return earned;
    }

    /**
     * A correction doesn't say which tasks its points are for. They go first to those that the overruled file has solved, so that
     * confirming a mark changes no total, and then to those that another lab has counted, so that no task counts twice.
     */
    private void addCorrection(Entry mark, Map<String, BigDecimal> earned) {
        var solved = solvedIn(mark);
        var likeliestFirst = Comparator.comparing((String task) -> solved.contains(task))
            .thenComparing(task -> earned.getOrDefault(task, BigDecimal.ZERO)).reversed();
        var tasks = maximumOf(mark).tasks().stream().map(TaskResult::id).sorted(likeliestFirst).toList();
        var left = mark.core().orElseThrow().value();
        for (var task : tasks) {
            var share = left.min(BigDecimal.ONE);
            earned.merge(task, share, BigDecimal::max);
            left = left.subtract(share);
        }
    }

    private static List<String> solvedIn(Entry mark) {
        return mark.grade().counted().stream().filter(TaskResult::isSolved).map(TaskResult::id).toList();
    }

    public int maxCore() {
        return maxCoreOf(maxima.values());
    }

    public int maxOptional() {
        return maxima.values().stream().mapToInt(Maximum::optional).sum();
    }

    /** Returns a lab's share of all core points, in percent. A task that two labs own belongs to the earlier one. */
    public int sharePercent(String lab) {
        var earlier = maxima.headMap(lab).values();
        var withThis = Stream.concat(earlier.stream(), Stream.of(maxima.get(lab))).toList();
        return new Points(maxCoreOf(withThis) - maxCoreOf(earlier), maxCore()).percent();
    }

    /** Returns the other labs of the grade book whose tasks this lab owns, too. */
    public List<String> labsInside(String lab) {
        var numbers = maxima.get(lab).tasks().stream().map(TaskResult::lab).collect(Collectors.toSet());
        return maxima.headMap(lab).keySet().stream().filter(other -> numbers.contains(LabRecord.numberOf(other))).toList();
    }

    private static int maxCoreOf(Collection<Maximum> labs) {
        var forChecks = labs.stream().filter(lab -> lab.tasks().isEmpty()).mapToInt(Maximum::core).sum();
        return forChecks + (int) labs.stream().flatMap(lab -> lab.tasks().stream()).map(TaskResult::id).distinct().count();
    }
}
