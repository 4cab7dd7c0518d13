package brokerfromscratch.lab.classroom.showing;

import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.classroom.common.Points;
import brokerfromscratch.lab.classroom.deciding.WorksheetMatch;
import brokerfromscratch.lab.classroom.platforms.Export;
import brokerfromscratch.lab.classroom.platforms.Moodle;
import brokerfromscratch.lab.classroom.platforms.Roster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the files that take marks to a platform, from the export that was given as this run's roster.
 *
 * <p><b>Invariant:</b> a file to import has only people whose cell in that export is blank. Where the platform has another
 * value, the row goes into a second file, which the instructor reviews.
 *
 * @param withOptional true if full marks need the optional points, too
 */
record Imports(Term term, Roster roster, boolean withOptional, OutputFiles out, Terminal terminal) {
    /** Begins the name of the second file. */
    static final String REVIEW = "review-";
    static final List<String> KINDS = List.of("canvas", "moodle", "moodle-worksheet");

    /** Deletes a lab's files from an earlier run. They may have old marks, and their cells may have been filled since. */
    void withdraw(String lab, Set<String> except) throws IOException {
        for (var name : KINDS.stream().flatMap(kind -> Stream.of(kind, REVIEW + kind)).map(kind -> kind + "-" + lab + ".csv")
                .filter(name -> !except.contains(name)).toList()) {
            if (out.delete(name) && roster.export().isEmpty()) {
                terminal.tell("import", "%s is deleted. For a new one, give a fresh export with --roster", name);
            }
        }
    }

    /** Returns a lab's place in the export. A worksheet has one for at most one of the graded labs. */
    Optional<Export.Assignment> placeOf(String lab, Set<String> graded) {
        if (worksheet().filter(match -> !match.labAmong(graded).equals(Optional.of(lab))).isPresent()) {
            return Optional.empty();
        }
        var maximum = term.results().maximum(lab);
        var max = Math.max(1, withOptional ? maximum.total() : maximum.core());
        return roster.export().flatMap(export -> export.assignmentOf(lab, max));
    }

    private Optional<WorksheetMatch> worksheet() {
        return roster.worksheet().map(sheet -> new WorksheetMatch(sheet, term.book().labs()));
    }

    /** Says why the export has no place for a lab, and what to do. */
    void tellWhyNot(String lab, boolean isGraded) {
        roster.export().ifPresent(export -> terminal.tell("import", "not written for %s: %s", lab, export.remedy(lab)));
        if (isGraded) {
            worksheet().flatMap(match -> objection(match, lab)).ifPresent(why -> terminal.tell("", "%s", why));
        }
    }

    private static Optional<String> objection(WorksheetMatch match, String lab) {
        var toInsist = " If it does belong to this lab, add --new-teams.";
        return switch (match.verdictOn(lab)) {
            case FITS -> Optional.empty();
            case LACKS_SENDERS -> Optional.of("This worksheet lacks most of the submissions, so it may be another lab's.");
            case OF_OTHER_LAB -> match.earlierLab().map(other -> "This worksheet was used for " + other + "." + toInsist);
            case LAB_HAS_ANOTHER -> Optional.of("This worksheet isn't the one that was used for this lab before." + toInsist);
        };
    }

    /** Returns the name of each row's person. An anonymous worksheet has only the numbers or groups of the senders. */
    Map<Roster.Row, String> peopleIn(String lab) {
        var known = term.people().find(roster.named());
        var found = new LinkedHashMap<Roster.Row, String>();
        var record = term.book().labs().get(lab);
        var isForGroups = roster.worksheet().filter(sheet -> sheet.isForGroups(record.sendersInMoodle())).isPresent();
        for (var row : roster.rows()) {
            if (known.containsKey(row)) {
                found.put(row, term.nameOf(known.get(row).key()));
            } else if (row.name().isEmpty() && roster.export().orElse(null) instanceof Moodle.Worksheet sheet) {
                record.uploads().stream()
                    .filter(version -> sheet.isSender(row.cells(), version.grade().origin().sender(), isForGroups)).findFirst()
                    .map(version -> term.namesOf(version.credit().senders()))
                    .filter(members -> members.stream().map(name -> pointsOf(name, lab)).distinct().count() == 1)
                    .ifPresent(members -> found.put(row, members.getFirst()));
            }
        }
        return found;
    }

    void write(String lab, Export.Assignment place) throws IOException {
        var blank = new LinkedHashMap<Roster.Row, Points>();
        var other = new LinkedHashMap<Roster.Row, Points>();
        var people = peopleIn(lab);
        people.forEach((row, person) -> pointsOf(person, lab).ifPresent(points -> place.gradeIn(row).ifPresentOrElse(
            grade -> other.compute(row, (_, _) -> place.isSame(grade, points) ? null : points), () -> blank.put(row, points))));
        var name = roster.export().orElseThrow().kind() + "-" + lab + ".csv";
        var written = new HashSet<String>();
        if (blank.isEmpty()) {
            terminal.tell("import", "nothing for %s: no blank cell in the export has a mark", lab);
        } else {
            terminal.tell("import", "%s", write(name, place.table(blank), written));
            terminal.tell("", "%s, %s", !term.tasksCountedIn(lab).isEmpty() ? "solved tasks"
                : withOptional ? "all points" : "core points", place.summary());
        }
        other.forEach((row, points) -> terminal.tell("differs", "%s, %s: the platform has %s; the mark is %s, which is %s",
            people.get(row), lab, place.gradeIn(row).orElseThrow(), points.inWords(), place.maxima().stream()
                .map(max -> points.outOf(max) + " of " + max).collect(Collectors.joining(" or "))));
        if (!other.isEmpty()) {
            terminal.tell("review", "%s", write(REVIEW + name, place.table(other), written));
            terminal.tell("", "It overwrites those grades. Delete the rows of those that should stay, and upload the rest.");
        }
        withdraw(lab, written);
        var listed = Set.copyOf(people.values());
        var leftOut = term.everybody().stream().filter(person -> term.counted(person, lab).isPresent()
            && !(listed.contains(person) && pointsOf(person, lab).isPresent())).toList();
        if (!leftOut.isEmpty()) {
            terminal.tell("", "left out (missing, not graded or unknown): %s", String.join("; ", leftOut));
        }
    }

    /** The file has no byte order mark, which a CSV parser can take for a part of the first title. */
    private Path write(String name, List<List<?>> table, Set<String> written) throws IOException {
        out.write(name, TableEscapes.each(table, row -> TableEscapes.line(row.stream())));
        written.add(name);
        return out.pathOf(name);
    }

    private Optional<Points> pointsOf(String person, String lab) {
        return term.counted(person, lab).flatMap(row -> row.entry().forPlatform(withOptional));
    }
}
