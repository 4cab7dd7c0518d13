package brokerfromscratch.lab.classroom.running;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.classroom.collecting.Submission;
import brokerfromscratch.lab.classroom.common.FullDisk;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.tasks.TaskResult;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;

/** Grades submissions side by side. Until its turn, each has a grade that says so, in case the run is interrupted. */
public final class Grading {
    private static final int BAR_WIDTH = 20;

    private final List<Submission> submissions;
    private final List<Grade.Origin> origins;
    private final Terminal terminal;
    private final List<Grade> grades = new ArrayList<>();           // guarded by this; in the order of the submissions
    private int done;                                               // guarded by this

    /** @param folder the one that has the submissions */
    public Grading(List<Submission> submissions, String folder, Terminal terminal) {
        this.submissions = submissions;
        this.origins = submissions.stream().map(each -> Grade.Origin.of(each, folder)).toList();
        this.terminal = terminal;
        for (int index = 0; index < submissions.size(); index++) {
            grades.add(without(index, Grade.State.RUN_AGAIN, "the run has not reached it yet"));
        }
    }

    public List<Grade> run(Map<CourseLab, LabScorer> scorers, int jobs) throws InterruptedException {
        var threads = Executors.newFixedThreadPool(jobs);
        try {
            var running = IntStream.range(0, submissions.size())
                .mapToObj(index -> threads.submit(() -> enter(index, grade(index, scorers)))).toList();
            for (var each : running) {
                each.get();
            }
            return soFar();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException known ? known : new IllegalStateException(e.getCause());
        } finally {
            threads.shutdownNow();
        }
    }

    public synchronized List<Grade> soFar() {
        return List.copyOf(grades);
    }

    private Grade grade(int index, Map<CourseLab, LabScorer> scorers) {
        var submission = submissions.get(index);
        try {
            return submission.rejection() == null ? scorers.get(submission.lab()).grade(submission, origins.get(index))
                : without(index, Grade.State.NOT_GRADED, submission.rejection());
        } catch (FullDisk e) {
            throw e;
        } catch (IOException | RuntimeException e) {                // the others are graded all the same
            scorers.get(submission.lab()).runner().requireRoom();
            return without(index, Grade.State.RUN_AGAIN, e instanceof LabException ? e.getMessage() : e.toString());
        }
    }

    private Grade without(int index, Grade.State state, String why) {
        return Grade.without(origins.get(index), submissions.get(index).labName(), state, why);
    }

    private synchronized void enter(int index, Grade grade) {
        grades.set(index, grade);
        var filled = ++done * BAR_WIDTH / grades.size();
        var bar = String.valueOf(terminal.showsBlocks() ? Terminal.BLOCK : '#').repeat(filled) + ".".repeat(BAR_WIDTH - filled);
        terminal.say("[%s] %3d/%d  %-21s %-10s %32s  %s", bar, done, grades.size(), grade.lab(), grade.state().inWords(),
            grade.scores().isEmpty() ? TaskResult.summary(grade.tasks()) : grade.inParts(), grade.origin().name());
    }
}
