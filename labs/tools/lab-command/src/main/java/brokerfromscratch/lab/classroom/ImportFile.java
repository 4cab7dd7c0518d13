package brokerfromscratch.lab.classroom;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The grades of one lab, as a table that Moodle or Canvas imports. No real server has read one: it follows
 * {@code lib/gradebook_importer.rb} in instructure/canvas-lms, and {@code grade/import/csv/classes/load_data.php} and
 * {@code mod/assign/feedback/offline/importgradeslib.php} in moodle/moodle.
 *
 * <p><b>Invariant:</b> it has only this lab, and only people who were graded. Any other cell would overwrite what the instructor
 * has entered since the export, and an empty one would delete it.
 *
 * @param rows    with the header first
 * @param summary for the instructor: where the points go, and on which scale
 */
record ImportFile(List<List<Object>> rows, String summary) {
    private static final BigDecimal MOODLE_DEFAULT_MAX = BigDecimal.valueOf(100);

    /**
     * Empty if the export has no place for points.
     *
     * @param scores by person; at least one
     */
    static Optional<ImportFile> of(Export export, String lab, Map<String, Grade.Score> scores) {
        var ownMax = BigDecimal.valueOf(scores.values().stream().mapToInt(Grade.Score::maxPoints).max().orElseThrow());
        return switch (export.kind()) {
            case NONE -> Optional.empty();
            case CANVAS -> Optional.of(canvas(export, lab, scores, ownMax));
            case MOODLE -> Optional.of(moodle(export, lab, scores, ownMax));
            case MOODLE_WORKSHEET -> scores.keySet().stream().map(person -> export.maximumOf(person, lab))
                .flatMap(Optional::stream).findFirst().map(max -> worksheet(export, scores, max));
        };
    }

    /** Returns a name such as {@code moodle-worksheet-02-segments.csv}. */
    static String nameFor(Export.Kind kind, String lab) {
        return kind.name().toLowerCase(Locale.ROOT).replace('_', '-') + "-" + lab + ".csv";
    }

    /** Canvas requires its first columns in this order, and finds people and assignments by their ids. */
    private static ImportFile canvas(Export export, String lab, Map<String, Grade.Score> scores, BigDecimal ownMax) {
        var column = export.assignmentOf(lab);
        var title = column.map(export.header()::get).orElse("Lab " + lab);
        var max = export.maximumOf(scores.keySet().iterator().next(), lab).orElse(ownMax);
        var excused = scores.keySet().stream()
            .filter(person -> column.isPresent() && export.cell(person, column.get()).equalsIgnoreCase("EX")).toList();
        var rows = new ArrayList<List<Object>>();
        rows.add(List.of("Student", "ID", "SIS User ID", "SIS Login ID", "Section", title));
        rows.add(List.of("Points Possible", "", "", "", "", max));
        scores.forEach((person, score) -> rows.add(List.of(person, export.cell(person, Column.ID),
            export.cell(person, Column.SIS_USER), export.cell(person, Column.SIS_LOGIN), export.cell(person, Column.SECTION),
            excused.contains(person) ? "EX" : scaled(score, max))));
        return new ImportFile(rows, "out of %s, for \"%s\"".formatted(max, title)
            + (column.isPresent() ? "" : ", a new assignment. To fill one of yours, put " + lab + " into its title in the roster")
            + (excused.isEmpty() ? "" : ". Still excused: " + String.join("; ", excused)));
    }

    /** This export has no maxima, but the import asks which column to take. Its time protects grades that were given later. */
    private static ImportFile moodle(Export export, String lab, Map<String, Grade.Score> scores, BigDecimal ownMax) {
        var kept = export.positions(Column.NAME, Column.FIRST, Column.LAST, Column.ID, Column.ALIAS, Column.EXPORTED);
        var maxima = Stream.of(MOODLE_DEFAULT_MAX, ownMax).distinct().toList();
        var rows = new ArrayList<List<Object>>();
        rows.add(Stream.<Object>concat(kept.stream().map(export.header()::get),
            maxima.stream().map(max -> "Lab %s (of %s)".formatted(lab, max))).toList());
        scores.forEach((person, score) -> rows.add(Stream.<Object>concat(kept.stream().map(i -> export.cell(person, i)),
            maxima.stream().map(max -> scaled(score, max))).toList()));
        return new ImportFile(rows,
            "out of 100 and out of " + ownMax + ". Import the column that has your assignment's maximum. "
                + "For a second import, use a fresh export as the roster");
    }

    /** Moodle finds the columns by their titles, in the instructor's language. */
    private static ImportFile worksheet(Export export, Map<String, Grade.Score> scores, BigDecimal max) {
        var kept = export.positions(Column.PARTICIPANT, Column.NAME, Column.ALIAS, Column.GRADE, Column.MAX_GRADE, Column.GRADED);
        var grade = export.positions(Column.GRADE).get(0);
        var rows = new ArrayList<List<Object>>();
        rows.add(kept.stream().<Object>map(export.header()::get).toList());
        scores.forEach((person, score) ->
            rows.add(kept.stream().<Object>map(i -> i.equals(grade) ? scaled(score, max) : export.cell(person, i)).toList()));
        return new ImportFile(rows, "out of " + max + ", for \"Upload grading worksheet\"");
    }

    /** Returns true if importing a score can have led to this grade. An export may show it with fewer decimals. */
    static boolean canGive(Export export, String person, String lab, Grade.Score score, BigDecimal grade) {
        return export.maximumOf(person, lab).map(Stream::of)
            .orElseGet(() -> Stream.of(MOODLE_DEFAULT_MAX, BigDecimal.valueOf(score.maxPoints())))
            .anyMatch(max -> scaled(score, max).setScale(export.kind() == Export.Kind.MOODLE ? grade.scale() : 2,
                RoundingMode.HALF_UP).compareTo(grade) == 0);
    }

    private static BigDecimal scaled(Grade.Score score, BigDecimal max) {
        return max.multiply(BigDecimal.valueOf(score.points()))
            .divide(BigDecimal.valueOf(Math.max(1, score.maxPoints())), 2, RoundingMode.HALF_UP);
    }

    /** It has no byte order mark, which a CSV parser can take for a part of the first title. */
    String csv() {
        return TableEscapes.each(rows, row -> TableEscapes.line(row.stream()));
    }
}
