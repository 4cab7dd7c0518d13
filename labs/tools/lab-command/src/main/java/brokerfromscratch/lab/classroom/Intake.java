package brokerfromscratch.lab.classroom;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Gives each grade of a run its {@link Filing}.
 *
 * @param earlier         the grade book before this run
 * @param countingTasks   the labs whose points are the solved tasks
 * @param creditsHomework true if the files for later labs compete with those for the graded one
 */
record Intake(List<Grade> earlier, List<Grade> run, Set<String> countingTasks, boolean creditsHomework) {

    /**
     * Returns the grades to store. If people hand in together but for different labs, those who got further also get a grade in
     * each earlier lab, so that they don't lose its tasks.
     */
    List<Grade> filed() {
        var filed = new ArrayList<Grade>();
        for (var lab : run.stream().map(Grade::lab).distinct().toList()) {
            var own = run.stream().filter(grade -> grade.lab().equals(lab)).toList();
            var further = run.stream().filter(grade -> countingTasks.contains(lab) && grade.lab().compareTo(lab) > 0
                && mayHaveTasks(grade)).map(grade -> grade.asEarlier(lab)).toList();
            var week = new Week(lab, Stream.concat(own.stream(), further.stream()).toList());
            own.forEach(grade -> filed.add(file(grade, week.useOf(grade))));
            further.forEach(grade -> filed.add(file(grade, isInBook(lab) && !creditsHomework ? Filing.Use.NEVER
                : week.useOf(grade))));
        }
        return filed;
    }

    /** A file that an interrupted run hasn't reached must be filed as it would have been, for the run that continues. */
    private boolean mayHaveTasks(Grade grade) {
        return !grade.tasks().isEmpty() || grade.state() == Grade.State.RUN_AGAIN && countingTasks.contains(grade.lab());
    }

    /** A file that could count before keeps that right, so grading a lab again doesn't withdraw its credited homework. */
    private Grade file(Grade grade, Filing.Use use) {
        var before = sameFiles(grade).filter(old -> old.lab().equals(grade.lab())).toList();
        var madeFor = claim(grade).or(() -> before.stream().filter(old -> old.filing() != null).map(Grade::madeFor).findFirst())
            .orElseGet(() -> Stream.concat(Stream.of(grade), sameFiles(grade).filter(Grade::hasResults)).map(Grade::labNumber)
                .max(Comparator.naturalOrder()).orElseThrow());
        var kept = Stream.concat(Stream.of(use), before.stream().map(Grade::use)).max(Comparator.naturalOrder()).orElseThrow();
        var isOfThatWeek = kept == Filing.Use.NEVER || creditsHomework
            || Stream.concat(earlier.stream(), run.stream()).anyMatch(other -> other.labNumber().equals(madeFor));
        var teamsOf = before.stream().filter(old -> old.filing() != null && old.use() == kept).map(Grade::teamsOf).findFirst();
        return grade.with(new Filing(madeFor, kept, teamsOf.orElse(isOfThatWeek ? madeFor : grade.labNumber())));
    }

    private static Optional<String> claim(Grade grade) {
        return Optional.ofNullable(grade.filing()).map(Filing::madeFor).filter(number -> !number.isEmpty());
    }

    private Stream<Grade> sameFiles(Grade grade) {
        return earlier.stream().filter(old -> old.origin().isSameWork(grade.origin()));
    }

    private boolean isInBook(String lab) {
        return earlier.stream().anyMatch(old -> old.lab().equals(lab) && old.hasResults());
    }

    /** The files of this run that were graded for one lab. */
    private final class Week {
        private final String lab;
        private final Map<String, Set<String>> namesByLab = new HashMap<>();        // by the number that the files claim

        Week(String lab, List<Grade> grades) {
            this.lab = lab;
            grades.forEach(grade -> claim(grade).ifPresent(number ->
                namesByLab.computeIfAbsent(number, any -> new HashSet<>()).addAll(namesIn(grade))));
        }

        Filing.Use useOf(Grade grade) {
            var number = grade.labNumber();
            var madeFor = claim(grade).orElse(number);
            var isOtherFolder = run.stream().allMatch(each -> each.lab().equals(lab) || each.lab().isEmpty())
                && !namesByLab.containsKey(number);
            if (madeFor.equals(number) || isOtherFolder || creditsHomework && madeFor.compareTo(number) > 0) {
                return Filing.Use.ALWAYS;
            }
            var isGraded = sameFiles(grade).anyMatch(old -> old.labNumber().equals(madeFor));
            var isOtherWeek = madeFor.compareTo(number) < 0 ? isGraded
                : isGraded && isInBook(lab) || haveOthersBothLabs(grade, madeFor);
            return isOtherWeek ? Filing.Use.NEVER : Filing.Use.IF_ALONE;
        }

        /** If over a third of the class has a file for the later lab, too, that lab's week is over and nobody is ahead. */
        private boolean haveOthersBothLabs(Grade grade, String later) {
            var others = new HashSet<>(namesByLab.getOrDefault(grade.labNumber(), Set.of()));
            others.removeAll(namesIn(grade));
            return 3 * others.stream().filter(namesByLab.get(later)::contains).count() > others.size();
        }

        private static List<String> namesIn(Grade grade) {
            var origin = grade.origin();
            return Names.separated(origin.signed().isEmpty() ? origin.name() : origin.signed()).map(Names::exact).toList();
        }
    }
}
