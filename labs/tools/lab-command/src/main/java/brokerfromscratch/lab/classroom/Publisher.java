package brokerfromscratch.lab.classroom;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Ends a run: saves its grades in the grade book, and then writes and prints everything from that one {@link Term}.
 *
 * <p><b>Invariant:</b> it does so once, at the end or after Ctrl-C. So a run that fails on the way changes no mark, and one that
 * changes a mark prints the change.
 */
final class Publisher implements AutoCloseable {
    private final GradeBook book;
    private final OutputFiles files;
    private final Options options;
    private final Terminal terminal;
    private final Term before;
    private final HandEntered byHand;
    private final Set<String> changed = new HashSet<>();        // labs; guarded by this
    private Supplier<List<Grade>> unsaved;          // guarded by this; null before grading begins, and after the run has ended

    /** @param hidden the folders that no feedback page may name */
    record Options(Path out, boolean creditsHomework, boolean withOptional, boolean isNewRoster, List<Path> hidden) {}

    /** Call this before the grade book gets a new roster. */
    Publisher(GradeBook book, OutputFiles files, Options options, Terminal terminal) {
        this.book = book;
        this.files = files;
        this.options = options;
        this.terminal = terminal;
        before = book.asStored();
        byHand = HandEntered.in(options.out);
        byHand.assumeOffered(before);
    }

    /** @param soFar returns the grades to save after Ctrl-C */
    synchronized void expect(Supplier<List<Grade>> soFar) {
        unsaved = soFar;
    }

    /** @param commandFor returns the command that credits this run's submissions in a lab */
    synchronized void publish(List<Grade> grades, Repository repository, UnaryOperator<String> commandFor) {
        if (unsaved == null) {
            return;                                 // Ctrl-C came first
        }
        var term = save(grades);
        var summary = new GradeSummary(term, grades, terminal);
        summary.tellResults();
        summary.tellEncoding(options.isNewRoster);
        summary.tellFiles(options.out, repository);
        writeImports(term, grades);
        summary.tellWhatCounts();
        new MarksReport(term, grades, terminal).tellOtherLabs(commandFor);
    }

    synchronized void publishInterrupted() {
        if (unsaved != null) {
            var grades = unsaved.get();
            try {
                writeImports(save(grades), grades);
            } catch (LabException | FullDisk e) {
                terminal.say("%s", e.getMessage());
            }
        }
        files.close();
    }

    private Term save(List<Grade> grades) {
        unsaved = null;
        try {
            var term = book.save(grades, options.creditsHomework);
            terminal.say("");
            changed.addAll(new MarksReport(term, grades, terminal).tellChanges(before));
            var feedback = new Feedback(term);
            new GradeTable(term, feedback).writeTo(files);
            feedback.writeTo(files, options.hidden);
            return term;
        } catch (IOException e) {
            throw notWritten(e);
        }
    }

    private void writeImports(Term term, List<Grade> grades) {
        try {
            new Imports(term, byHand, options.withOptional, terminal)
                .writeTo(files, grades.stream().map(Grade::lab).toList(), changed, options.isNewRoster);
        } catch (IOException e) {
            throw notWritten(e);
        }
    }

    private LabException notWritten(IOException cause) {
        return new LabException(("the tables cannot be written to %s (%s). Close them if they are open in another program, or "
            + "choose another folder with --out").formatted(options.out, cause), cause);
    }

    /** Gives up the grades of a run that has failed. */
    @Override
    public synchronized void close() {
        unsaved = null;
    }
}
