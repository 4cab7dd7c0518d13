package brokerfromscratch.lab.course;

import brokerfromscratch.lab.PrintedCommand;
import brokerfromscratch.lab.project.Pace;
import brokerfromscratch.lab.steps.LabFile;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Tells the learner what to do next.
 *
 * @param ofTasks returns the advice for a learner who does this lab task by task
 */
public record NextStep(LearnerContext context, Function<CourseLab, Optional<String>> ofTasks) {
    public NextStep(LearnerContext context) {
        this(context, lab -> Optional.empty());
    }

    /** Returns the next step in lines of 80 columns, of which none ends inside a command. */
    public String asParagraph() {
        var first = context.course().forNewcomer(context.progress()).isPresent() ? Course.firstStep()
            : Course.howToBegin(context.course().recommended(context.progress()));
        return wrapped(context.progress().isNew() ? "To begin, " + first + "." : inOneLine());
    }

    /** Breaks any advice in the same way. */
    public static String wrapped(String sentence) {
        return Paragraph.indented("", PrintedCommand.keptTogether(sentence));
    }

    public String inOneLine() {
        var current = context.progress().current().map(context.course()::lab).filter(CourseLab::exists);
        return current.map(lab -> "You are in lab " + lab.folder() + ". "
                + ofTasks.apply(lab).orElseGet(() -> next(lab.file())))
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
        if (progress.isGreenAlone(lab)) {
            return "Its own checks have passed. Now repeat the earlier labs' too: " + LearnerContext.type("check", lab.lab());
        }
        if (!lab.steps().isEmpty() && progress.isCoreGreen(lab)) {
            var finishing = context.lab(lab.lab()) instanceof OwnBrokerLab ? "check" : "moment";
            return "All core steps are green. Now run its moment: " + LearnerContext.type(finishing, lab.lab());
        }
        var step = context.step(lab, null);
        return "Next is step %d: %s. Continue: %s. Stuck? %s".formatted(step.number(), step.title(),
            LearnerContext.type("watch", lab.lab()), LearnerContext.type("hint", lab.lab(), step.number()));
    }

    /** Returns what follows a lab that is done, after a blank. Empty if all labs are done. */
    public String after(String lab) {
        return context.course().next(lab, context.progress()).map(this::before).or(this::endOfRoute).orElse("");
    }

    /** Returns the lab that follows one that is done. After a route's finale, it is empty if a page comes first. */
    public Optional<String> labAfter(String lab) {
        var progress = context.progress();
        return context.course().next(lab, progress).or(() -> context.course().route(progress)
            .filter(route -> route.isFinalePassed(progress) && route.laterLabs().contains(lab))
            .flatMap(route -> new RouteEnd(context, route).nextOffers().stream().findFirst()).flatMap(Route.Offer::lab));
    }

    private String before(String next) {
        var followsProject = context.hasPace(Pace.TASKS) && context.lab(next) instanceof OwnBrokerLab
            && context.course().route(context.progress()).filter(Route::isFromScratch).isPresent();
        var start = followsProject ? LearnerContext.type("start") : LearnerContext.type("start", next);
        return context.course().route(context.progress()).flatMap(route -> route.chapterDueBefore(next, context.progress()))
            .map(chapter -> " Next is chapter %s, which has exercises but no lab: %s. After that: %s"
                .formatted(chapter, LearnerContext.type("book", chapter), start))
            .orElse(" Next lab: " + start);
    }

    private Optional<String> endOfRoute() {
        return context.course().route(context.progress()).filter(route -> route.isFinished(context.progress()))
            .map(route -> route.isFinalePassed(context.progress()) ? afterFinale(route)
                : " That completes %s. Now its finale: %s".formatted(route.title(), LearnerContext.type(route.end())));
    }

    /** The folder's name comes last, so that no full stop seems to belong to it. */
    private String afterFinale(Route route) {
        var offers = new RouteEnd(context, route).nextOffers().stream()
            .map(offer -> offer.purpose() + ": " + LearnerContext.type(offer.command())).collect(Collectors.joining(", then "));
        var end = route.laterLabs().isEmpty() ? "" : " All labs after it are done, too, so this is the end of the course.";
        return " You have finished %s.%s To show your work: %s"
            .formatted(route.title(), offers.isEmpty() ? end : " Try " + offers + ".", LearnerContext.type(RouteEnd.PUBLISH));
    }

    /** Returns {@code , but step 3 is red now} for a finished lab. Empty if its core steps and its moment are still green. */
    public static String redNow(LabFile lab, LabProgress progress) {
        var red = lab.steps().stream().filter(step -> step.kind() == LabFile.Kind.core && !progress.isGreen(step.number()))
            .map(step -> String.valueOf(step.number())).toList();
        if (red.isEmpty()) {
            return progress.isMomentGreen() ? ""
                : ", but %s is red now".formatted(progress.isRepeatDue() ? "an earlier lab's check" : "the moment");
        }
        return (red.size() == 1 ? ", but step %s is red now" : ", but steps %s are red now").formatted(String.join(", ", red));
    }
}
