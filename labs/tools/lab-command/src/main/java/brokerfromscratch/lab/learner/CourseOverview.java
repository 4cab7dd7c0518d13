package brokerfromscratch.lab.learner;

import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.LabProgress;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.NextStep;
import brokerfromscratch.lab.course.Night;
import brokerfromscratch.lab.course.Paragraph;
import brokerfromscratch.lab.course.Route;
import brokerfromscratch.lab.course.RouteEnd;
import brokerfromscratch.lab.project.Pace;
import brokerfromscratch.lab.steps.LabFile;
import brokerfromscratch.lab.tasks.ProjectCheck;
import brokerfromscratch.lab.tasks.TaskRoute;
import java.util.Objects;
import java.util.Optional;

/** The learner's place in the course: on one screen for {@code lab} alone, or with all labs. */
public final class CourseOverview {
    private CourseOverview() {}

    public static void showBriefly() {
        showBriefly(LearnerContext.ofThisCommand());
    }

    /** Prints at most 23 lines of 80 columns, with one next step. */
    static void showBriefly(LearnerContext context) {
        var mishap = context.progress().current().flatMap(lab -> ProjectCheck.before(context.lab(lab), context));
        if (mishap.isPresent()) {
            context.terminal().say("%s", mishap.get().text());
            return;
        }
        context.course().forNewcomer(context.progress())
            .ifPresentOrElse(route -> welcome(route, context), () -> showPlace(context));
        if (context.course().route(context.progress()).filter(route -> new RouteEnd(context, route).goesOn()).isEmpty()) {
            other("--route", "the other routes, and how to choose one", context);
        }
        other("--all", "every lab, and how long it takes", context);
        if (context.progress().isNew()) {
            other("demo", "see the result: a broker is killed and loses nothing", context);
            other("import DIR", "import your work from an older clone", context);
        }
        other("--help", "the commands", context);
    }

    private static void welcome(Route route, LearnerContext context) {
        var terminal = context.terminal();
        terminal.say("You build a broker for Kafka's own clients. We recommend the small broker,");
        terminal.say("%s: %s.%n", Pace.TASKS.title(), Pace.TASKS.meaning());
        for (var lab : route.labs().stream().map(context.course()::lab).toList()) {
            var file = lab.file();
            terminal.say("%s %s %-34s %3d min", lab.lab().equals(route.labs().get(0)) ? "->" : "  ", lab.lab(), file.title(),
                file.taskMinutes());
        }
        terminal.say("      Then an exam kills, pauses and cuts off your nodes.");
        terminal.say("");
        sayNextStep(context);
        terminal.say("");
        other("--route short", "or see how Kafka itself does it, in six evenings", context);
    }

    private static void showPlace(LearnerContext context) {
        var terminal = context.terminal();
        var isFromScratch = context.course().route(context.progress()).filter(Route::isFromScratch).isPresent();
        var isOpen = context.course().afterRoute(context.progress()).isPresent();
        if (!isFromScratch || isOpen) {             // otherwise, what follows the exam needs the room
            introduce(isFromScratch, context);
        }
        context.course().route(context.progress()).ifPresentOrElse(route -> show(route, context),
            () -> context.course().parts().forEach(part -> inOneLine(part, context)));
        terminal.say("");
        sayNextStep(context);
        terminal.say("");
        if (context.progress().isNew() && !isFromScratch) {
            other("--route scratch", "or build the small broker", context);
        }
        var pace = context.pace();
        if (isFromScratch && isOpen && (pace.isPresent() || context.progress().isNew())) {
            other(pace.isEmpty() ? "--pace tasks" : "--pace",
                pace.isEmpty() ? "or write only its rules, in half the time" : "write more or less of it yourself", context);
        }
    }

    private static void introduce(boolean isFromScratch, LearnerContext context) {
        var terminal = context.terminal();
        var isForApplications = context.course().route(context.progress()).filter(Route::isForApplications).isPresent();
        terminal.say("You build %s. Each lab is one evening.",
            isForApplications ? "applications with Kafka's own libraries" : "a broker for Kafka's own clients");
        var pace = context.pace().map(each -> "You build it %s: %s.".formatted(each.title(), each.meaning()));
        terminal.say(isFromScratch
            ? pace.or(context.course().ownBroker()::remarkOnNoRecord)
                .orElse("You write all of it, either line by line from the book or with your own design.")
            : "You can start anywhere: our code fills in for any lab you skip.");
        terminal.say("");
    }

    private static void show(Route route, LearnerContext context) {
        var progress = context.progress();
        var done = route.labs().stream().filter(lab -> progress.lab(lab).isFinished()).count();
        context.terminal().say("You are on %s: %d of %d evenings done.", route.title(), done, route.labs().size());
        var open = progress.current().filter(lab -> !progress.lab(lab).isFinished())
            .or(() -> context.course().next(progress.current().orElse(""), progress));
        var here = TaskRoute.current(context).filter(any -> route.isFromScratch() && !context.course().ownBroker().isEmpty())
            .map(TaskRoute::labInTurn).or(() -> open).filter(lab -> !route.isFinished(progress));
        var needsRoom = route.isFromScratch() && route.isFinished(progress);        // for what follows its exam
        route.labs().stream().map(context.course()::lab).filter(CourseLab::exists)
            .filter(lab -> !needsRoom || !state(lab, context).equals("done"))
            .forEach(lab -> show(lab, here.filter(lab.lab()::equals).isPresent(), route, context));
        var isPassed = route.isFinalePassed(progress);
        context.terminal().say("%s %-21s %s%s", route.isFinished(progress) && !isPassed ? "->" : "  ", "the finale",
            isPassed ? "done; to repeat it: " : begun(route, context), LearnerContext.type(route.end()));
        showOffers(new RouteEnd(context, route), isPassed && route.isFromScratch(), context);
    }

    private static void showOffers(RouteEnd end, boolean marksNext, LearnerContext context) {
        var next = end.nextOffers().stream().findFirst().filter(any -> marksNext);
        var label = "and after it";
        for (var offer : end.offers()) {
            context.terminal().say("%s %-21s %s: %s", next.equals(Optional.of(offer)) ? "->" : "  ", label, offer.purpose(),
                end.isDone(offer) ? "done" : LearnerContext.type(offer.command()));
            label = "";
        }
    }

    /** Prints a lab of a route, and the chapter that comes before it. */
    private static void show(CourseLab lab, boolean isNext, Route route, LearnerContext context) {
        var isChapterNext = isNext && route.chapterDueBefore(lab.lab(), context.progress()).isPresent();
        Optional.ofNullable(route.chapters().get(lab.lab())).map(context.course()::lab).ifPresent(chapter -> context.terminal()
            .say("%s %s %-18s a chapter with exercises: %s", isChapterNext ? "->" : "  ", chapter.lab(), chapter.name(),
                LearnerContext.type("book", chapter.lab())));
        context.terminal().say("%s %s %-18s %3d min   %s", isNext && !isChapterNext ? "->" : "  ", lab.lab(), lab.name(),
            minutes(lab, context), state(lab, context));
    }

    private static String begun(Route route, LearnerContext context) {
        return Night.open(context.repository()).filter(night -> route.end().equals(Night.COMMAND))
            .map(night -> "%d of %d repaired; to continue: ".formatted(night.repairs().size(), Night.INCIDENTS.size()))
            .orElse("");
    }

    private static void inOneLine(Course.Part part, LearnerContext context) {
        var labs = part.labs().stream().filter(CourseLab::exists).map(CourseLab::lab).toList();
        var done = labs.stream().filter(lab -> context.progress().lab(lab).isFinished()).count();
        var here = context.progress().current().filter(labs::contains).isPresent();
        context.terminal().say("%s", "%s %-32s %-24s %s".formatted(here ? "->" : "  ", part.title(),
            String.join(" ", labs), done == 0 ? "" : done + " of " + labs.size() + " done")
            .stripTrailing());
    }

    private static void other(String command, String purpose, LearnerContext context) {
        context.terminal().say("  %-23s%s", LearnerContext.type(command), purpose);
    }

    private static void sayNextStep(LearnerContext context) {
        context.terminal().say(TaskRoute.nextStep(context).asParagraph());
    }

    /** Prints each lab, and each chapter without one. */
    public static void show() {
        show(LearnerContext.ofThisCommand());
    }

    static void show(LearnerContext context) {
        for (var part : context.course().parts()) {
            context.terminal().say("%s", part.title());
            part.labs().stream().filter(lab -> lab.exists() || lab.isChapterOnly()).forEach(lab -> show(lab, context));
        }
        context.terminal().say("");
        sayNextStep(context);
    }

    private static void show(CourseLab lab, LearnerContext context) {
        var here = context.progress().current().filter(lab.lab()::equals).isPresent();
        if (lab.isChapterOnly()) {
            context.terminal().say("   %s %-17s a chapter without a lab: %s", lab.lab(), lab.name(),
                LearnerContext.type("book", lab.lab()));
            context.terminal().say("%s", Paragraph.indented("      ", lab.learn()));
            return;
        }
        var file = lab.file();
        var progress = context.progress().lab(lab.lab());
        context.terminal().say("%s %s %-17s %3d min   %s", here ? "->" : "  ", lab.lab(), lab.name(), minutes(lab, context),
            state(lab, context));
        if (!progress.isFinished()) {
            context.terminal().say("%s", Paragraph.indented("      ", Objects.requireNonNullElse(file.learn(), lab.learn())));
        }
    }

    private static int minutes(CourseLab lab, LearnerContext context) {
        return TaskRoute.through(lab, context).isPresent() ? lab.file().taskMinutes() : lab.file().minutes();
    }

    private static String state(CourseLab lab, LearnerContext context) {
        var progress = context.progress().lab(lab.lab());
        return TaskRoute.through(lab, context).filter(route -> !progress.isFinished())
            .map(route -> route.tally(lab) + (progress.isGreenAlone(lab.file()) ? "; its own checks are green" : ""))
            .orElseGet(() -> state(lab.file(), progress));
    }

    private static String state(LabFile lab, LabProgress progress) {
        if (progress.isFinished()) {
            return progress.isStarted() ? "done" + NextStep.redNow(lab, progress) : "done; there is a new edition";
        }
        var green = lab.steps().stream().filter(step -> progress.isGreen(step.number())).count();
        var before = progress.earlierEdition() == 0 ? "" : "; edition %d is done".formatted(progress.earlierEdition());
        return "%d of %d steps%s".formatted(green, lab.steps().size(), before);
    }
}
