package brokerfromscratch.lab.classroom.showing;

import brokerfromscratch.lab.classroom.common.Points;
import brokerfromscratch.lab.classroom.deciding.Book;
import brokerfromscratch.lab.classroom.deciding.People;
import brokerfromscratch.lab.classroom.deciding.Person;
import brokerfromscratch.lab.classroom.deciding.Results;
import brokerfromscratch.lab.tasks.TaskResult;
import java.text.Collator;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Arranges the {@link Results} of a grade book as rows, by lab and name. Here, a person is the name that the tables show. */
public final class Term {
    static final Comparator<String> BY_NAME = Comparator.<String, Object>comparing(name -> name,
        Collator.getInstance(Locale.ROOT)).thenComparing(Comparator.naturalOrder());

    private final Results results;
    private final Map<Integer, String> names;
    private final Map<String, Person> byName = new HashMap<>();
    private final List<Row> rows;
    private final Map<String, List<Row>> byPerson = new HashMap<>();

    public Term(Book book) {
        results = new Results(book);
        names = people().shownNames();
        book.people().forEach(person -> byName.put(nameOf(person.key()), person));
        rows = results.entries().stream().map(entry -> Row.of(entry, this::namesOf))
            .sorted(Comparator.comparing((Row row) -> !row.grade().hasLab()).thenComparing(row -> row.grade().lab())
                .thenComparing(Row::name, BY_NAME).thenComparing(row -> row.grade().origin().time())).toList();
        rows.forEach(row -> row.people().forEach(person -> byPerson.computeIfAbsent(person, _ -> new ArrayList<>()).add(row)));
    }

    public Book book() {
        return results.book();
    }

    Results results() {
        return results;
    }

    People people() {
        return results.people();
    }

    String nameOf(int key) {
        return names.get(people().get(key).key());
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

    /** Returns the rows by lab and name. Those of stray files come last. */
    List<Row> rows() {
        return rows;
    }

    List<String> labs() {
        return List.copyOf(book().labs().keySet());
    }

    /** Returns the tasks that earn a lab's points. Empty if its checks do. */
    List<TaskResult> tasksCountedIn(String lab) {
        return results.maximum(lab).tasks();
    }

    List<String> everybody() {
        return byPerson.keySet().stream().sorted(BY_NAME).toList();
    }

    List<Row> rowsOf(String person) {
        return byPerson.getOrDefault(person, List.of());
    }

    /** Returns the row with a person's mark in a lab. */
    Optional<Row> counted(String person, String lab) {
        return marksOf(person).stream().filter(row -> row.grade().lab().equals(lab)).findFirst();
    }

    List<Row> marksOf(String person) {
        return rowsOf(person).stream().filter(row -> row.countsFor().contains(person)).toList();
    }

    Points core(String person) {
        return results.totals().core(results.marksOf(person(person).key()));
    }

    Points optional(String person) {
        return results.totals().optional(results.marksOf(person(person).key()));
    }

    Points total(String person) {
        return core(person).plus(optional(person));
    }

    SameAsOurs sameAsOurs(String person) {
        return new SameAsOurs(marksOf(person).stream().flatMap(row -> row.grade().counted().stream()).toList());
    }
}
