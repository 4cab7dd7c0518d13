package brokerfromscratch.lab.learner;

import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.LabProgress;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.NextStep;
import brokerfromscratch.lab.course.Paragraph;
import brokerfromscratch.lab.course.Route;
import brokerfromscratch.lab.steps.LabFile;
import java.util.Objects;
import java.util.regex.Pattern;

/** The learner's place in the course: on one screen for {@code lab} alone, or with all labs. */
public final class CourseOverview {
    private static final Pattern COMMAND = Pattern.compile("lab [a-z-]+( \\d+| --[a-z]+| \\.\\./\\S+)+");

    private CourseOverview() {}

    public static void showBriefly() {
        showBriefly(LearnerContext.ofThisCommand());
    }

    /** Prints at most 23 lines of 80 columns, with one next step. */
    static void showBriefly(LearnerContext context) {
        var terminal = context.terminal();
        terminal.say("You build a broker for Kafka's own clients. Each lab is one evening.");
        terminal.say("You can begin anywhere, because our code replaces each lab that you leave out.");
        terminal.say("");
        context.course().route(context.progress()).ifPresentOrElse(route -> show(route, context),
            () -> context.course().parts().forEach(part -> inOneLine(part, context)));
        terminal.say("");
        sayNextStep(context);
        terminal.say("");
        other("--route", "the other routes, and how to choose one", context);
        other("--all", "the whole course, with each lab and its minutes", context);
        if (context.progress().isNew()) {
            other("demo", "see the result: a broker is killed, and loses nothing", context);
            other("import DIR", "import your work from an older clone", context);
        }
        other("--help", "the commands", context);
    }

    private static void show(Route route, LearnerContext context) {
        var progress = context.progress();
        var done = route.labs().stream().filter(lab -> progress.lab(lab).isFinished()).count();
        context.terminal().say("You are on %s: %d of %d evenings done.", route.title(), done, route.labs().size());
        var here = progress.current().filter(lab -> !progress.lab(lab).isFinished())
            .or(() -> context.course().next(progress.current().orElse(""), progress)).filter(lab -> !route.isFinished(progress));
        route.labs().stream().map(context.course()::lab).filter(CourseLab::exists).forEach(lab -> context.terminal()
            .say("%s %s %-18s %3d min   %s", here.filter(lab.lab()::equals).isPresent() ? "->" : "  ", lab.lab(), lab.name(),
                lab.file().minutes(), state(lab.file(), progress.lab(lab.lab()))));
        var isPassed = progress.isFinalePassed(route);
        context.terminal().say("%s %-21s %s", route.isFinished(progress) && !isPassed ? "->" : "  ", "the finale",
            (isPassed ? "done; to repeat it: " : "") + LearnerContext.type(route.end()));
        context.terminal().say("   %-21s a broker of your own: %s", "and after it",
            LearnerContext.type("start", context.course().ownBrokerLabs().get(0).lab()));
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
        context.terminal().say("  %-18s%s", LearnerContext.type(command), purpose);
    }

    private static void sayNextStep(LearnerContext context) {
        var first = context.course().recommended(context.progress());
        var sentence = context.progress().isNew() ? "To begin, " + Course.howToBegin(first) + "."
            : new NextStep(context).inOneLine();
        var unbroken = COMMAND.matcher(sentence).replaceAll(command -> command.group().replace(' ', Paragraph.NO_BREAK));
        context.terminal().say("%s", Paragraph.indented("", unbroken));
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
        context.terminal().say("%s %s %-17s %3d min   %s", here ? "->" : "  ", lab.lab(), lab.name(), file.minutes(),
            state(file, progress));
        if (!progress.isFinished()) {
            context.terminal().say("%s", Paragraph.indented("      ", Objects.requireNonNullElse(file.learn(), lab.learn())));
        }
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
