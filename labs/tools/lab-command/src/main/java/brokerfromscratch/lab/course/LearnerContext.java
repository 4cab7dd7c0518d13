package brokerfromscratch.lab.course;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.OperatingSystem;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.WrongUse;
import brokerfromscratch.lab.project.Pace;
import brokerfromscratch.lab.steps.LabFile;
import java.util.Optional;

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

    /** Returns the pace for labs 31 to 38. Without a choice, {@code lab} supplies code only when it is asked to. */
    public Optional<Pace> pace() {
        return Optional.ofNullable(course.ownBroker().record().pace());
    }

    public boolean hasPace(Pace pace) {
        return pace().equals(Optional.of(pace));
    }

    /** Returns true as long as the learner needs to be told where the course begins. */
    public boolean isNewcomer() {
        return course.isNewcomer(progress);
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
            throw new LabException("lab %s is planned but doesn't exist yet%s. Labs that exist: %s".formatted(lab.folder(),
                lab.hasSolution() ? "; the broker uses its finished layer" : "", course.existing()));
        }
        return lab;
    }

    /** A single number names a lab, but {@code lab hint 3} may be meant for step 3. Prints the command for that step. */
    public void suggestOwnStep(String command, String typedOrNull, String typedStepOrNull) {
        if (typedOrNull == null || typedStepOrNull != null || !typedOrNull.matches("[1-9]")) {
            return;
        }
        var step = Integer.parseInt(typedOrNull);
        progress.current().map(this::lab).filter(current -> current.exists() && step <= current.file().steps().size())
            .ifPresent(current -> terminal.say("%d alone means lab 0%d. For step %d of your lab %s: %s",
                step, step, step, current.lab(), type(command, current.lab(), step)));
    }

    /** Returns the given step. Without a number, it is the step of the learner's task, the first open one, or the first. */
    public LabFile.Step step(LabFile lab, String typedOrNull) {
        if (typedOrNull != null) {
            return lab.step(number(typedOrNull, lab));
        }
        if (lab.steps().isEmpty()) {
            throw new LabException("lab " + lab.folder() + " has no steps");
        }
        var ofTask = Optional.of(lab(lab.lab())).filter(each -> each instanceof OwnBrokerLab && hasPace(Pace.TASKS))
            .map(any -> course.ownBroker().read().position().step()).filter(stop -> lab.lab().equals("" + stop.lab()));
        var saved = progress.lab(lab.lab());
        return lab.steps().stream()
            .filter(step -> ofTask.map(stop -> stop.step() == step.number()).orElse(!saved.isGreen(step.number())))
            .findFirst().orElse(lab.steps().get(0));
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
