package brokerfromscratch.lab.classroom;

import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.WrongUse;
import brokerfromscratch.lab.classroom.book.Backups;
import brokerfromscratch.lab.classroom.deciding.Book;
import brokerfromscratch.lab.classroom.deciding.Counting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/** Takes back the last run that graded a folder for a lab. */
record Undo(GradeOptions options, Terminal terminal) implements OpenBook.Work {

    @Override
    public int on(OpenBook book) throws IOException {
        var lab = options.only().orElseThrow().folder();
        var run = book.content().lab(lab).flatMap(record -> record.lastRunOf(options.source())).orElseThrow(() -> new WrongUse(
            "the grade book in %s has no run that graded %s for lab %s".formatted(options.out(), options.folder(), lab)));
        var after = book.content().without(lab, run).with(book.corrections());
        if (run.hasChanged()) {
            backUp(book.publisher().stored().fileOf(lab));
        } else {
            terminal.say("That run had brought nothing new. To take back the one before it, repeat this command.");
        }
        book.publisher().publish(after, run.hasChanged() ? Set.of(lab) : Set.of(), _ -> {});
        if (after.lab(lab).isEmpty()) {
            tellGap(lab, after);
        }
        return 0;
    }

    /** The versions that a run has brought may be nowhere else anymore. */
    private void backUp(Path fileOfLab) throws IOException {
        terminal.say("That run is taken back. The lab as it was is saved as %s.",
            new Backups(options.out()).save(fileOfLab, Files.readAllBytes(fileOfLab)));
    }

    /** The next lab's tasks still begin after those of the lab that is gone. */
    private void tellGap(String gone, Book book) {
        for (var later : book.labs().values()) {
            var itsOptions = later.options();
            if (itsOptions.counting() == Counting.TASKS && itsOptions.ownedTasks().labBefore().equals(Optional.of(gone))) {
                terminal.tell("gap", "To count the tasks of %s in %s, grade that lab again with --tasks.", gone, later.lab());
            }
        }
    }
}
