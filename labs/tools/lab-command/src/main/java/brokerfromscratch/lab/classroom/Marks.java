package brokerfromscratch.lab.classroom;

import brokerfromscratch.lab.tasks.TaskResult;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides the one result of each person in each lab. The terminal, the tables, the pages and the files to import only show it.
 *
 * <ol>
 *   <li>{@link AuthorMatcher} says whose work a file is.
 *   <li>A file for another lab competes only as far as its {@link Filing} allows.
 *   <li>A file that may be from somebody with a similar name gives way to one that is certain.
 *   <li>Nobody earns what a partner had already handed in without them.
 *   <li>Of the rest, the best file counts.
 * </ol>
 *
 * <p>A row without a filing, as in a grade book of schema 1, always competes with all its points until it's graded again.
 */
final class Marks {
    static final String FROM_PARTNER = "a partner had already handed it in";

    private final AuthorMatcher authors;
    private final Map<Grade.Origin, String> lastLabs;               // the last lab for which each file was graded
    private final Map<String, List<Grade>> byPerson = new HashMap<>();
    private final Map<List<String>, List<Candidate>> candidates = new HashMap<>();      // by person and lab; the best comes last

    /**
     * A file that competes for a person's mark.
     *
     * @param earned what it's worth to this person
     */
    record Candidate(Grade file, Grade earned) {}

    Marks(List<Grade> grades, AuthorMatcher authors) {
        this.authors = authors;
        lastLabs = grades.stream()
            .collect(Collectors.toMap(Grade::origin, Grade::labNumber, BinaryOperator.maxBy(String::compareTo)));
        grades.forEach(grade -> peopleOf(grade)
            .forEach(person -> byPerson.computeIfAbsent(person, any -> new ArrayList<>()).add(grade)));
        byPerson.forEach((person, files) -> files.stream().collect(Collectors.groupingBy(Grade::lab))
            .forEach((lab, ofLab) -> candidates.put(List.of(person, lab), competing(person, ofLab))));
    }

    List<String> peopleOf(Grade file) {
        return authors.of(file).people();
    }

    /** Returns all files of a person, even those that can't count. */
    List<Grade> filesOf(String person) {
        return byPerson.getOrDefault(person, List.of());
    }

    List<Candidate> candidates(String person, String lab) {
        return candidates.getOrDefault(List.of(person, lab), List.of());
    }

    Optional<Candidate> result(String person, String lab) {
        return candidates(person, lab).stream().reduce((worse, better) -> better);
    }

    /** Returns the number of the lab that a file was made for, as far as the grade book knows. */
    String weekOf(Grade file) {
        return file.madeFor().isEmpty() ? lastLabs.get(file.origin()) : file.madeFor();
    }

    private List<Candidate> competing(String person, List<Grade> files) {
        var hasOwn = files.stream().anyMatch(file -> file.isForItsLab() && !file.isRejected());
        return files.stream().filter(file -> switch (file.use()) {
                case NEVER -> false;
                case IF_ALONE -> !hasOwn;
                case ALWAYS -> file.filing() == null || !isSuperseded(person, file) && !hasPartnersChecks(person, file);
            })
            .map(file -> new Candidate(file, file.filing() == null ? file : earned(person, file)))
            .sorted(Comparator.comparing(Candidate::earned, Grade.BY_MERIT).thenComparing(Candidate::file, inTie())).toList();
    }

    /** Prefers a file that could be checked, then that for this lab, the one with the fewest people, and then the last. */
    private Comparator<Grade> inTie() {
        return Comparator.comparing(Grade::hasResults).thenComparing(file -> weekOf(file).equals(file.labNumber()))
            .thenComparingInt(file -> -peopleOf(file).size()).thenComparing(file -> file.origin().time())
            .thenComparing(file -> file.origin().file());
    }

    /** Returns true if a file's name fits several people, and each one that it might count for has a file beyond doubt. */
    private boolean isSuperseded(String person, Grade file) {
        return doubtsAbout(person, file).anyMatch(doubt -> (doubt.isCredited() ? List.of(person) : doubt.people()).stream()
            .allMatch(each -> filesOf(each).stream().anyMatch(other -> other.lab().equals(file.lab()) && other.isForItsLab()
                && other.hasResults() && doubtsAbout(each, other).findAny().isEmpty())));
    }

    private Stream<AuthorMatcher.Doubt> doubtsAbout(String person, Grade file) {
        return authors.of(file).doubts().stream().filter(doubt -> doubt.person().equals(person));
    }

    /** Checks can't be divided between partners, so a new pair's later file doesn't count for the one who has joined. */
    private boolean hasPartnersChecks(String person, Grade file) {
        return !file.countsTasks() && peopleOf(file).stream().flatMap(partner -> filesOf(partner).stream())
            .anyMatch(other -> other.lab().equals(file.lab()) && other.rank() > 0 && precedesPartnership(other, file, person));
    }

    private Grade earned(String person, Grade file) {
        if (file.madeFor().compareTo(file.labNumber()) < 0 && file.rank() == 0) {
            return Grade.without(file.origin(), file.lab(), Grade.State.MISSING, "the only file has no work for this lab")
                .withNotes(List.of(file.noteOnLab()));
        }
        return file.withOpen(task -> task.isSolved() && !partnersWhoBrought(task, person).isEmpty(), FROM_PARTNER);
    }

    /** Returns the partners in a person's first file with this task solved who had already handed it in without them. */
    List<String> partnersWhoBrought(TaskResult task, String person) {
        var first = solving(task, person).min(Comparator.comparing(this::weekOf)
            .thenComparingInt(file -> peopleOf(file).size()).thenComparing(file -> file.origin().time())).orElseThrow();
        return peopleOf(first).stream()
            .filter(partner -> solving(task, partner).anyMatch(file -> precedesPartnership(file, first, person))).toList();
    }

    private Stream<Grade> solving(TaskResult task, String person) {
        return filesOf(person).stream()
            .filter(file -> file.tasks().stream().anyMatch(each -> each.isSolved() && each.id().equals(task.id())));
    }

    /**
     * Returns true if a partner made {@code theirs} before the person joined them for {@code joint}. Within one week, that takes
     * an earlier file from each of them, because a partner who is only added later may just have been forgotten.
     */
    private boolean precedesPartnership(Grade theirs, Grade joint, String person) {
        if (peopleOf(theirs).contains(person)) {
            return false;
        }
        return weekOf(theirs).compareTo(weekOf(joint)) < 0 || isEarlierInWeek(theirs, joint) && filesOf(person).stream()
            .anyMatch(own -> isEarlierInWeek(own, joint) && Collections.disjoint(peopleOf(own), peopleOf(theirs)));
    }

    private boolean isEarlierInWeek(Grade file, Grade other) {
        return weekOf(file).equals(weekOf(other)) && file.origin().time().compareTo(other.origin().time()) < 0;
    }
}
