package brokerfromscratch.lab.classroom.deciding;

import brokerfromscratch.lab.classroom.common.Points;
import brokerfromscratch.lab.tasks.TaskResult;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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
        var solved = marks.stream().filter(mark -> !mark.isCorrected()).flatMap(mark -> mark.grade().counted().stream())
            .filter(TaskResult::isSolved);
        return new Points(sum(marks, Entry::core).subtract(BigDecimal.valueOf(repeated(solved))), maxCore());
    }

    public Points optional(List<Entry> marks) {
        return new Points(sum(marks, Entry::optional), maxOptional());
    }

    private static BigDecimal sum(List<Entry> marks, Function<Entry, Optional<Points>> part) {
        return marks.stream().flatMap(mark -> part.apply(mark).stream()).reduce(Points.ZERO, Points::plus).value();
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
        return labs.stream().mapToInt(Maximum::core).sum() - repeated(labs.stream().flatMap(lab -> lab.tasks().stream()));
    }

    /** Returns how many of these tasks have occurred before. */
    private static int repeated(Stream<TaskResult> tasks) {
        var ids = tasks.map(TaskResult::id).toList();
        return ids.size() - Set.copyOf(ids).size();
    }
}
