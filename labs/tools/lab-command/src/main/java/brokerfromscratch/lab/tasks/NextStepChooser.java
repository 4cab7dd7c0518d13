package brokerfromscratch.lab.tasks;

import static brokerfromscratch.lab.course.LearnerContext.type;

import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.OwnBrokerLab;
import brokerfromscratch.lab.course.Progress;
import brokerfromscratch.lab.course.Route;
import brokerfromscratch.lab.course.RouteEnd;
import brokerfromscratch.lab.tasks.NextStep.Kind;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides the {@link NextStep}: what is left in the current lab, or else what follows that lab on the learner's route. */
final class NextStepChooser {
    private final LearnerContext context;
    private final Course course;
    private final Progress progress;
    private final Optional<CourseLab> current;

    NextStepChooser(LearnerContext context) {
        this.context = context;
        course = context.course();
        progress = context.progress();
        current = progress.current().map(course::lab).filter(CourseLab::exists);
    }

    NextStep choose() {
        var inLab = current.flatMap(this::leftIn);
        if (inLab.isPresent()) {
            return context.isNewcomer() ? with("", inLab.get(), NextStep.INVITATION) : inLab.get();
        }
        var next = context.isNewcomer() ? beginning() : onRoute();
        return with(current.map(this::redNow).orElse(""), next, "");
    }

    // ---- in a lab ----

    private Optional<NextStep> leftIn(CourseLab lab) {
        var ofTasks = TaskRoute.through(lab, context).flatMap(route -> route.advice()
            .map(advice -> in(lab, route.pending().isEmpty() ? Kind.COMMAND : Kind.CODE, advice, route.labInTurn())));
        if (ofTasks.isPresent() || progress.lab(lab.lab()).isFinished()) {
            return ofTasks;
        }
        var saved = progress.lab(lab.lab());
        if (saved.isGreenAlone(lab.file())) {
            return Optional.of(in(lab, Kind.COMMAND,
                "Its own checks have passed. Now repeat the earlier labs' too: " + type("check", lab.lab())));
        }
        if (saved.isCoreGreen(lab.file())) {
            return Optional.of(in(lab, Kind.COMMAND, "All core steps are green. Now run its moment: "
                + type(lab instanceof OwnBrokerLab ? "check" : "moment", lab.lab())));
        }
        var step = context.step(lab.file(), null);
        return Optional.of(in(lab, Kind.CODE, "Next is step %d: %s. Continue: %s. Stuck? %s"
            .formatted(step.number(), step.title(), type("watch", lab.lab()), type("hint", lab.lab(), step.number()))));
    }

    private static NextStep in(CourseLab lab, Kind kind, String advice) {
        return in(lab, kind, advice, lab.lab());
    }

    /** @param subject task by task, a lab that has passed leads into the next one */
    private static NextStep in(CourseLab lab, Kind kind, String advice, String subject) {
        return new NextStep(kind, subject, advice, List.of("You are in lab %s. %s".formatted(lab.folder(), advice)));
    }

    /** A finished lab that has failed since doesn't hold the learner back. */
    private String redNow(CourseLab lab) {
        var saved = progress.lab(lab.lab());
        var red = saved.isStarted() ? saved.redNow(lab.file()) : "";
        return red.isEmpty() ? "" : "Lab %s is done%s. For details: %s".formatted(lab.lab(), red, type("check", lab.lab()));
    }

    // ---- between two labs ----

    private NextStep onRoute() {
        var route = course.route(progress);
        var end = route.map(each -> new RouteEnd(context, each));
        if (end.filter(RouteEnd::goesOn).isPresent()) {
            return afterFinale(end.get());
        }
        var next = course.next(current.map(CourseLab::lab).orElse(""), progress);
        if (next.isPresent()) {
            return toStart(course.lab(next.get()), route);
        }
        return end.filter(each -> each.route().isFinished(progress))
            .map(each -> each.route().isFinalePassed(progress) ? afterFinale(each) : finale(each.route()))
            .orElseGet(() -> step(Kind.END, "", "No labs are left to do."));
    }

    private NextStep toStart(CourseLab lab, Optional<Route> route) {
        var isFromScratch = lab instanceof OwnBrokerLab && route.filter(Route::isFromScratch).isPresent();
        if (isFromScratch && course.beginsWithTasks(progress)) {
            return beginning();
        }
        var tasks = TaskRoute.through(lab, context).filter(any -> isFromScratch);
        if (tasks.isPresent()) {
            return lab(course.lab(tasks.get().labInTurn()), type("start"));         // the project knows its place
        }
        if (progress.isNew()) {
            return step(Kind.LAB, lab.lab(), "To begin, %s.".formatted(Course.howToBegin(lab.lab())));
        }
        var start = type("start", lab.lab());
        return route.flatMap(each -> each.chapterDueBefore(lab.lab(), progress)).map(chapter -> "book " + chapter)
            .map(book -> with("", step(Kind.PAGE, book, "Next is a chapter with exercises: " + type(book)),
                "After that: " + start))
            .orElseGet(() -> lab(lab, start));
    }

    private static NextStep beginning() {
        return step(Kind.BEGINNING, "start --tasks", "To begin, %s.".formatted(Course.firstStep()));
    }

    private static NextStep lab(CourseLab lab, String command) {
        return step(Kind.LAB, lab.lab(), "Next is lab %s: %s".formatted(lab.folder(), command));
    }

    // ---- at the end of a route ----

    private static NextStep finale(Route route) {
        return with("You have done all labs of %s.".formatted(route.title()),
            step(Kind.FINALE, route.end(), "Next is the finale: " + type(route.end())), "");
    }

    /** The folder's name ends its paragraph, so that no full stop seems to belong to it. */
    private NextStep afterFinale(RouteEnd end) {
        var route = end.route();
        var offers = end.nextOffers();
        var finished = "You have finished %s. %s".formatted(route.title(), RouteEnd.OFFER_TO_PUBLISH);
        if (offers.isEmpty()) {
            return with(finished, step(Kind.END, "", route.isFromScratch() ? "This is the end of the course."
                : "This is the end of the route. To choose another: " + type("--route")), "");
        }
        var first = offers.get(0);
        var step = step(first.lab().isPresent() ? Kind.LAB : Kind.PAGE, first.lab().orElse(first.command()),
            "Next is " + inWords(first));
        var later = offers.stream().skip(1).map(NextStepChooser::inWords).collect(Collectors.joining(", and then "));
        var hasMovedOn = current.map(CourseLab::lab).filter(route.laterLabs()::contains).isPresent();
        return with(hasMovedOn ? "" : finished, step, later.isEmpty() ? "" : "After that, " + later);
    }

    private static String inWords(Route.Offer offer) {
        return offer.purpose() + ": " + type(offer.command());
    }

    private static NextStep step(Kind kind, String subject, String summary) {
        return new NextStep(kind, subject, summary, List.of(summary));
    }

    /** Adds a paragraph before the advice and one after it. Either can be empty. */
    private static NextStep with(String before, NextStep step, String after) {
        var all = Stream.of(List.of(before), step.paragraphs(), List.of(after)).flatMap(List::stream);
        return new NextStep(step.kind(), step.subject(), step.summary(), all.filter(text -> !text.isEmpty()).toList());
    }
}
