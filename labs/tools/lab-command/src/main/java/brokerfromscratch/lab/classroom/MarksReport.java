package brokerfromscratch.lab.classroom;

import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.tasks.TaskResult;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Tells the instructor which marks a run has changed, and which marks of other labs need a run of their own. */
record MarksReport(Term term, List<Grade> run, Terminal terminal) {

    /** @param commandFor returns the command that grades this run's submissions for a lab */
    void tell(Term before, UnaryOperator<String> commandFor) {
        for (var lab : term.labs()) {
            if (before.labs().contains(lab)) {
                var missing = Grade.without(Grade.Origin.NONE, lab, Grade.State.MISSING, "");
                before.everybody().forEach(person -> gradeIn(term, person, lab)
                    .ifPresent(now -> tellChange(person, gradeIn(before, person, lab).orElse(missing), now)));
            }
            if (term.tasksCountedIn(lab).isEmpty()) {
                tellIfLeftWithChecks(lab);
            } else {
                tellOverlap(lab);
                tellHomework(lab, commandFor);
            }
        }
    }

    private void tellChange(String person, Grade old, Grade now) {
        if (!old.result().equals(now.result())) {
            terminal.tell("changed", "%s, %s: from %s to %s", person, now.lab(), old.result(), now.result());
        }
        for (var task : now.tasks()) {
            old.tasks().stream().filter(was -> was.id().equals(task.id()) && was.isSolved() != task.isSolved())
                .forEach(was -> terminal.tell("changed", "%s, %s: %s was %s, and is now %s", person, now.lab(), task.method(),
                    was.state().inWords(), task.state().inWords()));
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

    private void tellHomework(String lab, UnaryOperator<String> commandFor) {
        var withPartnersAnswers = new LinkedHashSet<String>();
        var hasHomework = false;
        for (var person : term.everybody()) {
            var byPartners = uncredited(person, lab).stream().collect(Collectors.groupingBy(
                method -> partnersWhoBrought(method, person), LinkedHashMap::new, Collectors.joining(", ")));
            var homework = byPartners.remove(List.of());
            if (homework != null) {
                terminal.tell("homework", "%s, %s: has since solved %s", person, lab, homework);
                hasHomework = true;
            }
            byPartners.forEach((partners, methods) -> {
                terminal.tell("partner", "%s, %s: no points for %s, which %s had already handed in", person, lab, methods,
                    String.join(" and ", partners));
                withPartnersAnswers.add(person);
            });
        }
        if (hasHomework) {
            tellHowToCredit(commandFor.apply(lab), withPartnersAnswers);
        }
    }

    private void tellHowToCredit(String command, Set<String> withPartnersAnswers) {
        terminal.tell("", "To credit the homework: %s", command);
        terminal.tell("", "Each person's better hand-in then counts.");
        if (!withPartnersAnswers.isEmpty()) {
            terminal.tell("", "That includes a partner's answers, so correct these marks before you import them: %s",
                String.join("; ", withPartnersAnswers));
        }
    }

    /** Returns the methods of the tasks that count in a lab, and that only a later lab's hand-in in this run has solved. */
    private List<String> uncredited(String person, String lab) {
        var credited = gradeIn(term, person, lab).stream().flatMap(grade -> grade.counted().stream())
            .filter(TaskResult::isSolved).map(TaskResult::id).toList();
        var lacking = term.tasksCountedIn(lab).stream().map(TaskResult::id).filter(id -> !credited.contains(id)).toList();
        return term.rowsOf(person).stream().map(Term.Row::grade).filter(grade -> grade.lab().compareTo(lab) > 0 && isNew(grade))
            .flatMap(grade -> grade.tasks().stream()).filter(task -> task.isSolved() && lacking.contains(task.id()))
            .map(TaskResult::method).distinct().toList();
    }

    /** Returns those partners in a person's first hand-in with this task solved who had solved it in an earlier hand-in. */
    private List<String> partnersWhoBrought(String method, String person) {
        var first = firstToSolve(method, person);
        return first.people().stream()
            .filter(partner -> firstToSolve(method, partner).grade().lab().compareTo(first.grade().lab()) < 0).toList();
    }

    /** Returns the earliest of a person's rows in which the task is solved, and of those the one with the fewest people. */
    private Term.Row firstToSolve(String method, String person) {
        return term.rowsOf(person).stream()
            .filter(row -> row.grade().tasks().stream().anyMatch(task -> task.isSolved() && task.method().equals(method)))
            .min(Comparator.comparing((Term.Row row) -> row.grade().lab()).thenComparingInt(row -> row.people().size()))
            .orElseThrow();
    }

    private boolean isNew(Grade grade) {
        return run.stream().anyMatch(each -> each.lab().equals(grade.lab()) && each.origin().equals(grade.origin()));
    }

    private static Optional<Grade> gradeIn(Term someTerm, String person, String lab) {
        return someTerm.counted(person, lab).map(Term.Row::grade);
    }
}
