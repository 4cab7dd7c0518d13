package brokerfromscratch.lab.tasks;

import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.OwnBrokerLab;
import brokerfromscratch.lab.course.OwnBrokerProject;
import brokerfromscratch.lab.course.Paragraph;
import brokerfromscratch.lab.course.StarterFiles;
import brokerfromscratch.lab.course.TaskText;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.pieces.Task;
import brokerfromscratch.lab.project.Analysis;
import brokerfromscratch.lab.project.Given;
import brokerfromscratch.lab.project.Move;
import brokerfromscratch.lab.project.Pace;
import brokerfromscratch.lab.project.Place;
import brokerfromscratch.lab.project.Stop;
import brokerfromscratch.lab.project.TaskState;
import brokerfromscratch.lab.rules.RulesRun;
import brokerfromscratch.lab.rules.Verdict;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What {@code lab start} tells the learner about their project.
 *
 * @param before the project as it was. All line numbers of replaced code refer to it
 */
public record TaskStartText(LearnerContext context, Passed before, Stop target, Predicate<Piece> isCurrent) {
    private static final int SHOWN_CHARACTERS = 90;

    String refusal(Move move, String command) {
        var lines = new ArrayList<>(List.of("nothing has changed, because your code and ours for step %s can't be combined:"
            .formatted(target)));
        move.overlaps().stream().distinct().forEach(place -> lines.add(shown(place)
            + (before.project().syntaxErrors().containsValue(place) ? "    <- a syntax error" : "")));
        move.causedError().ifPresent(error -> {
            lines.add("  %s wouldn't compile at: %s".formatted(StarterFiles.simple(error.place().path()), error.place().text()));
            error.message().lines().forEach(line -> lines.add("    " + line));
        });
        lines.add("Change your code there, or take ours where the two collide. That lists each line it replaces:");
        lines.add("  " + command);
        return String.join(System.lineSeparator(), lines);
    }

    /** @param typedOrNull null if the command already had {@code --ours} */
    String refusalToLeaveError(Analysis.CompileError error, String typedOrNull) {
        var lines = new ArrayList<>(List.of("nothing has changed, because your project still wouldn't compile:"));
        lines.add("  %s at: %s".formatted(StarterFiles.simple(error.place().path()), error.place().text()));
        error.message().lines().forEach(line -> lines.add("    " + line));
        lines.add("Fix that line, and run this command again.");
        if (typedOrNull != null) {
            lines.add("Or give up the code that doesn't compile: " + typedOrNull + " --ours");
        }
        return String.join(System.lineSeparator(), lines);
    }

    String refusalToDisplace(List<Piece> tasks, String typed) {
        return String.join(System.lineSeparator(), "nothing has changed, because our answers would take the place of yours.",
            setAside(tasks), "To get it back, run this command there, and then push and pull.",
            "To write it again here: " + OwnBrokerProject.restoring(Stop.of(tasks.get(0)), context.hasPace(Pace.TASKS)),
            "To go on without it: " + typed + " --ours");
    }

    void sayWhatIsElsewhere(List<Piece> tasks) {
        if (!tasks.isEmpty()) {
            highlight("%s", setAside(tasks));
        }
    }

    private static String setAside(List<Piece> tasks) {
        return Paragraph.indented("", ("Your work on %s was set aside when you went back, but this clone doesn't have that copy. "
            + "If that was on another computer, it's in .lab/aside there.")
            .formatted(tasks.stream().map(Verdict::titleOf).collect(Collectors.joining(", "))));
    }

    void sayWhatHappened(Move move, List<Piece> returned, Optional<Path> copy, boolean hasRestored) {
        var project = before.project();
        copy.ifPresent(folder -> say("A copy of all your sources is in%n  %s", context.repository().show(folder)));
        if (project.position().isRecorded() && !project.position().behind().isEmpty()) {
            highlight("These files were from an earlier step or release, and now have what they lacked: %s",
                names(project.position().behind()));
        }
        say(hasRestored ? "The given code is restored, up to the end of this step."
            : "Your project has the code up to the end of this step.");
        sayTasks(move, returned);
        move.renamings().forEach(each -> highlight("Your %s in %s was renamed to %s, so that our code fits.", each.from(),
            StarterFiles.simple(each.path()), each.to()));
        var lost = move.lost();
        if (!lost.isEmpty()) {
            highlight("These lines of yours were replaced. The copy still has them:");
            lost.forEach(place -> say("%s", shown(place)));
        }
        move.error().ifPresent(error -> {
            highlight("Your project still doesn't compile: %s: %s", error.place().fileAndLine(),
                error.message().split("\\R")[0]);
            highlight("To take our code where needed: %s --ours",
                OwnBrokerProject.restoring(target, context.hasPace(Pace.TASKS)));
        });
        sayIfOutdated(context);
    }

    /** Mentions given code that is outdated. It doesn't advise restoring that at the cost of the learner's challenges. */
    public static void sayIfOutdated(LearnerContext context) {
        var project = context.course().ownBroker().read();
        if (project.outdated().isEmpty()) {
            return;
        }
        var terminal = context.terminal();
        var news = "This release has changed our code in %s. You can go on with the old code. "
            .formatted(names(project.outdated()));
        if (project.hasCodeBesideAnswers() && !project.isFromUnknownRelease()) {
            terminal.highlight("%s", Paragraph.indented("", news + "See labs/UPDATING.md for the changes."));
            return;
        }
        terminal.highlight("%s", Paragraph.indented("", news + "To restore all given code and keep your answers:"));
        terminal.say("  %s", OwnBrokerProject.restoring(project.position().step(), context.hasPace(Pace.TASKS)));
    }

    /** Task by task, the earlier tasks about which there is nothing new to say are only counted. */
    private void sayTasks(Move move, List<Piece> returned) {
        var project = before.project();
        var now = Passed.of(context);
        var quiet = project.tasks().stream().filter(task -> context.hasPace(Pace.TASKS) && target.includes(task)
            && !isCurrent.test(task) && move.keeps(task) && !now.pending().contains(task)).toList();
        var yours = quiet.stream().filter(task -> project.given(task) != Given.ANSWER && project.hasWorkIn(task)).count();
        if (!quiet.isEmpty()) {
            say("  kept    %s", Stream.of("your answers: " + yours, "ours: " + (quiet.size() - yours))
                .filter(part -> !part.endsWith(" 0")).collect(Collectors.joining(", ")));
        }
        for (var task : project.tasks().stream().filter(each -> !quiet.contains(each)).toList()) {
            var title = Verdict.titleOf(task);
            var state = now.project().state(task);
            var isKept = move.keeps(task) && project.hasWorkIn(task);
            if (isKept || returned.contains(task)) {
                say("  %-7s %s%s", state == TaskState.OPEN ? "begun" : "yours", title, state == TaskState.OPEN
                    ? ", which still throws \"Your turn\"" : now.isSettled(task) ? "" : ", which hasn't passed yet");
            } else if (!target.includes(task) && project.hasWorkIn(task)) {
                say("  saved   %s: it comes back from that copy with step %s", title, Stop.of(task));
            } else if (target.includes(task) && state != TaskState.ABSENT) {
                var remark = remarkOnReplaced(task);
                if (!isCurrent.test(task) || !remark.isEmpty()) {
                    say("  %-7s %s%s", state == TaskState.OPEN ? "stub" : "ours", title, remark);
                }
            }
        }
    }

    private String remarkOnReplaced(Piece task) {
        if (before.project().hasWorkIn(task)) {
            return ", which has replaced yours at %s:%d%s".formatted(task.file(), before.project().lineOf(task),
                before.wasEverSettled(task) && !before.isSettled(task) ? ". That was edited since it passed, and now fails" : "");
        }
        return Optional.ofNullable(context.progress().task(task).savedIn()).map(lab().aside()::resolve).filter(Files::exists)
            .map(copy -> "; yours stays in " + context.repository().show(copy)).orElse("");
    }

    private static String shown(Place place) {
        var text = place.text();
        return "  " + place.fileAndLine() + "  "
            + (text.length() > SHOWN_CHARACTERS ? text.substring(0, SHOWN_CHARACTERS) + "..." : text);
    }

    static String names(List<String> paths) {
        return paths.stream().map(StarterFiles::simple).collect(Collectors.joining(", "));
    }

    void sayWhatToWrite() {
        var lab = lab();
        var project = lab.shared().read();
        var tasks = project.tasks().stream().filter(task -> Stop.of(task).equals(target))
            .filter(task -> isCurrent.test(task) || project.state(task) == TaskState.OPEN).toList();
        var step = lab.file().step(Math.max(1, target.step()));
        var isAtTaskPace = context.hasPace(Pace.TASKS);
        say("%nLab %s, step %d: %s%s", lab.lab(), step.number(), step.title(),
            isAtTaskPace && !tasks.isEmpty() ? " (" + step.taskMinutes() + " minutes)" : "");
        if (isAtTaskPace) {
            highlight(TaskStart.READING + "%s, %s", LearnerContext.type("book", lab.lab()), whereToRead(tasks));
        }
        for (var task : tasks) {
            var source = project.files().get(task.path());
            var stub = source.indexOf(Task.YOUR_TURN + task.task().method() + '"');
            var piece = context.hasPace(Pace.LINES) ? " (piece %d in the chapter)".formatted(task.number()) : "";
            say("  write   %s%s", Verdict.titleOf(task), piece);
            say("  open    %s:%d", context.repository().show(lab.sourceRoot().resolve(task.path())),
                stub < 0 ? project.lineOf(task) : source.substring(0, stub).lines().count());
            if (isAtTaskPace) {
                TaskText.of(task, context.course()).printTo(context.terminal());
            }
        }
        var quickTests = LearnerContext.type("check", lab.lab(), step.number(), RulesRun.OPTION);
        if (isAtTaskPace) {
            sayHowToGoOn(tasks, quickTests);
            return;
        }
        say("%s", tasks.isEmpty() ? "  This step has no task." : "  test    " + quickTests);
        say("  then    %s", LearnerContext.type("check", lab.lab(), step.number()));
        say("  book    %s    explains the code and each \"Your turn\"", LearnerContext.type("book", lab.lab()));
        if (context.pace().isEmpty()) {
            say("This was for one step only. To go on task by task: %s", LearnerContext.type("--pace tasks"));
        }
    }

    /** The reading includes the steps without a task that were passed over. */
    private String whereToRead(List<Piece> open) {
        var withinStep = open.isEmpty() ? "to its end" : "in step " + target.step();
        return before.project().tasks().stream().filter(task -> task.lab() == target.lab() && target.includes(task))
            .filter(task -> !open.contains(task)).map(Piece::step).reduce(Math::max)
            .map(last -> last < target.step() ? "from step " + (last + 1) : withinStep).orElse("from the beginning");
    }

    private void sayHowToGoOn(List<Piece> tasks, String quickTests) {
        if (tasks.contains(before.project().tasks().get(0))) {
            highlight("  IDE     open %s as your project, not the one above it", OwnBrokerLab.IDE_FOLDER);
        }
        if (before.project().tasks().stream().map(Stop::of).noneMatch(target::equals)) {
            say("  This step has no task.");
        } else if (!tasks.isEmpty()) {
            say("  test    %s, or %s whenever you save", quickTests, LearnerContext.type("watch"));
        }
        say("  then    %s", target.step() < lab().file().steps().size() ? LearnerContext.type("start")
            : LearnerContext.type("check") + ", where Kafka's own clients test your broker");
    }

    private OwnBrokerLab lab() {
        return context.course().ownBrokerLab(target.lab());
    }

    private void say(String format, Object... values) {
        context.terminal().say(format, values);
    }

    /** {@code lab watch} shows these lines below the task: what to read, and anything unusual. */
    private void highlight(String format, Object... values) {
        context.terminal().highlight(format, values);
    }
}
