package brokerfromscratch.lab.learner;

import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.LabProgress;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.NextStep;
import brokerfromscratch.lab.course.Paragraph;
import brokerfromscratch.lab.steps.LabFile;
import java.util.Objects;
import java.util.stream.Collectors;

/** What {@code lab} alone shows: the parts of the course, the labs that exist, and the learner's progress. */
public final class CourseOverview {
    private CourseOverview() {}

    /** @param all prints a line for each planned lab, too; otherwise, those of a part share one */
    public static void show(boolean all) {
        show(LearnerContext.ofThisCommand(), all);
    }

    static void show(LearnerContext context, boolean all) {
        for (var part : context.course().parts()) {
            show(part, context, all);
        }
        context.terminal().say("");
        if (context.progress().isNew()) {
            welcome(context);
        } else {
            context.terminal().say("%s", new NextStep(context).inOneLine());
        }
    }

    /** It follows the list, because the list is longer than a terminal. */
    private static void welcome(LearnerContext context) {
        context.terminal().say("You build a broker for Kafka's own clients. Each lab is one evening.");
        context.terminal().say("You can begin anywhere, because our code replaces each lab that you leave out:");
        entrance("from the beginning", "00", context);
        entrance("clusters that survive a failure", "13", context);
        entrance("a whole broker, every line yours", "31", context);
        context.terminal().say("Have you worked in an older clone? Take over your files:%n  %s%n",
            LearnerContext.type("import", "OLD-FOLDER"));
        context.terminal().say("If you are new here, first see the result: %s", LearnerContext.type("demo"));
        context.terminal().say("Then %s.", Course.afterTheDemo());
    }

    private static void entrance(String wish, String lab, LearnerContext context) {
        context.terminal().say("  %-33s%s", wish, LearnerContext.type("start", lab));
    }

    private static void show(Course.Part part, LearnerContext context, boolean all) {
        context.terminal().say("%s", part.title());
        var planned = part.labs().stream().filter(lab -> !lab.exists() && !lab.isChapterOnly()).toList();
        part.labs().stream().filter(lab -> all || !planned.contains(lab)).forEach(lab -> show(lab, context));
        if (!all && !planned.isEmpty()) {
            var names = planned.stream().map(lab -> lab.lab() + Paragraph.NO_BREAK + lab.name())
                .collect(Collectors.joining(", "));
            context.terminal().say("%s", Paragraph.indented("     ", "planned: " + names));
        }
    }

    private static void show(CourseLab lab, LearnerContext context) {
        var here = context.progress().current().filter(lab.lab()::equals).isPresent();
        if (lab.isChapterOnly()) {
            context.terminal().say("   %s %-17s a chapter without a lab: %s", lab.lab(), lab.name(),
                LearnerContext.type("book", lab.lab()));
            context.terminal().say("%s", Paragraph.indented("      ", lab.learn()));
            return;
        }
        if (!lab.exists()) {
            context.terminal().say("   %s %-17s planned", lab.lab(), lab.name());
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
