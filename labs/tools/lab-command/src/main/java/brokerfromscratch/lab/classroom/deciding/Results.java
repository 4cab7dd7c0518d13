package brokerfromscratch.lab.classroom.deciding;

import brokerfromscratch.lab.classroom.running.Grade;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/** Everybody's marks in a {@link Book}, after its corrections. All tables, pages and files to import show these. */
public final class Results {
    private final Book book;
    private final People people;
    private final SortedMap<String, Maximum> maxima = new TreeMap<>();          // by lab
    private final List<Version> jointFiles;                                     // those of several people, in all labs
    private final List<Entry> entries = new ArrayList<>();
    private final Map<Integer, List<Entry>> marks = new HashMap<>();            // by person

    public Results(Book book) {
        this.book = book;
        people = new People(book.people());
        book.labs().forEach((name, lab) -> maxima.put(name, Maximum.of(lab)));
        jointFiles = book.versions().filter(version -> version.people().size() > 1).toList();
        book.labs().values().forEach(this::addLab);
        addStrays();
        entries.forEach(entry -> entry.countsFor()
            .forEach(person -> marks.computeIfAbsent(person, _ -> new ArrayList<>()).add(entry)));
    }

    private void addLab(LabRecord lab) {
        var rules = lab.rules();
        var best = bestByPerson(rules.versions(), lab.marks());
        var withMark = new HashSet<>(best.keySet());
        for (var row : book.corrections().stream().filter(each -> each.lab().equals(lab.lab())).toList()) {
            var person = people.get(row.person()).key();
            var overruled = Optional.ofNullable(best.remove(person)).map(Version::grade).orElse(Grade.missing(lab.lab()));
            entries.add(Entry.corrected(person, overruled, Correction.of(row, maximum(lab.lab()))));
            withMark.add(person);
        }
        addVersions(rules.competing(), best);
        addWithoutMark(lab, book.people().stream().filter(person -> !withMark.contains(person.key())).toList());
    }

    private void addWithoutMark(LabRecord lab, List<Person> others) {
        var waiting = waitingByPerson(lab);
        for (var person : others) {
            if (waiting.containsKey(person.key())) {
                entries.add(Entry.withoutMark(person.key(), waiting.get(person.key())));
            } else if (person.standing() == Person.Standing.ENROLLED) {
                entries.add(Entry.withoutMark(person.key(), Grade.missing(lab.lab())));
            }
        }
    }

    /** The search gets a copy of the people, because it adds a guest for an unknown name. */
    private Map<Integer, Grade> waitingByPerson(LabRecord lab) {
        var files = book.waitingFor(lab.lab()).stream().map(file -> Grade.waiting(file.origin(), file.lab())).toList();
        if (files.isEmpty()) {
            return Map.of();
        }
        var signers = new Signers(new People(book.people()), files);
        var byPerson = new HashMap<Integer, Grade>();
        files.forEach(file -> signers.of(file, List.of(), lab.options().teams()).people()
            .forEach(person -> byPerson.put(person, file)));
        return byPerson;
    }

    /** They earn nothing, but one of them is on its author's page, with the reason. */
    private void addStrays() {
        addVersions(book.strays(), bestByPerson(book.strays(), new Marks(book.strays(), false).decide()));
    }

    /** A person has several stored marks if a roster has since shown that two names are theirs. */
    private Map<Integer, Version> bestByPerson(List<Version> versions, Map<Integer, Integer> positions) {
        var best = new HashMap<Integer, Version>();
        positions.forEach((key, at) -> best.merge(people.get(key).key(), versions.get(at), BinaryOperator.maxBy(Marks.BY_MERIT)));
        return best;
    }

    private void addVersions(List<Version> versions, Map<Integer, Version> best) {
        var sameCode = new SameCode(versions, jointFiles);
        for (var version : versions) {
            var signers = people.firstKeys(version.people());
            var countsFor = signers.stream().filter(person -> best.get(person) == version).toList();
            entries.add(new Entry(signers, countsFor, version.grade(), version.credit(), Optional.empty(), sameCode.of(version)));
        }
    }

    public Book book() {
        return book;
    }

    public People people() {
        return people;
    }

    public List<Entry> entries() {
        return entries;
    }

    public Maximum maximum(String lab) {
        return maxima.getOrDefault(lab, Maximum.UNKNOWN);
    }

    /** Returns the entries that count for a person, at most one in each lab. */
    public List<Entry> marksOf(int person) {
        return marks.getOrDefault(people.get(person).key(), List.of());
    }

    public Optional<Entry> markOf(int person, String lab) {
        return marksOf(person).stream().filter(mark -> mark.grade().lab().equals(lab)).findFirst();
    }

    public Totals totals() {
        return new Totals(maxima);
    }
}
