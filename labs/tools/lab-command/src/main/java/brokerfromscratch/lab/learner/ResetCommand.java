package brokerfromscratch.lab.learner;

import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.StarterFiles;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "reset", description = {
    "Restores the original files of a lab, or one of them. It first saves yours, and shows where.",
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
        reset(lab, given, changed, context);
        if (typedFile == null) {
            context.course().labs().stream().filter(each -> each.home().equals(lab.home()))
                .forEach(each -> context.progress().begunAgain(each.lab()));
        }
        return 0;
    }

    private static void reset(CourseLab lab, StarterFiles given, List<String> changed, LearnerContext context)
            throws IOException {
        var saved = given.restore(changed);
        context.terminal().say("Restored: %s", changed.stream().map(StarterFiles::simple).collect(Collectors.joining(", ")));
        saved.ifPresent(folder -> context.terminal().say("Your files are saved in %s", context.repository().show(folder)));
        context.terminal().say("Continue: %s", LearnerContext.type("start", lab.lab()));
    }
}
