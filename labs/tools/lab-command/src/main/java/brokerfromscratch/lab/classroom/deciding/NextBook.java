package brokerfromscratch.lab.classroom.deciding;

import brokerfromscratch.lab.classroom.platforms.Moodle;
import brokerfromscratch.lab.classroom.platforms.Roster;
import brokerfromscratch.lab.classroom.running.Grade;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The steps by which one run turns a {@link Book} into the next. {@code Book} calls them in their order. */
final class NextBook {
    private final Book before;
    private final People people;
    private final SortedMap<String, LabRecord> labs;
    private final SortedMap<Integer, List<String>> teamsInRoster = new TreeMap<>();     // by person; empty if it has none
    private List<Version> strays;

    NextBook(Book before) {
        this.before = before;
        people = new People(before.people());
        labs = new TreeMap<>(before.labs());
        strays = before.strays();
    }

    /** @param isCurrent false if the roster may be out of date */
    void enrol(Roster roster, boolean isCurrent) {
        if (!roster.named().isEmpty()) {
            people.enrol(roster.named(), isCurrent).forEach((row, key) -> teamsInRoster.put(key, row.teams()));
            teamsInRoster.values().removeIf(List::isEmpty);
        }
    }

    /** Gives a lab the options and the versions of this run. */
    void addRun(String lab, Request request, List<Grade> grades) {
        var record = before.lab(lab).orElseGet(() -> LabRecord.empty(lab, before.newestPosition() + 1));
        if (request.homework() == Choice.NO) {
            record = record.withoutInheritedHomework();
        }
        var old = record.options();
        var options = new LabOptions(request.counting().getOrDefault(lab, old.counting()), ownedTasks(lab, request),
            request.homework().orElse(old.homework()), teams(lab, request));
        labs.put(lab, record.after(request.source(), options, grades.stream().filter(grade -> grade.lab().equals(lab)).toList()));
    }

    /** Once a lab counts tasks, it keeps the same ones until the instructor passes {@code --tasks} again. */
    private OwnedTasks ownedTasks(String lab, Request request) {
        var old = before.optionsOf(lab);
        if (old.counting() == Counting.TASKS && request.tasks() != Choice.YES) {
            return old.ownedTasks();
        }
        var testedEarlier = before.labs().keySet().stream()
            .filter(other -> before.optionsOf(other).counting() != Counting.UNDECIDED);
        var tested = Stream.concat(testedEarlier, request.counting().keySet().stream());
        return new OwnedTasks(tested.filter(other -> other.compareTo(lab) < 0).max(Comparator.naturalOrder()));
    }

    private SortedMap<Integer, List<String>> teams(String lab, Request request) {
        if (before.lab(lab).isEmpty()) {
            return latestTeams();
        }
        var old = before.optionsOf(lab).teams();
        var mayChange = request.takesNewTeams() || old.isEmpty();
        return mayChange && !teamsInRoster.isEmpty() ? teamsInRoster : old;
    }

    /** Returns the teams of this run's roster, or else those that the class had last. */
    private SortedMap<Integer, List<String>> latestTeams() {
        return teamsInRoster.isEmpty() ? people.teams() : teamsInRoster;
    }

    /** Forgets the stray files of the folder that was graded, and adds those that it has now. */
    void replaceStrays(List<Grade> grades) {
        var folders = grades.stream().map(grade -> grade.origin().folder()).collect(Collectors.toSet());
        var elsewhere = strays.stream().filter(stray -> !folders.contains(stray.grade().origin().folder())).toList();
        var found = grades.stream().filter(grade -> !grade.hasLab()).toList();
        strays = signed(Version.merge(elsewhere, found, Version.NO_RUN));
    }

    /** Removes what a run has brought. If that restores other teams, the lab's files may belong to other people. */
    void takeBack(String lab, LabRecord.Run run) {
        labs.put(lab, labs.get(lab).without(run));
        if (!labs.get(lab).options().teams().equals(before.optionsOf(lab).teams())) {
            findSigners(lab);
        }
    }

    /** Looks up the people of all versions again, because a new roster can show whose an older file is. */
    void findSigners(String lab) {
        labs.put(lab, labs.get(lab).withVersions(signed(labs.get(lab).versions())));
    }

    private List<Version> signed(List<Version> versions) {
        var signers = new Signers(people, versions.stream().map(Version::grade).toList());
        var latest = latestTeams();
        return versions.stream().map(version -> version.inherited() ? version
            : version.with(signers.of(version.grade(), version.people(), teamsOfWeek(version.grade()).orElse(latest)))).toList();
    }

    /** Returns the teams of the lab that a file was made for, if that lab has been graded. */
    private Optional<SortedMap<Integer, List<String>>> teamsOfWeek(Grade file) {
        return labs.values().stream().filter(lab -> LabRecord.numberOf(lab.lab()).equals(file.week())).findFirst()
            .map(lab -> lab.options().teams());
    }

    void decideMarks(String lab) {
        labs.put(lab, labs.get(lab).withMarksDecided());
    }

    /** With {@code --new-teams}, the instructor says that this is the lab's roster, whichever worksheets came before. */
    void rememberWorksheet(Moodle.Worksheet sheet, Request request) {
        var match = new WorksheetMatch(sheet, labs);
        var isConfirmed = request.takesNewTeams() && request.labs().size() == 1
            && match.verdictOn(request.labs().getFirst()) != WorksheetMatch.Verdict.LACKS_SENDERS;
        var itsLab = isConfirmed ? Optional.of(request.labs().getFirst()) : match.labAmong(request.labs());
        itsLab.ifPresent(lab -> labs.put(lab, labs.get(lab).withWorksheet(sheet.numbers())));
    }

    /** Returns the new book, without the labs and the guests that no longer have a file. */
    Book finish() {
        labs.values().removeIf(lab -> lab.versions().isEmpty());
        var book = new Book(people.all(), labs, strays, before.setAside(), before.corrections());
        var signers = Stream.concat(book.versions(), strays.stream()).flatMap(version -> version.people().stream())
            .collect(Collectors.toSet());
        return book.withPeople(people.all().stream()
            .filter(person -> person.standing() != Person.Standing.GUEST || signers.contains(person.key())).toList());
    }
}
