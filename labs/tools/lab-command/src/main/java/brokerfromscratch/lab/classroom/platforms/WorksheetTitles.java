package brokerfromscratch.lab.classroom.platforms;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Recognizes Moodle's worksheet in any language by its cells, and gives English titles to the columns that we read.
 *
 * <pre>
 *   Identifier, [Full name, Email address,] Status, [three dates,] [Group,] [Marker | Marker 1, Marker 2, ...,]
 *   Grade, Maximum grade, [Marking workflow state,] Grade can be changed,
 *   Last modified (submission), ..., Last modified (grade), ...
 * </pre>
 *
 * <p>Moodle 5.0 and 5.1 have the column "Marker", with a name. From 5.2 on, the markers' columns are numbered and hold marks.
 *
 * @param rows those below the header
 */
record WorksheetTitles(List<String> header, List<List<String>> rows) {
    private static final String DATE = "-|(?=.*\\p{Nd}{4}).*\\p{Nd}[:.h ]+\\p{Nd}\\p{Nd}.*";
    private static final String NUMBER = "\\d+([.,]\\d+)?";
    private static final String STATUS = ".* -( .*)?";

    /** Returns the titles by position, or none if the table is no worksheet. */
    static Map<Integer, String> of(List<List<String>> table) {
        var rows = table.stream().skip(1).filter(row -> !String.join("", row).isEmpty()).toList();
        return rows.isEmpty() ? Map.of() : new WorksheetTitles(table.getFirst(), rows).titles();
    }

    private Map<Integer, String> titles() {
        var dates = columnsOf(DATE);
        var max = columnsOf(NUMBER).stream().filter(i -> after(i + 1, dates).size() > 1).reduce(0, Math::max);
        if (max < 3 || !columnsOf("\\D+\\d+").contains(0)) {
            return Map.of();
        }
        var grade = max - 1;
        var submitted = after(max + 1, dates).getFirst();
        var status = columnsOf(STATUS).stream().filter(i -> i < grade).findFirst().orElse(grade - 1);
        var titles = new HashMap<>(Map.of(0, "Identifier", 1, status > 1 ? "Full name" : "Status", grade, "Grade",
            max, "Maximum grade", submitted, "Last modified (submission)", dates.getLast(), "Last modified (grade)"));
        columnsOf("\\S+@\\S+").forEach(i -> titles.putIfAbsent(i, "Email address"));
        var hasWorkflow = submitted > max + 2;                      // only then can it have markers
        IntStream.range(status + 1, grade).filter(i -> !dates.contains(i)).limit(1)
            .filter(i -> !hasWorkflow || looksLikeGroups(i, submitted)).forEach(i -> titles.put(i, "Group"));
        return titles;
    }

    /** Everybody has a group, but perhaps no marker. And the members of a group share one submission, with one date. */
    private boolean looksLikeGroups(int column, int submitted) {
        var dates = rows.stream().collect(Collectors.groupingBy(row -> Sheet.at(row, column),
            Collectors.mapping(row -> Sheet.at(row, submitted), Collectors.toSet())));
        var isNumbered = header.get(column).matches(".*\\p{Nd}.*");
        return !isNumbered && !dates.containsKey("") && dates.values().stream().allMatch(ofGroup -> ofGroup.size() == 1);
    }

    /** Returns the positions of the columns in which every cell matches. */
    private List<Integer> columnsOf(String regex) {
        return IntStream.range(0, header.size()).filter(i -> rows.stream().allMatch(row -> Sheet.at(row, i).matches(regex)))
            .boxed().toList();
    }

    private static List<Integer> after(int position, List<Integer> columns) {
        return columns.stream().filter(column -> column > position).toList();
    }
}
