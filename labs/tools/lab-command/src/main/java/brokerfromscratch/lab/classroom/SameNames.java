package brokerfromscratch.lab.classroom;

import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.course.LearnerContext;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Tells the instructor where one name may stand for several people, and how to tell them apart.
 *
 * @param isNew       true for the rows of this run
 * @param labsOfFiles see {@link Grading#labsOfFiles}
 */
record SameNames(Term term, Predicate<Term.Row> isNew, Map<Grade.Origin, String> labsOfFiles, Terminal terminal) {

    /** Returns true if this row of the totals belongs to nobody because its name fits several people in the roster. */
    boolean isUnclear(String person) {
        return term.rowsOf(person).stream().flatMap(row -> term.doubtsOf(row).stream())
            .anyMatch(doubt -> doubt.person().equals(person) && !doubt.isCredited());
    }

    void tell() {
        term.rows().stream().map(row -> row.grade().lab()).distinct().forEach(this::tell);
    }

    private void tell(String lab) {
        var doubts = term.rows().stream().filter(row -> row.grade().lab().equals(lab))
            .flatMap(row -> term.doubtsOf(row).stream().filter(doubt -> isOpen(doubt, row))).distinct().toList();
        var merged = term.everybody().stream().filter(person -> mayBeSeveral(person, lab)).toList();
        doubts.forEach(doubt -> tell(doubt, lab));
        merged.forEach(person -> tell(lab, "%d files with the name %s count as one person's, and the best one gives the mark"
            .formatted(graded(person, lab).size(), person)));
        if (!merged.isEmpty() || doubts.stream().anyMatch(doubt -> doubt.alias().isEmpty())) {
            terminal.tell("", "To tell people apart, ask each for a new file%s: %s",
                term.roster().people().isEmpty() ? "" : " with their address in the roster",
                LearnerContext.type("hand-in", lab.isEmpty() ? "NN" : lab.substring(0, 2), "--name EMAIL"));
        }
    }

    private void tell(AuthorMatcher.Doubt doubt, String lab) {
        if (doubt.isCredited()) {
            tell(lab, "a file counts for %s, but may be from %s, who is missing"
                .formatted(doubt.person(), String.join(" or ", missing(doubt, lab))));
        } else {
            tell(lab, "%s fits several people in the roster, so it counts for none of them: %s"
                .formatted(doubt.person(), String.join("; ", doubt.people())));
        }
        if (!doubt.alias().isEmpty()) {
            terminal.tell("", "In the roster, enter %s in the right person's Alias column.", doubt.alias());
        }
    }

    private void tell(String lab, String text) {
        terminal.tell("same name", "%s%s", lab.isEmpty() ? "" : lab + ": ", text);
    }

    /** An old file stays in the grade book, but it no longer matters once everybody has a new one. */
    private boolean isOpen(AuthorMatcher.Doubt doubt, Term.Row row) {
        var isAnybodyMissing = !missing(doubt, row.grade().lab()).isEmpty();
        return doubt.isCredited() ? isNew.test(row) && isAnybodyMissing : isNew.test(row) || isAnybodyMissing;
    }

    private List<String> missing(AuthorMatcher.Doubt doubt, String lab) {
        return doubt.people().stream()
            .filter(person -> term.counted(person, lab).filter(row -> row.grade().state() == Grade.State.MISSING).isPresent())
            .toList();
    }

    /** Returns true if only a typed name says that several files are one person's. A roster or a platform knows better. */
    private boolean mayBeSeveral(String person, String lab) {
        var rows = graded(person, lab);
        return rows.stream().anyMatch(one -> rows.stream().anyMatch(other -> one != other && mayBeNamesakes(one, other)))
            && rows.stream().anyMatch(isNew) && !term.roster().has(person) && !isUnclear(person);
    }

    /** It's usual that both of a pair hand in their file, and that a new pair hands in one partner's homework later. */
    private boolean mayBeNamesakes(Term.Row one, Term.Row other) {
        var origin = one.grade().origin();
        if (origin.fromPlatform() || !madeFor(one.grade()).equals(madeFor(other.grade()))) {
            return false;
        }
        return one.people().equals(other.people()) ? one.people().size() == 1
            : origin.folder().equals(other.grade().origin().folder());
    }

    /** Leaves out the files of other weeks if there is one that was made for this lab. */
    private List<Term.Row> graded(String person, String lab) {
        var all = term.rowsOf(person).stream().filter(row -> row.grade().lab().equals(lab) && row.grade().hasResults()).toList();
        var forThisLab = all.stream().filter(row -> lab.startsWith(madeFor(row.grade()))).toList();
        return forThisLab.isEmpty() ? all : forThisLab;
    }

    /** Returns the number of the lab for which a file was made. The grade book remembers only an earlier one, in a note. */
    private String madeFor(Grade grade) {
        var noted = grade.madeFor().replaceAll("\\D", "");
        return labsOfFiles.getOrDefault(grade.origin(), noted.isEmpty() ? grade.lab().substring(0, 2) : noted);
    }
}
