package brokerfromscratch.lab.classroom;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Decides whose work a submission is, by the roster of its lab, or else by its name.
 *
 * <p><b>Invariant:</b> two senders with the same name are never taken for one person. If the roster cannot tell them apart, each
 * one gets the platform's number after the name.
 */
final class AuthorMatcher {
    private final NameIndex others = new NameIndex();
    private final Map<String, PartnerMatcher> byLab = new HashMap<>();
    private final Map<String, String> namesakes;                    // the first lab in which several senders have a name
    private final Map<String, String> twins;                        // the same, apart from accents and strokes
    private final UnaryOperator<String> spelling;
    private final Map<String, Grade> firstOfCanvasId = new HashMap<>();
    private final Map<List<Object>, Match> matches = new HashMap<>();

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

    AuthorMatcher(Rosters known, List<Grade> grades, NameRules rules) {
        grades.forEach(grade -> byLab.computeIfAbsent(grade.teamsOf(),
            lab -> PartnerMatcher.of(known.of(lab), others, rules, grades)));
        spelling = rules == NameRules.RELEASE_25 ? Names::exact : Names::plain;
        namesakes = namesakes(grades, spelling);
        twins = namesakes(grades, Names::bare);
        var byPair = grades.stream().collect(Collectors.partitioningBy(grade -> pairs(grade).isPair(grade.origin())));
        var senders = grades.stream().filter(each -> each.origin().fromPlatform() || !pairs(each).isPair(each.origin())).toList();
        senders.stream().filter(grade -> !isCanvas(grade.origin())).forEach(this::findSender);
        byPair.get(true).forEach(grade -> pairs(grade).introduce(grade.origin()));
        senders.forEach(this::findSender);                          // Canvas comes last, because its names are the worst to read
        var bySender = new HashMap<>(matches);
        byPair.get(false).forEach(grade -> matches.put(key(grade), withOtherName(grade.origin(), bySender.get(key(grade)))));
        byPair.get(true).forEach(grade ->
            matches.put(key(grade), withPartners(grade, bySender.getOrDefault(key(grade), Match.NOBODY))));
    }

    private static List<Object> key(Grade grade) {
        return List.of(grade.origin(), grade.lab(), grade.teamsOf());
    }

    private PartnerMatcher pairs(Grade grade) {
        return byLab.get(grade.teamsOf());
    }

    private void findSender(Grade grade) {
        matches.computeIfAbsent(key(grade), any -> inRoster(grade).orElseGet(() -> other(grade)));
    }

    private static Match withOtherName(Grade.Origin origin, Match sender) {
        return Names.plain(origin.signed()).isEmpty() || Names.isSame(origin.signed(), origin.name())
            || origin.sender().hidesName() ? sender
            : sender.withNote("The hand-in file contains the name " + origin.signed() + ".");
    }

    /** Under anonymous grading, the names in a file stay hidden for as long as that of its sender does. */
    private Match withPartners(Grade grade, Match sender) {
        var origin = grade.origin();
        var isHidden = origin.sender().hidesName() && Names.isSame(sender.people().get(0), origin.sender().label());
        return isHidden ? sender.withNote("This file is from a pair and counts for both once the roster names its sender.")
            : pairs(grade).match(origin, sender);
    }

    Match of(Grade grade) {
        return matches.getOrDefault(key(grade), Match.NOBODY);
    }

    /** Returns the keys that the names of several senders have, each with the first lab in which that's known. */
    private static Map<String, String> namesakes(List<Grade> grades, UnaryOperator<String> key) {
        var namesakes = new HashMap<String, String>();
        var ids = new HashMap<String, String>();
        for (var grade : grades.stream().filter(each -> each.origin().fromPlatform()).toList()) {
            var origin = grade.origin();
            var whereIdsStay = isCanvas(origin) ? "" : grade.download();
            var id = origin.sender().id();
            if (!ids.computeIfAbsent(whereIdsStay + "/" + key.apply(origin.name()), any -> id).equals(id)) {
                namesakes.merge(key.apply(origin.name()), grade.filing() == null ? "" : grade.teamsOf(),
                    BinaryOperator.minBy(String::compareTo));
            }
        }
        return namesakes;
    }

    private static boolean isCanvas(Grade.Origin origin) {
        return origin.sender().platform() == Sender.Platform.CANVAS;
    }

    /** A namesake who joins the class later doesn't cast doubt on the weeks before. */
    private static boolean isShared(Map<String, String> firstLabs, String key, Grade grade) {
        return grade.origin().fromPlatform() && firstLabs.containsKey(key) && firstLabs.get(key).compareTo(grade.teamsOf()) <= 0;
    }

    private boolean isAmbiguous(Grade grade) {
        return grade.origin().sender().hidesName() && grade.origin().fromPlatform()
            || isShared(namesakes, spelling.apply(grade.origin().name()), grade);
    }

    private Optional<Match> inRoster(Grade grade) {
        var origin = grade.origin();
        var roster = pairs(grade).roster();
        var named = (isCanvas(origin) ? roster.namedInCanvas(origin.name()) : roster.named(origin.name())).stream()
            .filter(person -> !isShared(twins, Names.bare(origin.name()), grade)
                || person.allNames().anyMatch(name -> Names.isSpelledAs(name, origin.name()))).toList();
        var withId = isCanvas(origin) ? roster.get("id", origin.sender().id()) : List.<Roster.Person>of();
        // Only a typed name is in doubt, because a platform has the same spelling as its roster.
        var lookalikes = origin.fromPlatform() ? List.<Roster.Person>of() : roster.withLookalikes(named, origin.name());
        return known(one(roster.get("alias", Names.plain(origin.sender().label()))), "")
            .or(() -> known(one(named.stream().filter(withId::contains).toList()), ""))
            .or(() -> known(isAmbiguous(grade) ? List.of() : one(named), "")
                .map(match -> new Match(match.people, true, "", Doubt.about(match.people.get(0), lookalikes, ""))))
            .or(() -> known(roster.get("team", Names.plain(origin.name())), ""))
            .or(() -> known(named.isEmpty() ? one(withId) : List.of(), "Found by the id; Canvas has " + origin.name() + "."));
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
        var roster = pairs(grade).roster();
        if (isAmbiguous(grade)) {
            return new Match(List.of(label), false, "The name doesn't identify anyone. In a roster, enter " + label
                + " in this person's Alias column.", Doubt.about(label, roster.named(origin.name()), label));
        }
        var name = isCanvas(origin) ? firstNameInCanvas(grade) : origin.name();
        var seen = one(isCanvas(origin) ? others.namedInCanvas(name) : others.get("exact", Names.exact(name)));
        if (seen.isEmpty() && !isCanvas(origin)) {
            others.add(Roster.Person.named(name));
        }
        var shown = seen.isEmpty() ? name : seen.get(0).shown();
        var why = roster.named(name).size() > 1 ? "Several people in the roster have this name." : "Not in the roster.";
        return new Match(List.of(shown), false, roster.isEmpty() ? "" : why, Doubt.about(shown, roster.named(name), label));
    }

    /** The id stays when somebody changes their name between two downloads. */
    private String firstNameInCanvas(Grade grade) {
        var first = firstOfCanvasId.computeIfAbsent(grade.origin().sender().id(), any -> grade);
        return (first.download().equals(grade.download()) ? grade : first).origin().name();
    }
}
