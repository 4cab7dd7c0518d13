package brokerfromscratch.lab.classroom.deciding;

import brokerfromscratch.lab.classroom.running.Grade;
import brokerfromscratch.lab.tasks.TaskResult;
import java.util.Comparator;
import java.util.List;

/**
 * The points that a lab has.
 *
 * @param tasks those that earn its core points; empty if its checks do
 */
public record Maximum(int core, int optional, List<TaskResult> tasks) {
    /** A lab has no maximum until one of its files could be graded. */
    static final Maximum UNKNOWN = new Maximum(0, 0, List.of());

    /** Takes the highest maxima of the lab's versions. They differ if an instructor changes the checks between two runs. */
    static Maximum of(LabRecord lab) {
        var grades = lab.rules().versions().stream().map(Version::grade).toList();
        var optional = grades.stream().mapToInt(Grade::maxOptional).max().orElse(0);
        return grades.stream().max(Comparator.comparingInt(Grade::maxCore))
            .map(grade -> new Maximum(grade.maxCore(), optional, grade.counted())).orElse(UNKNOWN);
    }

    public boolean isKnown() {
        return core > 0;
    }

    public int total() {
        return core + optional;
    }
}
