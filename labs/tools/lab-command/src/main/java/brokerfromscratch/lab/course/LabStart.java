package brokerfromscratch.lab.course;

import brokerfromscratch.lab.steps.LabFile;
import java.nio.file.Files;
import java.util.function.Function;
import java.util.function.Supplier;

/** The part of {@code lab start} that is the same for all labs. */
public record LabStart(CourseLab lab, LearnerContext context) {
    public void begin() {
        context.course().routeChosenBy(lab.lab(), context.progress()).map(Route::name).ifPresent(context.progress()::routeChosen);
        context.progress().started(lab.lab());
    }

    /**
     * Tells the goal of the lab, the text of the first open step, and what to do next.
     *
     * @param place returns where the learner writes a step
     */
    void tell(Function<LabFile.Step, String> place) {
        tell(() -> context.step(lab.file(), null), place);
    }

    /** The same for any step. It is not asked for if the lab has none. */
    void tell(Supplier<LabFile.Step> step, Function<LabFile.Step, String> place) {
        var file = lab.file();
        context.terminal().say("%s", Paragraph.indented("", "Lab " + lab.folder() + ": " + file.learn()));
        context.terminal().say("%s", Paragraph.indented("", "The moment at the end: " + file.moment()));
        if (file.changes() != null && Files.exists(lab.aside(file.edition() - 1))) {
            context.terminal().say("%s", Paragraph.indented("", "New in this edition: " + file.changes()));
            context.terminal().say("Your older files: %s", context.repository().show(lab.aside(file.edition() - 1)));
        }
        context.terminal().say("");
        if (file.steps().isEmpty()) {
            context.terminal().say("This lab has no steps. Read %s",
                context.repository().show(lab.home().resolve("README.adoc")));
        } else {
            sayWhatToOpen(file, step.get(), place);
        }
    }

    private void sayWhatToOpen(LabFile file, LabFile.Step step, Function<LabFile.Step, String> place) {
        var terminal = context.terminal();
        var chapter = Chapter.withoutAnswers(lab);
        var section = chapter.sectionOf(step.number(), "");
        chapter.section(section).stream().flatMap(line -> Paragraph.broken(line, Paragraph.WIDTH).stream())
            .forEach(line -> terminal.say("%s", line));
        terminal.say("Step %d of %d: %s (%s, %d minutes)", step.number(), file.steps().size(), step.title(), step.kind(),
            step.minutes());
        if (chapter.leadsUpTo(section)) {
            terminal.say("  read    the background for this step first: press c in %s", LearnerContext.type("watch", lab.lab()));
        }
        terminal.say("  IDE     open %s", lab.ideProject());
        terminal.say("  open    %s", place.apply(step));
        terminal.say("  then    %s   checks your code whenever you save", LearnerContext.type("watch", lab.lab()));
        terminal.say("  stuck?  %s", LearnerContext.type("hint", lab.lab(), step.number()));
        terminal.say("  book    %s    in a browser, with pictures", LearnerContext.type("book", lab.lab()));
    }
}
