package brokerfromscratch.lab.classroom;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the people whose names are together in one hand-in file. They are usually two.
 *
 * <p><b>Invariant:</b> the file counts for its sender and for each name. A name that fits nobody, or several people, gets a row
 * of its own. Anybody can type any name, so the instructor gets a note.
 *
 * @param others the people who are not in the roster
 */
record PartnerMatcher(NameIndex roster, NameIndex others, NameRules rules) {
    private static final int LONGEST_NAMES = 200;

    static PartnerMatcher of(List<Roster.Person> people, NameIndex others, NameRules rules, List<Grade> grades) {
        var matcher = new PartnerMatcher(new NameIndex(), others, rules);
        people.forEach(matcher.roster::add);
        if (rules != NameRules.RELEASE_22) {
            people.forEach(matcher.roster::addBare);
            matcher.inheritAliasesOfPieces(grades);
        }
        return matcher;
    }

    boolean isPair(Grade.Origin origin) {
        return names(origin).size() > 1;
    }

    /** The name of a file or folder can contain anything, so it is a pair only if the roster has all its parts. */
    private List<String> names(Grade.Origin origin) {
        if (!origin.signed().isEmpty() || origin.fromPlatform()) {
            return Names.in(signed(origin),
                name -> isInRoster(name) || origin.fromPlatform() && Names.isSame(name, origin.name()), rules);
        }
        var names = Names.in(origin.name(), this::isInRoster, rules);
        return names.stream().allMatch(name -> roster.named(name).size() == 1) ? names : List.of();
    }

    private static String signed(Grade.Origin origin) {
        return TextFiles.inOneLine(origin.signed(), LONGEST_NAMES);
    }

    /**
     * Keeps the people whom release 22 found for names such as {@code A s/o B}. It took them for pairs, and told the instructor
     * to enter {@code A s} and {@code o B} as aliases. A piece that two names share identifies nobody.
     */
    private void inheritAliasesOfPieces(List<Grade> grades) {
        var names = new TreeMap<String, String>();                  // one spelling of each
        grades.stream().flatMap(grade -> Names.separated(signed(grade.origin()))).filter(name -> name.contains("/"))
            .forEach(name -> names.put(Names.plain(name), name));
        var pieces = names.values().stream().flatMap(Names::pieces).map(Names::plain).toList();
        for (var name : names.values().stream().filter(name -> !isInRoster(name)).toList()) {
            var own = Names.pieces(name).filter(piece -> Collections.frequency(pieces, Names.plain(piece)) == 1).toList();
            var byPieces = own.stream().flatMap(piece -> roster.named(piece).stream()).distinct().toList();
            var isAlias = own.stream().anyMatch(piece -> !roster.get("alias", Names.plain(piece)).isEmpty());
            var found = isAlias ? byPieces : roster.partlyNamed(name);
            if (found.size() == 1) {
                roster.addAlias(name, found.get(0));
            }
        }
    }

    private boolean isInRoster(String name) {
        return !roster.named(name).isEmpty() || !roster.get("team", Names.plain(name)).isEmpty();
    }

    /** Adds the names that are new to {@link #others}, so that other files of these people find them. */
    void introduce(Grade.Origin origin) {
        names(origin).stream().filter(name -> candidates(name).isEmpty()).forEach(name -> others.add(Roster.Person.named(name)));
    }

    /** @param sender has no people if the file is not from a platform */
    AuthorMatcher.Match match(Grade.Origin origin, AuthorMatcher.Match sender) {
        var partners = new ArrayList<>(names(origin));
        var own = nameOfSender(origin, sender);
        own.ifPresent(partners::remove);
        var people = new TreeSet<>(sender.people());
        partners.forEach(name -> people.add(shown(name)));
        var notes = new ArrayList<>(List.of(sender.note()));
        if (origin.fromPlatform()) {
            notes.add("Sent by %s%s.".formatted(String.join(" & ", sender.people()),
                own.isPresent() ? "" : ", whose name is not in the file"));
        }
        notes.add("It contains the names %s and counts for %s.".formatted(String.join(" & ", names(origin)),
            people.size() == 2 ? "both" : String.join(" & ", people)));
        partners.stream().filter(name -> !roster.isEmpty() && inRoster(name).size() != 1).forEach(name -> notes.add(
            "%s matches %s in the roster: enter it in the right person's Alias column.".formatted(name,
                inRoster(name).isEmpty() ? "nobody" : "several people")));
        var doubts = new ArrayList<>(sender.doubts());
        partners.forEach(name -> doubts.addAll(
            AuthorMatcher.Doubt.about(shown(name), roster.withLookalikes(inRoster(name), name), "")));
        return new AuthorMatcher.Match(List.copyOf(people), true, String.join(" ", notes).strip(), doubts);
    }

    /** Returns the name that fits the sender best. Canvas has no blanks in its names, and puts the first name last. */
    private Optional<String> nameOfSender(Grade.Origin origin, AuthorMatcher.Match sender) {
        var sent = origin.sender().name();
        return Stream.<Predicate<String>>of(
                name -> Names.isSame(name, sent) || sender.people().contains(shown(name)),
                name -> candidates(name).stream().map(Roster.Person::shown).anyMatch(sender.people()::contains),
                name -> inRoster(name).isEmpty() && Names.plain(sent).endsWith(Names.plain(name)))
            .flatMap(fits -> names(origin).stream().filter(fits)).findFirst();
    }

    private String shown(String name) {
        var found = candidates(name);
        return found.size() == 1 ? found.get(0).shown() : name;
    }

    private List<Roster.Person> candidates(String name) {
        return first(Stream.of(inRoster(name), others.named(name), others.partlyNamed(name)));
    }

    /** Returns the people whom a name can mean. A match with an alias comes first, and one with a part of a name last. */
    private List<Roster.Person> inRoster(String name) {
        var named = roster.named(name);
        var withAlias = named.stream().filter(person -> person.aliases().contains(name)).toList();
        return first(Stream.of(withAlias, named, roster.partlyNamed(name)));
    }

    private static List<Roster.Person> first(Stream<List<Roster.Person>> searches) {
        return searches.filter(found -> !found.isEmpty()).findFirst().orElse(List.of());
    }
}
