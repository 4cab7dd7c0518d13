package brokerfromscratch.lab.classroom;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A platform's own table of grades, which was given as the roster. The grade book keeps it for {@link ImportFile}.
 *
 * <pre>
 *   CANVAS            Student, ID, SIS User ID, SIS Login ID, Section, Lab 02 (4711), ...     then a row "Points Possible"
 *   MOODLE            First name, Last name, ID number, Email address, ..., Last downloaded from this course
 *   MOODLE_WORKSHEET  Identifier, Full name, Grade, Maximum grade, Last modified (grade), ...
 * </pre>
 *
 * <p>The sources are {@code lib/gradebook_exporter.rb} in instructure/canvas-lms, and {@code grade/export/txt} and
 * {@code mod/assign/gradingtable.php} in moodle/moodle.
 *
 * @param pointsPossible that row of Canvas; may be empty
 * @param rows           by the name that the tables show
 */
record Export(Kind kind, List<String> header, List<String> pointsPossible, Map<String, List<String>> rows) {
    static final Export NONE = new Export(Kind.NONE, List.of(), List.of(), Map.of());
    static final String POINTS_POSSIBLE = "pointspossible";

    enum Kind { NONE, CANVAS, MOODLE, MOODLE_WORKSHEET }

    static Export of(Sheet sheet, Map<String, List<String>> rows) {
        var possible = sheet.rows().stream().filter(row -> row.stream().map(Names::plain).anyMatch(POINTS_POSSIBLE::equals))
            .findFirst().orElse(List.of());
        if (sheet.has(Column.ID, Column.SECTION) && (sheet.has(Column.SIS_LOGIN) || !possible.isEmpty())) {
            return new Export(Kind.CANVAS, sheet.header(), possible, rows);
        }
        if (sheet.isWorksheet()) {
            return new Export(Kind.MOODLE_WORKSHEET, sheet.header(), List.of(), rows);
        }
        var isMoodle = sheet.has(Column.EXPORTED) || sheet.has(Column.COURSE_TOTAL)
            || sheet.header().stream().anyMatch(title -> title.endsWith(" (Real)"));
        return isMoodle ? new Export(Kind.MOODLE, sheet.header(), List.of(), rows) : NONE;
    }

    /** Returns the positions of all columns of these kinds, from left to right. */
    List<Integer> positions(Column... kinds) {
        return Stream.of(kinds).flatMap(column -> column.in(header).stream()).distinct().sorted().toList();
    }

    String cell(String person, Column column) {
        return column.in(header).stream().findFirst().map(position -> cell(person, position)).orElse("");
    }

    String cell(String person, int position) {
        return rows.get(person).stream().skip(position).findFirst().orElse("");
    }

    /** Returns what the platform knows a person by, which stays when their name changes. */
    String keyOf(String person) {
        return Stream.of(kind == Kind.CANVAS ? Column.ID : Column.ALIAS, Column.PARTICIPANT, Column.ID)
            .map(column -> cell(person, column)).filter(cell -> !cell.isEmpty()).findFirst().orElse(person);
    }

    /** Returns the grade that a person had for a lab at the time of this export. */
    Optional<BigDecimal> gradeOf(String person, String lab) {
        return kind == Kind.MOODLE_WORKSHEET ? number(cell(person, Column.GRADE))
            : assignmentOf(lab).flatMap(position -> number(cell(person, position)));
    }

    /** Returns the points that a lab's assignment is worth, if this export has them. */
    Optional<BigDecimal> maximumOf(String person, String lab) {
        var cell = kind == Kind.MOODLE_WORKSHEET ? Optional.of(cell(person, Column.MAX_GRADE))
            : assignmentOf(lab).flatMap(position -> pointsPossible.stream().skip(position).findFirst());
        return cell.flatMap(Export::number).filter(max -> max.signum() > 0);
    }

    /** Both platforms write decimals, in the instructor's language. So the last point or comma is the decimal one. */
    private static Optional<BigDecimal> number(String cell) {
        return Optional.of(cell.replaceAll(" |[.,](?=.*[.,])", "").replace(',', '.'))
            .filter(text -> text.matches("\\d+(\\.\\d+)?")).map(BigDecimal::new);
    }

    /**
     * Returns the position of a lab's assignment, if exactly one title fits best. If there is a "Lab 1", the numbers
     * probably count weeks, so "Lab 2" need not be lab 02.
     */
    Optional<Integer> assignmentOf(String lab) {
        var number = "0?" + Integer.parseInt(lab.substring(0, 2));
        var name = lab.substring(3).replace('-', ' ');
        var countsWeeks = !assignments("\\blab ?1\\b").isEmpty();
        return Stream.of("\\b(lab)?" + number + " " + name + "\\b", "(\\blab ?\\d* |^)" + name + "( lab)?$",
                "\\blab ?" + (countsWeeks ? lab.substring(0, 2) : number) + "\\b")
            .map(this::assignments).filter(found -> !found.isEmpty()).findFirst()
            .filter(found -> found.size() == 1).map(found -> found.get(0));
    }

    /** In Canvas, the title of an assignment ends with its id, in brackets. In Moodle, it ends with the kind of number. */
    private List<Integer> assignments(String words) {
        var fits = Pattern.compile(words).asPredicate();
        var end = kind == Kind.MOODLE ? "\\((Real|Punkte|Brut)\\)" : "\\(\\d+\\)";
        return IntStream.range(0, header.size()).filter(i -> header.get(i).matches(".*" + end)
            && fits.test(String.join(" ", Names.plainWords(header.get(i).replaceAll(end + "$|,", " "))))).boxed().toList();
    }

    /** Returns true if a sender has their number in this worksheet. Moodle gives them another one in each assignment. */
    boolean hasParticipant(String person, Sender sender) {
        return sender.platform() == Sender.Platform.MOODLE && rows.containsKey(person)
            && cell(person, Column.PARTICIPANT).replaceAll("\\D", "").equals(sender.id());
    }
}
