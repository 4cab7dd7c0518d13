package brokerfromscratch.lab.learner;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.WrongUse;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.LayerLab;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.OwnBrokerLab;
import brokerfromscratch.lab.course.OwnBrokerProject;
import brokerfromscratch.lab.course.Paragraph;
import brokerfromscratch.lab.course.StarterFiles;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.project.ReaderProject;
import brokerfromscratch.lab.rules.Verdict;
import brokerfromscratch.lab.tasks.StubRequest;
import brokerfromscratch.lab.tasks.TaskNames;
import brokerfromscratch.lab.tasks.TaskRoute;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "reset", description = {
    "Begins one task again, or restores a lab's original files, or just one of them. It backs up yours first.",
    "A task of labs 31 to 38 gets its stub back, and nothing else changes.",
    "These labs share one project, so ./lab reset 31 removes your answers from all of them. It says how to undo that.",
    "Example: ./lab reset commitEntry, ./lab reset 02, or ./lab reset 02 Segment.java"})
public final class ResetCommand extends LearnerCommand {
    @Parameters(index = "0", arity = "0..1", paramLabel = "NN|TASK",
        description = "The lab (default: the current one). Or a task: commitEntry or SingleNode.commitEntry.")
    private String typed;

    @Parameters(index = "1", arity = "0..1", paramLabel = "FILE", description = "One of its files (default: all).")
    private String typedFile;

    @Override
    int at(LearnerContext context) throws IOException {
        if (typedFile == null && typed != null && typed.matches(".*\\.(java|yaml)")) {
            typedFile = typed;
            typed = null;
        }
        var task = namedTask(context);
        if (task.isPresent()) {
            new StubRequest(context.course().ownBrokerLab(task.get().lab()), context).reset(task.get());
        } else {
            resetFiles(context.existingLab(typed), context);
        }
        return 0;
    }

    /** A task may also follow its lab, as it does in {@code lab book 33 originalOf}. */
    private Optional<Piece> namedTask(LearnerContext context) {
        var task = TaskNames.inPlaceOfLab(typed, context.course());
        if (typedFile == null) {
            return task;
        } else if (task.isPresent()) {
            throw new WrongUse("name only one task, and no file: " + LearnerContext.type("reset", typed));
        }
        var isTask = context.existingLab(typed) instanceof OwnBrokerLab own
            && new TaskNames(own.pieces().tasks()).knows(typedFile);
        return isTask ? TaskNames.inPlaceOfLab(typedFile, context.course()) : Optional.empty();
    }

    private void resetFiles(CourseLab lab, LearnerContext context) throws IOException {
        var given = lab.starters();
        var changed = typedFile == null ? given.changed()
            : List.of(given.named(typedFile)).stream().filter(given::isChanged).toList();
        if (changed.isEmpty()) {
            context.terminal().say("Nothing to do: %s unchanged.", typedFile == null
                ? "all files of lab " + lab.folder() + " are" : typedFile + " is");
            return;
        }
        var sharing = context.course().labsAndExercises().stream()
            .filter(each -> typedFile == null && each.home().equals(lab.home())).map(CourseLab::lab).toList();
        var green = sharing.stream().filter(each -> context.progress().lab(each).hasResults()).toList();
        if (green.stream().anyMatch(each -> sharing.indexOf(each) < sharing.indexOf(lab.lab()))) {
            throw new LabException("nothing was reset because that would empty the project of %s and clear the green steps.%n%s%n"
                .formatted(Course.inWords(green), onlyThisLab(lab, context)) + "To restart all of them: "
                + LearnerContext.type("reset", sharing.get(0)) + System.lineSeparator()
                + "To begin only one task again: " + LearnerContext.type("reset TASK"));
        }
        var route = TaskRoute.through(lab, context);
        var next = route.isEmpty() ? LearnerContext.type("start", lab.lab()) : typedFile == null
            ? LearnerContext.type("start", sharing.get(0)) : OwnBrokerProject.restoring(route.get().here(), true);
        if (lab instanceof OwnBrokerLab && typedFile == null) {
            context.pace().ifPresent(context.progress()::paceChosen);       // the project's record goes with its files
        }
        var answers = lab instanceof OwnBrokerLab own ? answersIn(changed, own.shared().read()) : List.<String>of();
        // The records change first: if one is refused, the files are still there, so the command can be repeated.
        sharing.forEach(context.progress()::begunAgain);
        if (typedFile != null && lab instanceof OwnBrokerLab own && route.isEmpty()) {
            var record = own.shared().record();
            for (var task : own.pieces().tasks().stream().filter(each -> changed.contains(each.path())).toList()) {
                record = record.withGiven(task, null);
            }
            own.shared().save(record);
        }
        reset(given, changed, answers, context);
        if (lab instanceof LayerLab layer) {
            layer.noteReset(context.progress());
        }
        if (sharing.size() > 1 && !green.isEmpty()) {
            context.terminal().say("The steps of %s are open again.", Course.inWords(green));
        }
        context.terminal().say("Continue: %s", next);
    }

    private static String onlyThisLab(CourseLab lab, LearnerContext context) {
        return TaskRoute.through(lab, context).map(route -> "To restart only this lab, keeping your answers: "
                + OwnBrokerProject.restoring(route.firstStopOf(lab), true))
            .orElse("To restart only this lab, with our code for the earlier ones: "
                + LearnerContext.type("start", lab.lab(), "--ours"));
    }

    private static void reset(StarterFiles given, List<String> changed, List<String> answers, LearnerContext context)
            throws IOException {
        var terminal = context.terminal();
        var saved = given.restore(changed);
        var byIsGiven = changed.stream().collect(Collectors.partitioningBy(given.texts()::containsKey,
            Collectors.mapping(StarterFiles::simple, Collectors.toList())));
        list("Restored", byIsGiven.get(true), terminal);
        list("Removed", byIsGiven.get(false), terminal);
        list("These answers of yours have left the project", answers, terminal);
        saved.ifPresent(folder -> {
            terminal.say("Your files are saved in %s", context.repository().show(folder));
            terminal.say("To get your work back, copy the files in that folder to the same places in%n  %s",
                context.repository().show(given.root()));
        });
        if (!answers.isEmpty()) {
            terminal.say("Once it's back, %s begins just one task again.", LearnerContext.type("reset TASK"));
        }
    }

    private static List<String> answersIn(List<String> paths, ReaderProject project) {
        return project.tasks().stream().filter(task -> paths.contains(task.path()))
            .filter(task -> project.hasWorkIn(task) || project.mayBeHiddenBySyntaxError(task)).map(Verdict::titleOf).toList();
    }

    private static void list(String label, List<String> names, Terminal terminal) {
        if (!names.isEmpty()) {
            terminal.say("%s", Paragraph.indented("", label + ": " + String.join(", ", names)));
        }
    }
}
