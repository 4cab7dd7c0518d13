package brokerfromscratch.lab.classroom.deciding;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.classroom.common.Names;
import brokerfromscratch.lab.classroom.platforms.Roster;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Everybody whom a grade book knows.
 *
 * <p><b>Invariant:</b> somebody with another name is the same person only by a real address, Canvas's id or an alias. A running
 * number or a login proves nothing, because a newcomer can get that of a dropout.
 */
public final class People {
    /** What shows that somebody in a new roster is a known person, with the best evidence first. */
    private static final List<Function<Person, Stream<String>>> PROOFS = List.of(person -> Stream.of(person.canvasId()),
        person -> person.addresses().stream().map(address -> address.toLowerCase(Locale.ROOT)));
    /** The same for people with one name, unless {@link Person#differsFrom} says otherwise. */
    private static final List<Function<Person, Stream<String>>> NAMES = List.of(
        person -> person.aliases().stream().map(alias -> Names.exact(person.name()) + "/" + alias),
        person -> Stream.of(Names.exact(person.name()) + "/" + person.id()), person -> Stream.of(Names.exact(person.name())),
        person -> person.names().flatMap(name -> Stream.concat(Stream.of(name), Names.turned(name).stream())).map(Names::bare));

    private final SortedMap<Integer, Person> byKey = new TreeMap<>();

    public People(Collection<Person> people) {
        people.forEach(this::put);
    }

    private Person put(Person person) {
        person.keys().forEach(key -> byKey.put(key, person));
        return person;
    }

    public List<Person> all() {
        return byKey.values().stream().distinct().toList();
    }

    public Person get(int key) {
        return Optional.ofNullable(byKey.get(key)).orElseThrow(() ->
            new LabException("people.json in the grade book is older than its labs. Restore the whole folder from one backup"));
    }

    public boolean hasRoster() {
        return byKey.values().stream().anyMatch(person -> person.standing() != Person.Standing.GUEST);
    }

    /** Returns the teams of those who are in the class, by person. */
    SortedMap<Integer, List<String>> teams() {
        return new TreeMap<>(all().stream().filter(person -> person.standing() == Person.Standing.ENROLLED)
            .filter(person -> !person.teams().isEmpty()).collect(Collectors.toMap(Person::key, Person::teams)));
    }

    /** Returns these people's first keys, each once. Two keys mean one person if a roster has merged them. */
    List<Integer> firstKeys(List<Integer> keys) {
        return keys.stream().map(key -> get(key).key()).distinct().toList();
    }

    public Person addGuest(String name, String canvasId) {
        return put(new Person(List.of(nextKey()), name, "", canvasId, List.of(), List.of(), List.of(), Person.Standing.GUEST));
    }

    private int nextKey() {
        return byKey.isEmpty() ? 1 : byKey.lastKey() + 1;
    }

    /**
     * Takes in a roster, and returns the key of each row.
     *
     * @param isCurrent false if it came with an earlier lab. It may be old then, so it only adds people and aliases
     */
    public Map<Roster.Row, Integer> enrol(List<Roster.Row> rows, boolean isCurrent) {
        var known = find(rows);
        var taken = rows.stream().flatMap(row -> row.aliases().stream()).collect(Collectors.toSet());
        var hasTeams = rows.stream().anyMatch(row -> !row.teams().isEmpty());
        var before = all();
        var absent = new ArrayList<>(before.stream().filter(person -> !known.containsValue(person)).toList());
        before.forEach(old -> put(old.with(old.aliases().stream().filter(alias -> !taken.contains(alias)).toList(), old.teams(),
            isCurrent && old.standing() == Person.Standing.ENROLLED ? Person.Standing.LEFT : old.standing())));
        var keys = new LinkedHashMap<Roster.Row, Integer>();
        for (var row : rows) {
            var person = Person.of(nextKey(), row);
            var old = known.containsKey(row) ? get(known.get(row).key()) : null;
            if (old != null) {
                person = person.with(row.aliases(), hasTeams ? row.teams() : old.teams(), person.standing());
                person = isCurrent || old.standing() == Person.Standing.GUEST ? person.with(old, old.keys())
                    : old.with(person, old.keys());
            }
            keys.put(row, put(withFormerSelves(person, row, absent, old == null)).key());
        }
        return keys;
    }

    /** Merges those whose name or address is among a row's aliases. A guest's marks don't join others until their lab's run. */
    private Person withFormerSelves(Person person, Roster.Row row, List<Person> absent, boolean isNew) {
        var aliases = row.aliases().stream().map(Names::exact).collect(Collectors.toSet());
        var merged = person;
        for (var other : List.copyOf(absent)) {
            var isNamed = Stream.concat(Stream.of(other.name()), other.addresses().stream()).map(Names::exact)
                .anyMatch(aliases::contains);
            if (isNamed && (isNew || other.standing() != Person.Standing.GUEST)) {
                merged = merged.with(get(other.key()), Stream.concat(merged.keys().stream(), other.keys().stream()).toList());
                absent.remove(other);
            }
        }
        return merged;
    }

    /** Returns who each of these rows is, unless they are new. */
    public Map<Roster.Row, Person> find(List<Roster.Row> rows) {
        var found = new LinkedHashMap<Roster.Row, Person>();
        for (var evidence : Stream.concat(PROOFS.stream(), NAMES.stream()).toList()) {
            var taken = Set.copyOf(found.values());
            var index = new HashMap<String, Set<Person>>();
            all().stream().filter(person -> !taken.contains(person)).forEach(person -> evidence.apply(person)
                .filter(text -> !text.isEmpty()).forEach(text -> index.computeIfAbsent(text, _ -> new HashSet<>()).add(person)));
            var claims = new HashMap<Person, List<Roster.Row>>();
            for (var row : rows.stream().filter(each -> !found.containsKey(each)).toList()) {
                var person = Person.of(0, row);
                var fitting = present(evidence.apply(person).flatMap(text -> index.getOrDefault(text, Set.of()).stream())
                    .filter(old -> PROOFS.contains(evidence) || !old.differsFrom(person)).distinct().toList());
                if (fitting.size() == 1) {
                    claims.computeIfAbsent(fitting.getFirst(), _ -> new ArrayList<>()).add(row);
                }
            }
            claims.values().removeIf(claiming -> claiming.size() > 1);
            claims.forEach((person, claiming) -> found.put(claiming.getFirst(), person));
        }
        return found;
    }

    /** Returns those in the class if there are any, or else those who have left it, or else the guests. */
    static List<Person> present(List<Person> people) {
        var best = people.stream().map(Person::standing).min(Comparator.naturalOrder()).orElse(null);
        return people.stream().filter(person -> person.standing() == best).toList();
    }

    /** Returns a different name for each key. Namesakes get their id or address after it. */
    public Map<Integer, String> shownNames() {
        var counts = all().stream().collect(Collectors.groupingBy(person -> Names.exact(person.name()), Collectors.counting()));
        var shown = new HashMap<Integer, String>();
        for (var person : all()) {
            var mark = Stream.of(List.of(person.id()), person.addresses(), person.aliases()).flatMap(List::stream)
                .filter(each -> !each.isEmpty());
            var isClear = counts.get(Names.exact(person.name())) == 1 || person.standing() == Person.Standing.GUEST;
            var name = isClear ? person.name() : person.name() + " (" + mark.findFirst().orElse("no id") + ")";
            var unique = shown.containsValue(name) ? name + " " + person.key() : name;
            person.keys().forEach(key -> shown.put(key, unique));
        }
        return shown;
    }
}
