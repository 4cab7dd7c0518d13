package brokerfromscratch.lab.tasks;

import brokerfromscratch.lab.course.Chapter;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.project.Stop;
import java.util.Optional;

/** Sends the learner to the example that follows their step's tasks, in which they see their own answers at work. */
public record ChapterExample(LearnerContext context, Stop step) {
    /** Returns nothing if the step has no task, or no example after it. */
    public Optional<String> inWords() {
        return Chapter.of(context.course().ownBrokerLab(step.lab())).exampleAfterTasks(step.step())
            .map(command -> "Before you go on, try this step's example in the book: " + LearnerContext.type(command));
    }

    /** Puts the example before other advice, as a paragraph of its own. */
    String before(String advice) {
        return inWords().map(example -> "%s%n%n%s".formatted(example, advice)).orElse(advice);
    }
}
