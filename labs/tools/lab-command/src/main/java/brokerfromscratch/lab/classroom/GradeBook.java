package brokerfromscratch.lab.classroom;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.RecordFile;
import brokerfromscratch.lab.check.WorkLock;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Remembers the grades and the roster of a term, in the folder {@code book}: one file for each lab. All tables and pages are
 * made from it.
 *
 * <p><b>Invariant:</b> points are replaced only by grading the same file again.
 */
final class GradeBook {
    static final String FOLDER = "book";
    /** It's beside that folder. Its name is hidden, so it's never taken for a submission, or opened as a part of one. */
    static final String LOCK = ".grade.lock";

    private static final int SCHEMA = 1;
    private static final String ROSTER = "roster.json";
    private static final String WITHOUT_LAB = "without-a-lab";

    private final Path folder;
    private final List<Grade> earlier = new ArrayList<>();
    private final Set<String> countingTasks = new HashSet<>();              // labs
    private final Set<String> recounted = new HashSet<>();                  // labs in which this run has changed that
    private final Map<String, String> countsAfter = new HashMap<>();        // by lab; see Page
    private Roster roster = Roster.NONE;

    /**
     * The content of the file of one lab.
     *
     * @param countsTasks true if the points are the solved tasks; absent in older books
     * @param countsAfter the lab after which those tasks begin, or an empty text; absent up to release 11
     */
    record Page(int schema, List<Grade> grades, @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean countsTasks,
        @JsonInclude(JsonInclude.Include.NON_NULL) String countsAfter) {}

    /**
     * Reserves everything in {@code out} for one run, until the result is closed. A run reads the book only once, so it would
     * overwrite what another one saves after that.
     */
    static WorkLock lock(Path out) {
        return WorkLock.tryOn(out, LOCK).orElseThrow(() -> new LabException(("another run of grade is using the grade book in "
            + "%s.%nRepeat this command when that run has finished.").formatted(out)));
    }

    /**
     * Reads the book in {@code out}, if there is one.
     *
     * @param stretchSteps returns those of a lab, because older books do not have them
     */
    GradeBook(Path out, Function<String, List<Integer>> stretchSteps) throws IOException {
        folder = out.resolve(FOLDER);
        try (var files = Files.isDirectory(folder) ? Files.list(folder) : Stream.<Path>empty()) {
            files.filter(file -> file.getFileName().toString().matches("(\\d\\d-[a-z-]+|" + WITHOUT_LAB + ")\\.json")).sorted()
                .forEach(file -> earlier.addAll(grades(file)));
        }
        earlier.replaceAll(grade -> grade.stretch() == null ? grade.withStretch(stretchSteps.apply(grade.lab())) : grade);
        var marks = new TaskMarks(earlier, countingTasks, Map.of());
        countingTasks.forEach(lab -> countsAfter.putIfAbsent(lab, marks.previous(lab)));
        if (Files.exists(folder.resolve(ROSTER))) {
            roster = read(folder.resolve(ROSTER), Roster.class);
        }
    }

    private List<Grade> grades(Path file) {
        var page = read(file, Page.class);
        if (page.schema != SCHEMA || page.grades == null) {
            throw new LabException(file + " is not a grade book of this version. Update this clone, or choose another --out");
        }
        page.grades.stream().filter(any -> page.countsTasks).map(Grade::lab).forEach(lab -> {
            countingTasks.add(lab);
            countsAfter.put(lab, page.countsAfter);
        });
        return page.grades;
    }

    private static <T> T read(Path file, Class<T> type) {
        try {
            return TextFiles.JSON.readValue(file.toFile(), type);
        } catch (IOException e) {
            throw new LabException(file + " cannot be read. Restore it, or delete it and grade that lab again", e);
        }
    }

    void use(Roster newRoster) throws IOException {
        roster = newRoster.after(roster);
        TextFiles.write(folder.resolve(ROSTER), TextFiles.JSON.writeValueAsBytes(roster));
    }

    /** Returns the term without this run. Call it before {@link #count}. */
    Term asStored() {
        return new Term(new TaskMarks(earlier, countingTasks, countsAfter).grades(), roster);
    }

    /** Decides whether these labs count tasks or checks. The other labs stay as they were. */
    void count(List<String> labs, boolean byTasks) {
        labs.stream().filter(byTasks ? countingTasks::add : countingTasks::remove).forEach(recounted::add);
        labs.forEach(countsAfter::remove);
    }

    /** Saves the grades of this run, as far as it has come, and returns the whole term. */
    Term save(List<Grade> run) throws IOException {
        var labs = Stream.concat(Stream.of(""), run.stream().map(Grade::lab)).collect(Collectors.toCollection(HashSet::new));
        var all = new ArrayList<>(earlier);
        all.removeIf(old -> labs.contains(old.lab()) && run.stream().anyMatch(grade -> replaces(grade, old)));
        run.forEach(grade -> all.add(orEarlier(grade)));
        var marks = new TaskMarks(all, countingTasks, countsAfter);
        labs.addAll(recounted);
        // An older file needs its countsAfter as soon as that no longer follows from the other labs.
        var afresh = new TaskMarks(all, countingTasks, Map.of());
        countingTasks.stream().filter(lab -> !marks.previous(lab).equals(afresh.previous(lab))).forEach(labs::add);
        for (var lab : labs) {
            var grades = all.stream().filter(grade -> grade.lab().equals(lab)).toList();
            var file = folder.resolve((lab.isEmpty() ? WITHOUT_LAB : lab) + ".json");
            if (grades.isEmpty()) {
                RecordFile.delete(file);
            } else {
                var byTasks = countingTasks.contains(lab);
                var page = new Page(SCHEMA, grades, byTasks, byTasks ? marks.previous(lab) : null);
                TextFiles.write(file, TextFiles.JSON.writeValueAsBytes(page));
            }
        }
        return new Term(marks.grades(), roster);
    }

    /**
     * Returns true if a new grade takes the place of an old one. The row of a stray or damaged file is replaced by any new
     * grade from its folder, because the run adds that row again if the file is still there.
     */
    private static boolean replaces(Grade grade, Grade old) {
        var isSameFolder = grade.origin().folder().equals(old.origin().folder());
        var isSameFile = grade.origin().file().equals(old.origin().file());
        if (!old.hasResults()) {
            return isSameFolder && (old.lab().isEmpty() || old.lab().equals(grade.lab()))
                && (isSameFile || old.state() == Grade.State.NOT_GRADED && !old.origin().fromPlatform());
        }
        return isSameFile && old.lab().equals(grade.lab()) && grade.origin().name().equals(old.origin().name())
            && (isUnchanged(grade, old) || isSameFolder && grade.hasResults());
    }

    private static boolean isUnchanged(Grade grade, Grade old) {
        return Objects.equals(grade.origin().hash(), old.origin().hash());
    }

    /** Keeps the earlier results of an unchanged submission if its new run was not completed, or has skipped the checks. */
    private Grade orEarlier(Grade grade) {
        var same = earlier.stream().filter(old -> old.state() != Grade.State.RUN_AGAIN && old.hasResults()
            && isUnchanged(grade, old) && replaces(grade, old));
        return switch (grade.state()) {
            case RUN_AGAIN -> same.findFirst().orElse(grade);
            case BY_TASKS -> same.findFirst().map(grade::withChecksOf).orElse(grade);
            case CORE_GREEN, INCOMPLETE, NOT_GRADED, MISSING -> grade;
        };
    }
}
