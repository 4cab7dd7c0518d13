package brokerfromscratch.lab.tasks;

import brokerfromscratch.lab.Jdk;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.PrintedCommand;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.Paragraph;
import brokerfromscratch.lab.project.Pace;
import java.util.List;
import java.util.Optional;

/**
 * What the learner should do next. Every command that names it takes it from here, so that no two of them can disagree.
 *
 * @param subject    the lab that the step is about, or for a page or a finale, the words of its command
 * @param summary    the step in one sentence
 * @param paragraphs the full advice, which includes the summary
 */
public record NextStep(Kind kind, String subject, String summary, List<String> paragraphs) {
    /** What a newcomer is told, wherever else they may be looking. */
    public static final String INVITATION =
        "The course begins with the small broker, task by task: " + LearnerContext.type("start --tasks");

    public enum Kind {
        /** The small broker's first task. */
        BEGINNING,
        /** A task or a step to write. */
        CODE,
        /** A command that finishes the current lab, or brings more of it. */
        COMMAND,
        /** A lab to start. */
        LAB,
        /** A page to read, or anything else that a route offers and that isn't a lab. */
        PAGE,
        FINALE,
        END
    }

    public static NextStep of(LearnerContext context) {
        return new NextStepChooser(context).choose();
    }

    /** The same for a command that must also work with a damaged project, or with a JRE, which can't read one. */
    public static Optional<NextStep> ifKnown(LearnerContext context) {
        try {
            return Jdk.hasCompiler() || !context.hasPace(Pace.TASKS) ? Optional.of(of(context)) : Optional.empty();
        } catch (LabException e) {
            return Optional.empty();                // lab alone reports it
        }
    }

    /** Returns the lab to open or to work in. */
    public Optional<String> lab() {
        return switch (kind) {
            case CODE, COMMAND, LAB -> Optional.of(subject);
            case BEGINNING, PAGE, FINALE, END -> Optional.empty();
        };
    }

    /** Returns what {@code lab watch} offers once a lab is done. The chapter comes first, because it may have more to try. */
    public String offerAfter(String done) {
        return lab().filter(lab -> !lab.equals(done)).map("Press c for the end of the chapter, and n for lab %s."::formatted)
            .orElse("Press c for the end of the chapter. " + summary);
    }

    public List<String> lines() {
        return paragraphs.stream().map(NextStep::wrapped).flatMap(String::lines).toList();
    }

    /** Breaks advice into lines of 80 columns, of which none ends inside a command. */
    static String wrapped(String sentence) {
        return Paragraph.indented("", PrintedCommand.keptTogether(sentence));
    }
}
