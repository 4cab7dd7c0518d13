package brokerfromscratch.lab.classroom;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Decides whose work a submission is, in the same way over all weeks: by the roster, or else by its name.
 *
 * <p><b>Invariant:</b> two senders with the same name are never taken for one person. If the roster cannot tell them apart, each
 * one gets the platform's number after the name.
 */
final class AuthorMatcher {
    private final NameIndex roster = new NameIndex();
    private final NameIndex rosterWithStrokes = new NameIndex();     // without the bare names
    private final NameIndex others = new NameIndex();
    private final PartnerMatcher pairs;
    private final Set<String> namesakes;
    private final Set<String> bareNamesakes;
    private final Map<String, Grade> firstOfCanvasId = new HashMap<>();
    private final Map<Grade.Origin, Match> matches = new HashMap<>();

    /**
     * @param people  one, or the members of a pair or team
     * @param isKnown true if they cannot be mistaken for namesakes: they are in the roster, or a pair
     * @param note    for the instructor; may be empty
     */
    record Match(List<String> people, boolean isKnown, String note, List<Doubt> doubts) {
        static final Match NOBODY = new Match(List.of(), false, "", List.of());

        Match withNote(String more) {
            return new Match(people, isKnown, (note + " " + more).strip(), doubts);
        }
    }

    /**
     * A name that fits several people in the roster.
     *
     * @param person the name of the row that has the mark. It's one of the people only if it has exactly their spelling
     * @param alias  by which the roster can name a platform's sender; empty if the name was typed
     */
    record Doubt(String person, List<String> people, String alias) {
        boolean isCredited() {
            return people.contains(person);
        }

        /** Returns one doubt if several people fit, and otherwise none. */
        static List<Doubt> about(String person, List<Roster.Person> fitting, String alias) {
            return fitting.size() < 2 ? List.of()
                : List.of(new Doubt(person, fitting.stream().map(Roster.Person::shown).toList(), alias));
        }
    }

    AuthorMatcher(Roster known, List<Grade> grades, NameRules rules) {
        known.people().forEach(roster::add);
        known.people().forEach(rosterWithStrokes::add);
        pairs = new PartnerMatcher(roster, others, rules);
        if (rules != NameRules.RELEASE_22) {
            known.people().forEach(roster::addBare);
            pairs.inheritAliasesOfPieces(grades);
        }
        namesakes = namesakes(grades, Names::plain);
        bareNamesakes = namesakes(grades, Names::bare);
        var ofPairs = grades.stream().map(Grade::origin).filter(pairs::isPair).distinct().toList();
        var senders = grades.stream().filter(each -> each.origin().fromPlatform() || !ofPairs.contains(each.origin())).toList();
        senders.stream().filter(grade -> !isCanvas(grade.origin())).forEach(this::findSender);
        ofPairs.forEach(pairs::introduce);
        senders.forEach(this::findSender);                          // Canvas comes last, because its names are the worst to read
        matches.replaceAll((origin, sender) -> ofPairs.contains(origin) ? sender : withOtherName(origin, sender));
        ofPairs.forEach(origin -> matches.put(origin, withPartners(origin, matches.getOrDefault(origin, Match.NOBODY))));
    }

    private void findSender(Grade grade) {
        matches.computeIfAbsent(grade.origin(), origin -> inRoster(origin).orElseGet(() -> other(grade)));
    }

    private static Match withOtherName(Grade.Origin origin, Match sender) {
        return Names.plain(origin.signed()).isEmpty() || Names.isSame(origin.signed(), origin.name())
            || origin.sender().hidesName() ? sender
            : sender.withNote("The hand-in file contains the name " + origin.signed() + ".");
    }

    /** Under anonymous grading, the names in a file stay hidden for as long as that of its sender does. */
    private Match withPartners(Grade.Origin origin, Match sender) {
        var isHidden = origin.sender().hidesName() && Names.isSame(sender.people().get(0), origin.sender().label());
        return isHidden ? sender.withNote("This file is from a pair and counts for both once the roster names its sender.")
            : pairs.match(origin, sender);
    }

    Match of(Grade.Origin origin) {
        return matches.get(origin);
    }

    /** Returns the keys that the names of several senders have. */
    private static Set<String> namesakes(List<Grade> grades, UnaryOperator<String> key) {
        var namesakes = new HashSet<String>();
        var ids = new HashMap<String, String>();
        for (var grade : grades.stream().filter(each -> each.origin().fromPlatform()).toList()) {
            var origin = grade.origin();
            var whereIdsStay = isCanvas(origin) ? "" : grade.download();
            var id = origin.sender().id();
            if (!ids.computeIfAbsent(whereIdsStay + "/" + key.apply(origin.name()), any -> id).equals(id)) {
                namesakes.add(key.apply(origin.name()));
            }
        }
        return namesakes;
    }

    private static boolean isCanvas(Grade.Origin origin) {
        return origin.sender().platform() == Sender.Platform.CANVAS;
    }

    private boolean isAmbiguous(Grade.Origin origin) {
        return origin.fromPlatform() && (origin.sender().hidesName() || namesakes.contains(Names.plain(origin.name())));
    }

    private Optional<Match> inRoster(Grade.Origin origin) {
        var index = origin.fromPlatform() && bareNamesakes.contains(Names.bare(origin.name())) ? rosterWithStrokes : roster;
        var named = isCanvas(origin) ? index.namedInCanvas(origin.name()) : index.named(origin.name());
        var withId = isCanvas(origin) ? roster.get("id", origin.sender().id()) : List.<Roster.Person>of();
        return known(one(roster.get("alias", Names.plain(origin.sender().label()))), "")
            .or(() -> known(one(named.stream().filter(withId::contains).toList()), ""))
            .or(() -> known(isAmbiguous(origin) ? List.of() : one(named), "").map(match -> withLookalikes(origin, match)))
            .or(() -> known(roster.get("team", Names.plain(origin.name())), ""))
            .or(() -> known(named.isEmpty() ? one(withId) : List.of(), "Found by the id; Canvas has " + origin.name() + "."));
    }

    /** Only a typed name is in doubt, because a platform has the same spelling as its roster. */
    private Match withLookalikes(Grade.Origin origin, Match match) {
        var fitting = roster.withLookalikes(roster.named(origin.name()), origin.name());
        return origin.fromPlatform() ? match
            : new Match(match.people, match.isKnown, match.note, Doubt.about(match.people.get(0), fitting, ""));
    }

    private static List<Roster.Person> one(List<Roster.Person> found) {
        return found.size() == 1 ? found : List.of();
    }

    private static Optional<Match> known(List<Roster.Person> people, String note) {
        return people.isEmpty() ? Optional.empty()
            : Optional.of(new Match(people.stream().map(Roster.Person::shown).toList(), true, note, List.of()));
    }

    private Match other(Grade grade) {
        var origin = grade.origin();
        var label = origin.sender().label();
        if (isAmbiguous(origin)) {
            return new Match(List.of(label), false, "The name doesn't identify anyone. In a roster, enter " + label
                + " in this person's Alias column.", Doubt.about(label, roster.named(origin.name()), label));
        }
        var name = isCanvas(origin) ? firstNameInCanvas(grade) : origin.name();
        var seen = one(isCanvas(origin) ? others.namedInCanvas(name) : others.get("exact", Names.exact(name)));
        if (seen.isEmpty() && !isCanvas(origin)) {
            others.add(Roster.Person.named(name));
        }
        var shown = seen.isEmpty() ? name : seen.get(0).shown();
        return new Match(List.of(shown), false, whyUnknown(name), Doubt.about(shown, roster.named(name), label));
    }

    private String whyUnknown(String name) {
        if (roster.isEmpty()) {
            return "";
        }
        return roster.named(name).size() > 1 ? "Several people in the roster have this name." : "Not in the roster.";
    }

    /** The id stays when somebody changes their name between two downloads. */
    private String firstNameInCanvas(Grade grade) {
        var first = firstOfCanvasId.computeIfAbsent(grade.origin().sender().id(), any -> grade);
        return (first.download().equals(grade.download()) ? grade : first).origin().name();
    }
}
