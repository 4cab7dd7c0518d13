package brokerfromscratch.lab.classroom;

import brokerfromscratch.lab.Terminal;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/**
 * Writes an {@link ImportFile} for each lab, if the roster is a platform's export of grades, and reports who is not in it.
 *
 * @param withOptional true if full marks need the optional points, too
 */
record Imports(Term term, boolean withOptional, Terminal terminal) {

    /**
     * @param graded      the labs of this run
     * @param isNewRoster true if the roster was given in this run
     */
    void writeTo(OutputFiles out, List<String> graded, boolean isNewRoster) throws IOException {
        var export = term.roster().export();
        if (export.kind() == Export.Kind.NONE) {
            return;
        }
        List<String> likelyLabs = isNewRoster ? graded : List.of();
        var labs = export.kind() == Export.Kind.MOODLE_WORKSHEET ? labsOfWorksheet(likelyLabs) : term.labs();
        for (var lab : term.labs()) {
            if (labs.contains(lab)) {
                write(lab, out);
            } else if (graded.contains(lab)) {
                terminal.tell("import", "not written for %s: give the worksheet of that assignment with --roster", lab);
            }
        }
    }

    /**
     * Returns the labs whose submissions have the worksheet's participant numbers, which Moodle gives out for each assignment.
     * The submissions of teams have no such numbers; then it returns {@code otherwise}.
     */
    private List<String> labsOfWorksheet(List<String> otherwise) {
        var found = term.rows().stream().filter(row -> row.people().stream()
                .anyMatch(person -> term.roster().export().hasParticipant(person, row.grade().origin().sender())))
            .map(row -> row.grade().lab()).distinct().toList();
        return found.isEmpty() ? otherwise : found;
    }

    private void write(String lab, OutputFiles out) throws IOException {
        var export = term.roster().export();
        var scores = new LinkedHashMap<String, Grade.Score>();
        export.rows().keySet().forEach(person -> score(person, lab).ifPresent(score -> scores.put(person, score)));
        var file = scores.isEmpty() ? null : ImportFile.of(export, lab, scores).orElse(null);
        if (file == null) {
            terminal.tell("import", "not written for %s: %s", lab, scores.isEmpty() ? "nobody in the roster was graded"
                : "the worksheet has no maximum grade. Grade the assignment in points, not on a scale");
            out.delete(ImportFile.nameFor(export, lab));         // it may have counted something else
        } else {
            out.write(ImportFile.nameFor(export, lab), file.csv());
            terminal.tell("import", "%s", out.pathOf(ImportFile.nameFor(export, lab)));
            var points = withOptional ? "all points" : "core points";
            terminal.tell("", "%s, %s", term.tasksCountedIn(lab).isEmpty() ? points : "solved tasks", file.summary());
        }
        var leftOut = term.everybody().stream()
            .filter(person -> !scores.containsKey(person) && term.counted(person, lab).isPresent()).toList();
        if (!leftOut.isEmpty()) {
            terminal.tell("", "left out (missing, not graded or unknown): %s", String.join("; ", leftOut));
        }
    }

    /** Returns the score to import; nothing if the submission must be run again, or has a task that couldn't be judged. */
    private Optional<Grade.Score> score(String person, String lab) {
        return term.counted(person, lab).map(Term.Row::grade)
            .filter(grade -> grade.state() != Grade.State.RUN_AGAIN && grade.state() != Grade.State.NOT_GRADED)
            .flatMap(withOptional ? Grade::total : Grade::core);
    }
}
