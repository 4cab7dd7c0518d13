package brokerfromscratch.lab.learner;

import brokerfromscratch.lab.WrongUse;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.LabFile;
import brokerfromscratch.lab.marks.LessonRegion;
import brokerfromscratch.lab.marks.MarkedLayer;
import brokerfromscratch.lab.marks.OpenTodo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "start", description = {
    "Starts a lab: shows its goal, the file and the line to open, and the next command.",
    "Without NN, it continues where you stopped. The other commands use this lab if you do not name one.",
    "With --step, it opens the lab at that step: the steps before it get the finished code, unless yours is green.",
    "Example: lab start 02, or lab start 02 --step 3"})
public final class StartCommand extends LearnerCommand {
    @Parameters(index = "0", arity = "0..1", paramLabel = "NN",
        description = "The lab: 2, 02, segments or 02-segments.")
    private String typed;

    @Option(names = "--step", paramLabel = "N", description = "Begin at this step.")
    private Integer step;

    @Option(names = "--ours", description = "Labs 32 to 38: fill your empty project with our code of the lab before.")
    private boolean ours;

    @Override
    int at(LearnerContext context) throws IOException {
        var lab = context.existingLab(typed == null ? whereYouWere(context) : typed);
        var file = lab.file();
        if (lab.isOwnBroker() ? step != null : ours) {
            throw new WrongUse(!lab.isOwnBroker() ? "--ours is for labs 32 to 38. In the others, our code stands in anyway"
                : "in labs 31 to 38, all code is yours, so no step can be filled in. To check one step alone: "
                    + LearnerContext.type("check", lab.lab(), step));
        }
        if (ours) {
            new OwnBrokerLab(lab, context).beginWithOurs();
        }
        context.progress().started(lab.lab());
        LayerSources.install(context);
        lab.requireDownloads();
        if (step != null) {
            fillInStepsBefore(file.step(step).number(), lab, context);
        }
        context.terminal().say("Lab %s: %s", lab.folder(), file.learn());
        context.terminal().say("%s", Paragraph.indented("", "The moment at its end: " + file.moment()));
        if (file.changes() != null && Files.exists(lab.aside(file.edition() - 1))) {
            context.terminal().say("%s", Paragraph.indented("", "New in this edition: " + file.changes()));
            context.terminal().say("Your older files: %s", context.repository().show(lab.aside(file.edition() - 1)));
        }
        context.terminal().say("");
        if (file.steps().isEmpty()) {
            context.terminal().say("This lab has no steps. Read %s",
                context.repository().show(lab.home().resolve("README.adoc")));
        } else {
            sayWhatToOpen(lab, file, context);
        }
        if (lab.isOwnBroker()) {
            new OwnBrokerLab(lab, context).offerOurs();
        }
        return 0;
    }

    /** Changes only the files that have an open step before this one; in these, later steps are open again. */
    private static void fillInStepsBefore(int step, CourseLab lab, LearnerContext context) throws IOException {
        var progress = context.progress().lab(lab.lab());
        var before = lab.file().steps().stream().map(LabFile.Step::number).filter(number -> number < step)
            .collect(Collectors.toSet());
        var layer = MarkedLayer.read(lab);
        var names = before.stream().filter(number -> !progress.isGreen(number))
            .flatMap(number -> layer.regionsOf(number).stream()).map(LessonRegion::file).distinct().sorted().toList();
        if (!names.isEmpty()) {
            var saved = StarterFiles.withDone(lab, before).restore(names);
            var changed = layer.sources().stream().filter(source -> names.contains(source.file()))
                .flatMap(source -> source.regions().stream()).map(LessonRegion::step)
                .collect(Collectors.partitioningBy(before::contains, Collectors.toSet()));
            context.progress().given(lab.lab(), changed.get(true), changed.get(false));
            context.terminal().say("These files have the finished code of the steps before step %d: %s", step,
                names.stream().map(StarterFiles::simple).collect(Collectors.joining(", ")));
            saved.ifPresent(folder -> context.terminal().say("The files as they were are saved in %s",
                context.repository().show(folder)));
            context.terminal().say("");
        }
    }

    /** The current lab, unless it is finished. */
    private static String whereYouWere(LearnerContext context) {
        return context.progress().current().filter(lab -> !context.progress().lab(lab).isFinished())
            .orElseGet(() -> context.course().recommended(context.progress()));
    }

    private static void sayWhatToOpen(CourseLab lab, LabFile file, LearnerContext context) {
        var step = context.step(file, null);
        var terminal = context.terminal();
        terminal.say("Step %d of %d: %s (%s, %d minutes)", step.number(), file.steps().size(), step.title(), step.kind(),
            step.minutes());
        var readme = context.repository().show(lab.home().resolve("README.adoc"));
        terminal.say("  read    %s%s", LearnerContext.type("book", lab.lab()),
            lab.isOwnBroker() ? "" : "   (the steps alone: " + readme + ")");
        terminal.say("  IDE     open the folder labs as your project, not the one above it");
        terminal.say("  open    %s",
            lab.isOwnBroker() ? context.repository().show(lab.sources().resolve("Main.java")) : whereToWrite(lab, step, context));
        terminal.say("  then    %s", LearnerContext.type("watch", lab.lab()) + "   checks your code whenever you save");
        terminal.say("  stuck?  %s", LearnerContext.type("hint", lab.lab(), step.number()));
    }

    /** Returns {@code …/Segment.java:249}, the first todo of this step. If there is none, it is the step's file and method. */
    private static String whereToWrite(CourseLab lab, LabFile.Step step, LearnerContext context) {
        var todos = OpenTodo.in(lab.home().resolve("src/main/java")).stream().filter(todo -> todo.step() == step.number()).toList();
        var inFile = todos.stream().filter(todo -> todo.file().endsWith(step.file())).findFirst();
        var member = step.member() == null ? "" : ", " + step.member();
        return inFile.or(() -> todos.stream().findFirst())
            .map(todo -> context.repository().show(todo.file()) + ":" + todo.line() + more(todos))
            .orElseGet(() -> context.repository().show(fileOf(lab, step)) + (Files.exists(fileOf(lab, step)) ? member
                : ", but it is missing. To restore it: " + LearnerContext.type("reset", lab.lab(), step.file())));
    }

    private static String more(List<OpenTodo> todos) {
        return todos.size() < 2 ? "" : " (and %d more %s of this step)".formatted(todos.size() - 1,
            todos.size() == 2 ? "place" : "places");
    }

    private static Path fileOf(CourseLab lab, LabFile.Step step) {
        return MarkedLayer.sourceFiles(lab.home().resolve("src/main/java")).stream().filter(file -> file.endsWith(step.file()))
            .findFirst().orElse(lab.sources().resolve(step.file()));
    }
}
