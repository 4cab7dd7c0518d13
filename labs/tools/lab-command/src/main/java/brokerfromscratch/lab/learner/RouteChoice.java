package brokerfromscratch.lab.learner;

import brokerfromscratch.lab.WrongUse;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.Paragraph;
import brokerfromscratch.lab.course.Route;
import brokerfromscratch.lab.project.Pace;
import brokerfromscratch.lab.tasks.Mishap;
import brokerfromscratch.lab.tasks.ProjectCheck;
import java.io.IOException;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code lab --route}: lists the routes, or chooses one. A lab that is done counts on each of them. */
public record RouteChoice(LearnerContext context) {
    /** @param typed empty for the list */
    public void choose(String typed) {
        if (typed.isEmpty()) {
            list();
            return;
        }
        var names = Stream.concat(context.course().routes().stream().map(Route::name), Stream.of(Course.NO_ROUTE)).toList();
        if (!names.contains(typed)) {
            throw new WrongUse("there is no route '%s'. The routes: %s".formatted(typed, String.join(", ", names)));
        }
        var before = context.course().route(context.progress()).map(Route::name);
        context.progress().routeChosen(typed);
        context.course().route(context.progress()).ifPresent(route -> leaveLabBeside(route, before.equals(Optional.of(typed))));
        CourseOverview.showBriefly(context);
    }

    /** The next step is in the current lab, so a lab that the route doesn't have would keep the learner from it. */
    private void leaveLabBeside(Route route, boolean wasOnIt) {
        context.progress().current().filter(lab -> !route.labs().contains(lab))
            .filter(lab -> !(wasOnIt && route.laterLabs().contains(lab))).ifPresent(lab -> context.progress().leftFor(route));
    }

    /** Performs {@code lab --pace}. With an empty word, it lists the paces. */
    public void choosePace(String typed) throws IOException {
        if (typed.isEmpty()) {
            listPaces();
        } else {
            choose(Pace.named(typed));
            CourseOverview.showBriefly(context);
        }
    }

    /** The paces belong to the route from scratch, so this chooses that route, too. */
    void choose(Pace pace) throws IOException {
        context.course().routes().stream().filter(Route::isFromScratch)
            .forEach(route -> context.progress().routeChosen(route.name()));
        var project = context.course().ownBroker();
        var mustNameStep = pace == Pace.TASKS && ProjectCheck.isRecordLost(context);
        if (project.isUnbegun() || mustNameStep) {
            context.progress().paceChosen(pace);
        } else if (!context.hasPace(pace)) {
            new ProjectCheck(context).newerRelease().ifPresent(Mishap::refuse);
            var record = project.record();
            // A step that the learner has typed their way past must not become binding. The next start records the new one.
            var isStale = pace == Pace.TASKS && !project.read().position().isRecorded();
            project.save(record.at(isStale ? null : record.step(), record.release()).withPace(pace));
        }
    }

    private void listPaces() {
        context.terminal().say("You can build the small broker at three paces, and switch at any time:");
        for (var pace : Pace.values()) {
            context.terminal().say("%s %-21s%s: %s", context.hasPace(pace) ? "->" : "  ",
                LearnerContext.type("--pace", pace.word()), pace.title(), pace.meaning());
        }
    }

    private void list() {
        var chosen = context.course().route(context.progress()).map(Route::name).orElse(Course.NO_ROUTE);
        for (var route : context.course().routes()) {
            var labs = route.stops().stream().map(lab -> lab + Paragraph.NO_BREAK + context.course().lab(lab).name());
            entry(route.name(), chosen, labs.collect(Collectors.joining(", ")) + ". At the end, " + route.shows() + ".");
        }
        entry(Course.NO_ROUTE, chosen, "Every lab, beginning with the large broker's lab 00.");
        context.terminal().say("A finished lab counts on every route.");
        context.terminal().say("The scratch route has three paces: %s", LearnerContext.type("--pace"));
    }

    private void entry(String name, String chosen, String text) {
        context.terminal().say("%s %s", name.equals(chosen) ? "->" : "  ", LearnerContext.type("--route", name));
        context.terminal().say("%s%n", Paragraph.indented("     ", text));
    }
}
