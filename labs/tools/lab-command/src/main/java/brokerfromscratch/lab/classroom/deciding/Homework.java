package brokerfromscratch.lab.classroom.deciding;

import brokerfromscratch.lab.classroom.running.Grade;
import brokerfromscratch.lab.tasks.TaskResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A file for a later lab that has more points in an earlier lab than one of its authors' marks.
 *
 * @param newPartners those whose answers it may contain. If there are any, it doesn't count even with {@code --homework}
 */
public record Homework(int person, Grade file, long points, List<Integer> newPartners) {

    /** Returns the homework for a lab among some versions. A corrected mark is final, so it gets none. */
    public static List<Homework> among(List<Version> versions, String lab, Results results) {
        var rules = results.book().labs().get(lab).rules();
        var found = new ArrayList<Homework>();
        for (var version : versions.stream().filter(each -> isLater(each.grade(), lab)).toList()) {
            var points = pointsOf(version.grade(), lab, results.maximum(lab));
            for (var person : version.people()) {
                if (isBetter(points, results.markOf(person, lab))) {
                    found.add(new Homework(person, version.grade(), points, rules.newPartners(person, version)));
                }
            }
        }
        return found;
    }

    private static boolean isLater(Grade file, String lab) {
        return file.week().compareTo(LabRecord.numberOf(lab)) > 0;
    }

    /** A later file has the results of an earlier lab's tasks, but those of its checks only if it was graded for that lab. */
    private static long pointsOf(Grade file, String lab, Maximum maximum) {
        if (maximum.tasks().isEmpty()) {
            return file.lab().equals(lab) ? file.rank() : 0;
        }
        var owned = maximum.tasks().stream().map(TaskResult::id).toList();
        return file.tasks().stream().filter(task -> task.isSolved() && owned.contains(task.id())).count();
    }

    private static boolean isBetter(long points, Optional<Entry> mark) {
        return points > 0 && mark.map(entry -> !entry.isCorrected() && points > entry.grade().rank()).orElse(true);
    }
}
