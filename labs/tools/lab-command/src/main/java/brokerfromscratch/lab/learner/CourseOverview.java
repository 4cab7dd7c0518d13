package brokerfromscratch.lab.learner;

import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.LabProgress;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.Night;
import brokerfromscratch.lab.course.OwnBrokerLab;
import brokerfromscratch.lab.course.Paragraph;
import brokerfromscratch.lab.course.Route;
import brokerfromscratch.lab.course.RouteEnd;
import brokerfromscratch.lab.project.Pace;
import brokerfromscratch.lab.steps.LabFile;
import brokerfromscratch.lab.tasks.NextStep;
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
        var next = NextStep.of(context);
        if (next.kind() == NextStep.Kind.BEGINNING && context.pace().isEmpty()) {
            welcome(next, context);
        } else {
            showPlace(next, context);
        }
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

    private static void welcome(NextStep next, LearnerContext context) {
        var terminal = context.terminal();
        terminal.say("You build a broker for Kafka's own clients. We recommend the small broker,");
        terminal.say("%s: %s.%n", Pace.TASKS.title(), Pace.TASKS.meaning());
        var labs = context.course().ownBrokerLabs();
        for (var lab : labs) {
            var file = lab.file();
            terminal.say("%s %s %-34s %3d min", lab == labs.get(0) ? "->" : "  ", lab.lab(), file.title(), file.taskMinutes());
        }
        terminal.say("      Then an exam kills, pauses and cuts off your nodes.");
        terminal.say("");
        next.lines().forEach(terminal::say);
        terminal.say("");
        if (context.isNewcomer()) {
            other("--route short", "or see how Kafka itself does it, in six evenings", context);
        } else {
            other("--pace", "or write more of it yourself", context);
        }
    }

    private static void showPlace(NextStep next, LearnerContext context) {
        var terminal = context.terminal();
        var isFromScratch = context.course().route(context.progress()).filter(Route::isFromScratch).isPresent();
        var isOpen = context.course().afterRoute(context.progress()).isPresent();
        if (!isFromScratch || isOpen) {             // otherwise, what follows the exam needs the room
            introduce(isFromScratch, context);
        }
        context.course().route(context.progress()).ifPresentOrElse(route -> show(route, next, context),
            () -> context.course().parts().forEach(part -> inOneLine(part, context)));
        terminal.say("");
        next.lines().forEach(terminal::say);
        terminal.say("");
        if (context.progress().isNew() && !isFromScratch) {
            other("--route scratch", "or build the small broker", context);
        }
        if (isFromScratch && isOpen && context.pace().isPresent()) {
            other("--pace", "write more or less of it yourself", context);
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

    private static void show(Route route, NextStep next, LearnerContext context) {
        var progress = context.progress();
        var done = route.labs().stream().filter(lab -> progress.lab(lab).isFinished()).count();
        context.terminal().say("You are on %s: %d of %d evenings done.", route.title(), done, route.labs().size());
        var needsRoom = route.isFromScratch() && route.isFinished(progress);        // for what follows its exam
        route.labs().stream().map(context.course()::lab).filter(CourseLab::exists)
            .filter(lab -> !needsRoom || !state(lab, context).equals("done"))
            .forEach(lab -> show(lab, next, route, context));
        var isPassed = route.isFinalePassed(progress);
        context.terminal().say("%s %-21s %s%s", mark(next.kind() == NextStep.Kind.FINALE), "the finale",
            isPassed ? "done; to repeat it: " : begun(route, context), LearnerContext.type(route.end()));
        showOffers(new RouteEnd(context, route), next, context);
    }

    private static void showOffers(RouteEnd end, NextStep next, LearnerContext context) {
        var label = "and after it";
        for (var offer : end.offers()) {
            var isNext = end.goesOn() && offer.lab().orElse(offer.command()).equals(next.subject());
            context.terminal().say("%s %-21s %s: %s", mark(isNext), label, offer.purpose(),
                end.isDone(offer) ? "done" : LearnerContext.type(offer.command()));
            label = "";
        }
    }

    /** Prints a lab of a route, and the chapter that comes before it. */
    private static void show(CourseLab lab, NextStep next, Route route, LearnerContext context) {
        Optional.ofNullable(route.chapters().get(lab.lab())).map(context.course()::lab).ifPresent(chapter -> context.terminal()
            .say("%s %s %-18s a chapter with exercises: %s", mark(next.subject().equals("book " + chapter.lab())), chapter.lab(),
                chapter.name(), LearnerContext.type("book", chapter.lab())));
        context.terminal().say("%s %s %-18s %3d min   %s", mark(isNext(lab, next, route)), lab.lab(), lab.name(),
            minutes(lab, context), state(lab, context));
    }

    private static boolean isNext(CourseLab lab, NextStep next, Route route) {
        return next.kind() == NextStep.Kind.BEGINNING ? lab.lab().equals(route.labs().get(0)) : next.subject().equals(lab.lab());
    }

    private static String mark(boolean isNext) {
        return isNext ? "->" : "  ";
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

    /** Prints each lab, and each chapter without one. */
    public static void show() {
        show(LearnerContext.ofThisCommand());
    }

    static void show(LearnerContext context) {
        for (var part : context.course().parts()) {
            var isByTasks = part.labs().stream().anyMatch(lab -> isTimedByTasks(lab, context));
            context.terminal().say("%s%s", part.title(), isByTasks ? ", " + Pace.TASKS.title() : "");
            part.labs().stream().filter(lab -> lab.exists() || lab.isChapterOnly()).forEach(lab -> show(lab, context));
        }
        var exercises = context.course().exercises().stream().filter(CourseLab::exists).toList();
        if (!exercises.isEmpty()) {
            context.terminal().say("For a team's first service");
            exercises.forEach(lab -> show(lab, context));
        }
        context.terminal().say("");
        NextStep.of(context).lines().forEach(context.terminal()::say);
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
        return isTimedByTasks(lab, context) ? lab.file().taskMinutes() : lab.file().minutes();
    }

    /** Until the small broker has a pace, its labs are listed at the one that we recommend. */
    private static boolean isTimedByTasks(CourseLab lab, LearnerContext context) {
        return lab instanceof OwnBrokerLab
            && context.pace().map(Pace.TASKS::equals).orElseGet(context.course().ownBroker()::isUnbegun);
    }

    private static String state(CourseLab lab, LearnerContext context) {
        var progress = context.progress().lab(lab.lab());
        return TaskRoute.through(lab, context).filter(route -> !progress.isFinished())
            .map(route -> route.tally(lab) + (progress.isGreenAlone(lab.file()) ? "; its own checks are green" : ""))
            .orElseGet(() -> state(lab.file(), progress));
    }

    private static String state(LabFile lab, LabProgress progress) {
        if (progress.isFinished()) {
            return progress.isStarted() ? "done" + progress.redNow(lab) : "done; there is a new edition";
        }
        var green = lab.steps().stream().filter(step -> progress.isGreen(step.number())).count();
        var before = progress.earlierEdition() == 0 ? "" : "; edition %d is done".formatted(progress.earlierEdition());
        return "%d of %d steps%s".formatted(green, lab.steps().size(), before);
    }
}
