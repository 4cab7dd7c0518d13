package brokerfromscratch.lab.classroom;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.tasks.TaskResult;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Grades submissions side by side. The grades are saved after each one, so they are also correct after an interruption. */
final class Grading {
    private static final int BAR_WIDTH = 20;

    private final List<Submission> submissions;
    private final List<Grade.Origin> origins;
    private final Terminal terminal;
    private final Consumer<List<Grade>> saving;
    private final List<Grade> grades = new ArrayList<>();           // guarded by this; in the order of the submissions
    private int done;                                               // guarded by this

    /** @param folder the one that has the submissions */
    Grading(List<Submission> submissions, String folder, Terminal terminal, Consumer<List<Grade>> saving) {
        this.submissions = submissions;
        this.origins = submissions.stream().map(each -> Grade.Origin.of(each, folder)).toList();
        this.terminal = terminal;
        this.saving = saving;
        for (int index = 0; index < submissions.size(); index++) {
            grades.add(without(index, Grade.State.RUN_AGAIN, "the run has not reached it yet"));
        }
    }

    List<Grade> run(Map<CourseLab, LabScorer> scorers, int jobs) throws InterruptedException {
        saving.accept(grades);
        var threads = Executors.newFixedThreadPool(jobs);
        try {
            var running = IntStream.range(0, submissions.size())
                .mapToObj(index -> threads.submit(() -> enter(index, grade(index, scorers)))).toList();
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

    /** Returns the number of the lab for which each hand-in file of this run was made. Other submissions name none. */
    Map<Grade.Origin, String> labsOfFiles() {
        var labs = new HashMap<Grade.Origin, String>();
        for (int index = 0; index < submissions.size(); index++) {
            var origin = origins.get(index);
            submissions.get(index).madeFor().ifPresent(lab -> labs.put(origin, lab));
        }
        return labs;
    }

    private Grade grade(int index, Map<CourseLab, LabScorer> scorers) {
        var submission = submissions.get(index);
        try {
            return submission.rejection() == null ? scorers.get(submission.lab()).grade(submission, origins.get(index))
                : without(index, Grade.State.NOT_GRADED, submission.rejection());
        } catch (IOException | RuntimeException e) {                // the others are graded all the same
            return without(index, Grade.State.RUN_AGAIN, e instanceof LabException ? e.getMessage() : e.toString());
        }
    }

    private Grade without(int index, Grade.State state, String why) {
        return Grade.without(origins.get(index), submissions.get(index).labName(), state, why);
    }

    private synchronized void enter(int index, Grade grade) {
        grades.set(index, grade.withNotes(submissions.get(index).noteOnLab()));
        saving.accept(grades);
        var filled = ++done * BAR_WIDTH / grades.size();
        var bar = String.valueOf(terminal.showsBlocks() ? Terminal.BLOCK : '#').repeat(filled) + ".".repeat(BAR_WIDTH - filled);
        terminal.say("[%s] %3d/%d  %-21s %-10s %32s  %s", bar, done, grades.size(), grade.lab(), grade.state().inWords(),
            grade.scores().isEmpty() ? TaskResult.summary(grade.tasks()) : grade.inParts(), grade.origin().name());
    }
}
