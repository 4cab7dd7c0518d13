package brokerfromscratch.lab.publish;

import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.FilledInSteps;
import brokerfromscratch.lab.course.Progress;
import brokerfromscratch.lab.tasks.TaskResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Tells where the course's solution was used in a lab, from the saved progress and from the sources themselves. */
final class SolutionUse {
    private final LabSnapshot work;
    private final Progress progress;
    private final Map<String, String> written;
    private final List<TaskResult> tasks;
    private final Set<String> asInBook;

    /**
     * @param tasks    empty outside the small broker
     * @param asInBook the ids of those that have the course's code, but no record of who put it there
     */
    SolutionUse(LabSnapshot work, Progress progress, List<TaskResult> tasks, Set<String> asInBook) {
        this.tasks = TaskResult.count(tasks, TaskResult.State.NOT_FOUND) == tasks.size() ? List.of() : tasks;
        this.asInBook = asInBook;
        this.work = work;
        this.progress = progress;
        this.written = work.written();
    }

    /** Returns the results of the tasks, or none for a design without them. */
    List<TaskResult> tasks() {
        return tasks;
    }

    boolean isAsInBook(TaskResult task) {
        return asInBook.contains(task.id());
    }

    /** The README claims an answer for its author only if it can't have been typed from the book. */
    private boolean isOwnAnswer(TaskResult task) {
        return task.state().isWrittenByReader() && !isAsInBook(task);
    }

    /** False if the learner has not begun this step, or has left it as {@code lab start --step} has filled it in. */
    boolean isLearners(int step) {
        return work.lab().answerKey().isTheirs(step, written, wasGiven(step));
    }

    /** Returns a remark for the README, or nothing. Equal code is no reason for one, because a short step has few answers. */
    String ofStep(int step) {
        if (wasGiven(step)) {
            return "filled in with the course's solution" + (isLearners(step) ? ", and then changed" : "");
        }
        return progress.lab(work.lab().lab()).wasSolutionShown(step) ? "I have seen the course's solution" : "";
    }

    private boolean wasGiven(int step) {
        var lab = work.lab().lab();
        return FilledInSteps.in(written.values(), lab, progress.lab(lab).givenSteps()).contains(step);
    }

    /** Returns sentences about the small broker's project. Typing the book's guided way is one of two ways to build it. */
    List<String> ofProject(Course course) {
        var sentences = new ArrayList<String>();
        var mine = tasks.stream().filter(this::isOwnAnswer).count();
        if (mine > 0) {
            sentences.add("The course leaves its main rules to the reader as tasks. I wrote %d of the %d that are listed below."
                .formatted(mine, tasks.size()));
        }
        work.lab().answerKey().percentOurs(written).ifPresent(percent -> sentences.add(mine > 0
            ? "The course provides the code around them, so " + percent + "% of the longer lines are also in its broker."
            : percent + "% of its longer lines are also in the course's broker, which the book builds with its reader, line by "
                + "line."));
        var taken = course.ownBrokerLabs().stream().map(CourseLab::lab).filter(this::gotFinishedCode).toList();
        if (!taken.isEmpty()) {
            sentences.add("In %s, I got finished code from the course.".formatted(Course.inWords(taken)));
        }
        var shown = course.ownBrokerLabs().stream().filter(lab -> lab.exists() && lab.file().steps().stream()
            .anyMatch(step -> progress.lab(lab.lab()).wasSolutionShown(step.number()))).map(lab -> "lab " + lab.lab()).toList();
        if (!shown.isEmpty()) {
            sentences.add("I have seen the course's solution of steps in %s.".formatted(String.join(", ", shown)));
        }
        return sentences;
    }

    /** A lab can be marked as taken even if the learner got only the code around its tasks, so this checks the tasks, too. */
    private boolean gotFinishedCode(String lab) {
        var ofLab = tasks.stream().filter(task -> task.lab().equals(lab)).toList();
        var hasOurAnswer = ofLab.stream().anyMatch(task -> task.state() == TaskResult.State.FILLED_IN_BY_US || isAsInBook(task));
        return progress.lab(lab).wasOursTaken() && ofLab.stream().noneMatch(this::isOwnAnswer)
            && (hasOurAnswer || TaskResult.count(ofLab, TaskResult.State.OPEN) == 0);
    }
}
