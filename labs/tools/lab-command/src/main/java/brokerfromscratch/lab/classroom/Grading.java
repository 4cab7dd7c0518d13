package brokerfromscratch.lab.classroom;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.course.CourseLab;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;

/** Grades submissions side by side. The table is written after each one, so it is also correct after an interruption. */
final class Grading {
    private static final int BAR_WIDTH = 20;

    private final List<Submission> submissions;
    private final Terminal terminal;
    private final Path out;
    private final List<Grade> grades = new ArrayList<>();           // guarded by this; in the order of the submissions
    private int done;                                               // guarded by this

    Grading(List<Submission> submissions, Terminal terminal, Path out) {
        this.submissions = submissions;
        this.terminal = terminal;
        this.out = out;
        submissions.forEach(each -> grades.add(Grade.without(each, Grade.State.RUN_AGAIN, "the run has not reached it yet")));
    }

    List<Grade> run(Map<CourseLab, Exam> exams, int jobs) throws InterruptedException {
        new GradeTable(grades).writeTo(out);
        var threads = Executors.newFixedThreadPool(jobs);
        try {
            var running = IntStream.range(0, submissions.size())
                .mapToObj(index -> threads.submit(() -> enter(index, grade(submissions.get(index), exams)))).toList();
            for (var each : running) {
                each.get();
            }
            return grades;
        } catch (ExecutionException e) {
            throw e.getCause() instanceof LabException known ? known : new IllegalStateException(e.getCause());
        } finally {
            threads.shutdownNow();
        }
    }

    private static Grade grade(Submission submission, Map<CourseLab, Exam> exams) {
        try {
            return submission.rejection() == null ? exams.get(submission.lab()).grade(submission)
                : Grade.without(submission, Grade.State.NOT_GRADED, submission.rejection());
        } catch (IOException | RuntimeException e) {                // the others are graded all the same
            return Grade.without(submission, Grade.State.RUN_AGAIN, e instanceof LabException ? e.getMessage() : e.toString());
        }
    }

    private synchronized void enter(int index, Grade grade) {
        grades.set(index, grade);
        new GradeTable(grades).writeTo(out);
        var filled = ++done * BAR_WIDTH / grades.size();
        var bar = String.valueOf(terminal.showsBlocks() ? Terminal.BLOCK : '#').repeat(filled) + ".".repeat(BAR_WIDTH - filled);
        terminal.say("[%s] %3d/%d  %-21s %-10s %8s  %s", bar, done, grades.size(), grade.submission().labName(),
            grade.state().inWords(), grade.total().map(Grade.Score::inWords).orElse(""), grade.submission().who());
    }
}
