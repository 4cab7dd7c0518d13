package brokerfromscratch.lab.classroom;

import brokerfromscratch.lab.Terminal;
import java.util.List;

/**
 * The stored marks that count for other people than in the tables of an earlier release, because the {@link NameRules} differ.
 *
 * @param lines one for each mark
 */
record MovedMarks(List<String> lines) {

    /**
     * @param stored the grade book with the roster that those tables had
     * @param now    the same grades with the roster of this run
     */
    static MovedMarks of(Term stored, NameRules rulesOfTables, Term now) {
        var earlier = new AuthorMatcher(stored.rosters(), stored.grades(), rulesOfTables);
        return new MovedMarks(stored.grades().stream().filter(Grade::hasResults).filter(grade -> {
            var people = earlier.of(grade).people();
            return !people.equals(stored.peopleOf(grade)) && !people.equals(now.peopleOf(grade));
        }).map(grade -> "%s, %s (%s): from %s to %s".formatted(grade.lab(), grade.origin().file(), grade.result(),
            String.join(" & ", earlier.of(grade).people()), String.join(" & ", now.peopleOf(grade)))).toList());
    }

    void tell(Terminal terminal) {
        if (!lines.isEmpty()) {
            terminal.say("%nThis release reads some names differently. Check these stored marks, and your corrections of them:"
                .formatted());
            lines.forEach(line -> terminal.tell("moved", "%s", line));
            terminal.say("");
        }
    }
}
