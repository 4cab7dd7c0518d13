package brokerfromscratch.lab.classroom;

import brokerfromscratch.lab.Terminal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Writes an {@link ImportFile} for each lab, if the roster is a platform's export of grades, and reports who is not in it.
 *
 * @param withOptional true if full marks need the optional points, too
 */
record Imports(Term term, HandEntered byHand, boolean withOptional, Terminal terminal) {

    /**
     * @param graded      the labs of this run
     * @param changed     those in which it has changed a mark. A file with their earlier marks is replaced or deleted
     * @param isNewRoster true if the roster was given in this run
     */
    void writeTo(OutputFiles out, List<String> graded, Set<String> changed, boolean isNewRoster) throws IOException {
        var export = term.roster().export();
        List<String> labs = switch (export.kind()) {
            case NONE -> List.of();
            case MOODLE_WORKSHEET -> labsOfWorksheet(isNewRoster ? graded : List.of());
            case CANVAS, MOODLE -> term.labs();
        };
        for (var lab : term.labs()) {
            for (var kind : Export.Kind.values()) {
                if (kind == export.kind() && labs.contains(lab)) {
                    write(lab, out);
                } else if (changed.contains(lab)) {
                    out.delete(ImportFile.nameFor(kind, lab));
                }
            }
            var isDue = graded.contains(lab) || changed.contains(lab);
            if (export.kind() == Export.Kind.MOODLE_WORKSHEET && isDue && !labs.contains(lab)) {
                terminal.tell("import", "not written for %s: give the worksheet of that assignment with --roster", lab);
            }
        }
        byHand.writeTo(out);
    }

    /**
     * Returns the labs whose submissions have the worksheet's participant numbers, which Moodle gives out for each assignment.
     * The submissions of teams have no such numbers; then it returns {@code otherwise}. Homework belongs to a later assignment.
     */
    private List<String> labsOfWorksheet(List<String> otherwise) {
        var files = term.grades().stream().filter(file -> term.peopleOf(file).stream()
            .anyMatch(person -> term.roster().export().hasParticipant(person, file.origin().sender()))).toList();
        var found = files.stream().filter(file -> file.use() == Filing.Use.ALWAYS && file.teamsOf().equals(file.labNumber()))
            .map(Grade::lab).distinct().toList();
        return found.isEmpty() ? otherwise : found;
    }

    private void write(String lab, OutputFiles out) throws IOException {
        var export = term.roster().export();
        var scores = new LinkedHashMap<String, Grade.Score>();
        export.rows().keySet().forEach(person -> score(person, lab).ifPresent(score -> scores.put(person, score)));
        var graded = Set.copyOf(scores.keySet());
        var kept = new ArrayList<String>();
        scores.entrySet().removeIf(each -> byHand.instead(each.getValue(), export, each.getKey(), lab).filter(grade -> kept.add(
            "%s, %s: the export has %s, which isn't a mark of ours, so it stays in place of %s"
                .formatted(each.getKey(), lab, grade, each.getValue().inWords()))).isPresent());
        var file = scores.isEmpty() ? null : ImportFile.of(export, lab, scores).orElse(null);
        if (file == null) {
            terminal.tell("import", "not written for %s: %s", lab, graded.isEmpty() ? "nobody in the roster was graded"
                : scores.isEmpty() ? "all grades were entered by hand"
                : "the worksheet has no maximum grade. Grade the assignment in points, not on a scale");
            out.delete(ImportFile.nameFor(export.kind(), lab));         // it may have counted something else
        } else {
            out.write(ImportFile.nameFor(export.kind(), lab), file.csv());
            terminal.tell("import", "%s", out.pathOf(ImportFile.nameFor(export.kind(), lab)));
            var points = withOptional ? "all points" : "core points";
            terminal.tell("", "%s, %s", term.tasksCountedIn(lab).isEmpty() ? points : "solved tasks", file.summary());
        }
        var leftOut = term.everybody().stream()
            .filter(person -> !graded.contains(person) && term.counted(person, lab).isPresent()).toList();
        if (!leftOut.isEmpty()) {
            terminal.tell("", "left out (missing, not graded or unknown): %s", String.join("; ", leftOut));
        }
        kept.forEach(line -> terminal.tell("by hand", "%s", line));
    }

    /** Returns the score to import; nothing if the submission must be run again, or has a task that couldn't be judged. */
    private Optional<Grade.Score> score(String person, String lab) {
        return term.counted(person, lab).map(Term.Row::grade)
            .filter(grade -> grade.state() != Grade.State.RUN_AGAIN && grade.state() != Grade.State.NOT_GRADED)
            .flatMap(withOptional ? Grade::total : Grade::core);
    }
}
