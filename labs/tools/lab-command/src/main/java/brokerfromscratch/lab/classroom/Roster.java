package brokerfromscratch.lab.classroom;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The people of a class. {@link RosterFile} reads it.
 *
 * @param remarks           on the rows of its file that were left out, or may have been misread
 * @param isEncodingGuessed true if its file wasn't Unicode
 */
record Roster(List<Person> people, List<String> remarks, Export export, boolean isEncodingGuessed) {
    static final Roster NONE = new Roster(List.of(), List.of(), Export.NONE, false);

    /** What shows that people in two rosters are the same, with the best evidence first. An empty part shows nothing. */
    private static final List<Function<Person, List<String>>> KEYS = List.of(
        person -> List.of(Names.exact(person.name), person.id), person -> List.of(Names.exact(person.name), person.address()),
        person -> List.of(Names.exact(person.name)), person -> List.of(person.address()), person -> List.of(person.id),
        person -> List.of(person.aliases.stream().findFirst().orElse("")), person -> List.of(Names.bare(person.name)));

    /** Older grade books have only the people. */
    Roster {
        remarks = Objects.requireNonNullElse(remarks, List.of());
        export = Objects.requireNonNullElse(export, Export.NONE);
    }

    /**
     * @param shown       the name in the tables, which no other person has
     * @param id          may be empty
     * @param aliases     other names of this person, such as an address or a login
     * @param teams       the names under which several people hand in together
     * @param formerNames in earlier rosters
     */
    record Person(String shown, String name, String id, List<String> aliases, List<String> teams, List<String> formerNames) {
        Person {
            formerNames = Objects.requireNonNullElse(formerNames, List.of());
        }

        static Person named(String name) {
            return new Person(name, name, "", List.of(), List.of(), List.of());
        }

        /** Returns the first alias that is an email address, or an empty text. */
        String address() {
            return aliases.stream().filter(alias -> alias.contains("@")).findFirst().orElse("");
        }

        Stream<String> allNames() {
            return Stream.of(List.of(name), formerNames, aliases).flatMap(List::stream);
        }

        Person inTeams(List<String> others) {
            return new Person(shown, name, id, aliases, others, formerNames);
        }

        /** @param isKept tests the old aliases */
        private Person following(Person old, Predicate<String> isKept) {
            var former = Stream.concat(old.formerNames.stream(), Stream.of(old.name)).filter(each -> !each.equals(name));
            return new Person(shown, name, id.isEmpty() ? old.id : id,
                Stream.concat(aliases.stream(), old.aliases.stream().filter(isKept)).toList(), teams, former.distinct().toList());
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

    /** Returns the roster to use when this one replaces another. An export of grades lacks aliases and teams, so it inherits. */
    Roster after(Roster earlier) {
        var isExport = export.kind() != Export.Kind.NONE;
        var before = predecessorsIn(earlier.people);
        var isKept = isFreeAlias().and(any -> isExport);
        return new Roster(people.stream().map(person -> !before.containsKey(person) ? person
            : person.following(before.get(person), isKept)
                .inTeams(isExport && person.teams.isEmpty() ? before.get(person).teams : person.teams)).toList(),
            remarks, export, isEncodingGuessed);
    }

    /** Returns the people of a lab with the names in this roster. They keep their teams, and those who have left stay. */
    List<Person> correct(List<Person> ofLab) {
        var corrected = new ArrayList<>(ofLab);
        var isKept = isFreeAlias();
        predecessorsIn(ofLab).forEach((person, old) ->
            corrected.set(ofLab.indexOf(old), person.following(old, isKept).inTeams(old.teams)));
        return corrected;
    }

    private Predicate<String> isFreeAlias() {
        return Predicate.not(people.stream().flatMap(person -> person.aliases.stream()).collect(Collectors.toSet())::contains);
    }

    /** Returns who each of these people was in an earlier roster, unless they are new. */
    Map<Person, Person> predecessorsIn(List<Person> earlier) {
        var found = new LinkedHashMap<Person, Person>();
        BiPredicate<Person, Person> areFree = (person, old) -> !found.containsKey(person) && !found.containsValue(old);
        for (var key : KEYS) {
            var before = earlier.stream().collect(Collectors.groupingBy(key));
            people.stream().collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList())).forEach((value, now) -> {
                var old = before.getOrDefault(value, List.of());
                if (!value.contains("") && now.size() == 1 && old.size() == 1 && areFree.test(now.get(0), old.get(0))) {
                    found.put(now.get(0), old.get(0));
                }
            });
        }
        people.forEach(person -> earlier.stream().filter(old -> person.aliases.contains(old.name) && areFree.test(person, old))
            .findFirst().ifPresent(old -> found.put(person, old)));
        return found;
    }
}
