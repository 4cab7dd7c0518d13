package brokerfromscratch.lab.classroom.platforms;

import brokerfromscratch.lab.classroom.common.Names;
import brokerfromscratch.lab.classroom.common.TextFiles;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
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
 *   a worksheet   Identifier, [Full name, Email address,] Status, [Group,] Grade, Maximum grade, ..., Last modified (grade)
 * </pre>
 */
public final class Moodle {
    static final Set<String> ANONYMOUS = Set.of("Participant", "Teilnehmerin", "Participante");

    private static final Pattern FILE = Pattern.compile("(?<name>.+?)(_(?<id>\\d+))?_assignsubmission_[a-z0-9]+(_.*)?");
    private static final String DATE = "-|(?=.*\\p{Nd}{4}).*\\p{Nd}[:.h ]+\\p{Nd}\\p{Nd}.*";

    private Moodle() {}

    /** The grades of the course. They have no maxima, but the import asks which column to take. */
    record Grades(Sheet sheet) implements Export {
        @Override
        public String kind() {
            return "moodle";
        }

        /** An assignment can have a column for each way to show its grades, and one for feedback. Its first one is used. */
        @Override
        public Optional<Assignment> assignmentOf(String lab, int maxPoints, List<Sender> senders) {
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
        @Override
        public String kind() {
            return "moodle-worksheet";
        }

        /** Each assignment has its own numbers, so they show whether it's the right worksheet. Groups keep theirs. */
        @Override
        public Optional<Assignment> assignmentOf(String lab, int maxPoints, List<Sender> senders) {
            var groups = rows().map(this::group).collect(Collectors.toSet());
            var numbers = rows().map(this::number).collect(Collectors.toSet());
            var ids = senders.stream().filter(each -> each.platform() == Sender.Platform.MOODLE
                && !groups.contains(Names.plain(each.name()))).map(Sender::id).distinct().toList();
            var isRight = 2 * ids.stream().filter(numbers::contains).count() >= ids.size();
            var grade = sheet.positions(Column.GRADE).getFirst();
            var kept = sheet.positions(Column.PARTICIPANT, Column.NAME, Column.ALIAS, Column.GRADE, Column.MAX_GRADE,
                Column.GRADED);
            return rows().flatMap(row -> Export.number(sheet.cell(row, Column.MAX_GRADE)).stream()).findFirst()
                .filter(max -> isRight && max.signum() > 0).map(max -> new Assignment(grade, List.of(max),
                    List.of(kept.stream().map(sheet.header()::get).toList()),
                    (row, grades) -> kept.stream().map(i -> i.equals(grade) ? grades.getFirst() : Sheet.at(row, i)).toList(),
                    "out of " + max + ", for \"Upload grading worksheet\""));
        }

        @Override
        public String remedy(String lab) {
            return "give --lab and the worksheet of that lab's own assignment, which must be graded in points";
        }

        private Stream<List<String>> rows() {
            return sheet.rows().stream().skip(sheet.headerRow() + 1);
        }

        public String number(List<String> row) {
            return sheet.cell(row, Column.PARTICIPANT).replaceAll("\\D", "");
        }

        public boolean isSender(List<String> row, Sender sender) {
            return group(row).isEmpty() ? number(row).equals(sender.id()) : group(row).equals(Names.plain(sender.name()));
        }

        /** Returns the {@link Names#plain} name of a row's group. It's empty unless the assignment is one for groups. */
        public String group(List<String> row) {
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

    /** Recognizes a worksheet in any language by its cells, and returns English titles by position. Empty for another table. */
    static Map<Integer, String> titlesOfWorksheet(List<List<String>> table) {
        var rows = table.stream().skip(1).filter(row -> !String.join("", row).isEmpty()).toList();
        Function<String, List<Integer>> all = regex -> IntStream.range(0, rows.isEmpty() ? 0 : table.getFirst().size())
            .filter(i -> rows.stream().allMatch(row -> Sheet.at(row, i).matches(regex))).boxed().toList();
        var dates = all.apply(DATE);
        var max = all.apply("\\d+([.,]\\d+)?").stream().filter(i -> dates.stream().filter(date -> date > i + 1).count() > 1)
            .reduce(0, Math::max);
        if (max < 3 || !all.apply("\\D+\\d+").contains(0)) {
            return Map.of();
        }
        var status = all.apply(".* -( .*)?").stream().filter(i -> i < max - 1).findFirst().orElse(max - 2);
        var titles = new HashMap<>(Map.of(0, "Identifier", max - 1, "Grade", max, "Maximum grade", dates.getLast(),
            "Last modified (grade)", 1, status > 1 ? "Full name" : "Status"));
        all.apply("\\S+@\\S+").forEach(i -> titles.putIfAbsent(i, "Email address"));
        IntStream.range(status + 1, max - 1).filter(i -> !dates.contains(i)).findFirst().ifPresent(i -> titles.put(i, "Group"));
        return titles;
    }

    /** Returns a name for "Upload multiple feedback files in a zip". Moodle reads only the number, after the first underscore. */
    public static String feedbackName(String name, String number) {
        return TextFiles.forFileName(name) + "_" + number + "_assignsubmission_file_feedback.html";
    }
}
