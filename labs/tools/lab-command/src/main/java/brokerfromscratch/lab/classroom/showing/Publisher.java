package brokerfromscratch.lab.classroom.showing;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.classroom.book.GradeBook;
import brokerfromscratch.lab.classroom.deciding.Book;
import brokerfromscratch.lab.classroom.platforms.Roster;
import brokerfromscratch.lab.classroom.platforms.Sender;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Saves a grade book, and then writes and prints everything from that one {@link Term}. */
public record Publisher(GradeBook stored, OutputFiles files, Options options, Terminal terminal) {

    /** @param hidden the folders that no feedback page may name */
    public record Options(Path out, Roster roster, boolean withOptional, List<Path> hidden) {}

    /**
     * @param graded  the labs of this run
     * @param summary prints what the run has found
     */
    public void publish(Book book, Set<String> graded, Consumer<Term> summary) {
        try {
            var term = new Term(book);
            stored.save(book);
            terminal.say("");
            var due = new TreeSet<>(new MarksReport(term, terminal).tellChanges(new Term(stored.content())));
            due.addAll(graded);
            var feedback = new Feedback(term, options.hidden);
            new GradeTable(term, feedback).writeTo(files);
            feedback.writeTo(files);
            summary.accept(term);
            writeForPlatforms(term, feedback, graded, due);
        } catch (IOException e) {
            throw new LabException(("the tables cannot be written to %s (%s). Close them if they are open in another program, or "
                + "choose another folder with --out").formatted(options.out, e), e);
        }
    }

    /** @param due the labs that were graded, or whose marks have changed */
    private void writeForPlatforms(Term term, Feedback feedback, Set<String> graded, Set<String> due) throws IOException {
        var imports = new Imports(term, options.roster, options.withOptional, files, terminal);
        for (var lab : term.labs()) {
            var place = imports.placeOf(lab, graded);
            if (place.isPresent()) {
                imports.write(lab, place.get());
            } else if (due.contains(lab)) {
                imports.withdraw(lab, Set.of());
                imports.tellWhyNot(lab, graded.contains(lab));
            }
            if (due.contains(lab)) {
                new FeedbackZip(term, feedback, imports, terminal).write(lab, place.isPresent(), files);
            }
        }
        for (var gone : due.stream().filter(lab -> !term.labs().contains(lab)).toList()) {
            imports.withdraw(gone, Set.of());
            files.delete(FeedbackZip.nameFor(Sender.Platform.MOODLE, gone));
            files.delete(FeedbackZip.nameFor(Sender.Platform.CANVAS, gone));
        }
    }
}
