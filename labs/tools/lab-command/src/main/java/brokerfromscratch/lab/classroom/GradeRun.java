package brokerfromscratch.lab.classroom;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.classroom.common.FullDisk;
import brokerfromscratch.lab.classroom.deciding.Book;
import brokerfromscratch.lab.classroom.deciding.Corrections;
import brokerfromscratch.lab.classroom.running.Grading;
import brokerfromscratch.lab.classroom.showing.Publisher;
import brokerfromscratch.lab.classroom.showing.Term;
import java.util.function.Consumer;

/**
 * The end of one run of {@code grade}.
 *
 * <p><b>Invariant:</b> it publishes once, at the end or after Ctrl-C. So a run that fails on the way changes no mark, and one
 * that changes a mark prints the change.
 */
final class GradeRun implements AutoCloseable {
    private final Publisher publisher;
    private final Corrections corrections;
    private final Book.Request request;
    private final Grading grading;
    private boolean isOver;                         // guarded by this

    GradeRun(Publisher publisher, Corrections corrections, Book.Request request, Grading grading) {
        this.publisher = publisher;
        this.corrections = corrections;
        this.request = request;
        this.grading = grading;
        soFar();                                    // a wrong correction stops the run before any hand-in is tested
    }

    private Book soFar() {
        var before = publisher.stored().content();
        return before.after(request, grading.soFar()).with(corrections);
    }

    synchronized void publish(Consumer<Term> summary) {
        if (!isOver) {
            isOver = true;
            publisher.publish(soFar(), request.labs(), summary);
        }
    }

    synchronized void publishInterrupted() {
        try {
            publish(_ -> {});
        } catch (LabException | FullDisk e) {
            publisher.terminal().say("%s", e.getMessage());
        }
        publisher.files().close();
    }

    /** Gives up the grades of a run that has failed. */
    @Override
    public synchronized void close() {
        isOver = true;
    }
}
