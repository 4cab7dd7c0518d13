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
 * Decides whose work a submission is, in the same way over all weeks: by the roster, or else by its name.
 *
 * <p><b>Invariant:</b> two senders with the same name are never taken for one person. If the roster cannot tell them apart, each
 * one gets the platform's number after the name.
 */
final class People {
    private final Index roster = new Index();
    private final Index others = new Index();
    private final Set<String> namesakes = new HashSet<>();
    private final Map<String, Grade> firstOfCanvasId = new HashMap<>();
    private final Map<Grade.Origin, Match> matches = new HashMap<>();

    /**
     * @param people  one, or the members of a team
     * @param isKnown true if they are in the roster
     * @param note    for the instructor; may be empty
     */
    record Match(List<String> people, boolean isKnown, String note) {}

    People(Roster known, List<Grade> grades) {
        known.people().forEach(roster::add);
        findNamesakes(grades);
        grades.stream().sorted(Comparator.comparing(grade -> isCanvas(grade.origin())))         // its names are the worst to read
            .forEach(grade -> matches.computeIfAbsent(grade.origin(), origin -> inRoster(origin).orElseGet(() -> other(grade))));
    }

    Match of(Grade.Origin origin) {
        return matches.get(origin);
    }

    private void findNamesakes(List<Grade> grades) {
        var ids = new HashMap<String, String>();
        for (var grade : grades.stream().filter(each -> each.origin().fromPlatform()).toList()) {
            var origin = grade.origin();
            var whereIdsStay = isCanvas(origin) ? "" : grade.download();
            var id = origin.sender().id();
            if (!ids.computeIfAbsent(whereIdsStay + "/" + Names.plain(origin.name()), any -> id).equals(id)) {
                namesakes.add(Names.plain(origin.name()));
            }
        }
    }

    private static boolean isCanvas(Grade.Origin origin) {
        return origin.sender().platform() == Sender.Platform.CANVAS;
    }

    private boolean isAmbiguous(Grade.Origin origin) {
        return origin.fromPlatform() && (origin.sender().hidesName() || namesakes.contains(Names.plain(origin.name())));
    }

    private Optional<Match> inRoster(Grade.Origin origin) {
        var named = isCanvas(origin) ? roster.namedInCanvas(origin.name()) : roster.named(origin.name());
        var withId = isCanvas(origin) ? roster.get("id", origin.sender().id()) : List.<Roster.Person>of();
        return known(one(roster.get("alias", Names.plain(origin.sender().label()))), "")
            .or(() -> known(one(named.stream().filter(withId::contains).toList()), ""))
            .or(() -> known(isAmbiguous(origin) ? List.of() : one(named), ""))
            .or(() -> known(roster.get("team", Names.plain(origin.name())), ""))
            .or(() -> known(origin.fromPlatform() ? List.of() : pair(origin.name()), ""))
            .or(() -> known(named.isEmpty() ? one(withId) : List.of(), "Found by the id; Canvas has " + origin.name() + "."));
    }

    /** A hand-in file of a pair has both names. */
    private List<Roster.Person> pair(String names) {
        var found = Stream.of(names.split("[&+/,;]| and ")).map(name -> one(roster.named(name))).toList();
        return found.contains(List.of()) ? List.of() : found.stream().flatMap(List::stream).distinct().toList();
    }

    private static List<Roster.Person> one(List<Roster.Person> found) {
        return found.size() == 1 ? found : List.of();
    }

    private static Optional<Match> known(List<Roster.Person> people, String note) {
        return people.isEmpty() ? Optional.empty()
            : Optional.of(new Match(people.stream().map(Roster.Person::shown).toList(), true, note));
    }

    private Match other(Grade grade) {
        var origin = grade.origin();
        if (isAmbiguous(origin)) {
            return new Match(List.of(origin.sender().label()), false, "The name does not identify anyone. In a roster, write "
                + origin.sender().label() + " into the column Alias of this person.");
        }
        var name = isCanvas(origin) ? firstNameInCanvas(grade) : origin.name();
        var seen = one(isCanvas(origin) ? others.namedInCanvas(name) : others.get("exact", Names.exact(name)));
        if (seen.isEmpty() && !isCanvas(origin)) {
            others.add(new Roster.Person(name, name, "", List.of(), List.of()));
        }
        return new Match(List.of(seen.isEmpty() ? name : seen.get(0).shown()), false, roster.byKey.isEmpty() ? ""
            : roster.named(name).size() > 1 ? "Several people in the roster have this name." : "Not in the roster.");
    }

    /** The id stays when somebody changes their name between two downloads. */
    private String firstNameInCanvas(Grade grade) {
        var first = firstOfCanvasId.computeIfAbsent(grade.origin().sender().id(), any -> grade);
        return (first.download().equals(grade.download()) ? grade : first).origin().name();
    }

    /** Finds people by the keys of their names. */
    private static final class Index {
        private final Map<List<String>, List<Roster.Person>> byKey = new HashMap<>();

        void add(Roster.Person person) {
            put("exact", Stream.of(Names.exact(person.name())), person);
            put("plain", Stream.of(Names.plain(person.name())), person);
            put("turned", Names.turned(person.name()).stream(), person);
            put("alias", person.aliases().stream().flatMap(alias -> Stream.of(alias, alias.replaceFirst("@.*", "")))
                .map(Names::plain), person);
            put("id", Stream.of(person.id()), person);
            put("team", person.teams().stream().map(Names::plain), person);
        }

        private void put(String kind, Stream<String> keys, Roster.Person person) {
            keys.filter(key -> !key.isEmpty()).distinct()
                .forEach(key -> byKey.computeIfAbsent(List.of(kind, key), any -> new ArrayList<>()).add(person));
        }

        List<Roster.Person> get(String kind, String key) {
            return byKey.getOrDefault(List.of(kind, key), List.of());
        }

        List<Roster.Person> named(String name) {
            var exact = get("exact", Names.exact(name));
            return exact.isEmpty() ? firstOf(name, "plain", "alias", "turned", "id") : exact;
        }

        List<Roster.Person> namedInCanvas(String name) {
            return firstOf(name, "turned", "plain", "alias");
        }

        private List<Roster.Person> firstOf(String name, String... kinds) {
            var key = Names.plain(name);
            return Stream.of(kinds).map(kind -> get(kind, key)).filter(found -> !found.isEmpty()).findFirst().orElse(List.of());
        }
    }
}
