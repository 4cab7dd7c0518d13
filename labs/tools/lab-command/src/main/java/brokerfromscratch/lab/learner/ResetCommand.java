package brokerfromscratch.lab.learner;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.OwnBrokerLab;
import brokerfromscratch.lab.course.OwnBrokerProject;
import brokerfromscratch.lab.course.StarterFiles;
import brokerfromscratch.lab.tasks.TaskRoute;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "reset", description = {
    "Restores a lab's original files, or just one of them. It backs up yours first and tells you where.",
    "Labs 31 to 38 share one project, so ./lab reset 31 restarts all of them.",
    "Example: ./lab reset 02, or ./lab reset 02 Segment.java"})
public final class ResetCommand extends LearnerCommand {
    @Parameters(index = "0", arity = "0..1", paramLabel = "NN",
        description = "The lab (default: the current one).")
    private String typed;

    @Parameters(index = "1", arity = "0..1", paramLabel = "FILE", description = "One of its files (default: all).")
    private String typedFile;

    @Override
    int at(LearnerContext context) throws IOException {
        if (typedFile == null && typed != null && typed.matches(".*\\.(java|yaml)")) {
            typedFile = typed;
            typed = null;
        }
        var lab = context.existingLab(typed);
        var given = lab.starters();
        var changed = typedFile == null ? given.changed()
            : List.of(given.named(typedFile)).stream().filter(given::isChanged).toList();
        if (changed.isEmpty()) {
            context.terminal().say("Nothing to do: %s unchanged.", typedFile == null
                ? "all files of lab " + lab.folder() + " are" : typedFile + " is");
            return 0;
        }
        var sharing = context.course().labs().stream().filter(each -> typedFile == null && each.home().equals(lab.home()))
            .map(CourseLab::lab).toList();
        var green = sharing.stream().filter(each -> context.progress().lab(each).hasResults()).toList();
        if (green.stream().anyMatch(each -> sharing.indexOf(each) < sharing.indexOf(lab.lab()))) {
            throw new LabException("nothing was reset because that would empty the project of %s and clear the green steps.%n%s%n"
                .formatted(Course.inWords(green), onlyThisLab(lab, context)) + "To restart all of them: "
                + LearnerContext.type("reset", sharing.get(0)));
        }
        var route = TaskRoute.through(lab, context);
        var next = route.isEmpty() ? LearnerContext.type("start", lab.lab()) : typedFile == null
            ? LearnerContext.type("start", sharing.get(0)) : OwnBrokerProject.restoring(route.get().here(), true);
        if (lab instanceof OwnBrokerLab && typedFile == null) {
            context.pace().ifPresent(context.progress()::paceChosen);       // the project's record goes with its files
        }
        reset(given, changed, context);
        sharing.forEach(context.progress()::begunAgain);
        if (typedFile != null && lab instanceof OwnBrokerLab own && route.isEmpty()) {
            var record = own.shared().record();
            for (var task : own.pieces().tasks().stream().filter(each -> changed.contains(each.path())).toList()) {
                record = record.withGiven(task, null);
            }
            own.shared().save(record);
        }
        if (sharing.size() > 1 && !green.isEmpty()) {
            context.terminal().say("The steps of %s are open again.", Course.inWords(green));
        }
        context.terminal().say("Continue: %s", next);
        return 0;
    }

    private static String onlyThisLab(CourseLab lab, LearnerContext context) {
        return TaskRoute.through(lab, context).map(route -> "To restart only this lab, keeping your answers: "
                + OwnBrokerProject.restoring(route.firstStopOf(lab), true))
            .orElse("To restart only this lab, with our code for the earlier ones: "
                + LearnerContext.type("start", lab.lab(), "--ours"));
    }

    private static void reset(StarterFiles given, List<String> changed, LearnerContext context) throws IOException {
        var saved = given.restore(changed);
        context.terminal().say("Restored: %s", changed.stream().map(StarterFiles::simple).collect(Collectors.joining(", ")));
        saved.ifPresent(folder -> context.terminal().say("Your files are saved in %s", context.repository().show(folder)));
    }
}
