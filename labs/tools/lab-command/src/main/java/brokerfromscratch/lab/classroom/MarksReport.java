package brokerfromscratch.lab.classroom;

import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.tasks.TaskResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells the instructor which marks a run has changed, and which marks of other labs need a run of their own. */
record MarksReport(Term term, List<Grade> run, Terminal terminal) {

    /** Prints every difference from the grade book as it was before this run and its roster, and returns the labs with one. */
    Set<String> tellChanges(Term before) {
        var formerNames = new HashMap<String, String>();
        term.roster().predecessorsIn(before.roster().people()).forEach((person, old) -> {
            formerNames.put(person.shown(), old.shown());
            if (!person.name().equals(old.name()) && !Names.exact(person.name()).equals(Names.exact(old.name()))) {
                terminal.tell("renamed", "%s is now %s, with the same marks", old.shown(), person.shown());
            }
        });
        var people = Stream.concat(term.everybody().stream(), before.everybody().stream()
            .filter(name -> !formerNames.containsValue(name))).distinct().toList();
        var changed = new TreeSet<String>();
        for (var lab : before.labs()) {
            for (var person : people) {
                var lines = changes(gradeIn(before, formerNames.getOrDefault(person, person), lab), gradeIn(term, person, lab));
                lines.forEach(line -> terminal.tell("changed", "%s, %s: %s", person, lab, line));
                lines.stream().findAny().ifPresent(any -> changed.add(lab));
            }
        }
        return changed;
    }

    private static List<String> changes(Grade old, Grade now) {
        var lines = new ArrayList<String>();
        if (!old.result().equals(now.result())) {
            lines.add("from %s to %s".formatted(old.result(), now.result()));
        } else if (!old.inParts().equals(now.inParts())) {
            lines.add("from %s to %s".formatted(old.inParts(), now.inParts()));
        }
        for (var task : now.tasks()) {
            old.tasks().stream().filter(was -> was.id().equals(task.id()) && was.isSolved() != task.isSolved()).forEach(was ->
                lines.add("%s was %s, and is now %s".formatted(task.method(), was.state().inWords(), task.state().inWords())));
        }
        return lines;
    }

    /** @param commandFor returns the command that credits this run's submissions in a lab */
    void tellOtherLabs(UnaryOperator<String> commandFor) {
        var origins = run.stream().map(Grade::origin).collect(Collectors.toSet());
        for (var lab : term.labs()) {
            if (term.tasksCountedIn(lab).isEmpty()) {
                tellIfLeftWithChecks(lab);
            } else {
                tellOverlap(lab);
                tellHomework(lab, origins, commandFor);
            }
        }
    }

    private void tellIfLeftWithChecks(String lab) {
        var hasTasks = term.rows().stream().map(Term.Row::grade)
            .anyMatch(grade -> grade.lab().equals(lab) && !grade.tasks().isEmpty());
        if (hasTasks && run.stream().anyMatch(grade -> grade.state() == Grade.State.BY_TASKS)) {
            terminal.tell("unchanged", "%s still counts checks. To count its tasks, grade it again with --tasks", lab);
        }
    }

    private void tellOverlap(String lab) {
        var tasks = term.tasksCountedIn(lab);
        var earlier = term.labs().stream()
            .filter(other -> !other.equals(lab) && tasks.stream().anyMatch(task -> other.startsWith(task.lab()))).toList();
        if (!earlier.isEmpty()) {
            terminal.tell("overlap", "%s keeps its marks, which include the tasks of %s.", lab, String.join(" and ", earlier));
            terminal.tell("", "The totals count each task once. Before you import these labs, grade %s again.", lab);
        }
    }

    private void tellHomework(String lab, Set<Grade.Origin> origins, UnaryOperator<String> commandFor) {
        var hasHomework = false;
        for (var person : term.everybody()) {
            var byPartners = uncredited(person, lab, origins).collect(Collectors.groupingBy(
                task -> term.marks().partnersWhoBrought(task, person), LinkedHashMap::new,
                Collectors.mapping(TaskResult::method, Collectors.joining(", "))));
            var homework = byPartners.remove(List.of());
            if (homework != null) {
                terminal.tell("homework", "%s, %s: has since solved %s", person, lab, homework);
                hasHomework = true;
            }
            byPartners.forEach((partners, methods) -> terminal.tell("partner",
                "%s, %s: no points for %s, which %s had already handed in", person, lab, methods,
                String.join(" and ", partners)));
        }
        if (hasHomework) {
            terminal.tell("", "To credit the homework: %s", commandFor.apply(lab));
            terminal.tell("", "Each person's better hand-in then counts.");
        }
    }

    /** Returns the tasks of a lab for which a person has no point, although one of their files in this run solves them. */
    private Stream<TaskResult> uncredited(String person, String lab, Set<Grade.Origin> origins) {
        var credited = gradeIn(term, person, lab).counted().stream().filter(TaskResult::isSolved).map(TaskResult::id).toList();
        var solved = term.marks().filesOf(person).stream().filter(file -> origins.contains(file.origin()))
            .flatMap(file -> file.tasks().stream().filter(task -> task.isSolved() && (lab.compareTo(term.marks().weekOf(file)) < 0
                || !term.marks().partnersWhoBrought(task, person).isEmpty() && file.lab().equals(lab))))
            .map(TaskResult::id).toList();
        return term.tasksCountedIn(lab).stream().filter(task -> solved.contains(task.id()) && !credited.contains(task.id()));
    }

    private static Grade gradeIn(Term someTerm, String person, String lab) {
        return someTerm.counted(person, lab).map(Term.Row::grade).orElseGet(() -> Grade.missing(lab));
    }
}
