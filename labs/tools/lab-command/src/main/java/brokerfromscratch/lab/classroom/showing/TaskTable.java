package brokerfromscratch.lab.classroom.showing;

import static brokerfromscratch.lab.classroom.showing.TableEscapes.each;
import static brokerfromscratch.lab.classroom.showing.TableEscapes.html;

import brokerfromscratch.lab.classroom.deciding.Person;
import brokerfromscratch.lab.classroom.deciding.TaskMarks;
import brokerfromscratch.lab.classroom.running.Grade;
import brokerfromscratch.lab.tasks.TaskResult;
import brokerfromscratch.lab.tasks.TaskResult.State;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Shows the tasks of labs 31 to 38, as CSV and in the pages. RESULTS.md in labs/tools/lab-command describes the columns. */
final class TaskTable {
    static final String CSV = "tasks.csv";

    private static final String RULES = "Each task is tested on its own, with our answers in place of any other open or failing "
        + "tasks. The course provides the code around the tasks.";

    private TaskTable() {}

    /** Returns the rows of grades.csv for the labs that have tasks. */
    static List<Row> rowsOf(Term term) {
        var labs = term.rows().stream().map(Row::grade).filter(grade -> !grade.tasks().isEmpty()).map(Grade::lab)
            .collect(Collectors.toSet());
        return term.rows().stream().filter(row -> labs.contains(row.grade().lab())).toList();
    }

    static String csv(List<Row> rows, Term term) {
        var tasks = distinct(rows, Grade::tasks);
        var columns = GradeTable.firstColumns();
        columns.put("solved", row -> solved(row.grade().tasksOfLab()));
        columns.put("tasks", row -> size(row.grade().tasksOfLab()));
        columns.put("solved so far", row -> solved(row.grade().tasks()));
        columns.put("tasks so far", row -> size(row.grade().tasks()));
        tasks.forEach(task -> columns.put(task.id(), row -> find(row, task).map(TaskTable::score).orElse(null)));
        tasks.forEach(task ->
            columns.put(task.id() + " state", row -> find(row, task).map(found -> found.state().inWords()).orElse(null)));
        columns.put("remarks", row -> TaskMarks.remarks(row.grade().tasks(), TaskResult::id));
        columns.put("notes", row -> row.countsFor().isEmpty() ? ("Another file counts. " + row.notes()).strip() : row.notes());
        columns.put("id", row -> term.detail(row.people(), Person::id));
        columns.put("email", row -> term.detail(row.people(), person -> person.addresses().stream().findFirst().orElse("")));
        return TableEscapes.csv(rows, columns);
    }

    private static Long solved(List<TaskResult> tasks) {
        return TaskResult.count(tasks, State.NOT_FOUND) == tasks.size() ? null : TaskResult.count(tasks, State.SOLVED);
    }

    private static Integer size(List<TaskResult> tasks) {
        return tasks.isEmpty() ? null : tasks.size();
    }

    private static Integer score(TaskResult task) {
        return task.state().isJudged() ? Integer.valueOf(task.state() == State.SOLVED ? 1 : 0) : null;
    }

    private static String rules(boolean areCounted) {
        return RULES + (areCounted ? "" : " These results don't change the points.");
    }

    /** Returns the instructor's table for the rows of one lab, or an empty text if it has no tasks. */
    static String ofClass(List<Row> rows) {
        var tasks = distinct(rows, Grade::tasksShown);
        return tasks.isEmpty() ? "" : """
            <h3>Tasks</h3>
            <p>%s For a spreadsheet: <a href="%s">%2$s</a>.</p>
            <div class="wide"><table class="tasks">
            <thead><tr><th>name</th><th>solved</th>%s<th>tasks of earlier labs</th></tr></thead>
            <tbody>
            %s</tbody>
            </table></div>
            """.formatted(rules(rows.stream().anyMatch(row -> row.grade().countsTasks())), CSV,
            each(tasks, task -> "<th>%s<small>%d solved</small></th>".formatted(
                html(task.method()).replace(".", ".<wbr>"),
                GradeTable.people(rows, row -> find(row, task).filter(TaskResult::isSolved).isPresent()))),
            each(rows.stream().filter(row -> !row.countsFor().isEmpty()).toList(), row -> row(row, tasks)));
    }

    private static String row(Row row, List<TaskResult> tasks) {
        var grade = row.grade();
        var earlier = grade.tasks().stream().filter(task -> !grade.tasksShown().contains(task)).collect(Collectors.groupingBy(
            TaskResult::state, TreeMap::new, Collectors.mapping(TaskResult::method, Collectors.joining(", "))));
        var isFromOlderBook = !grade.scores().isEmpty() && grade.tasks().isEmpty();
        var withoutScore = isFromOlderBook ? "grade it again" : grade.scores().isEmpty() ? grade.state().inWords() : "";
        return "<tr><th scope=\"row\">%s<small>%s</small></th><td><b>%s</b></td>%s<td>%s</td></tr>\n".formatted(
            html(String.join(" & ", row.countsFor())), html(grade.origin().file()),
            grade.taskScore().map(Grade.Score::inWords).orElse(withoutScore)
                + (row.entry().isCorrected() ? "<small>" + html(row.notes()) + "</small>" : ""),
            each(tasks, task -> find(row, task).map(found -> cell(found, remarkForInstructor(found))).orElse("<td></td>")),
            each(earlier.entrySet(), each -> each.getKey().inWords() + "<small>" + html(each.getValue()) + "</small>"));
    }

    private static String remarkForInstructor(TaskResult task) {
        return task.hasOurCode() ? "same as ours" : task.remark();
    }

    /** Returns the table for one person's page, or an empty text if the lab has no tasks. */
    static String ofPerson(Grade grade, PathFilter paths) {
        var tasks = grade.countsTasks() ? grade.counted() : grade.tasks();
        return tasks.isEmpty() ? "" : "<h3>Tasks</h3>\n<p>%s</p>\n<table class=\"steps tasks\">\n%s</table>\n".formatted(
            rules(grade.countsTasks()),
            each(tasks, task -> "<tr><th scope=\"row\">lab %s<small>step %d</small></th>%s<td>%s</td></tr>\n"
                .formatted(html(task.lab()), task.step(), cell(task, ""),
                    html(task.method()) + small(paths.apply(task.remark())))));
    }

    private static String cell(TaskResult task, String remark) {
        return (task.state() == State.SOLVED ? "<td class=\"green\">&check; " : "<td>") + task.state().inWords() + small(remark)
            + "</td>";
    }

    static String small(String text) {
        return text.isEmpty() ? "" : "<small>" + TableEscapes.message(text) + "</small>";
    }

    private static Optional<TaskResult> find(Row row, TaskResult task) {
        return row.grade().tasks().stream().filter(each -> each.id().equals(task.id())).findFirst();
    }

    /** Returns one result per task. The rows may have been graded by releases with different tasks. */
    private static List<TaskResult> distinct(List<Row> rows, Function<Grade, List<TaskResult>> tasks) {
        var byId = new LinkedHashMap<String, TaskResult>();
        rows.forEach(row -> tasks.apply(row.grade()).forEach(task -> byId.putIfAbsent(task.id(), task)));
        return byId.values().stream().sorted(Comparator.comparing(TaskResult::lab).thenComparing(TaskResult::step)).toList();
    }
}
