package brokerfromscratch.lab.classroom;

import brokerfromscratch.lab.EditorText;
import brokerfromscratch.lab.LabException;
import java.io.IOException;
import java.nio.file.Path;
import java.text.Collator;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Writes the grades as CSV and as a page, by lab and name. RESULTS.md in labs/tools/lab-command describes the columns. */
record GradeTable(List<Grade> grades) {
    static final String CSV = "grades.csv";
    static final String PAGE = "grades.html";

    private static final int LONGEST_CELL = 2_000;

    GradeTable {
        grades = grades.stream().sorted(Comparator.comparing(Grade::submission,
            Comparator.comparing((Submission each) -> each.lab() == null).thenComparing(Submission::labName)
                .thenComparing(Submission::who, Collator.getInstance(Locale.ROOT)))).toList();
    }

    void writeTo(Path folder) {
        try {
            TextFiles.write(folder.resolve(CSV), csv());
            TextFiles.write(folder.resolve(PAGE), page());
        } catch (IOException e) {
            throw new LabException(("the table cannot be written to %s (%s). Close it if it is open in another program, or "
                + "choose another folder with --out").formatted(folder, e), e);
        }
    }

    /** Without the byte order mark, Excel does not read it as UTF-8. */
    private String csv() {
        var columns = new LinkedHashMap<String, Function<Grade, Object>>();
        columns.put("name", grade -> grade.submission().who());
        columns.put("file", grade -> grade.submission().file());
        columns.put("handed in", grade -> grade.submission().sheet().time());
        columns.put("lab", grade -> grade.submission().labName());
        columns.put("status", grade -> grade.state().inWords());
        columns.put("green steps", Grade::greenSteps);
        columns.put("points", grade -> grade.total().map(Grade.Score::points).orElse(null));
        columns.put("max points", grade -> grade.total().map(Grade.Score::maxPoints).orElse(null));
        steps(grades).forEach(step -> columns.put(title(step), grade -> grade.score(step).map(Grade.Score::points).orElse(null)));
        columns.put("first failure", Grade::failure);
        columns.put("notes", this::notes);
        return "\ufeff" + String.join(",", columns.keySet()) + "\r\n" + each(grades, grade ->
            columns.values().stream().map(column -> field(column.apply(grade))).collect(Collectors.joining(",", "", "\r\n")));
    }

    /** An apostrophe keeps a spreadsheet from running a text as a formula. */
    private static String field(Object value) {
        return value instanceof String text
            ? '"' + TextFiles.inOneLine(text, LONGEST_CELL).replaceFirst("^[=+@-]", "'$0").replace("\"", "\"\"") + '"'
            : Objects.toString(value, "");
    }

    private String page() throws IOException {
        var byLab = grades.stream()
            .collect(Collectors.groupingBy(grade -> grade.submission().labName(), LinkedHashMap::new, Collectors.toList()));
        try (var frame = GradeTable.class.getResourceAsStream(PAGE)) {
            return EditorText.decoded(frame.readAllBytes()).replace("{{tables}}", each(byLab.values(), this::table));
        }
    }

    private String table(List<Grade> rows) {
        var lab = rows.get(0).submission().labName();
        var steps = steps(rows);
        return """
            <h2>%s</h2>
            <div class="wide"><table>
            <thead><tr><th>name</th><th>status</th><th>points</th>%s<th>first failure, notes</th></tr></thead>
            <tbody>
            %s</tbody>
            </table></div>
            """.formatted(lab.isEmpty() ? "Without a lab" : "Lab " + lab,
            each(steps, step -> "<th>%s<small>%d green</small></th>".formatted(title(step),
                rows.stream().flatMap(grade -> grade.score(step).stream()).filter(Grade.Score::isGreen).count())),
            each(rows, grade -> row(grade, steps)));
    }

    private String row(Grade grade, List<Integer> steps) {
        var sent = grade.submission();
        return """
            <tr><th scope="row">%s<small>%s</small><small>%s</small></th><td>%s</td><td><b>%s</b></td>
              %s<td>%s<small>%s</small></td></tr>
            """.formatted(html(sent.who()), html(sent.file()), html(sent.sheet().time()), grade.state().inWords(),
            grade.total().map(Grade.Score::inWords).orElse(""),
            each(steps, step -> grade.score(step).map(GradeTable::cell).orElse("<td></td>")),
            html(grade.failure()), html(notes(grade)));
    }

    private static String cell(Grade.Score score) {
        return (score.isGreen() ? "<td class=\"green\">&check; " : "<td>") + score.inWords() + "</td>";
    }

    private static String html(String text) {
        return TextFiles.inOneLine(text, LONGEST_CELL).replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }

    private String notes(Grade grade) {
        var sent = grade.submission();
        var namesakes = grades.stream().map(Grade::submission)
            .filter(other -> other != sent && other.labName().equals(sent.labName()) && other.who().equalsIgnoreCase(sent.who()))
            .map(Submission::file).collect(Collectors.joining(", "));
        return String.join(" ", grade.notes()) + (namesakes.isEmpty() ? "" : " The same name is in " + namesakes + ".");
    }

    /** Returns the steps in these rows, with the moment last. */
    private static List<Integer> steps(List<Grade> rows) {
        return rows.stream().flatMap(grade -> grade.scores().keySet().stream()).distinct()
            .sorted(Comparator.comparing(step -> step == Grade.MOMENT ? Integer.MAX_VALUE : step)).toList();
    }

    private static String title(int step) {
        return step == Grade.MOMENT ? "moment" : "step " + step;
    }

    private static <T> String each(Collection<T> items, Function<T, String> text) {
        return items.stream().map(text).collect(Collectors.joining());
    }
}
