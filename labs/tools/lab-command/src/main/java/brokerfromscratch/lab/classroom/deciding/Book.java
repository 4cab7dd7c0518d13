package brokerfromscratch.lab.classroom.deciding;

import brokerfromscratch.lab.classroom.platforms.Roster;
import brokerfromscratch.lab.classroom.running.Grade;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The content of a grade book.
 *
 * <p><b>Invariant:</b> a run changes only the records of the labs that it grades.
 *
 * @param labs        by their names, such as {@code 02-segments}
 * @param corrections as the last run has read them
 */
public record Book(List<Person> people, SortedMap<String, LabRecord> labs, List<Corrections.Row> corrections) {

    /**
     * What the instructor has asked for.
     *
     * @param source       the folder or file that is graded
     * @param labs         those that are graded
     * @param countsTasks  for those of them in which something runs
     * @param choosesTasks true if a lab chooses again which tasks it owns
     * @param homework     null to leave that as it is
     */
    public record Request(String source, SortedSet<String> labs, Map<String, Boolean> countsTasks, boolean choosesTasks,
        Boolean homework, boolean takesNewTeams, Roster roster) {}

    public Book after(Request request, List<Grade> grades) {
        var everybody = new People(people);
        var newest = labs.values().stream().filter(each -> !each.lab().isEmpty()).mapToInt(LabRecord::position).max().orElse(0);
        var isCurrent = request.labs.stream().allMatch(String::isEmpty) || request.labs.stream()
            .anyMatch(lab -> !lab.isEmpty() && (!labs.containsKey(lab) || labs.get(lab).position() == newest));
        var given = new TreeMap<Integer, List<String>>();
        if (!request.roster.named().isEmpty()) {
            everybody.enrol(request.roster.named(), isCurrent).forEach((row, key) -> given.put(key, row.teams()));
            given.values().removeIf(List::isEmpty);
        }
        var next = new TreeMap<>(labs);
        for (var lab : andWithoutLab(request.labs)) {
            var old = labs.getOrDefault(lab, new LabRecord(LabRecord.SCHEMA, lab, newest + 1, LabRecord.Options.NONE, List.of(),
                new TreeMap<>(), List.of()));
            var teams = !given.isEmpty() && (request.takesNewTeams || old.options().teams().isEmpty()) ? given
                : labs.containsKey(lab) ? old.options().teams() : teamsOf(everybody);
            next.put(lab, graded(old, request, teams, grades));
        }
        return decided(everybody, next, andWithoutLab(request.labs), given.isEmpty() ? teamsOf(everybody) : given);
    }

    /** Files whose lab isn't known have a record, too. Any run may find that they are gone. */
    private static List<String> andWithoutLab(Collection<String> others) {
        return Stream.concat(Stream.of(""), others.stream()).distinct().toList();
    }

    private LabRecord graded(LabRecord old, Request request, SortedMap<Integer, List<String>> teams, List<Grade> grades) {
        var lab = old.lab();
        var was = old.options();
        var countsTasks = request.countsTasks.getOrDefault(lab, was.countsTasks());
        var keepsTasks = Boolean.TRUE.equals(was.countsTasks()) && !request.choosesTasks;
        var options = new LabRecord.Options(countsTasks, keepsTasks ? was.countsAfter() : labBefore(lab, request),
            Objects.requireNonNullElse(request.homework, was.homework()), teams);
        var isWithdrawn = Boolean.FALSE.equals(request.homework);
        var kept = old.versions().stream().filter(each -> !(isWithdrawn && each.inherited() && each.grade().isLater()))
            .filter(each -> !lab.isEmpty()
                || grades.stream().noneMatch(now -> now.origin().folder().equals(each.grade().origin().folder()))).toList();
        return old.deciding(kept).after(request.source, options, grades.stream().filter(each -> each.lab().equals(lab)).toList());
    }

    private String labBefore(String lab, Request request) {
        var withResults = labs.values().stream().filter(each -> each.options().countsTasks() != null).map(LabRecord::lab);
        return Stream.concat(withResults, request.countsTasks.keySet().stream()).filter(other -> other.compareTo(lab) < 0)
            .max(Comparator.naturalOrder()).orElse("");
    }

    private static SortedMap<Integer, List<String>> teamsOf(People everybody) {
        return new TreeMap<>(everybody.all().stream().filter(person -> person.standing() == Person.Standing.ENROLLED
            && !person.teams().isEmpty()).collect(Collectors.toMap(Person::key, Person::teams)));
    }

    /** Returns the book without one run of a lab. */
    public Book without(String lab, LabRecord.Run run) {
        var next = new TreeMap<>(labs);
        var record = labs.get(lab).without(run);
        next.put(lab, record.deciding(record.versions()));
        var hasOtherTeams = !record.options().teams().equals(labs.get(lab).options().teams());
        return decided(new People(people), next, hasOtherTeams ? List.of(lab) : List.of(), teamsOf(new People(people)));
    }

    /** Homework counts for the teams of the lab that it was made for, or for the latest ones if that lab isn't graded yet. */
    private Book decided(People everybody, SortedMap<String, LabRecord> next, List<String> graded,
            Map<Integer, List<String>> latestTeams) {
        var teams = new HashMap<String, Map<Integer, List<String>>>();
        next.forEach((lab, record) -> teams.put(lab.replaceFirst("-.*", ""), record.options().teams()));
        for (var record : graded.stream().filter(next::containsKey).map(next::get).toList()) {
            var signers = new Signers(everybody, record.versions().stream().map(Version::grade).toList());
            next.put(record.lab(), record.deciding(record.versions().stream().map(each -> each.inherited() ? each
                : new Version(each.grade(), signers.of(each.grade(), each.people(),
                    teams.getOrDefault(each.grade().week(), latestTeams)), each.run(), false)).toList()));
        }
        next.values().removeIf(record -> record.versions().isEmpty());
        var signing = next.values().stream().flatMap(record -> record.versions().stream())
            .flatMap(version -> version.people().stream()).collect(Collectors.toSet());
        return new Book(everybody.all().stream()
            .filter(person -> person.standing() != Person.Standing.GUEST || signing.contains(person.key())).toList(), next,
            corrections);
    }

    public Book with(Corrections file) {
        return new Book(people, labs, file.rowsFor(this));
    }

    /** Returns the grade with the highest maximum in a lab. They differ if an instructor adds checks between two runs. */
    public Optional<Grade> withMostPoints(String lab) {
        return Stream.ofNullable(labs.get(lab)).flatMap(record -> record.rules().versions().stream()).map(Version::grade)
            .filter(grade -> grade.maxCore() > 0).max(Comparator.comparingInt(grade -> grade.maxCore() + grade.maxOptional()));
    }
}
