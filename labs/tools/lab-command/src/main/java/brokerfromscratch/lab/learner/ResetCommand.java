package brokerfromscratch.lab.learner;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.OwnBrokerLab;
import brokerfromscratch.lab.course.StarterFiles;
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
            throw new LabException(("nothing was reset because that would empty the project of %s and clear the green steps.%n"
                + "To restart only this lab, with our code for the earlier ones: %s%nTo restart all of them: %s")
                .formatted(Course.inWords(green), LearnerContext.type("start", lab.lab(), "--ours"),
                    LearnerContext.type("reset", sharing.get(0))));
        }
        reset(given, changed, context);
        sharing.forEach(context.progress()::begunAgain);
        if (typedFile != null && lab instanceof OwnBrokerLab own) {
            context.progress().tasksRemoved(own.pieces().tasks().stream().filter(task -> changed.contains(task.path())).toList());
        }
        if (sharing.size() > 1 && !green.isEmpty()) {
            context.terminal().say("The steps of %s are open again.", Course.inWords(green));
        }
        context.terminal().say("Continue: %s", LearnerContext.type("start", lab.lab()));
        return 0;
    }

    private static void reset(StarterFiles given, List<String> changed, LearnerContext context) throws IOException {
        var saved = given.restore(changed);
        context.terminal().say("Restored: %s", changed.stream().map(StarterFiles::simple).collect(Collectors.joining(", ")));
        saved.ifPresent(folder -> context.terminal().say("Your files are saved in %s", context.repository().show(folder)));
    }
}
