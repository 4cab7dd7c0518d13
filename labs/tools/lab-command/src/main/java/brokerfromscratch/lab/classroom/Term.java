package brokerfromscratch.lab.classroom;

import brokerfromscratch.lab.tasks.TaskResult;
import java.text.Collator;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The grade book as the tables show it: by lab and person, with those who are missing and with the notes that compare rows. */
final class Term {
    private static final int NAMES_IN_A_NOTE = 10;
    private static final Comparator<Object> BY_NAME = Collator.getInstance(Locale.ROOT);

    private final List<Grade> grades;
    private final Roster roster;
    private final AuthorMatcher people;
    private final List<Row> rows = new ArrayList<>();
    private final Map<String, List<Row>> byPerson = new TreeMap<>(Comparator.<String, String>comparing(name -> name, BY_NAME)
        .thenComparing(Comparator.naturalOrder()));
    private final Map<List<String>, List<Grade>> byFingerprint = new HashMap<>();
    private final Set<List<String>> withRightFile = new HashSet<>();        // a lab and a person
    private final Map<Grade.Origin, String> lastLabs;               // the last lab for which each file was graded
    private final Map<String, Grade> withMostChecks;                // by lab; an instructor can add checks between two runs

    /**
     * @param notes       for the instructor. They can name other people
     * @param copies      those of the notes that are about the same code as ours, or as somebody else's
     * @param isUncertain true if another file has the same name in it, and may be the work of somebody else
     */
    record Row(List<String> people, Grade grade, String notes, String copies, boolean isUncertain) {
        String name() {
            return String.join(" & ", people);
        }
    }

    Term(List<Grade> grades, Roster roster) {
        this.grades = grades;
        this.roster = roster;
        this.people = new AuthorMatcher(roster, grades, NameRules.CURRENT);
        this.lastLabs = grades.stream()
            .collect(Collectors.toMap(Grade::origin, Grade::lab, BinaryOperator.maxBy(String::compareTo)));
        this.withMostChecks = grades.stream().collect(Collectors.toMap(Grade::lab, grade -> grade,
            BinaryOperator.maxBy(Comparator.comparingInt(grade -> grade.total().orElse(Grade.Score.ZERO).maxPoints()))));
        grades.forEach(grade -> grade.copies().fingerprints().values().forEach(print ->
            byFingerprint.computeIfAbsent(List.of(grade.lab(), print), any -> new ArrayList<>()).add(grade)));
        grades.stream().filter(Term::isRightFile)
            .forEach(grade -> peopleOf(grade).forEach(person -> withRightFile.add(List.of(grade.lab(), person))));
        grades.stream().collect(Collectors.groupingBy(grade -> List.of(grade.lab(), peopleOf(grade)), LinkedHashMap::new,
            Collectors.toList())).values().forEach(this::addRows);
        roster.people().forEach(person -> labs().stream().filter(lab -> counted(person.shown(), lab).isEmpty()).toList()
            .forEach(lab -> add(new Row(List.of(person.shown()),
                Grade.without(Grade.Origin.NONE, lab, Grade.State.MISSING, "nothing was handed in"), "", "", false))));
        rows.sort(Comparator.comparing((Row row) -> row.grade.lab().isEmpty()).thenComparing(row -> row.grade.lab())
            .thenComparing(Row::name, BY_NAME));
    }

    List<String> peopleOf(Grade grade) {
        return people.of(grade.origin()).people();
    }

    /** Returns false for an earlier lab's file and for a rejected one, such as a later lab's file without work for this lab. */
    private static boolean isRightFile(Grade grade) {
        return grade.madeFor().isEmpty() && (grade.hasResults() || grade.state() != Grade.State.NOT_GRADED);
    }

    /** Returns the people of an earlier lab's file who have no right one. Last week's file may lie beside this week's. */
    List<String> lackingRightFile(Row row) {
        return row.grade.madeFor().isEmpty() ? List.of()
            : row.people.stream().filter(person -> !withRightFile.contains(List.of(row.grade.lab(), person))).toList();
    }

    List<AuthorMatcher.Doubt> doubtsOf(Row row) {
        return row.grade.state() == Grade.State.MISSING ? List.of() : people.of(row.grade.origin()).doubts();
    }

    /**
     * Adds the rows for the grades under one name. Those that are known to be from the same person as the best one share its
     * row. The others get their own rows, because they may be from a namesake.
     */
    private void addRows(List<Grade> ofOneName) {
        var best = Collections.max(ofOneName, Grade.BY_MERIT);
        var shown = areSuccessive(ofOneName) ? List.of(best)
            : ofOneName.stream().filter(grade -> grade == best || !isSamePerson(grade, best)).toList();
        var isUncertain = shown.stream().map(grade -> grade.origin().hash()).distinct().count() > 1
            && !people.of(best.origin()).isKnown();
        for (var grade : shown) {
            var more = ofOneName.stream().filter(other -> other != grade).flatMap(other -> shown.contains(other)
                ? Stream.of("The same name is in " + other.origin().file() + ".") : alsoSent(other, grade));
            var copies = Stream.concat(grade.copies().notes().stream(), sameCode(grade)).collect(Collectors.joining(" "));
            var notes = Stream.of(grade.notes().stream(), ofOrigin(grade.origin()), more, Stream.of(copies))
                .flatMap(part -> part).filter(note -> !note.isEmpty()).distinct();
            add(new Row(peopleOf(grade), grade, notes.collect(Collectors.joining(" ")), copies, isUncertain));
        }
    }

    /** Returns true if each was handed in for a different lab, as when later hand-ins are graded to credit homework. */
    private boolean areSuccessive(List<Grade> ofOneName) {
        return ofOneName.stream().allMatch(grade -> grade.state() == Grade.State.BY_TASKS)
            && ofOneName.stream().map(grade -> lastLabs.get(grade.origin())).distinct().count() == ofOneName.size();
    }

    private static boolean isSamePerson(Grade one, Grade other) {
        return one.origin().fromPlatform() && other.origin().fromPlatform() && one.state() != Grade.State.RUN_AGAIN
            && (!one.download().equals(other.download()) || one.origin().file().equals(other.origin().file()));
    }

    private static Stream<String> alsoSent(Grade other, Grade best) {
        return other.origin().hash().equals(best.origin().hash()) ? Stream.empty()
            : Stream.of("Also sent: %s (%s%s).".formatted(other.origin().file(), other.result(),
                other.taskScore().filter(any -> !other.countsTasks()).map(score -> "; " + score.inWords() + " tasks solved")
                    .orElse("")));
    }

    private Stream<String> ofOrigin(Grade.Origin origin) {
        return Stream.of(people.of(origin).note(), origin.sender().late() ? "Canvas marks it as late." : "");
    }

    private Stream<String> sameCode(Grade grade) {
        var sourcesByOthers = new LinkedHashMap<List<String>, List<String>>();
        grade.copies().fingerprints().forEach((source, print) -> sourcesByOthers.computeIfAbsent(
            byFingerprint.get(List.of(grade.lab(), print)).stream().filter(other -> !haveSameAuthors(grade, other))
                .map(other -> String.join(" & ", peopleOf(other)))
                .distinct().sorted(BY_NAME).toList(), any -> new ArrayList<>()).add(source));
        sourcesByOthers.remove(List.of());
        return sourcesByOthers.entrySet().stream().map(entry -> "Apart from starter and hints, the same code as %s: %s."
            .formatted(listed(entry.getKey()), String.join(", ", entry.getValue())));
    }

    /** If two senders disagree about who has worked together, one may have added a name to hide a copy. */
    private boolean haveSameAuthors(Grade one, Grade other) {
        var areSigned = Stream.of(one.origin(), other.origin()).allMatch(each -> each.fromPlatform() && !each.signed().isEmpty());
        return areSigned && !one.origin().name().equals(other.origin().name()) ? peopleOf(one).equals(peopleOf(other))
            : !Collections.disjoint(peopleOf(one), peopleOf(other));
    }

    private static String listed(List<String> names) {
        return names.size() <= NAMES_IN_A_NOTE ? String.join("; ", names) : names.size() + " others";
    }

    private void add(Row row) {
        rows.add(row);
        row.people.forEach(person -> byPerson.computeIfAbsent(person, any -> new ArrayList<>()).add(row));
    }

    /** Returns the rows by lab and name. Those without a lab come last. */
    List<Row> rows() {
        return rows;
    }

    List<String> labs() {
        return rows.stream().map(row -> row.grade.lab()).filter(lab -> !lab.isEmpty()).distinct().sorted().toList();
    }

    /** Returns the tasks that earn a lab's points, as in one of its rows. Empty if its checks do. */
    List<TaskResult> tasksCountedIn(String lab) {
        return rows.stream().map(Row::grade).filter(grade -> grade.lab().equals(lab) && grade.countsTasks()).findFirst()
            .map(Grade::counted).orElse(List.of());
    }

    List<String> everybody() {
        return List.copyOf(byPerson.keySet());
    }

    /** Returns all grades, even those that share the row of a better one. */
    List<Grade> grades() {
        return grades;
    }

    Roster roster() {
        return roster;
    }

    List<Row> rowsOf(String person) {
        return byPerson.getOrDefault(person, List.of());
    }

    /** Returns the row of a person that counts in a lab: the best one, and then that with the fewest people. */
    Optional<Row> counted(String person, String lab) {
        return rowsOf(person).stream().filter(row -> row.grade.lab().equals(lab))
            .max(Comparator.comparing(Row::grade, Grade.BY_MERIT).thenComparingInt(row -> -row.people.size()));
    }

    int points(String person) {
        return sum(person, Grade::total).points();
    }

    /** Returns the points of a person in a part of all labs, such as the core. The maximum includes labs that they lack. */
    Grade.Score sum(String person, Function<Grade, Optional<Grade.Score>> part) {
        var grades = countedOf(person).stream().filter(grade -> part.apply(grade).isPresent()).toList();
        var points = grades.stream().mapToInt(grade -> part.apply(grade).orElseThrow().points()).sum();
        return new Grade.Score("", points - repeated(grades, TaskResult::isSolved), maxPoints(part));
    }

    int maxPoints(Function<Grade, Optional<Grade.Score>> part) {
        var grades = withMostChecks.values().stream().filter(grade -> part.apply(grade).isPresent()).toList();
        return grades.stream().mapToInt(grade -> part.apply(grade).orElseThrow().maxPoints()).sum()
            - repeated(grades, task -> true);
    }

    /** Returns a lab's share of all core points, in percent. A task that two labs count belongs to the earlier one. */
    int sharePercent(String lab) {
        var upTo = maxPoints(grade -> grade.core().filter(any -> grade.lab().compareTo(lab) <= 0));
        var before = maxPoints(grade -> grade.core().filter(any -> grade.lab().compareTo(lab) < 0));
        return new Grade.Score("", upTo - before, maxPoints(Grade::core)).percent();
    }

    SameAsOurs sameAsOurs(String person) {
        return new SameAsOurs(countedOf(person).stream().flatMap(grade -> grade.counted().stream()).toList());
    }

    private List<Grade> countedOf(String person) {
        return rowsOf(person).stream().map(row -> row.grade.lab()).distinct()
            .map(lab -> counted(person, lab).orElseThrow().grade).toList();
    }

    /** Returns how often such a task counts in one lab too many; see {@link TaskMarks}. */
    private static int repeated(List<Grade> grades, Predicate<TaskResult> which) {
        var ids = grades.stream().flatMap(grade -> grade.counted().stream()).filter(which).map(TaskResult::id).toList();
        return ids.size() - Set.copyOf(ids).size();
    }

    /** Returns the notes of a row on whose work it is, on its lab, on lateness, on our code in it, and on the unjudged tasks. */
    String notesInTotals(String person, Row row) {
        var madeFor = lackingRightFile(row).contains(person) ? row.grade.madeFor() : "";
        return row.grade.state() == Grade.State.MISSING ? ""
            : Stream.concat(ofOrigin(row.grade.origin()),
                    Stream.of(madeFor, row.grade.countsTasks() ? row.grade.firstFailure() : row.grade.ourShare(),
                        new SameAsOurs(row.grade.counted()).note()))
                .filter(note -> !note.isEmpty()).collect(Collectors.joining(" "));
    }
}
