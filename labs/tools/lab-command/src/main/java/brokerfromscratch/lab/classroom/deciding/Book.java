package brokerfromscratch.lab.classroom.deciding;

import brokerfromscratch.lab.classroom.running.Grade;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * The content of a grade book. It's immutable: a run makes a new one, with the steps of {@link NextBook}.
 *
 * <p><b>Invariant:</b> a run changes only the records of the labs that it grades.
 *
 * @param labs        by their names, such as {@code 02-segments}
 * @param strays      the files whose lab isn't known, for example because they can't be read. They earn nothing
 * @param setAside    the files that were found while another lab was graded. They stay here, so that an undo forgets none
 * @param corrections as the last run has read them
 */
public record Book(List<Person> people, SortedMap<String, LabRecord> labs, List<Version> strays, List<WaitingFile> setAside,
        List<Corrections.Row> corrections) {
    public static final Book EMPTY = new Book(List.of(), Collections.emptySortedMap(), List.of(), List.of(), List.of());

    /** Returns the book after a run that has given these grades. */
    public Book after(Request request, List<Grade> grades) {
        var next = new NextBook(this);
        next.enrol(request.roster(), hasCurrentRoster(request));
        request.labs().forEach(lab -> next.addRun(lab, request, grades));
        next.replaceStrays(grades);
        // Homework needs the teams of the lab that it was made for, so all labs have theirs before any signers are looked up.
        for (var lab : request.labs()) {
            next.findSigners(lab);
            next.decideMarks(lab);
        }
        request.roster().worksheet().ifPresent(sheet -> next.rememberWorksheet(sheet, request));
        return next.finish().settingAside(request.forOtherLabs());
    }

    /** Returns the book without one run of a lab. */
    public Book without(String lab, LabRecord.Run run) {
        var next = new NextBook(this);
        next.takeBack(lab, run);
        next.decideMarks(lab);
        return next.finish();
    }

    public Book with(Corrections file) {
        return new Book(people, labs, strays, setAside, file.rowsFor(this));
    }

    /** Remembers those of these files that their own labs haven't graded. */
    public Book settingAside(List<WaitingFile> found) {
        var added = found.stream().filter(file -> isWaiting(file) && setAside.stream().noneMatch(file::isSameAs));
        return new Book(people, labs, strays, Stream.concat(setAside.stream(), added).toList(), corrections);
    }

    /** Returns the files for a lab that were set aside, and that it still hasn't graded. */
    public List<WaitingFile> waitingFor(String lab) {
        return setAside.stream().filter(file -> file.lab().equals(lab) && isWaiting(file)).toList();
    }

    private boolean isWaiting(WaitingFile file) {
        return lab(file.lab()).filter(file::isGradedIn).isEmpty();
    }

    public Book withPeople(List<Person> others) {
        return new Book(others, labs, strays, setAside, corrections);
    }

    /** An instructor who goes back to an earlier lab may pass that week's roster, which is out of date. */
    private boolean hasCurrentRoster(Request request) {
        return request.labs().isEmpty() || request.labs().stream().anyMatch(this::isNewOrNewest);
    }

    private boolean isNewOrNewest(String lab) {
        return !labs.containsKey(lab) || labs.get(lab).position() == newestPosition();
    }

    /** Returns the position of the lab that was added last, or 0 if there is none. */
    int newestPosition() {
        return labs.values().stream().mapToInt(LabRecord::position).max().orElse(0);
    }

    /** Returns true if no file has been graded. */
    public boolean isEmpty() {
        return labs.isEmpty() && strays.isEmpty();
    }

    public Optional<LabRecord> lab(String name) {
        return Optional.ofNullable(labs.get(name));
    }

    /** Returns the options of a lab, or the defaults if it hasn't been graded. */
    public LabOptions optionsOf(String lab) {
        return lab(lab).map(LabRecord::options).orElse(LabOptions.NONE);
    }

    /** Returns the versions of all labs. */
    public Stream<Version> versions() {
        return labs.values().stream().flatMap(lab -> lab.versions().stream());
    }

    /** Returns true if a hand-in file with this cover sheet has been graded in the lab that it was made for. */
    public boolean hasGraded(String labNumber, String signed, String time) {
        return versions().map(Version::grade).anyMatch(grade -> grade.isForItsLab() && grade.labNumber().equals(labNumber)
            && signed.equals(grade.origin().signed()) && time.equals(grade.origin().time()));
    }
}
