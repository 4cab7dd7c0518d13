package brokerfromscratch.lab.classroom.platforms;

import brokerfromscratch.lab.classroom.common.Names;
import brokerfromscratch.lab.classroom.common.TextFiles;
import brokerfromscratch.lab.screen.Assignment;
import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Canvas's names and columns. No real server has read our files: they follow {@code lib/content_zipper.rb},
 * {@code lib/gradebook_exporter.rb} and {@code lib/gradebook_importer.rb} in instructure/canvas-lms.
 *
 * <pre>
 *   a download   lastfirst_17_4711_FILE        17 is the user, and 4711 the file
 *                lastfirst_LATE_17_text.html   or link.html
 *                anon_aB3x9_4711_FILE          anonymous grading
 *   the grades   Student, ID, SIS User ID, SIS Login ID, Section, Lab 02 (4711), ...     then a row "Points Possible"
 * </pre>
 */
public final class Canvas {
    static final String ANONYMOUS = "anon";
    static final String POINTS_POSSIBLE = "pointspossible";

    private static final String SENDER = "((?<name>[-\\p{L}\\p{M}\\p{N}_&&\\P{Lu}]+?)_)??(?<late>(LATE|late)_)?"
        + "(?<id>[1-9]\\d*|anon_\\p{Alnum}+)_";
    /** A group's name may end with a number. The first pattern can tell, because it knows where the file's own name begins. */
    private static final List<Pattern> FILES = List.of(Pattern.compile(SENDER + "(?<upload>[1-9]\\d*)_hand-in.*"),
        Pattern.compile("(?!(lab|week)\\d*_|hand-in)" + SENDER + "((?<upload>[1-9]\\d*)_.+|(text|link)\\.html)"));

    private Canvas() {}

    /** The grade book. Its import requires the first columns in this order, and finds people and assignments by their ids. */
    record Grades(Sheet sheet, List<String> pointsPossible) implements Export {
        @Override
        public String kind() {
            return "canvas";
        }

        @Override
        public Optional<Assignment> assignmentOf(String lab, int maxPoints) {
            var titles = IntStream.range(0, sheet.header().size()).filter(i -> sheet.header().get(i).matches(".*\\(\\d+\\)"))
                .boxed().collect(Collectors.toMap(i -> i, i -> sheet.header().get(i).replaceFirst("\\(\\d+\\)$", "")));
            return Export.columnOf(lab, titles).flatMap(column -> Export.number(Sheet.at(pointsPossible, column))
                .filter(max -> max.signum() > 0).map(max -> assignment(column, max)));
        }

        private Assignment assignment(int column, BigDecimal max) {
            var title = sheet.header().get(column);
            return new Assignment(column, List.of(max), List.of(
                List.of("Student", "ID", "SIS User ID", "SIS Login ID", "Section", title),
                List.of("Points Possible", "", "", "", "", max)),
                (row, grades) -> List.of(RosterFile.writtenName(sheet, row), sheet.cell(row, Column.ID),
                    sheet.cell(row, Column.SIS_USER), sheet.cell(row, Column.SIS_LOGIN), sheet.cell(row, Column.SECTION),
                    grades.getFirst()), "out of %s, for \"%s\"".formatted(max, title));
        }
    }

    static Optional<Sender> senderOf(String file) {
        return FILES.stream().map(pattern -> pattern.matcher(file)).filter(Matcher::matches).findFirst()
            .map(found -> new Sender(Sender.Platform.CANVAS, Objects.toString(found.group("name"), ANONYMOUS),
                found.group("id").replaceFirst("^anon_", ""), found.group("late") != null, found.group("upload"), false));
    }

    static Optional<Export> exportIn(Sheet sheet) {
        var possible = sheet.rows().stream().filter(row -> row.stream().map(Names::plain).anyMatch(POINTS_POSSIBLE::equals))
            .findFirst().orElse(List.of());
        var isCanvas = sheet.has(Column.ID, Column.SECTION) && (sheet.has(Column.SIS_LOGIN) || !possible.isEmpty());
        return isCanvas ? Optional.of(new Grades(sheet, possible)) : Optional.empty();
    }

    /** Returns a name for "Re-Upload Submissions". It takes the first numbers for the ids, and shows the file as a zip. */
    public static String feedbackName(Sender sender) {
        return "%s_%s_%s_feedback.zip".formatted(sender.anonymous() ? ANONYMOUS
            : "for-" + TextFiles.forFileName(sender.name()), sender.id(), sender.upload());
    }
}
