package brokerfromscratch.lab.classroom.platforms;

import brokerfromscratch.lab.classroom.common.Names;
import brokerfromscratch.lab.classroom.common.TextFiles;
import brokerfromscratch.lab.screen.Assignment;
import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Moodle's names and columns. The sources are {@code classes/downloader.php}, {@code gradingtable.php} and {@code feedback} in
 * {@code mod/assign} of moodle/moodle.
 *
 * <pre>
 *   a download    First Last_17_assignsubmission_file/FILE     without folders, an underscore replaces the slash
 *   the grades    First name, Last name, ID number, Email address, Assignment: Lab 02 (Real), ..., Last downloaded
 *   a worksheet   Identifier, [Full name, Email address,] Status, [Group,] [Marker,] Grade, Maximum grade, ...
 * </pre>
 */
public final class Moodle {
    static final Set<String> ANONYMOUS = Set.of("Participant", "Teilnehmerin", "Participante");

    private static final Pattern FILE = Pattern.compile("(?<name>.+?)(_(?<id>\\d+))?_assignsubmission_[a-z0-9]+(_.*)?");
    private static final String NO_DATE = "-";

    private Moodle() {}

    /** The grades of the course. They have no maxima, but the import asks which column to take. */
    record Grades(Sheet sheet) implements Export {
        @Override
        public String kind() {
            return "moodle";
        }

        /** An assignment can have a column for each way to show its grades, and one for feedback. Its first one is used. */
        @Override
        public Optional<Assignment> assignmentOf(String lab, int maxPoints) {
            var header = sheet.header();
            var titles = header.stream().map(title -> title.replaceFirst("\\([^(]*\\)$", "")).toList();
            var firstColumns = IntStream.range(0, header.size()).filter(i -> header.get(i).endsWith(")")
                && header.get(i).equals(header.get(titles.indexOf(titles.get(i))))).boxed();
            var kept = sheet.positions(Column.NAME, Column.FIRST, Column.LAST, Column.ID, Column.ALIAS, Column.EXPORTED);
            var maxima = Stream.of(100, maxPoints).distinct().map(BigDecimal::valueOf).toList();
            BiFunction<List<String>, List<?>, List<?>> row = (cells, last) ->
                Stream.<Object>concat(kept.stream().map(i -> Sheet.at(cells, i)), last.stream()).toList();
            return Export.columnOf(lab, firstColumns.collect(Collectors.toMap(i -> i, titles::get))).map(column ->
                new Assignment(column, maxima,
                    List.of(row.apply(header, maxima.stream().map(max -> "Lab %s (of %s)".formatted(lab, max)).toList())),
                    row::apply, "out of 100 and out of " + maxPoints + ". For any other maximum, use the grading worksheet"));
        }
    }

    /** The grading worksheet of one assignment. Moodle finds its columns by their titles, in the instructor's language. */
    public record Worksheet(Sheet sheet) implements Export {
        /** Moodle 5.3 skips a grade of 0 like an empty cell. It takes this one, and keeps five decimals of it, which are 0. */
        private static final BigDecimal ZERO = new BigDecimal("0.000001");

        @Override
        public String kind() {
            return "moodle-worksheet";
        }

        /** A worksheet doesn't name its assignment, so the caller must know that it's this lab's. */
        @Override
        public Optional<Assignment> assignmentOf(String lab, int maxPoints) {
            var kept = sheet.positions(Column.PARTICIPANT, Column.NAME, Column.ALIAS, Column.GRADE, Column.MAX_GRADE,
                Column.GRADED);
            return rows().flatMap(row -> Export.number(sheet.cell(row, Column.MAX_GRADE)).stream()).findFirst()
                .filter(max -> max.signum() > 0).map(max -> new Assignment(gradeColumn(), List.of(max),
                    List.of(kept.stream().map(sheet.header()::get).toList()),
                    (row, grades) -> toUpload(row, kept, grades.getFirst()),
                    "out of " + max + ", for \"Upload grading worksheet\""));
        }

        private int gradeColumn() {
            return sheet.positions(Column.GRADE).getFirst();
        }

        private List<?> toUpload(List<String> row, List<Integer> kept, BigDecimal grade) {
            var written = grade.signum() == 0 ? ZERO : grade;
            return kept.stream().map(column -> column == gradeColumn() ? written : Sheet.at(row, column)).toList();
        }

        @Override
        public String remedy(String lab) {
            return "give --lab and a fresh worksheet of that lab's own assignment, which must be graded in points";
        }

        private Stream<List<String>> rows() {
            return sheet.rows().stream().skip(sheet.headerRow() + 1);
        }

        /** Returns the participants' numbers. No other assignment has any of them. */
        public List<String> numbers() {
            return rows().map(this::number).filter(number -> !number.isEmpty()).toList();
        }

        public String number(List<String> row) {
            return sheet.cell(row, Column.PARTICIPANT).replaceAll("\\D", "");
        }

        /**
         * Returns true if it's the worksheet of an assignment for groups. A column alone doesn't prove that: the instructor may
         * have added it, and in a language that we don't know, it may have the markers. So the download decides.
         */
        public boolean isForGroups(List<Sender> senders) {
            var groups = rows().map(this::group).filter(group -> !group.isEmpty()).collect(Collectors.toSet());
            if (senders.stream().anyMatch(sender -> groups.contains(Names.plain(sender.name())))) {
                return true;
            }
            return !groups.isEmpty() && senders.stream().noneMatch(this::isParticipant);
        }

        /** A group's id can equal a participant's number by chance, so the name must fit, too. */
        private boolean isParticipant(Sender sender) {
            return rows().filter(row -> number(row).equals(sender.id()))
                .anyMatch(row -> sender.anonymous() || Names.isSame(RosterFile.writtenName(sheet, row), sender.name()));
        }

        /** Returns how many of these senders have a row, which for a group must also show a submission. */
        public long countOf(List<Sender> senders) {
            var isForGroups = isForGroups(senders);
            var rows = rows().filter(row -> !isForGroups || !sheet.cell(row, Column.SUBMITTED).equals(NO_DATE)).toList();
            return senders.stream().filter(sender -> rows.stream().anyMatch(row -> isSender(row, sender, isForGroups))).count();
        }

        public boolean isSender(List<String> row, Sender sender, boolean isForGroups) {
            return isForGroups ? group(row).equals(Names.plain(sender.name())) : number(row).equals(sender.id());
        }

        private String group(List<String> row) {
            return Names.plain(sheet.cell(row, Column.TEAM));
        }
    }

    /** In a group's name, Moodle writes signs as in HTML, and then removes each ampersand. The default group has no id. */
    static Optional<Sender> senderOf(String file) {
        return Optional.of(FILE.matcher(file)).filter(Matcher::matches).map(found -> new Sender(Sender.Platform.MOODLE,
            found.group("name").replace("amp;", "&").replaceAll("(lt|gt|quot|#0?39);", ""),
            Objects.toString(found.group("id"), ""), false, "", false));
    }

    /** Recognizes anonymous marking in any language: the worksheet has the same word, or all in the download have one name. */
    public static UnaryOperator<Sender> hidingNames(List<Sender> download, Roster roster) {
        var labels = roster.rows().stream().map(row -> Names.plain(row.participant())).collect(Collectors.toSet());
        var areAlike = download.stream().map(Sender::name).distinct().count() == 1 && Set.copyOf(download).size() > 1;
        return sender -> sender.platform() == Sender.Platform.MOODLE && (areAlike || labels.contains(Names.plain(sender.label())))
            ? new Sender(sender.platform(), sender.name(), sender.id(), false, "", true) : sender;
    }

    static Optional<Export> exportIn(Sheet sheet) {
        var isGrades = sheet.has(Column.EXPORTED) || sheet.has(Column.COURSE_TOTAL)
            || sheet.header().stream().anyMatch(title -> title.endsWith(" (Real)"));
        return Optional.ofNullable(sheet.isWorksheet() ? new Worksheet(sheet) : isGrades ? new Grades(sheet) : null);
    }

    /** Returns a name for "Upload multiple feedback files in a zip". Moodle reads only the number, after the first underscore. */
    public static String feedbackName(String name, String number) {
        return TextFiles.forFileName(name) + "_" + number + "_assignsubmission_file_feedback.html";
    }
}
