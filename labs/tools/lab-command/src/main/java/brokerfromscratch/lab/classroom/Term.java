package brokerfromscratch.lab.classroom;

import brokerfromscratch.lab.tasks.TaskResult;
import java.text.Collator;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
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

/** Arranges the {@link Marks} as rows: by lab and name, with those who are missing and with the notes that compare files. */
final class Term {
    private static final int NAMES_IN_A_NOTE = 10;
    private static final Comparator<Object> BY_NAME = Collator.getInstance(Locale.ROOT);

    private final List<Grade> grades;
    private final Rosters rosters;
    private final AuthorMatcher people;
    private final Marks marks;
    private final List<Row> rows = new ArrayList<>();
    private final Map<String, List<Row>> byPerson = new TreeMap<>(Comparator.<String, String>comparing(name -> name, BY_NAME)
        .thenComparing(Comparator.naturalOrder()));
    private final Map<List<String>, List<Grade>> byFingerprint = new HashMap<>();
    private final Map<String, Grade> withMostChecks;                // by lab; an instructor can add checks between two runs

    /**
     * One file, as far as it's worth the same to these people.
     *
     * @param countsFor   those of them whose result it is
     * @param notes       for the instructor. They can name other people
     * @param copies      those of the notes that are about the same code as ours, or as somebody else's
     * @param isUncertain true if another file has the same name in it, and may be the work of somebody else
     */
    record Row(List<String> people, List<String> countsFor, Grade grade, String notes, String copies, boolean isUncertain) {
        String name() {
            return String.join(" & ", people);
        }
    }

    Term(List<Grade> grades, Rosters rosters) {
        this.grades = grades;
        this.rosters = rosters;
        this.people = new AuthorMatcher(rosters, grades, NameRules.CURRENT);
        this.marks = new Marks(grades, people);
        var competing = new LinkedHashMap<Marks.Candidate, List<String>>();
        grades.forEach(file -> peopleOf(file).forEach(person -> marks.candidates(person, file.lab()).stream()
            .filter(each -> each.file() == file)
            .forEach(each -> competing.computeIfAbsent(each, any -> new ArrayList<>()).add(person))));
        this.withMostChecks = competing.keySet().stream().map(Marks.Candidate::file).collect(Collectors.toMap(Grade::lab,
            file -> file,
            BinaryOperator.maxBy(Comparator.comparingInt(file -> file.total().orElse(Grade.Score.ZERO).maxPoints()))));
        competing.keySet().stream().map(Marks.Candidate::file).forEach(file -> file.copies().fingerprints().values()
            .forEach(print -> byFingerprint.computeIfAbsent(List.of(file.lab(), print), any -> new ArrayList<>()).add(file)));
        competing.forEach((candidate, names) -> addRow(candidate, names.stream().distinct().toList()));
        var labs = labs();
        roster().people().forEach(person -> labs.stream().filter(lab -> counted(person.shown(), lab).isEmpty()).toList().forEach(
            lab -> add(new Row(List.of(person.shown()), List.of(person.shown()), Grade.missing(lab), "", "", false))));
        rows.sort(Comparator.comparing((Row row) -> row.grade.lab().isEmpty()).thenComparing(row -> row.grade.lab())
            .thenComparing(Row::name, BY_NAME).thenComparing(row -> row.grade.origin().time()));
    }

    Marks marks() {
        return marks;
    }

    List<String> peopleOf(Grade grade) {
        return marks.peopleOf(grade);
    }

    List<AuthorMatcher.Doubt> doubtsOf(Grade grade) {
        return people.of(grade).doubts();
    }

    /** Adds a row, unless the file counts for nobody and is only a note in the row of a better one from the same people. */
    private void addRow(Marks.Candidate candidate, List<String> names) {
        var file = candidate.file();
        var ofOneName = marks.candidates(names.get(0), file.lab()).stream()
            .filter(other -> peopleOf(other.file()).equals(peopleOf(file))).toList();
        var best = ofOneName.get(ofOneName.size() - 1).file();
        var countsFor = names.stream().filter(name -> marks.result(name, file.lab()).orElseThrow().equals(candidate)).toList();
        var shown = ofOneName.stream().map(Marks.Candidate::file)
            .filter(other -> other == best || mayBeNamesake(other, best)).toList();
        if (countsFor.isEmpty() && !shown.contains(file)) {
            return;
        }
        var isUncertain = shown.stream().map(other -> other.origin().hash()).distinct().count() > 1
            && (!people.of(file).isKnown() || doubtsOf(file).stream().anyMatch(AuthorMatcher.Doubt::isCredited));
        var more = ofOneName.stream().filter(other -> other != candidate).flatMap(other -> shown.contains(other.file())
            ? Stream.of("The same name is in " + other.file().origin().file() + ".") : alsoSent(other.earned(), file));
        var copies = Stream.concat(file.copies().notes().stream(), sameCode(file)).collect(Collectors.joining(" "));
        var notes = Stream.of(file.notes().stream(), ofOrigin(file), more, Stream.of(copies))
            .flatMap(part -> part).filter(note -> !note.isEmpty()).distinct();
        add(new Row(names, countsFor, candidate.earned(), notes.collect(Collectors.joining(" ")), copies, isUncertain));
    }

    private boolean mayBeNamesake(Grade file, Grade best) {
        return marks.weekOf(file).equals(marks.weekOf(best)) && !isSamePerson(file, best);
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

    private Stream<String> ofOrigin(Grade grade) {
        return Stream.of(people.of(grade).note(), grade.origin().sender().late() ? "Canvas marks it as late." : "");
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

    /** Returns the tasks that earn a lab's points, as in one of its files. Empty if its checks do. */
    List<TaskResult> tasksCountedIn(String lab) {
        return Optional.ofNullable(withMostChecks.get(lab)).filter(Grade::countsTasks)
            .or(() -> grades.stream().filter(grade -> grade.lab().equals(lab) && grade.countsTasks()).findFirst())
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
        return rosters.latest();
    }

    Rosters rosters() {
        return rosters;
    }

    List<Row> rowsOf(String person) {
        return byPerson.getOrDefault(person, List.of());
    }

    /** Returns the row with a person's result in a lab. */
    Optional<Row> counted(String person, String lab) {
        return rowsOf(person).stream().filter(row -> row.grade.lab().equals(lab) && row.countsFor.contains(person)).findFirst();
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
        var madeFor = row.countsFor.contains(person) ? row.grade.noteOnLab() : "";
        return row.grade.state() == Grade.State.MISSING ? madeFor
            : Stream.concat(ofOrigin(row.grade),
                    Stream.of(madeFor, row.grade.countsTasks() ? row.grade.firstFailure() : row.grade.ourShare(),
                        new SameAsOurs(row.grade.counted()).note()))
                .filter(note -> !note.isEmpty()).collect(Collectors.joining(" "));
    }
}
