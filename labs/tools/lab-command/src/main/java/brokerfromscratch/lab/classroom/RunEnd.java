package brokerfromscratch.lab.classroom;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.classroom.common.FullDisk;
import brokerfromscratch.lab.classroom.deciding.Book;
import brokerfromscratch.lab.classroom.deciding.Request;
import brokerfromscratch.lab.classroom.running.Grading;
import brokerfromscratch.lab.classroom.showing.Term;
import java.util.function.Consumer;

/**
 * The end of one run of {@code grade}.
 *
 * <p><b>Invariant:</b> it publishes once, at the end or after Ctrl-C. So a run that fails on the way changes no mark, and one
 * that changes a mark prints the change.
 */
final class RunEnd implements AutoCloseable {
    private final OpenBook book;
    private final Request request;
    private final Grading grading;
    private boolean isOver;                         // guarded by this

    RunEnd(OpenBook book, Request request, Grading grading) {
        this.book = book;
        this.request = request;
        this.grading = grading;
        soFar();                                    // a wrong correction stops the run before any hand-in is tested
    }

    private Book soFar() {
        return book.content().after(request, grading.soFar()).with(book.corrections());
    }

    synchronized void publish(Consumer<Term> summary) {
        if (!isOver) {
            isOver = true;
            book.publisher().publish(soFar(), request.labs(), summary);
        }
    }

    synchronized void publishInterrupted() {
        try {
            publish(_ -> {});
        } catch (LabException | FullDisk e) {
            book.publisher().terminal().say("%s", e.getMessage());
        }
        book.publisher().files().close();
    }

    /** Gives up the grades of a run that has failed. */
    @Override
    public synchronized void close() {
        isOver = true;
    }
}
