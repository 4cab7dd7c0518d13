package brokerfromscratch.lab.demo;

import brokerfromscratch.lab.NotJudged;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.Route;
import brokerfromscratch.lab.steps.LabFile;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The last words of the finale. They give the learner credit only for the steps whose code was used. */
record FinaleEnding(LearnerContext context, WrittenMethods written) {
    private static final String KEPT = "Three brokers ran with your code while Kafka Streams counted the words in lines of "
        + "text. Halfway through, the broker that was both controller and leader was killed. The cluster kept every "
        + "acknowledged line and stored none twice, and each word was counted once.";
    private static final String SAILED = "Temperature readings from two ships passed through clients, schemas and windows "
        + "while a leader was killed, and each hourly report was exact. A watchdog reported exactly once whenever a "
        + "container went silent, and it lost no damaged records.";

    /** True if the route or the learner's code has a lab that only the voyage runs. */
    boolean hasVoyage() {
        return FinaleTrials.OF_VOYAGE.stream()
            .anyMatch(lab -> route().labs().contains(lab) || written.labs().contains(context.course().lab(lab).folder()));
    }

    /** Returns the paragraphs that are also published. */
    List<String> summary() {
        return route().isForApplications() ? paragraphs(SAILED, KEPT, ours())
            : paragraphs(KEPT, hasVoyage() ? SAILED : "", ours());
    }

    List<String> passed() {
        var paragraphs = new ArrayList<>(summary());
        if (isComplete(route())) {
            paragraphs.add("Each call above ran code that you wrote. When you began, all of these methods threw todo(...).");
        }
        return paragraphs;
    }

    List<String> failed(int exitCode) {
        return exitCode == NotJudged.EXIT_CODE
            ? List.of("The finale didn't finish, so it proves nothing. If this computer was busy, try again.")
            : paragraphs("BROKEN: with your code, a guarantee was violated; see BROKEN above. The labs' checks missed "
                + "this, so compare your code with ours: " + LearnerContext.type("solution NN STEP"), ours());
    }

    Route route() {
        return route(context);
    }

    /** Returns the learner's route if it ends here, or else the first one, which does. */
    static Route route(LearnerContext context) {
        var first = context.course().routes().get(0);
        return context.course().route(context.progress()).filter(route -> route.end().equals(first.end())).orElse(first);
    }

    private Stream<CourseLab> labs(Route route) {
        return route.labs().stream().map(context.course()::lab).filter(CourseLab::exists);
    }

    boolean isComplete(Route route) {
        return labs(route).allMatch(lab -> missingSteps(lab).isEmpty());
    }

    private List<Integer> missingSteps(CourseLab lab) {
        var steps = written.in(lab.folder()).stream().map(WrittenMethods.Method::step).toList();
        return lab.file().steps().stream().filter(step -> step.kind() == LabFile.Kind.core).map(LabFile.Step::number)
            .filter(step -> !steps.contains(step)).toList();
    }

    private String ours() {
        var open = labs(route()).filter(lab -> !missingSteps(lab).isEmpty()).map(lab -> written.in(lab.folder()).isEmpty()
            ? "lab " + lab.lab() : "lab %s (step %s)".formatted(lab.lab(),
                missingSteps(lab).stream().map(String::valueOf).collect(Collectors.joining(" and ")))).toList();
        return open.isEmpty() ? "" : "The course's code stood in for %s.".formatted(String.join(", ", open));
    }

    private static List<String> paragraphs(String... texts) {
        return Stream.of(texts).filter(text -> !text.isEmpty()).toList();
    }
}
