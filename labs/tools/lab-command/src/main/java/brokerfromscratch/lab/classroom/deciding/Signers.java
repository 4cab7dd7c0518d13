package brokerfromscratch.lab.classroom.deciding;

import brokerfromscratch.lab.classroom.common.Names;
import brokerfromscratch.lab.classroom.common.TextFiles;
import brokerfromscratch.lab.classroom.platforms.Sender;
import brokerfromscratch.lab.classroom.running.Grade;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the people who sign a file: the sender whom a platform names, and the names in the file.
 *
 * <p><b>Invariant:</b> a name that fits several people counts for none of them, unless it counted for one before the others
 * came. A name that fits nobody gets a row of its own. Anybody can type any name, so the instructor gets a note.
 */
public final class Signers {
    private static final int LONGEST_NAMES = 200;

    private final People people;
    private final NameIndex roster = new NameIndex();
    private final NameIndex guests = new NameIndex();
    private final Map<List<String>, Set<Sender>> alike = new HashMap<>();       // by download and name, apart from accents
    private final Map<Map<Integer, List<String>>, Map<String, List<Person>>> members = new IdentityHashMap<>();

    /** @param files all of one lab. New guests are added to the people */
    public Signers(People people, List<Grade> files) {
        this.people = people;
        people.all().forEach(person -> (person.standing() == Person.Standing.GUEST ? guests : roster).add(person));
        files.forEach(file -> alike.computeIfAbsent(nameInDownload(file), _ -> new HashSet<>()).add(file.origin().sender()));
    }

    private static List<String> nameInDownload(Grade file) {
        return List.of(file.week(), file.origin().place(), Names.bare(file.origin().sender().name()));
    }

    /**
     * @param before the people for whom the file has counted so far
     * @param teams  by person
     */
    public Version.Credit of(Grade file, List<Integer> before, Map<Integer, List<String>> teams) {
        var byTeam = members.computeIfAbsent(teams, _ -> new HashMap<>());
        if (byTeam.isEmpty()) {
            teams.forEach((key, names) -> names.stream().map(Names::plain).distinct()
                .forEach(team -> byTeam.computeIfAbsent(team, _ -> new ArrayList<>()).add(people.get(key))));
        }
        return new Search(file, before, byTeam).credit();
    }

    /** The search for the signers of one file. */
    private final class Search {
        private final Grade file;
        private final Sender sender;
        private final List<Integer> before;
        private final Map<String, List<Person>> teams;
        private final List<String> notes = new ArrayList<>();
        private final List<String> doubts = new ArrayList<>();

        Search(Grade file, List<Integer> before, Map<String, List<Person>> teams) {
            this.file = file;
            this.sender = file.origin().sender();
            this.before = before;
            this.teams = teams;
        }

        Version.Credit credit() {
            var names = names();
            var senders = file.origin().fromPlatform() ? senders(names) : List.<Person>of();
            var all = new TreeSet<>(keys(senders));
            if (sender.anonymous() && senders.getFirst().standing() == Person.Standing.GUEST) {
                if (names.size() > 1) {
                    doubts.add("This file is from a pair and counts for both once a roster names its sender.");
                }
            } else {
                var others = new ArrayList<>(names);
                names.stream().filter(name -> !senders.isEmpty() && isSender(name, senders))
                    .min(Comparator.comparing(name -> !Names.isSpelledAs(name, sender.name()))).ifPresent(others::remove);
                others.forEach(name -> all.addAll(keys(signing(name, names.size() > 1))));
                if (names.size() > 1) {
                    notes.add("It contains the names %s.".formatted(String.join(" & ", names))
                        + (senders.isEmpty() ? "" : " Sent by " + sender.name() + "."));
                }
            }
            notes.addAll(doubts);
            return new Version.Credit(List.copyOf(all), keys(senders), notes, doubts);
        }

        private static List<Integer> keys(List<Person> found) {
            return found.stream().map(Person::key).distinct().toList();
        }

        /** The name of a file or folder can contain anything, so it's a pair only if the roster has all its parts. */
        private List<String> names() {
            var origin = file.origin();
            var isTyped = !origin.signed().isEmpty() || origin.fromPlatform();
            var names = Names.in(TextFiles.inOneLine(isTyped ? origin.signed() : origin.name(), LONGEST_NAMES),
                name -> !roster.named(name).isEmpty() || !team(name).isEmpty() || Names.isSame(name, sender.name()));
            var isPair = names.size() > 1 && (isTyped || names.stream().allMatch(name -> roster.named(name).size() == 1));
            return isPair || origin.fromPlatform() ? names : List.of(origin.name());
        }

        private List<Person> team(String name) {
            return teams.getOrDefault(Names.plain(name), List.of());
        }

        /** A first name will do. Canvas has no blanks in its names, and puts the first name last. */
        private boolean isSender(String name, List<Person> senders) {
            var named = roster.named(name);
            if (!named.isEmpty()) {
                var isUnknown = senders.getFirst().standing() == Person.Standing.GUEST;
                return isUnknown ? Names.isSame(name, sender.name()) : !Collections.disjoint(named, senders);
            }
            return Names.isSame(name, sender.name()) || Names.plain(sender.name()).endsWith(Names.plain(name))
                || Names.plainWords(sender.name()).containsAll(Names.plainWords(name))
                || !Collections.disjoint(roster.partlyNamed(name), senders);
        }

        private List<Person> signing(String name, boolean isPartner) {
            var named = roster.named(name);
            if (named.isEmpty() && !team(name).isEmpty()) {
                return team(name);
            }
            if (!isPartner && file.origin().fromPlatform()) {       // without --name, a file has its author's login
                notes.add("The hand-in file contains the name " + name + ".");
                return name.matches(".+[ @].+") && named.size() == 1 ? named : List.of();
            }
            var fitting = narrowed(named.isEmpty() && isPartner ? roster.partlyNamed(name) : named, name);
            if (fitting.size() > 1) {
                doubts.add(("%s fits several people in the roster, so it counts for none of them. Ask for a file made with "
                    + "--name EMAIL, or give the points in corrections.csv.").formatted(name));
                return List.of();
            }
            return fitting.isEmpty() ? List.of(guest(name, "")) : fitting;
        }

        /** Prefers the person with this alias, then the one who has had this file, and then those who haven't left. */
        private List<Person> narrowed(List<Person> fitting, String name) {
            return Stream.<Predicate<Person>>of(person -> person.aliases().contains(name),
                    person -> !Collections.disjoint(person.keys(), before))
                .map(test -> fitting.stream().filter(test).toList()).filter(found -> found.size() == 1).findFirst()
                .orElseGet(() -> People.present(fitting));
        }

        private List<Person> senders(List<String> signed) {
            var isCanvas = sender.platform() == Sender.Platform.CANVAS;
            var others = alike.get(nameInDownload(file)).stream().filter(other -> !other.id().equals(sender.id())).toList();
            var isUnclear = sender.anonymous()
                || others.stream().anyMatch(other -> Names.exact(other.name()).equals(Names.exact(sender.name())));
            var named = (isCanvas ? roster.namedInCanvas(sender.name()) : roster.named(sender.name())).stream()
                .filter(person -> others.isEmpty() || person.names().anyMatch(name -> Names.isSpelledAs(name, sender.name())))
                .toList();
            var certain = Stream.of(roster.get("alias", Names.plain(sender.label())),
                named.stream().filter(person -> isCanvas && person.id().equals(sender.id())).toList(),
                isCanvas && team(sender.name()).isEmpty() ? roster.get("canvas", sender.id()) : List.<Person>of(),
                isUnclear ? List.<Person>of() : narrowed(named.stream().filter(this::mayBeSender).toList(), sender.name()));
            var readable = signed.stream().filter(name -> isCanvas && signed.size() > 1 && Names.isSame(name, sender.name()))
                .min(Comparator.comparing(name -> !Names.isSpelledAs(name, sender.name()))).orElse(sender.name());
            return certain.filter(found -> found.size() == 1).findFirst()
                .or(() -> Optional.of(team(sender.name())).filter(found -> !found.isEmpty()))
                .orElseGet(() -> List.of(isUnclear || !named.isEmpty() ? unnamed()
                    : guest(readable, isCanvas ? sender.id() : "")));
        }

        private boolean mayBeSender(Person person) {
            return sender.platform() != Sender.Platform.CANVAS || person.canvasId().isEmpty();
        }

        private Person unnamed() {
            if (!sender.anonymous()) {
                doubts.add("Several people have this name. Give Moodle's worksheet as the roster, or enter %s as an Alias."
                    .formatted(sender.label()));
            }
            return guests.get("exact", Names.exact(sender.label())).stream().findFirst()
                .orElseGet(() -> added(sender.label(), ""));
        }

        private Person guest(String name, String canvasId) {
            var fromCanvas = Names.turned(name).stream().flatMap(key -> guests.get("plain", key).stream())
                .filter(person -> !person.canvasId().isEmpty()).toList();
            if (people.hasRoster()) {
                doubts.add("%s isn't in the roster. Enter that name as an Alias, and grade this lab again.".formatted(name));
            }
            return Stream.of(guests.get("canvas", canvasId), guests.get("exact", Names.exact(name)), fromCanvas,
                    canvasId.isEmpty() ? List.<Person>of() : guests.get("turned", Names.plain(name))).flatMap(List::stream)
                .filter(person -> canvasId.isEmpty() || List.of("", canvasId).contains(person.canvasId())).findFirst()
                .orElseGet(() -> added(name, canvasId));
        }

        private Person added(String name, String canvasId) {
            var guest = people.addGuest(name, canvasId);
            guests.add(guest);
            return guest;
        }
    }
}
