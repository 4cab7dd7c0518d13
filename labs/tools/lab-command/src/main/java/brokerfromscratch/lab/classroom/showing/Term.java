package brokerfromscratch.lab.classroom.showing;

import brokerfromscratch.lab.classroom.common.Points;
import brokerfromscratch.lab.classroom.deciding.Book;
import brokerfromscratch.lab.classroom.deciding.Corrections;
import brokerfromscratch.lab.classroom.deciding.LabRecord;
import brokerfromscratch.lab.classroom.deciding.Marks;
import brokerfromscratch.lab.classroom.deciding.People;
import brokerfromscratch.lab.classroom.deciding.Person;
import brokerfromscratch.lab.classroom.deciding.Version;
import brokerfromscratch.lab.classroom.running.Grade;
import brokerfromscratch.lab.tasks.TaskResult;
import java.math.BigDecimal;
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

/** Arranges a {@link Book} as rows: by lab and name, with the corrections, those who are missing, and the notes on copies. */
public final class Term {
    private static final int NAMES_IN_A_NOTE = 10;
    private static final Comparator<String> BY_NAME = Comparator.<String, Object>comparing(name -> name,
        Collator.getInstance(Locale.ROOT)).thenComparing(Comparator.naturalOrder());

    private final Book book;
    private final People people;
    private final Map<Integer, String> names;
    private final Map<String, Person> byName = new HashMap<>();
    private final Map<String, Grade> withMostPoints = new TreeMap<>();          // by lab
    private final List<Version> pairs;                                          // the files of several people, in all labs
    private final List<Row> rows = new ArrayList<>();
    private final Map<String, List<Row>> byPerson = new HashMap<>();

    /**
     * One version of a hand-in, or one correction.
     *
     * @param countsFor  those of its people whose mark it is
     * @param correction null unless the instructor has overruled the grade
     * @param notes      for the instructor. They can name other people
     * @param copies     those of the notes that are about the same code as ours, or as somebody else's
     */
    public record Row(List<String> people, List<String> countsFor, Grade grade, Version.Credit credit, Correction correction,
            String notes, String copies) {
        String name() {
            return people.isEmpty() ? grade.origin().name() : String.join(" & ", people);
        }

        String status() {
            return correction == null ? grade.state().inWords() : "corrected";
        }

        Optional<Points> core() {
            return correction == null ? grade.core().map(Grade.Score::asPoints) : Optional.of(correction.core);
        }

        Optional<Points> optional() {
            return correction == null ? grade.optional().map(Grade.Score::asPoints)
                : Optional.of(correction.optional).filter(points -> points.max() > 0);
        }

        Optional<Points> total() {
            return core().map(core -> core.plus(optional().orElse(Points.ZERO)));
        }

        /** Returns false if it must be run again, or has a task that couldn't be judged. */
        boolean isFinal() {
            return correction != null || grade.state() != Grade.State.RUN_AGAIN && grade.state() != Grade.State.NOT_GRADED;
        }

        /** Returns {@code 7 of 9}, or else the state. */
        String result() {
            return total().map(Points::inWords).orElse(status());
        }
    }

    record Correction(Points core, Points optional, String remark) {
        String inWords() {
            return ("Corrected to " + core.plus(optional).inWords() + ". " + remark).strip();
        }
    }

    public Term(Book book) {
        this.book = book;
        people = new People(book.people());
        names = people.shownNames();
        book.people().forEach(person -> byName.put(nameOf(person.key()), person));
        book.labs().keySet().forEach(lab -> book.withMostPoints(lab).ifPresent(grade -> withMostPoints.put(lab, grade)));
        pairs = book.labs().values().stream().flatMap(lab -> lab.versions().stream()).filter(each -> each.people().size() > 1)
            .toList();
        book.labs().values().forEach(this::addRows);
        rows.sort(Comparator.comparing((Row row) -> row.grade.lab().isEmpty()).thenComparing(row -> row.grade.lab())
            .thenComparing(Row::name, BY_NAME).thenComparing(row -> row.grade.origin().time()));
        rows.forEach(row -> row.people.forEach(person -> byPerson.computeIfAbsent(person, _ -> new ArrayList<>()).add(row)));
    }

    private void addRows(LabRecord lab) {
        var versions = lab.rules().versions();
        var marks = new HashMap<String, Version>();
        lab.marks().forEach((key, at) -> marks.merge(nameOf(key), versions.get(at), BinaryOperator.maxBy(Marks.BY_MERIT)));
        var corrected = new HashSet<String>();
        for (var each : book.corrections().stream().filter(row -> row.lab().equals(lab.lab())).toList()) {
            var name = nameOf(each.person());
            corrected.add(name);
            addCorrection(each, marks.containsKey(name) ? marks.remove(name).grade() : Grade.missing(lab.lab()));
        }
        var competing = versions.stream().filter(each -> each.grade().isForItsLab() || each.inherited()
            || lab.options().homework() && each.grade().isLater()).toList();
        var byPrint = new HashMap<String, List<Version>>();
        competing.forEach(each -> each.grade().copies().fingerprints().values()
            .forEach(print -> byPrint.computeIfAbsent(print, _ -> new ArrayList<>()).add(each)));
        for (var version : competing) {
            var grade = version.grade();
            var copies = Stream.concat(grade.copies().notes().stream(), sameCode(version, byPrint)).toList();
            var notes = Stream.of(grade.notes(), aboutOrigin(grade, version.credit()), grade.copies().privateFailures(), copies);
            var signers = namesOf(version.people());
            rows.add(new Row(signers, signers.stream().filter(name -> marks.get(name) == version).toList(), grade,
                version.credit(), null, notes.flatMap(List::stream).distinct().collect(Collectors.joining(" ")),
                String.join(" ", copies)));
        }
        book.people().stream().filter(person -> person.standing() == Person.Standing.ENROLLED && !lab.lab().isEmpty())
            .map(person -> nameOf(person.key())).filter(name -> !marks.containsKey(name) && !corrected.contains(name))
            .forEach(name -> rows.add(new Row(List.of(name), List.of(name), Grade.missing(lab.lab()),
                Version.Credit.of(List.of()), null, "", "")));
    }

    private void addCorrection(Corrections.Row row, Grade overruled) {
        var most = withMostPoints.getOrDefault(row.lab(), overruled);
        var core = most.maxCore() == 0 ? row.points() : row.points().min(BigDecimal.valueOf(most.maxCore()));
        var correction = new Correction(new Points(core, most.maxCore()),
            new Points(row.points().subtract(core), most.maxOptional()), row.remark());
        var name = List.of(nameOf(row.person()));
        rows.add(new Row(name, name, overruled, Version.Credit.of(List.of()), correction, correction.inWords(), ""));
    }

    private static List<String> aboutOrigin(Grade grade, Version.Credit credit) {
        var late = Stream.of("Canvas marks it as late.").filter(_ -> grade.origin().sender().late());
        var homework = Stream.of("It was made for lab " + grade.week() + ".").filter(_ -> grade.isLater());
        return Stream.of(credit.notes().stream(), late, homework).flatMap(notes -> notes).toList();
    }

    /**
     * Former partners still have the code that they wrote together. But if two senders disagree about who has worked with whom,
     * one may have added a name to hide a copy.
     */
    private Stream<String> sameCode(Version one, Map<String, List<Version>> byPrint) {
        var week = one.grade().week();
        var former = partnersIn(pairs.stream().filter(each -> each.grade().week().compareTo(week) < 0
            && !each.grade().tasks().isEmpty() && !one.grade().tasks().isEmpty()), one);
        Predicate<Version> disagrees = other -> !one.credit().senders().isEmpty() && !one.people().equals(other.people())
            && Collections.disjoint(one.credit().senders(), other.credit().senders()) && week.equals(other.grade().week());
        var sourcesByOthers = new LinkedHashMap<List<String>, List<String>>();
        one.grade().copies().fingerprints().forEach((source, print) -> {
            var partners = partnersIn(byPrint.get(print).stream(), one);
            var others = byPrint.get(print).stream().filter(other -> other != one && Collections.disjoint(former, other.people())
                && (disagrees.test(other) || Collections.disjoint(partners, other.people())));
            sourcesByOthers.computeIfAbsent(others.map(other -> String.join(" & ", namesOf(other.people()))).distinct().toList(),
                _ -> new ArrayList<>()).add(source);
        });
        sourcesByOthers.remove(List.of());
        return sourcesByOthers.entrySet().stream().map(entry -> "Apart from starter and hints, the same code as %s: %s."
            .formatted(listed(entry.getKey()), String.join(", ", entry.getValue())));
    }

    private static Set<Integer> partnersIn(Stream<Version> files, Version one) {
        return files.map(Version::people).filter(people -> !Collections.disjoint(people, one.people())).flatMap(List::stream)
            .collect(Collectors.toSet());
    }

    private static String listed(List<String> names) {
        return names.size() > NAMES_IN_A_NOTE ? names.size() + " others"
            : names.stream().sorted(BY_NAME).collect(Collectors.joining("; "));
    }

    public Book book() {
        return book;
    }

    People people() {
        return people;
    }

    String nameOf(int key) {
        return names.get(people.get(key).key());
    }

    Optional<String> nameIfKnown(int key) {
        return Optional.ofNullable(names.get(key));
    }

    List<String> namesOf(List<Integer> keys) {
        return keys.stream().map(this::nameOf).distinct().sorted(BY_NAME).toList();
    }

    Person person(String name) {
        return byName.get(name);
    }

    /** Returns a detail of each of these people, as in {@code 11 & 12}, or an empty text if the roster has none. */
    String detail(List<String> shown, Function<Person, String> which) {
        var details = shown.stream().map(byName::get).map(which).toList();
        return details.stream().allMatch(String::isEmpty) ? "" : String.join(" & ", details);
    }

    /** Returns the rows by lab and name. Those without a lab come last. */
    List<Row> rows() {
        return rows;
    }

    List<String> labs() {
        return book.labs().keySet().stream().filter(lab -> !lab.isEmpty()).toList();
    }

    /** Returns the tasks that earn a lab's points, as in one of its files. Empty if its checks do. */
    List<TaskResult> tasksCountedIn(String lab) {
        return withMostPoints.containsKey(lab) ? withMostPoints.get(lab).counted() : List.of();
    }

    List<String> everybody() {
        return byPerson.keySet().stream().sorted(BY_NAME).toList();
    }

    List<Row> rowsOf(String person) {
        return byPerson.getOrDefault(person, List.of());
    }

    /** Returns the row with a person's mark in a lab. */
    Optional<Row> counted(String person, String lab) {
        return marksOf(person).stream().filter(row -> row.grade.lab().equals(lab)).findFirst();
    }

    List<Row> marksOf(String person) {
        return rowsOf(person).stream().filter(row -> row.countsFor.contains(person)).toList();
    }

    /** Returns a person's core points in all labs. The maximum includes the labs that they lack. */
    Points core(String person) {
        var computed = marksOf(person).stream().filter(row -> row.correction == null).map(Row::grade).toList();
        var sum = sum(person, Row::core).subtract(BigDecimal.valueOf(repeated(computed, TaskResult::isSolved)));
        return new Points(sum, maxCore(_ -> true));
    }

    Points optional(String person) {
        return new Points(sum(person, Row::optional), maxOptional());
    }

    Points total(String person) {
        return core(person).plus(optional(person));
    }

    private BigDecimal sum(String person, Function<Row, Optional<Points>> part) {
        return marksOf(person).stream().flatMap(row -> part.apply(row).stream()).reduce(Points.ZERO, Points::plus).value();
    }

    int maxCore(Predicate<String> labs) {
        var grades = withMostPoints.values().stream().filter(grade -> labs.test(grade.lab())).toList();
        return grades.stream().mapToInt(Grade::maxCore).sum() - repeated(grades, _ -> true);
    }

    int maxOptional() {
        return withMostPoints.values().stream().mapToInt(Grade::maxOptional).sum();
    }

    /** Returns a lab's share of all core points, in percent. A task that two labs count belongs to the earlier one. */
    int sharePercent(String lab) {
        var own = maxCore(each -> each.compareTo(lab) <= 0) - maxCore(each -> each.compareTo(lab) < 0);
        return new Points(own, maxCore(_ -> true)).percent();
    }

    /** Returns how often such a task counts in one lab too many, because an earlier lab was graded after a later one. */
    private static int repeated(List<Grade> grades, Predicate<TaskResult> which) {
        var ids = grades.stream().flatMap(grade -> grade.counted().stream()).filter(which).map(TaskResult::id).toList();
        return ids.size() - Set.copyOf(ids).size();
    }

    SameAsOurs sameAsOurs(String person) {
        return new SameAsOurs(marksOf(person).stream().flatMap(row -> row.grade.counted().stream()).toList());
    }

    /** Returns the notes of a mark on whose work it is, on lateness, on our code in it, and on the unjudged tasks. */
    static String notesInTotals(Row row) {
        var ofCode = Stream.of(row.grade.countsTasks() ? row.grade.firstFailure() : row.grade.ourShare(),
            new SameAsOurs(row.grade.counted()).note());
        return row.correction != null ? row.notes : Stream.concat(aboutOrigin(row.grade, row.credit).stream(), ofCode)
            .filter(note -> !note.isEmpty()).collect(Collectors.joining(" "));
    }
}
