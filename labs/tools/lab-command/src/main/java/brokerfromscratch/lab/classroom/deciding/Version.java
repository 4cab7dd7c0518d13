package brokerfromscratch.lab.classroom.deciding;

import brokerfromscratch.lab.classroom.running.Grade;
import java.util.ArrayList;
import java.util.List;

/**
 * One version of a hand-in in a lab. No other version ever replaces it.
 *
 * @param run       the number of the lab's run that has brought it
 * @param inherited true for a mark that an earlier release gave by other rules. It competes for its person as it is
 */
public record Version(Grade grade, Credit credit, int run, boolean inherited) {
    /** Stands for the run of a version that {@code --undo} can't take back. */
    public static final int NO_RUN = 0;

    /**
     * Whose work it is.
     *
     * @param people  the keys of all who sign it
     * @param senders those of them whom a platform names
     * @param notes   for the instructor
     * @param doubts  those of the notes that keep it from counting for somebody, each with the remedy
     */
    public record Credit(List<Integer> people, List<Integer> senders, List<String> notes, List<String> doubts) {
        static final Credit NOBODY = of(List.of());

        public static Credit of(List<Integer> people) {
            return new Credit(people, List.of(), List.of(), List.of());
        }
    }

    public List<Integer> people() {
        return credit.people;
    }

    public Version with(Grade newGrade) {
        return new Version(newGrade, credit, run, inherited);
    }

    Version with(Credit newCredit) {
        return new Version(grade, newCredit, run, inherited);
    }

    /** Appends the versions that are new. One that is already known gets its new results, unless their run wasn't completed. */
    static List<Version> merge(List<Version> known, List<Grade> grades, int run) {
        var all = new ArrayList<>(known);
        for (var grade : grades) {
            var same = all.stream().filter(old -> !old.inherited && old.grade.isSameVersion(grade)).findFirst();
            if (same.isPresent()) {
                all.set(all.indexOf(same.get()), same.get().with(grade.orEarlier(same.get().grade)));
            } else {
                all.add(new Version(grade, Credit.NOBODY, run, false));
            }
        }
        return all;
    }
}
