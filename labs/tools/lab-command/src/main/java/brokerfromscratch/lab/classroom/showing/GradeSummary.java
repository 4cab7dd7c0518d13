package brokerfromscratch.lab.classroom.showing;

import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.classroom.deciding.Corrections;
import brokerfromscratch.lab.classroom.deciding.Person;
import brokerfromscratch.lab.classroom.platforms.Roster;
import brokerfromscratch.lab.classroom.running.Grade;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.tasks.TaskResult;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Tells the instructor what a run has found, and where its files are.
 *
 * @param grades of this run
 */
public record GradeSummary(Term term, Set<String> labs, List<Grade> grades, Roster roster, Terminal terminal) {

    public void tell(Path out, Repository repository) {
        var files = grades.stream().map(Grade::origin).collect(Collectors.toSet());
        Predicate<Row> isGraded = row -> row.grade().hasLab() ? labs.contains(row.grade().lab())
            : files.contains(row.grade().origin());
        var isNew = isGraded.and(row -> files.contains(row.grade().origin()));
        grades.stream().collect(Collectors.groupingBy(Grade::state, TreeMap::new, Collectors.counting()))
            .forEach(this::tellCount);
        labs.forEach(lab -> tellWho("missing", lab + ": ", row -> row.grade().lab().equals(lab)
            && row.entry().isMissing()));
        term.rows().stream().filter(isGraded.and(row -> !row.countsFor().isEmpty() || isNew.test(row) && row.people().isEmpty()))
            .forEach(row -> row.entry().credit().doubts()
                .forEach(doubt -> terminal.tell("unclear", "%s: %s", fileOf(row), doubt)));
        tellSameNames(isNew);
        tellWho("pairs", "", isNew.and(row -> row.people().size() > 1));
        tellWho("copies", "notes on ", isNew.and(row -> !row.copies().isEmpty()));
        term.rows().stream().filter(isNew.and(row -> !row.countsFor().isEmpty())).forEach(this::tellWhoWrote);
        if (term.rows().stream().anyMatch(isNew.and(row -> row.grade().countsTasks()))) {
            terminal.tell("", SameAsOurs.CAUTION);
        }
        term.rows().stream().filter(isGraded.and(row -> row.entry().isCorrected()))
            .forEach(row -> terminal.tell("corrected", "%s, %s: %s", row.name(), row.grade().lab(), row.result()));
        tellRoster();
        tellWhatCounts();
        terminal.tell("page", "%s", repository.show(out.resolve(GradeTable.PAGE)));
        terminal.tell("CSV", "%s", repository.show(out.resolve(GradeTable.CSV)));
        terminal.tell("totals", "%s", repository.show(out.resolve(GradeTable.TOTALS)));
        if (!TaskTable.rowsOf(term).isEmpty()) {
            terminal.tell("by task", "%s", repository.show(out.resolve(TaskTable.CSV)));
        }
        terminal.tell("feedback", "%s", repository.show(out.resolve(Feedback.FOLDER)));
    }

    private static String fileOf(Row row) {
        return row.grade().origin().file();
    }

    /** Without a roster or a platform, only a typed name says that several files are one person's. */
    private void tellSameNames(Predicate<Row> isNew) {
        term.rows().stream().filter(isNew.and(row -> row.people().size() == 1 && row.entry().credit().senders().isEmpty()
                && !row.entry().isCorrected() && term.person(row.name()).standing() == Person.Standing.GUEST))
            .collect(Collectors.groupingBy(row -> List.of(row.name(), row.grade().lab(), row.grade().week()), LinkedHashMap::new,
                Collectors.counting())).forEach((key, count) -> {
                    if (count > 1) {
                        terminal.tell("same name", "%s: %d files with the name %s count as one person's. If they aren't, ask "
                            + "for files made with --name EMAIL", key.get(1), count, key.get(0));
                    }
                });
    }

    private void tellRoster() {
        // In a wrong code page, only the letters outside ASCII change.
        var names = roster.named().stream().map(Roster.Row::name).filter(name -> !name.matches("\\p{ASCII}*")).toList();
        if (roster.isEncodingGuessed() && !names.isEmpty()) {
            terminal.tell("roster", "It isn't Unicode, so it was read as Windows-1252 (Western European): %s",
                String.join("; ", names));
            terminal.tell("", "If a name looks wrong, save the roster as \"CSV UTF-8\" and give it with --roster.");
        }
        var people = term.people().find(roster.named());
        for (var lab : term.labs().stream().filter(labs::contains).toList()) {
            var teams = term.book().labs().get(lab).options().teams();
            if (people.entrySet().stream().anyMatch(each -> !each.getKey().teams().isEmpty()
                    && !each.getKey().teams().equals(teams.get(each.getValue().key())))) {
                terminal.tell("teams", "%s keeps its teams. To give it those of this roster, add --new-teams", lab);
            }
        }
    }

    private void tellCount(Grade.State state, long count) {
        terminal.tell(state.inWords(), "%d", count);
        if (state == Grade.State.RUN_AGAIN) {
            terminal.tell("", "This can happen after a pause or on a busy computer, for example. The page has the details.");
        }
    }

    private void tellWhoWrote(Row row) {
        var grade = row.grade();
        if (grade.taskScore().isPresent()) {
            terminal.tell("tasks", "%s, %s: %s%s", String.join(" & ", row.countsFor()), grade.lab(),
                TaskResult.summary(grade.tasksShown()),
                grade.countsTasks() ? "; of the solved, " + new SameAsOurs(grade.counted()).inWords() : "");
        }
        if (!grade.ourShare().isAroundTasks()) {
            grade.ourShare().inWords()
                .ifPresent(share -> terminal.tell("our code", "%s, %s: %s", row.name(), grade.lab(), share));
        }
        if (!row.entry().isFinal()) {
            terminal.tell("no mark", "%s (%s): %s", row.name(), fileOf(row), grade.firstFailure());
        }
    }

    private void tellWhatCounts() {
        for (var lab : term.labs()) {
            var tasks = term.tasksCountedIn(lab);
            if (!tasks.isEmpty()) {
                terminal.tell("counted", "%s: the %d tasks of %s%s", lab, tasks.size(),
                    Course.inWords(tasks.stream().map(TaskResult::lab).distinct().toList()),
                    labs.contains(lab) ? "" : ", as in an earlier run");
            }
            if (labs.contains(lab) && term.book().labs().get(lab).options().homework()) {
                terminal.tell("counted", "%s: later files, too. To take that back, grade it with --no-homework", lab);
            }
        }
        term.book().corrections().stream().map(Corrections.Row::lab).distinct()
            .filter(lab -> !term.results().maximum(lab).isKnown())
            .forEach(lab -> terminal.tell("corrected", "The rows for %s count in the totals once that lab is graded.", lab));
        if (grades.stream().anyMatch(grade -> !grade.scores().isEmpty() && grade.taskScore().isPresent())) {
            terminal.tell("counted", "These points come from the checks, where one open task can fail nearly all.");
            terminal.tell("", "If your class works task by task, add --tasks to count the solved tasks instead.");
        }
    }

    private void tellWho(String about, String heading, Predicate<Row> which) {
        var names = term.rows().stream().filter(which).map(Row::name).distinct().toList();
        if (!names.isEmpty()) {
            terminal.tell(about, "%s%s", heading, String.join("; ", names));
        }
    }
}
