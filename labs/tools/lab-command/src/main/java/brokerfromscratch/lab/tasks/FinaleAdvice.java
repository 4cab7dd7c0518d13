package brokerfromscratch.lab.tasks;

import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.Milestones;
import brokerfromscratch.lab.course.Route;
import brokerfromscratch.lab.course.RouteEnd;
import java.util.ArrayList;
import java.util.List;

/** The last lines of a route's finale that has passed. Call {@link Milestones#finalePassed} first. */
public record FinaleAdvice(LearnerContext context, Route route) {
    /**
     * Returns the last lines of the exam, which readers on any route can take.
     *
     * @param isOfProject false if it has judged another program, which can't be published
     */
    public static List<String> afterExam(LearnerContext context, boolean isOfProject) {
        var ofRoute = context.course().route(context.progress()).filter(Route::isFromScratch)
            .map(route -> new FinaleAdvice(context, route).lines()).orElse(List.of());
        var lines = new ArrayList<>(List.of(
            "Compare your broker with Kafka: " + LearnerContext.type("book own-broker-compared")));
        if (isOfProject && ofRoute.stream().noneMatch(line -> line.contains("--publish"))) {
            lines.add(NextStep.wrapped(RouteEnd.OFFER_TO_PUBLISH));
        }
        lines.addAll(ofRoute);
        return lines;
    }

    /** They name the next step. If the learner's own route has ended and nothing has to follow, they list what could. */
    public List<String> lines() {
        var progress = context.progress();
        var chosen = context.course().route(progress);
        var end = new RouteEnd(context, chosen.orElse(route));
        if (end.route().equals(route) && end.goesOn()) {
            return NextStep.of(context).lines();
        }
        var lines = new ArrayList<String>();
        if (route.isFinalePassed(progress)) {
            lines.add("This is the end of %s.".formatted(route.title()));
        } else if (chosen.filter(route::equals).isPresent()) {
            lines.add(NextStep.wrapped("This run doesn't complete %s, because you haven't finished %s."
                .formatted(route.title(), Course.inWords(route.open(progress)))));
        }
        if (end.route().isFinalePassed(progress) && !end.goesOn()) {
            lines.add("If you want more:");
            end.allOffers().forEach(offer ->
                lines.add("  %-38s%s".formatted(LearnerContext.type(offer.command()), offer.purpose())));
        } else {
            lines.addAll(NextStep.of(context).lines());
        }
        return lines;
    }
}
