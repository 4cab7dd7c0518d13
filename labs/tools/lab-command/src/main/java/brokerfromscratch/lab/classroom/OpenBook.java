package brokerfromscratch.lab.classroom;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.classroom.book.GradeBook;
import brokerfromscratch.lab.classroom.common.FullDisk;
import brokerfromscratch.lab.classroom.deciding.Book;
import brokerfromscratch.lab.classroom.deciding.Corrections;
import brokerfromscratch.lab.classroom.running.LabScorer;
import brokerfromscratch.lab.classroom.showing.GradeTable;
import brokerfromscratch.lab.classroom.showing.OutputFiles;
import brokerfromscratch.lab.classroom.showing.Publisher;
import brokerfromscratch.lab.course.Course;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A grade book's folder while one run has its lock. */
record OpenBook(Corrections corrections, Publisher publisher) {

    /** What a run does with the book. It returns the exit code. */
    interface Work {
        int on(OpenBook book) throws IOException, InterruptedException;
    }

    /** Locks the folder, reads the book and its corrections, and releases the lock after the work. */
    static int during(Work work, Publisher.Options options, Course course, Terminal terminal)
            throws IOException, InterruptedException {
        var out = options.out();
        try (var _ = GradeBook.lock(out)) {
            keepOlderTable(out, terminal);
            var stored = new GradeBook(out, lab -> stretchSteps(course, lab));
            var corrections = new Corrections(out, course);
            try (var files = new OutputFiles(out, terminal)) {
                return work.on(new OpenBook(corrections, new Publisher(stored, files, options, terminal)));
            }
        } catch (FullDisk e) {
            throw new LabException(e.getMessage(), e);
        }
    }

    /** Copies a table from a release without the grade book, because it may have labs that the new table lacks. */
    private static void keepOlderTable(Path out, Terminal terminal) throws IOException {
        var copy = out.resolve("grades-before.csv");
        if (Files.exists(out.resolve(GradeTable.CSV)) && !Files.exists(out.resolve(GradeBook.FOLDER)) && !Files.exists(copy)) {
            terminal.say("The previous table was saved as %s.", Files.copy(out.resolve(GradeTable.CSV), copy));
        }
    }

    private static List<Integer> stretchSteps(Course course, String folderOfLab) {
        return course.labsAndExercises().stream().filter(each -> each.folder().equals(folderOfLab) && each.exists()).findFirst()
            .map(LabScorer::stretchSteps).orElse(List.of());
    }

    /** Returns the book as it was before this run. */
    Book content() {
        return publisher.stored().content();
    }
}
