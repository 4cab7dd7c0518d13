package brokerfromscratch.lab.demo;

import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.Paragraph;
import brokerfromscratch.lab.course.Route;
import brokerfromscratch.lab.steps.LabFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The last words of the finale. They give the learner credit only for the steps whose code was in the brokers. */
record FinaleEnding(LearnerContext context, WrittenMethods written) {
    private static final String KEPT = "The cluster lost its controller and a leader. It kept each acknowledged line, "
        + "stored none twice, and Kafka Streams counted each word once.";

    List<String> verdict(Demo.Outcome outcome) {
        if (outcome.isBroken()) {
            return paragraphs("BROKEN: with your code, the cluster has lost, repeated or miscounted data.", ours());
        }
        if (outcome.unfinished().isPresent()) {
            return paragraphs("No line is lost, but the counts of the words were not judged.", ours());
        }
        return paragraphs(KEPT, isComplete() ? "Each call above ran code that you wrote. When you began, all of these "
            + "methods threw todo(...). This is the end of %s.".formatted(route().title()) : ours());
    }

    List<String> stopped() {
        return paragraphs("The finale did not get to its end, so it proves nothing.", ours());
    }

    List<String> advice(Demo.Outcome outcome) {
        if (outcome.exitCode() != 0) {
            return checkAgain();
        }
        if (!isComplete()) {
            var open = labs().filter(lab -> !missingSteps(lab).isEmpty()).findFirst().orElseThrow();
            var isOnRoute = context.course().route(context.progress()).equals(Optional.of(route()));
            return isOnRoute ? List.of("", "To go on: " + LearnerContext.type("start", open.lab())) : List.of();
        }
        var lines = new ArrayList<>(List.of("", "If you want more:",
            option("hand-in --publish ../my-broker", "write a folder that shows your work")));
        context.course().afterRoute(context.progress())
            .ifPresent(lab -> lines.add(option("start " + lab, "write a whole broker, from an empty main")));
        context.course().routes().stream().filter(route -> !route.equals(route()) && !route.isFinished(context.progress()))
            .forEach(route -> lines.add(option("--route " + route.name(), "take " + route.title())));
        return lines;
    }

    /** A step counts as green until it is checked again, so its code may have changed. */
    List<String> checkAgain() {
        return List.of("", "To find the cause, check your code as it is now: " + LearnerContext.type("check --mine"));
    }

    private static String option(String command, String purpose) {
        return "  %-38s%s".formatted(LearnerContext.type(command), purpose);
    }

    /** Returns the learner's route if it ends here, or else the first one, which does. */
    Route route() {
        var first = context.course().routes().get(0);
        return context.course().route(context.progress()).filter(route -> route.end().equals(first.end())).orElse(first);
    }

    private Stream<CourseLab> labs() {
        return route().labs().stream().map(context.course()::lab).filter(CourseLab::exists);
    }

    private boolean isComplete() {
        return labs().allMatch(lab -> missingSteps(lab).isEmpty());
    }

    private List<Integer> missingSteps(CourseLab lab) {
        var steps = written.in(lab.folder()).stream().map(WrittenMethods.Method::step).toList();
        return lab.file().steps().stream().filter(step -> step.kind() == LabFile.Kind.core).map(LabFile.Step::number)
            .filter(step -> !steps.contains(step)).toList();
    }

    private String ours() {
        var open = labs().filter(lab -> !missingSteps(lab).isEmpty()).map(lab -> written.in(lab.folder()).isEmpty()
            ? "lab " + lab.lab() : "lab %s (step %s)".formatted(lab.lab(),
                missingSteps(lab).stream().map(String::valueOf).collect(Collectors.joining(" and ")))).toList();
        return open.isEmpty() ? "" : "You have not finished %s yet, so our code stood in for %s.".formatted(route().title(),
            String.join(", ", open));
    }

    private static List<String> paragraphs(String... texts) {
        return Stream.of(texts).filter(text -> !text.isEmpty())
            .flatMap(text -> Stream.concat(Stream.of(""), Paragraph.indented("", text).lines())).toList();
    }
}
