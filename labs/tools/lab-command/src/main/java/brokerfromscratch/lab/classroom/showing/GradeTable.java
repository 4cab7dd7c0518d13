package brokerfromscratch.lab.classroom.showing;

import static brokerfromscratch.lab.classroom.showing.TableEscapes.each;
import static brokerfromscratch.lab.classroom.showing.TableEscapes.html;

import brokerfromscratch.lab.classroom.common.Points;
import brokerfromscratch.lab.classroom.deciding.Entry;
import brokerfromscratch.lab.classroom.running.Grade;
import java.io.IOException;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Writes the tables for the instructor, as CSV and as a page. RESULTS.md in labs/tools/lab-command describes the columns. */
public record GradeTable(Term term, Feedback feedback) {
    public static final String CSV = "grades.csv";
    static final String TOTALS = "totals.csv";
    public static final String PAGE = "grades.html";

    void writeTo(OutputFiles out) throws IOException {
        out.write(CSV, csv());
        out.write(TOTALS, totalsAsCsv());
        out.write(PAGE, page());
        var withTasks = TaskTable.rowsOf(term);
        if (withTasks.isEmpty()) {
            out.delete(TaskTable.CSV);
        } else {
            out.write(TaskTable.CSV, TaskTable.csv(withTasks, term));
        }
    }

    /** Returns the columns that identify a row, in a map to which more can be added. */
    static Map<String, Function<Row, Object>> firstColumns() {
        var columns = new LinkedHashMap<String, Function<Row, Object>>();
        columns.put("name", Row::name);
        columns.put("file", row -> row.grade().origin().file());
        columns.put("handed in", row -> row.grade().origin().time());
        columns.put("lab", row -> row.grade().lab());
        columns.put("status", Row::status);
        return columns;
    }

    private String csv() {
        var columns = firstColumns();
        columns.put("green steps", row -> row.grade().greenSteps());
        putPoints(columns, "points", row -> row.entry().total());
        steps(term.rows()).forEach(step ->
            columns.put(title(step), row -> row.grade().score(step).map(Grade.Score::points).orElse(null)));
        columns.put("first failure", row -> row.grade().firstFailure());
        columns.put("notes", Row::notes);
        putPoints(columns, "core points", row -> row.entry().core());
        putPoints(columns, "optional points", row -> row.entry().optional());
        columns.put("counts for", row -> String.join(" & ", row.countsFor()));
        return TableEscapes.csv(term.rows(), columns);
    }

    private static <T> void putPoints(Map<String, Function<T, Object>> columns, String title,
            Function<T, Optional<Points>> score) {
        columns.put(title, row -> score.apply(row).map(Points::value).orElse(null));
        columns.put("max " + title, row -> score.apply(row).filter(Points::hasMax).map(Points::max).orElse(null));
    }

    private String totalsAsCsv() {
        var labs = term.labs();
        var columns = new LinkedHashMap<String, Function<String, Object>>();
        columns.put("name", person -> person);
        columns.put("id", person -> term.person(person).id());
        columns.put("total", person -> term.total(person).value());
        columns.put("max points", person -> term.total(person).max());
        labs.forEach(lab -> columns.put(lab,
            person -> term.counted(person, lab).flatMap(row -> row.entry().total()).map(Points::value).orElse(null)));
        columns.put("missing", person -> labsIn(person, mark -> mark.map(Entry::isMissing).orElse(true)));
        columns.put("not graded", person -> labsIn(person, mark -> mark.isPresent() && !mark.get().isFinal()));
        columns.put("feedback", feedback::pageOf);
        putPoints(columns, "core points", person -> Optional.of(term.core(person)));
        putPoints(columns, "optional points", person -> Optional.of(term.optional(person)));
        columns.put("core percent", person -> term.core(person).percent());
        columns.put("copies", person -> notesOf(person, Row::copies));
        columns.put("notes", this::notesInTotals);
        if (countsTasks()) {
            columns.put("same as ours", person -> term.sameAsOurs(person).count());
        }
        return TableEscapes.csv(term.everybody(), columns);
    }

    private boolean countsTasks() {
        return term.rows().stream().anyMatch(row -> row.grade().countsTasks());
    }

    private String labsIn(String person, Predicate<Optional<Entry>> hasSuchMark) {
        return term.labs().stream().filter(lab -> hasSuchMark.test(term.counted(person, lab).map(Row::entry)))
            .collect(Collectors.joining(" "));
    }

    private String page() throws IOException {
        var byLab = term.rows().stream()
            .collect(Collectors.groupingBy(row -> row.grade().lab(), LinkedHashMap::new, Collectors.toList()));
        return TableEscapes.page("Grades", """
            <p>%s For a spreadsheet: <a href="%s">%2$s</a> and <a href="%s">%3$s</a>.
            This page is only for you. Each name in the totals links to a page that you can hand back.</p>
            """.formatted(feedback.rules(), CSV, TOTALS) + totals() + each(byLab.values(), GradeTable::table));
    }

    private String totals() {
        var labs = term.labs();
        var totals = term.results().totals();
        return """
            <h2>Totals</h2>
            <p>Each point counts the same, so a lab with many checks outweighs one with a few tasks.
            The heading of each lab shows its share of all core points, rounded down.</p>
            <div class="wide"><table>
            <thead><tr><th>name</th><th>core<small>of %d</small></th><th>optional<small>of %d</small></th>
              <th>total<small>of %d</small></th>%s<th>notes</th></tr></thead>
            <tbody>
            %s</tbody>
            </table></div>
            """.formatted(totals.maxCore(), totals.maxOptional(), totals.maxCore() + totals.maxOptional(),
            each(labs, lab -> "<th>" + html(lab) + "<small>%s</small><small>share: %d %%</small></th>"
                .formatted(term.tasksCountedIn(lab).isEmpty() ? "core" : "tasks", totals.sharePercent(lab))),
            each(term.everybody(), person -> totalsOf(person, labs)))
            + (countsTasks() ? "<p>" + SameAsOurs.CAUTION + "</p>\n" : "");
    }

    private String totalsOf(String person, List<String> labs) {
        var core = term.core(person);
        var copies = notesOf(person, Row::copies);
        return """
            <tr><th scope="row"><a href="%s">%s</a></th><td><b>%s</b> (%d %%)</td><td>%s</td><td>%s%s%s</td>
              %s<td>%s<small>%s</small></td></tr>
            """.formatted(feedback.pageOf(person), html(person), core.value(), core.percent(),
            term.optional(person).value(), term.total(person).value(), copies.isEmpty() ? "" : " <mark>same code</mark>",
            TaskTable.small(term.sameAsOurs(person).inWords()),
            each(labs, lab -> term.counted(person, lab).map(GradeTable::cell).orElse("<td>missing</td>")),
            html(copies), html(notesInTotals(person)));
    }

    private static String cell(Row row) {
        var isPlain = row.entry().isFinal() && !row.entry().isCorrected();
        return row.entry().core().map(points -> isPlain ? TableEscapes.cell(points)
            : "<td>" + points.inWords() + TaskTable.small(row.status()) + "</td>").orElse("<td>" + row.status() + "</td>");
    }

    private String notesInTotals(String person) {
        return notesOf(person, row -> row.countsFor().contains(person) ? row.notesInTotals() : "");
    }

    private String notesOf(String person, Function<Row, String> kind) {
        return term.rowsOf(person).stream().filter(row -> !kind.apply(row).isEmpty())
            .map(row -> (row.grade().hasLab() ? row.grade().lab() + ": " : "") + kind.apply(row)).distinct()
            .collect(Collectors.joining(" "));
    }

    private static String table(List<Row> rows) {
        var first = rows.getFirst().grade();
        var steps = steps(rows);
        return """
            <h2>%s</h2>
            <div class="wide"><table>
            <thead><tr><th>name</th><th>status</th><th>core</th><th>optional</th>%s<th>first failure, notes</th></tr></thead>
            <tbody>
            %s</tbody>
            </table></div>
            """.formatted(first.hasLab() ? "Lab " + html(first.lab()) : "Without a lab",
            each(steps, step -> "<th>%s<small>%d green</small></th>".formatted(title(step),
                people(rows, row -> row.grade().score(step).filter(Grade.Score::isGreen).isPresent()))),
            each(rows, row -> row(row, steps))) + TaskTable.ofClass(rows);
    }

    /** Returns how many people have such a row as their result. */
    static int people(List<Row> rows, Predicate<Row> which) {
        return rows.stream().filter(which).mapToInt(row -> row.countsFor().size()).sum();
    }

    private static String row(Row row, List<Integer> steps) {
        var grade = row.grade();
        return """
            <tr><th scope="row">%s<small>%s</small><small>%s</small></th><td>%s</td><td><b>%s</b></td><td>%s</td>
              %s<td>%s<small>%s</small></td></tr>
            """.formatted(html(row.name()), html(grade.origin().file()), html(grade.origin().time()),
            row.status() + (row.countsFor().isEmpty() ? "<small>doesn't count</small>" : ""),
            row.entry().core().map(Points::inWords).orElse(""), row.entry().optional().map(Points::inWords).orElse(""),
            each(steps, step -> grade.score(step).map(Grade.Score::asPoints).map(TableEscapes::cell).orElse("<td></td>")),
            TableEscapes.message(grade.firstFailure()),
            row.entry().isCorrected() ? html(row.notes()) : TableEscapes.message(row.notes()));
    }

    /** Returns the steps in these rows, with the moment last. */
    static List<Integer> steps(List<Row> rows) {
        return rows.stream().flatMap(row -> row.grade().scores().keySet().stream()).distinct()
            .sorted(Comparator.comparing(step -> step == Grade.MOMENT ? Integer.MAX_VALUE : step)).toList();
    }

    static String title(int step) {
        return step == Grade.MOMENT ? "moment" : "step " + step;
    }
}
