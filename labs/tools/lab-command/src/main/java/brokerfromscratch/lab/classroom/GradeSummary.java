package brokerfromscratch.lab.classroom;

import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.tasks.TaskResult;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Tells the instructor what a run has found, and where its files are.
 *
 * @param grades      of this run
 * @param labsOfFiles see {@link Grading#labsOfFiles}
 */
record GradeSummary(Term term, List<Grade> grades, Map<Grade.Origin, String> labsOfFiles, Terminal terminal) {

    void tellResults() {
        var counts = grades.stream().collect(Collectors.groupingBy(Grade::state, TreeMap::new, Collectors.counting()));
        terminal.say("");
        counts.forEach(this::tellCount);
        for (var graded : grades.stream().map(Grade::lab).distinct().sorted().toList()) {
            tellWho("missing", graded + ": ", row -> row.grade().lab().equals(graded)
                && row.grade().state() == Grade.State.MISSING);
        }
        Predicate<Term.Row> isNew = row -> grades.stream().anyMatch(grade -> grade.lab().equals(row.grade().lab()))
            && grades.stream().anyMatch(grade -> grade.origin().equals(row.grade().origin()));
        var sameNames = new SameNames(term, isNew, labsOfFiles, terminal);
        var unknown = term.everybody().stream().filter(name -> !term.roster().has(name) && !sameNames.isUnclear(name)).toList();
        if (!term.roster().people().isEmpty() && !unknown.isEmpty()) {
            terminal.tell("unknown", "not in the roster: %s", String.join("; ", unknown));
        }
        sameNames.tell();
        tellWho("pairs", "", isNew.and(row -> row.people().size() > 1));
        tellWho("copies", "notes on ", isNew.and(row -> !row.copies().isEmpty()));
        term.rows().stream().filter(isNew.and(row -> !term.lackingRightFile(row).isEmpty()))
            .forEach(row -> terminal.tell("other lab", "%s, %s: %s", String.join(" & ", term.lackingRightFile(row)),
                row.grade().lab(), row.grade().madeFor()));
        term.rows().stream().filter(isNew).forEach(this::tellWhoWrote);
        if (term.rows().stream().anyMatch(isNew.and(row -> row.grade().countsTasks()))) {
            terminal.tell("", SameAsOurs.CAUTION);
        }
    }

    /** Call this for a roster that isn't Unicode. In a wrong code page, only the letters outside ASCII change. */
    void tellEncoding(Path roster) {
        var labs = grades.stream().map(Grade::lab).collect(Collectors.toSet());
        var missing = term.rows().stream()
            .filter(row -> labs.contains(row.grade().lab()) && row.grade().state() == Grade.State.MISSING);
        if (missing.anyMatch(row -> !row.name().matches("\\p{ASCII}*"))) {
            terminal.tell("roster", "%s isn't Unicode, so it was read as Windows-1252 (Western European).", roster.getFileName());
            terminal.tell("", "If a missing name looks wrong, save the roster as \"CSV UTF-8\" and run this command again.");
        }
    }

    void tellFiles(Path out, Repository repository) {
        terminal.tell("page", "%s", repository.show(out.resolve(GradeTable.PAGE)));
        terminal.tell("CSV", "%s", repository.show(out.resolve(GradeTable.CSV)));
        terminal.tell("totals", "%s", repository.show(out.resolve(GradeTable.TOTALS)));
        if (!TaskTable.rowsOf(term).isEmpty()) {
            terminal.tell("by task", "%s", repository.show(out.resolve(TaskTable.CSV)));
        }
        terminal.tell("feedback", "%s", repository.show(out.resolve(Feedback.FOLDER)));
    }

    private void tellCount(Grade.State state, long count) {
        terminal.tell(state.inWords(), "%d", count);
        if (state == Grade.State.RUN_AGAIN) {
            terminal.tell("", "This can happen after a pause or on a busy computer, for example. The page has the details.");
        }
    }

    private void tellWhoWrote(Term.Row row) {
        var grade = row.grade();
        if (grade.taskScore().isPresent()) {
            terminal.tell("tasks", "%s, %s: %s%s", row.name(), grade.lab(), TaskResult.summary(grade.tasksShown()),
                grade.countsTasks() ? "; of the solved, " + new SameAsOurs(grade.counted()).inWords() : "");
        }
        if (!grade.ourShare().isEmpty() && !grade.ourShare().startsWith(Grade.AROUND_TASKS)) {
            terminal.tell("our code", "%s, %s: %s", row.name(), grade.lab(), grade.ourShare());
        }
    }

    /** @param byTasks true if this run has counted tasks */
    void tellWhatCounts(boolean byTasks) {
        for (var each : term.labs().stream().filter(name -> !term.tasksCountedIn(name).isEmpty()).toList()) {
            var tasks = term.tasksCountedIn(each);
            terminal.tell("counted", "%s: the %d tasks of %s%s", each, tasks.size(),
                Course.inWords(tasks.stream().map(TaskResult::lab).distinct().toList()), byTasks ? "" : ", as in an earlier run");
            term.everybody().forEach(person -> term.counted(person, each).map(Term.Row::grade)
                .filter(grade -> grade.state() == Grade.State.NOT_GRADED)
                .ifPresent(grade -> terminal.tell("no mark", "%s: %s", person, grade.firstFailure())));
        }
        if (!byTasks && grades.stream().anyMatch(grade -> grade.taskScore().isPresent())) {
            terminal.say("");
            terminal.say("These points come from the checks: our code passes them, and one open task can fail nearly all.");
            terminal.say("If your class works task by task, add --tasks to count the solved tasks instead.");
        }
    }

    private void tellWho(String about, String heading, Predicate<Term.Row> which) {
        var names = term.rows().stream().filter(which).map(Term.Row::name).distinct().toList();
        if (!names.isEmpty()) {
            terminal.tell(about, "%s%s", heading, String.join("; ", names));
        }
    }
}
