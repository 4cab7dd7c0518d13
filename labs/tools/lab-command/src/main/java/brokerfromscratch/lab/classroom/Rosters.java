package brokerfromscratch.lab.classroom;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The latest roster of a grade book, and the people and teams with which each lab was graded.
 *
 * <p><b>Invariant:</b> a new roster only corrects the names in a lab that isn't being graded.
 *
 * @param ofLabs by the lab's number; one without an entry has the people of the latest roster
 */
record Rosters(Roster latest, Map<String, List<Roster.Person>> ofLabs) {

    List<Roster.Person> of(String lab) {
        return ofLabs.getOrDefault(lab, latest.people());
    }

    /** A newcomer may be the author of an unknown file, but doesn't join a lab in which their name would cost somebody a mark. */
    Rosters with(Roster given, List<Grade> grades) {
        var next = given.after(latest);
        var rosters = new Rosters(next, new TreeMap<>(ofLabs));
        ofLabs.forEach((lab, people) -> {
            var corrected = next.correct(people);
            var known = next.predecessorsIn(people).keySet();
            var newcomers = next.people().stream().filter(person -> !known.contains(person))
                .map(person -> person.inTeams(List.of())).toList();
            var files = grades.stream().filter(each -> each.teamsOf().equals(lab)).toList();
            rosters.ofLabs.put(lab, admit(corrected, newcomers, files));
        });
        return rosters;
    }

    private static List<Roster.Person> admit(List<Roster.Person> people, List<Roster.Person> newcomers, List<Grade> files) {
        var all = Stream.concat(people.stream(), newcomers.stream()).toList();
        if (credits(all, files).containsAll(credits(people, files))) {
            return all;
        }
        var half = newcomers.size() / 2;
        return half == 0 ? people
            : admit(admit(people, newcomers.subList(0, half), files), newcomers.subList(half, newcomers.size()), files);
    }

    /** Returns each file with each of these people for whom it counts. */
    private static Set<List<Object>> credits(List<Roster.Person> people, List<Grade> files) {
        var roster = new Roster(people, List.of(), Export.NONE, false);
        var authors = new AuthorMatcher(new Rosters(roster, Map.of()), files, NameRules.CURRENT);
        return files.stream().flatMap(file -> authors.of(file).people().stream().filter(roster::has)
            .map(person -> List.<Object>of(file.origin(), person))).collect(Collectors.toSet());
    }

    /**
     * Returns the rosters after a lab has been graded. It keeps its teams, unless the instructor has just given it others.
     *
     * @param given the roster that came with this lab's command, or {@link Roster#NONE}
     */
    Rosters afterGrading(String lab, Roster given) {
        var people = of(lab);
        var keepsTeams = hasTeams(people) ? !hasTeams(given.people()) : !hasTeams(latest.people());
        if (keepsTeams && given.people().isEmpty()) {
            return with(lab, people);
        }
        var before = latest.predecessorsIn(people);
        var left = people.stream().filter(old -> !before.containsValue(old)
            && latest.people().stream().noneMatch(person -> Names.isSame(person.name(), old.name())));
        return with(lab, Stream.concat(latest.people().stream().map(person -> !keepsTeams ? person
                : person.inTeams(before.containsKey(person) ? before.get(person).teams() : List.of())),
            left.map(old -> keepsTeams ? old : old.inTeams(List.of()))).toList());
    }

    /** Gives one lab the teams of this roster. It may be an old list, so the latest one stays, with its names. */
    Rosters withTeamsIn(String lab, Roster given) {
        var renamed = new Roster(latest.correct(given.people()), List.of(), Export.NONE, false);
        return with(lab, new Rosters(renamed, ofLabs).afterGrading(lab, renamed).of(lab));
    }

    private Rosters with(String lab, List<Roster.Person> people) {
        var all = new TreeMap<>(ofLabs);
        all.put(lab, people);
        return new Rosters(latest, all);
    }

    static boolean hasTeams(List<Roster.Person> people) {
        return people.stream().anyMatch(person -> !person.teams().isEmpty());
    }
}
