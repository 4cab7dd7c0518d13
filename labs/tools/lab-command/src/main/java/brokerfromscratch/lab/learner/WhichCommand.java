package brokerfromscratch.lab.learner;

import brokerfromscratch.lab.course.ChangedLabs;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.LearnerCode;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.Paragraph;
import brokerfromscratch.lab.course.StarterFiles;
import brokerfromscratch.lab.steps.LabFile;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;

@Command(name = "which", description = {
    "Shows which of your classes and methods --mine uses, why it skips the others, and which files you've changed.",
    "Example: ./lab which"})
public final class WhichCommand extends LearnerCommand {
    @Override
    int at(LearnerContext context) {
        LearnerCode.of(context.repository()).inWords().forEach(line -> context.terminal().say("%s", line));
        new ChangedLabs(context.repository()).all().forEach(lab ->
            context.terminal().say("Lab %s has unchecked changes, so --mine checks it first.", lab.lab()));
        context.terminal().say("");
        context.course().layerLabs().stream().filter(lab -> lab.exists() && lab.hasSolution()).forEach(lab -> show(lab, context));
        return 0;
    }

    private static void show(CourseLab lab, LearnerContext context) {
        var given = lab.starters();
        var files = given.changed().stream().collect(Collectors.partitioningBy(given::isMissing));
        if (!given.changed().isEmpty()) {
            var progress = context.progress().lab(lab.lab());
            var open = lab.file().steps().stream().map(LabFile.Step::number).filter(step -> !progress.isGreen(step))
                .map(String::valueOf).collect(Collectors.joining(", "));
            context.terminal().say("%s: %s", lab.folder(), open.isEmpty() ? "all steps are green" : "not green: step " + open);
            show("changed", files.get(false), context);
            show("missing", files.get(true), context);
        }
    }

    private static void show(String what, List<String> files, LearnerContext context) {
        if (!files.isEmpty()) {
            var names = files.stream().map(StarterFiles::simple).collect(Collectors.joining(", "));
            context.terminal().say("%s", Paragraph.indented("  ", what + ": " + names));
        }
    }
}
