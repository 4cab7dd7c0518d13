package brokerfromscratch.lab.classroom;

import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.course.LearnerContext;
import java.util.List;
import java.util.function.Predicate;

/**
 * Tells the instructor where one name may stand for several people, and how to tell them apart.
 *
 * @param isNew true for the files of this run
 */
record SameNames(Term term, Predicate<Grade> isNew, Terminal terminal) {

    /** Returns true if this row of the totals belongs to nobody because its name fits several people in the roster. */
    boolean isUnclear(String person) {
        return term.marks().filesOf(person).stream().flatMap(file -> term.doubtsOf(file).stream())
            .anyMatch(doubt -> doubt.person().equals(person) && !doubt.isCredited());
    }

    void tell(String lab) {
        var doubts = term.rows().stream().map(Term.Row::grade).filter(file -> file.lab().equals(lab))
            .flatMap(file -> term.doubtsOf(file).stream().filter(doubt -> isOpen(doubt, file))).distinct().toList();
        doubts.forEach(doubt -> tell(doubt, lab));
        var typed = term.everybody().stream().filter(person -> !term.roster().has(person) && !isUnclear(person)).toList();
        var merged = typed.stream().filter(person -> mayBeSeveral(person, lab)).toList();
        merged.forEach(person -> tell(lab, "%d files with the name %s count as one person's, and the best one gives the mark"
            .formatted(term.marks().candidates(person, lab).size(), person)));
        var inTwoLabs = typed.stream().filter(person -> !merged.contains(person) && hasFileOutOfTurn(person, lab)).toList();
        var unusual = inTwoLabs.size() == 1 || 2 * inTwoLabs.size() < typed.size() ? inTwoLabs : List.<String>of();
        unusual.forEach(person -> tell(lab, "%s is also the name in a file for another lab; both are taken for one person's"
            .formatted(person)));
        if (!merged.isEmpty() || !unusual.isEmpty() || doubts.stream().anyMatch(doubt -> doubt.alias().isEmpty())) {
            terminal.tell("", "To tell people apart, ask each for a new file%s: %s",
                term.roster().people().isEmpty() ? "" : " with their address in the roster",
                LearnerContext.type("hand-in", lab.isEmpty() ? "NN" : lab.substring(0, 2), "--name EMAIL"));
        }
    }

    private void tell(AuthorMatcher.Doubt doubt, String lab) {
        tell(lab, doubt.isCredited()
            ? "a file counts for %s, but may be from %s, who is missing"
                .formatted(doubt.person(), String.join(" or ", missing(doubt, lab)))
            : "%s fits several people in the roster, so it counts for none of them: %s"
                .formatted(doubt.person(), String.join("; ", doubt.people())));
        if (!doubt.alias().isEmpty()) {
            terminal.tell("", "In the roster, enter %s in the right person's Alias column.", doubt.alias());
        }
    }

    private void tell(String lab, String text) {
        terminal.tell("same name", "%s%s", lab.isEmpty() ? "" : lab + ": ", text);
    }

    /** An old file stays in the grade book, but it no longer matters once everybody has a new one. */
    private boolean isOpen(AuthorMatcher.Doubt doubt, Grade file) {
        var isAnybodyMissing = !missing(doubt, file.lab()).isEmpty();
        return doubt.isCredited() ? isNew.test(file) && isAnybodyMissing : isNew.test(file) || isAnybodyMissing;
    }

    private List<String> missing(AuthorMatcher.Doubt doubt, String lab) {
        return doubt.people().stream().filter(person -> term.marks().result(person, lab).isEmpty()).toList();
    }

    /** Returns true if only a typed name says that several files are one person's. A roster or a platform knows better. */
    private boolean mayBeSeveral(String person, String lab) {
        var files = term.marks().candidates(person, lab).stream().map(Marks.Candidate::file).filter(Grade::hasResults).toList();
        return files.stream().anyMatch(isNew)
            && files.stream().anyMatch(one -> files.stream().anyMatch(other -> one != other && mayBeNamesakes(one, other)));
    }

    /** It's usual that both of a pair hand in their file, and that a new pair hands in one partner's homework later. */
    private boolean mayBeNamesakes(Grade one, Grade other) {
        var marks = term.marks();
        if (one.origin().fromPlatform() || !marks.weekOf(one).equals(marks.weekOf(other))) {
            return false;
        }
        return marks.peopleOf(one).equals(marks.peopleOf(other)) ? marks.peopleOf(one).size() == 1
            : one.origin().folder().equals(other.origin().folder());
    }

    /** Returns true if a file of somebody who is ahead or behind has given way to this lab's file with the same typed name. */
    private boolean hasFileOutOfTurn(String person, String lab) {
        return term.marks().result(person, lab).filter(result -> result.file().isForItsLab()).isPresent()
            && term.marks().filesOf(person).stream().anyMatch(file -> file.lab().equals(lab) && isNew.test(file)
                && file.use() == Filing.Use.IF_ALONE && !file.origin().fromPlatform() && term.peopleOf(file).size() == 1);
    }
}
