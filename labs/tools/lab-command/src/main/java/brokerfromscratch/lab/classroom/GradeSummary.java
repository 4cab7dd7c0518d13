package brokerfromscratch.lab.classroom;

import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.tasks.TaskResult;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells the instructor what a run has found, and where its files are.
 *
 * @param grades of this run
 */
record GradeSummary(Term term, List<Grade> grades, Terminal terminal) {

    void tellResults() {
        var files = grades.stream().map(Grade::origin).collect(Collectors.toSet());
        var labs = grades.stream().map(Grade::lab).collect(Collectors.toCollection(TreeSet::new));
        Predicate<Grade> isNewFile = file -> labs.contains(file.lab()) && files.contains(file.origin());
        Predicate<Term.Row> isNew = row -> isNewFile.test(row.grade());
        tellCounts(isNewFile);
        labs.forEach(lab -> tellWho("missing", lab + ": ", row -> row.grade().lab().equals(lab) && isMissing(row)));
        var sameNames = new SameNames(term, isNewFile, terminal);
        var unknown = term.everybody().stream().filter(name -> !term.roster().has(name) && !sameNames.isUnclear(name)).toList();
        if (!term.roster().people().isEmpty() && !unknown.isEmpty()) {
            terminal.tell("unknown", "not in the roster: %s", String.join("; ", unknown));
        }
        term.rows().stream().map(row -> row.grade().lab()).distinct().forEach(sameNames::tell);
        tellWho("pairs", "", isNew.and(row -> row.people().size() > 1));
        tellWho("copies", "notes on ", isNew.and(row -> !row.copies().isEmpty()));
        term.grades().stream().filter(isNewFile).flatMap(this::otherLab).distinct()
            .forEach(line -> terminal.tell("other lab", "%s", line));
        term.rows().stream().filter(isNew.and(row -> !row.countsFor().isEmpty())).forEach(this::tellWhoWrote);
        if (term.rows().stream().anyMatch(isNew.and(row -> row.grade().countsTasks()))) {
            terminal.tell("", SameAsOurs.CAUTION);
        }
    }

    private void tellCounts(Predicate<Grade> isNew) {
        var ofOtherWeeks = term.grades().stream().filter(isNew.and(file -> file.use() == Filing.Use.NEVER))
            .map(file -> List.of(file.origin(), file.lab())).collect(Collectors.toSet());
        var byWeek = grades.stream().collect(Collectors.partitioningBy(
            file -> file.state() != Grade.State.RUN_AGAIN && ofOtherWeeks.contains(List.of(file.origin(), file.lab()))));
        byWeek.get(false).stream().collect(Collectors.groupingBy(Grade::state, TreeMap::new, Collectors.counting()))
            .forEach(this::tellCount);
        if (!byWeek.get(true).isEmpty()) {
            terminal.tell("set aside", "%d of other weeks", byWeek.get(true).size());
        }
    }

    private static boolean isMissing(Term.Row row) {
        return row.grade().state() == Grade.State.MISSING;
    }

    /** Names those who have nothing but a file for another lab, unless the instructor has asked to grade later ones. */
    private Stream<String> otherLab(Grade file) {
        var isOutOfTurn = !file.noteOnLab().isEmpty() || file.use() == Filing.Use.IF_ALONE;
        var people = term.peopleOf(file).stream().filter(person -> term.marks().result(person, file.lab())
            .map(result -> isOutOfTurn && result.file() == file).orElse(!file.isForItsLab())).toList();
        return people.isEmpty() ? Stream.empty()
            : Stream.of("%s, %s: %s%s.".formatted(String.join(" & ", people), file.lab(), Grade.MADE_FOR, file.madeFor()));
    }

    /**
     * In a wrong code page, only the letters outside ASCII change. So it shows those names when the roster is new, and whenever
     * one of them is missing.
     */
    void tellEncoding(boolean isNewRoster) {
        var labs = grades.stream().map(Grade::lab).collect(Collectors.toSet());
        var names = term.roster().people().stream().map(Roster.Person::shown).filter(name -> !name.matches("\\p{ASCII}*"))
            .filter(name -> isNewRoster
                || term.rowsOf(name).stream().anyMatch(row -> isMissing(row) && labs.contains(row.grade().lab())))
            .toList();
        if (term.roster().isEncodingGuessed() && !names.isEmpty()) {
            terminal.tell("roster", "It isn't Unicode, so it was read as Windows-1252 (Western European): %s",
                String.join("; ", names));
            terminal.tell("", "If a name looks wrong, save the roster as \"CSV UTF-8\" and give it with --roster.");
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
            terminal.tell("tasks", "%s, %s: %s%s", String.join(" & ", row.countsFor()), grade.lab(),
                TaskResult.summary(grade.tasksShown()),
                grade.countsTasks() ? "; of the solved, " + new SameAsOurs(grade.counted()).inWords() : "");
        }
        if (!grade.ourShare().isEmpty() && !grade.ourShare().startsWith(Grade.AROUND_TASKS)) {
            terminal.tell("our code", "%s, %s: %s", row.name(), grade.lab(), grade.ourShare());
        }
    }

    void tellWhatCounts() {
        var graded = grades.stream().map(Grade::lab).collect(Collectors.toSet());
        for (var each : term.labs().stream().filter(name -> !term.tasksCountedIn(name).isEmpty()).toList()) {
            var tasks = term.tasksCountedIn(each);
            terminal.tell("counted", "%s: the %d tasks of %s%s", each, tasks.size(),
                Course.inWords(tasks.stream().map(TaskResult::lab).distinct().toList()),
                graded.contains(each) ? "" : ", as in an earlier run");
            term.everybody().forEach(person -> term.counted(person, each).map(Term.Row::grade)
                .filter(grade -> grade.state() == Grade.State.NOT_GRADED)
                .ifPresent(grade -> terminal.tell("no mark", "%s: %s", person, grade.firstFailure())));
        }
        if (grades.stream().anyMatch(grade -> !grade.scores().isEmpty() && grade.taskScore().isPresent())) {
            terminal.say("");
            terminal.say("These points come from the checks, where one open task can fail nearly all.");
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
