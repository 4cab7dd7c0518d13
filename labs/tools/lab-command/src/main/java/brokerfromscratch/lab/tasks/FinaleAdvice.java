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
