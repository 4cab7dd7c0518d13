package brokerfromscratch.lab.course;

import brokerfromscratch.lab.steps.LabFile;
import java.util.Optional;

/** Tells the learner what to do next. */
public record NextStep(LearnerContext context) {

    public String inOneLine() {
        var current = context.progress().current().map(context.course()::lab).filter(CourseLab::exists);
        return current.map(lab -> "You are in lab " + lab.folder() + ". " + next(lab.file()))
            .orElseGet(() -> "No lab is in progress. Start one: "
                + LearnerContext.type("start", context.course().recommended(context.progress())));
    }

    private String next(LabFile lab) {
        var progress = context.progress().lab(lab.lab());
        if (progress.isFinished() && progress.isStarted() && !redNow(lab, progress).isEmpty()) {
            return "It is done%s. For details: %s".formatted(redNow(lab, progress), LearnerContext.type("check", lab.lab()));
        }
        if (progress.isFinished()) {
            return "It is done." + after(lab.lab());
        }
        if (!lab.steps().isEmpty() && progress.isCoreGreen(lab)) {
            return "All core steps are green. Now run its moment: " + LearnerContext.type("moment", lab.lab());
        }
        var step = context.step(lab, null);
        return "Next is step %d: %s. Continue: %s. Stuck? %s".formatted(step.number(), step.title(),
            LearnerContext.type("watch", lab.lab()), LearnerContext.type("hint", lab.lab(), step.number()));
    }

    /** Returns what follows a lab that is done, after a blank. Empty if all labs are done. */
    public String after(String lab) {
        return context.course().next(lab, context.progress()).map(next -> " Next lab: " + LearnerContext.type("start", next))
            .or(this::endOfRoute).orElse("");
    }

    private Optional<String> endOfRoute() {
        return context.course().route(context.progress()).filter(route -> route.isFinished(context.progress()))
            .map(route -> context.progress().isFinalePassed(route)
                ? " You have finished %s. To show your work: %s".formatted(route.title(),
                    LearnerContext.type("hand-in --publish ../my-broker"))
                : " That completes %s. Now its finale: %s".formatted(route.title(), LearnerContext.type(route.end())));
    }

    /** Returns {@code , but step 3 is red now} for a finished lab. Empty if its core steps and its moment are still green. */
    public static String redNow(LabFile lab, LabProgress progress) {
        var red = lab.steps().stream().filter(step -> step.kind() == LabFile.Kind.core && !progress.isGreen(step.number()))
            .map(step -> String.valueOf(step.number())).toList();
        if (red.isEmpty()) {
            return progress.isMomentGreen() ? "" : ", but the moment is red now";
        }
        return (red.size() == 1 ? ", but step %s is red now" : ", but steps %s are red now").formatted(String.join(", ", red));
    }
}
