package brokerfromscratch.lab.classroom;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The people of a class. {@link RosterFile} reads it.
 *
 * @param remarks on the rows of its file that were left out, or may have been misread
 */
record Roster(List<Person> people, List<String> remarks, Export export) {
    static final Roster NONE = new Roster(List.of(), List.of(), Export.NONE);

    /** Older grade books have only the people. */
    Roster {
        remarks = Objects.requireNonNullElse(remarks, List.of());
        export = Objects.requireNonNullElse(export, Export.NONE);
    }

    /**
     * @param shown   the name in the tables, which no other person has
     * @param id      may be empty
     * @param aliases other names of this person, such as an address or a login
     * @param teams   the names under which several people hand in together
     */
    record Person(String shown, String name, String id, List<String> aliases, List<String> teams) {
        static Person named(String name) {
            return new Person(name, name, "", List.of(), List.of());
        }

        /** Returns the first alias that is an email address, or an empty text. */
        String address() {
            return aliases.stream().filter(alias -> alias.contains("@")).findFirst().orElse("");
        }
    }

    boolean has(String shown) {
        return people.stream().anyMatch(person -> person.shown.equals(shown));
    }

    /** Returns a detail of each of these people, as in {@code 11 & 12}, or an empty text if the roster has none. */
    String detail(List<String> shown, Function<Person, String> which) {
        var details = shown.stream()
            .map(name -> people.stream().filter(person -> person.shown.equals(name)).findFirst().map(which).orElse("")).toList();
        return details.stream().allMatch(String::isEmpty) ? "" : String.join(" & ", details);
    }

    /**
     * Returns the roster to use when this one replaces another. A platform's export of grades lacks the aliases and teams by
     * which the work of earlier weeks was found, so it inherits them.
     */
    Roster after(Roster earlier) {
        if (export.kind() == Export.Kind.NONE) {
            return this;
        }
        var taken = people.stream().flatMap(person -> person.aliases.stream()).collect(Collectors.toSet());
        var before = earlier.byName();
        var now = byName();
        return new Roster(people.stream().map(person -> {
            var named = before.getOrDefault(Names.exact(person.name), List.of());
            var isUnique = named.size() == 1 && now.get(Names.exact(person.name)).size() == 1;
            return named.stream().filter(old -> isUnique || haveSameMark(person, old)).findFirst()
                .map(old -> inheriting(person, old, taken)).orElse(person);
        }).toList(), remarks, export);
    }

    private Map<String, List<Person>> byName() {
        return people.stream().collect(Collectors.groupingBy(person -> Names.exact(person.name)));
    }

    private static boolean haveSameMark(Person one, Person other) {
        return !one.id.isEmpty() && one.id.equals(other.id) || !Collections.disjoint(one.aliases, other.aliases);
    }

    private static Person inheriting(Person person, Person old, Set<String> takenAliases) {
        var aliases = Stream.concat(person.aliases.stream(), old.aliases.stream().filter(alias -> !takenAliases.contains(alias)));
        return new Person(person.shown, person.name, person.id.isEmpty() ? old.id : person.id, aliases.toList(),
            person.teams.isEmpty() ? old.teams : person.teams);
    }
}
