package brokerfromscratch.lab.learner;

import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.TaskText;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.rules.Verdict;
import brokerfromscratch.lab.steps.LabFile;
import brokerfromscratch.lab.tasks.TaskHelp;
import brokerfromscratch.lab.tasks.TaskRoute;
import java.util.List;
import java.util.stream.Stream;

/**
 * The hints that {@code lab hint} and the key h give away, one at a time. A step has those of its YAML file. A task has the hint
 * from its chapter, and then our answer, which is announced first and counts as a look at the solution.
 *
 * @param task null for the hints of the whole step
 */
record Hints(LearnerContext context, CourseLab lab, LabFile.Step step, Piece task) {
    /** Task by task, these are about the first of the step's tasks that has any left, because we gave the other code. */
    static Hints ofStep(LearnerContext context, CourseLab lab, LabFile.Step step) {
        var ofTasks = TaskRoute.through(lab, context).stream().flatMap(any -> context.course().ownBroker().pieces()
            .of(Integer.parseInt(lab.lab()), step.number()).stream()).filter(Piece::isTask).map(task -> ofTask(context, task))
            .toList();
        return Stream.concat(ofTasks.stream().filter(hints -> hints.shown() < hints.all().size()), ofTasks.stream()).findFirst()
            .orElse(new Hints(context, lab, step, null));
    }

    static Hints ofTask(LearnerContext context, Piece task) {
        var lab = context.course().ownBrokerLab(task.lab());
        return new Hints(context, lab, lab.file().step(task.step()), task);
    }

    String title() {
        return "Lab %s, step %d: %s".formatted(lab.folder(), step.number(), task == null ? step.title() : Verdict.titleOf(task));
    }

    List<LabFile.Hint> all() {
        return task == null ? step.hints() : List.of(
            new LabFile.Hint(LabFile.Level.question, String.join("\n", TaskText.of(task, context.course()).hint())),
            new LabFile.Hint(LabFile.Level.code, TaskHelp.answerTo(task)));
    }

    /** Returns how many of them the learner has seen. */
    int shown() {
        var saved = context.progress().lab(lab.lab());
        return Math.min(all().size(), task == null ? saved.hintsShown(step.number()) : saved.hintsShown(task));
    }

    /** Returns how many can be seen without learning an answer that the learner hasn't asked for. */
    int harmless() {
        return task == null ? all().size() : Math.max(1, shown());
    }

    /** Saves that the learner has seen this many, but never more than there are, and returns that number. */
    int reveal(int count) {
        var upTo = Math.min(count, all().size());
        if (task == null) {
            context.progress().hintsShown(lab.lab(), step.number(), upTo);
        } else {
            context.progress().hintsShown(task, upTo);
            if (isAnswer(upTo - 1)) {
                context.progress().solutionShown(lab.lab(), step.number());
            }
        }
        return upTo;
    }

    private boolean isAnswer(int index) {
        return task != null && index == 1;
    }

    String heading(int index) {
        return isAnswer(index) ? "Our answer" : "Hint " + (index + 1) + ", " + switch (all().get(index).level()) {
            case question -> "a question";
            case idea -> "the idea";
            case code -> "almost the code";
        };
    }

    /** @param request what the learner types or presses for the next one */
    List<String> whatIsLeft(String request) {
        var left = all().size() - shown();
        if (task == null) {
            return List.of(left > 0 ? "%d more: %s".formatted(left, request)
                : "There are no more hints for this step. Still stuck? " + LearnerContext.type("solution", lab.lab(),
                    step.number()));
        } else if (left > 0) {
            return List.of("Next comes our answer to %s, which counts as a look at the solution.".formatted(task.task().method()),
                "To see it: " + request);
        }
        return Stream.concat(TaskHelp.whereToReadOn(List.of(task)).stream(), Stream.of("To go on with our answer to each task "
            + "that doesn't pass: " + LearnerContext.type("start --ours"))).toList();
    }
}
