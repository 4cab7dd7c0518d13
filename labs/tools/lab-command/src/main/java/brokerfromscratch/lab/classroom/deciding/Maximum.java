package brokerfromscratch.lab.classroom.deciding;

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

    /** Takes the highest maximum of the lab's versions. They differ if an instructor adds checks between two runs. */
    static Maximum of(LabRecord lab) {
        return lab.rules().versions().stream().map(Version::grade).filter(grade -> grade.maxCore() > 0)
            .map(grade -> new Maximum(grade.maxCore(), grade.maxOptional(), grade.counted()))
            .max(Comparator.comparingInt(Maximum::total)).orElse(UNKNOWN);
    }

    public boolean isKnown() {
        return core > 0;
    }

    public int total() {
        return core + optional;
    }
}
