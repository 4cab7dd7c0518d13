package brokerfromscratch.lab.main;

import brokerfromscratch.lab.Jdk;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.OwnBrokerLab;
import brokerfromscratch.lab.course.OwnBrokerProject;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.project.Pace;
import brokerfromscratch.lab.project.Stop;
import brokerfromscratch.lab.rules.Verdict;
import brokerfromscratch.lab.steps.LabFile;
import brokerfromscratch.lab.tasks.TaskNames;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Finds the command that a reader meant, after one has refused a step or a task's name. It never runs that command, and doesn't
 * know where the project is, so each offer says the most that its command can do.
 */
record Correction(LabWords typed, LearnerContext context) {
    static final String MAY_REPLACE = " (this may set your code aside and fill in ours)";
    static final String MAY_SKIP = " (task by task, any tasks that you skip get our answers)";
    private static final String MAY_RESET = " (this may set your code aside)";
    private static final String TO_CATCH_UP = "To go on task by task from there";

    /** Returns the error with the commands to type instead. It is empty if those words were not what was wrong. */
    List<String> lines() {
        var task = taskName();
        if (task.isPresent()) {
            return refusal("the task " + task.get(),
                names().matching(task.get()).stream().flatMap(each -> forTask(each, task.get())));
        }
        return step().map(step -> refusal("step " + step, forStep(step))).orElse(List.of());
    }

    /** Returns true if a word stands where a learner names a lab, but is no lab, step or task. */
    boolean hasUnknownWord() {
        var named = typed.named();
        var isForLearners = !List.of("slides", "grade", "run").contains(typed.command());
        if (named.isEmpty() || !isForLearners || step().isPresent()) {
            return false;
        }
        var isOnlyLab = named.size() == 1 && context.course().find(named.get(0)).isPresent();
        return !isOnlyLab && taskName().isEmpty();
    }

    /** Returns the command that opens a step or a task that was typed as if it were a command. */
    Optional<String> toOpen() {
        return step().map(step -> sentence("To begin at step " + step, step.lab().lab(), step.number()))
            .or(() -> taskName().map(name -> sentence(TO_CATCH_UP, name)));
    }

    // ---- what was named ----

    private record Step(CourseLab lab, LabFile.Step inFile) {
        int number() {
            return inFile.number();
        }

        @Override
        public String toString() {
            return lab.lab() + "." + number();
        }
    }

    private Optional<Step> step() {
        return typed.step().flatMap(words -> context.course().find(words.group(1))
            .flatMap(lab -> ifReadable(() -> lab.file().steps()).stream()
                .filter(step -> step.number() == Integer.parseInt(words.group(2))).findFirst().map(step -> new Step(lab, step))));
    }

    private Optional<String> taskName() {
        return typed.named().stream().filter(word -> !word.matches("[\\d.]+") && names().knows(word)).findFirst();
    }

    private TaskNames names() {
        return new TaskNames(Jdk.hasCompiler() ? ifReadable(() -> context.course().ownBroker().pieces().tasks()) : List.of());
    }

    /** If a part of the course is missing or damaged, the command's own error stays. */
    private static <T> List<T> ifReadable(Supplier<List<T>> part) {
        try {
            return part.get();
        } catch (LabException e) {
            return List.of();
        }
    }

    // ---- what the command takes ----

    private Stream<String> forTask(Piece task, String name) {
        if (typed.labels().get(0).contains("TASK")) {
            return offer(isStart() ? TO_CATCH_UP : "For that task", name);
        } else if (typed.labels().contains("TASK")) {
            return offer("For our answer", task.lab(), task.task().method());
        } else if (typed.labels().contains("STEP")) {
            return forStepOf(task);
        }
        return forLab(context.course().ownBrokerLab(task.lab()));
    }

    private Stream<String> forStepOf(Piece task) {
        return switch (typed.command()) {
            case "hint" -> forHintOn(task);
            case "solution" -> offer("For its whole step, with our answer to each task in it", task.lab(), task.step());
            default -> offer("For its step", task.lab(), task.step());
        };
    }

    /**
     * Task by task, a step's next hint can be our answer to another task, which {@code --all} holds back. At the other paces,
     * that option would show the last hint, too, which is almost the code.
     */
    private Stream<String> forHintOn(Piece task) {
        if (!context.hasPace(Pace.TASKS)) {
            return offer("For its step", task.lab(), task.step());
        }
        return offer("For the hint on its step's first open task", task.lab(), task.step())
            .map(line -> typed.has("--all") ? line : line + " --all");
    }

    private Stream<String> forLab(CourseLab lab) {
        var mayJump = typed.command().equals("watch") && lab instanceof OwnBrokerLab;
        return offer("For its lab" + (mayJump ? MAY_SKIP : ""), lab.lab());
    }

    private Stream<String> forStep(Step step) {
        if (typed.labels().contains("STEP")) {
            return offer("For that step", typed.step().orElseThrow().group(1), step.number());
        } else if (!typed.labels().get(0).contains("TASK")) {
            return forLab(step.lab());
        } else if (step.lab() instanceof OwnBrokerLab) {
            return forTasksOf(new Stop(Integer.parseInt(step.lab().lab()), step.number()));
        }
        return Stream.ofNullable(step.inFile().file()).filter(any -> typed.labels().contains("FILE"))
            .flatMap(file -> offer("For its whole file", step.lab().lab(), file));
    }

    private Stream<String> forTasksOf(Stop step) {
        var tasks = names().tasks().stream().filter(task -> Stop.of(task).equals(step)).toList();
        if (tasks.isEmpty()) {
            return Stream.of("It has no task. To begin at that step" + MAY_REPLACE + ": "
                + OwnBrokerProject.restoring(step, context.hasPace(Pace.TASKS)));
        }
        return tasks.stream().flatMap(task -> offer("For its task " + Verdict.titleOf(task), task.task().typed()));
    }

    /** Offers nothing if the reader has typed just that. */
    private Stream<String> offer(String purpose, Object... words) {
        return typed.are(words) ? Stream.of() : Stream.of(sentence(purpose, words));
    }

    private String sentence(String purpose, Object... words) {
        return purpose + caution() + ": " + typed.with(words);
    }

    private String caution() {
        if (isStart() || typed.has("--take")) {
            return MAY_REPLACE;
        }
        return typed.command().equals("reset") || typed.has("--stub") ? MAY_RESET : "";
    }

    private boolean isStart() {
        return typed.command().equals("start") && !typed.has("--stub");
    }

    private List<String> refusal(String what, Stream<String> offers) {
        var lines = offers.distinct().toList();
        var problem = "lab: %s can't take %s here, so nothing has changed.".formatted(typed.command(), what);
        return lines.isEmpty() ? lines : Stream.concat(Stream.of(problem), lines.stream()).toList();
    }
}
