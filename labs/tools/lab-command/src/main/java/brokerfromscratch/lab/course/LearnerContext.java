package brokerfromscratch.lab.course;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.OperatingSystem;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.WrongUse;
import brokerfromscratch.lab.steps.LabFile;

/** What the learner's commands need: the course, the learner's progress and the terminal. */
public record LearnerContext(Repository repository, Course course, Progress progress, Terminal terminal) {

    public static LearnerContext ofThisCommand() {
        return at(Repository.ofThisCommand(), Terminal.ofThisProcess());
    }

    public static LearnerContext at(Repository repository, Terminal terminal) {
        return new LearnerContext(repository, Course.of(repository), Progress.of(repository), terminal);
    }

    public static LearnerContext of(Progress progress, Terminal terminal) {
        return at(progress.repository(), terminal);
    }

    /** Returns the named lab. Without a name, it is the lab of the current directory, or else the current lab. */
    public CourseLab lab(String typedOrNull) {
        return course.labOrCurrent(typedOrNull, progress);
    }

    /** The same, but fails if the lab is only planned. */
    public CourseLab existingLab(String typedOrNull) {
        var lab = lab(typedOrNull);
        lab.rejectChapterOnly();
        if (!lab.exists()) {
            throw new LabException("lab %s is planned, but does not exist yet%s. Labs that exist: %s".formatted(lab.folder(),
                lab.hasSolution() ? "; the broker uses its finished layer" : "", course.existing()));
        }
        return lab;
    }

    /** The same for commands with a step. Somebody who types {@code lab hint 3} may mean step 3 of the current lab. */
    public CourseLab labForStep(String command, String typedOrNull, String typedStepOrNull) {
        if (typedOrNull != null && typedStepOrNull == null && typedOrNull.matches("\\d") && !lab(typedOrNull).exists()) {
            progress.current().filter(current -> lab(current).exists()).ifPresent(current -> {
                throw new WrongUse("lab %s is planned, but does not exist yet. Step %s of lab %s: %s".formatted(
                    lab(typedOrNull).folder(), typedOrNull, current, type(command, current, typedOrNull)));
            });
        }
        return existingLab(typedOrNull);
    }

    /** Returns the given step. Without a number, it is the first open step, or else the first one. */
    public LabFile.Step step(LabFile lab, String typedOrNull) {
        if (typedOrNull != null) {
            return lab.step(number(typedOrNull, lab));
        }
        if (lab.steps().isEmpty()) {
            throw new LabException("lab " + lab.folder() + " has no steps");
        }
        var progress = progress().lab(lab.lab());
        return lab.steps().stream().filter(step -> !progress.isGreen(step.number())).findFirst().orElse(lab.steps().get(0));
    }

    private static int number(String typed, LabFile lab) {
        try {
            return Integer.parseInt(typed);
        } catch (NumberFormatException e) {
            throw new WrongUse("'%s' is not a step: steps are numbers from 1 to %d in lab %s"
                .formatted(typed, lab.steps().size(), lab.lab()));
        }
    }

    /** Returns a command for the user to type, for example {@code ./lab hint 02 3}. */
    public static String type(String command, Object... words) {
        var typed = new StringBuilder(OperatingSystem.labCommand()).append(' ').append(command);
        for (var word : words) {
            typed.append(' ').append(word);
        }
        return typed.toString();
    }
}
