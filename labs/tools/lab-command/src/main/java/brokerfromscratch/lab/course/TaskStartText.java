package brokerfromscratch.lab.course;

import brokerfromscratch.lab.answers.AnswerTransfer.Result;
import brokerfromscratch.lab.answers.Place;
import brokerfromscratch.lab.answers.ReaderProject;
import brokerfromscratch.lab.answers.TaskState;
import brokerfromscratch.lab.pieces.ChangedPieces;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.rules.RulesRun;
import brokerfromscratch.lab.rules.Verdict;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * What {@code lab start --tasks} tells the learner.
 *
 * @param before the project as it was. All line numbers of replaced code refer to it
 */
record TaskStartText(TaskStart start, ReaderProject before, Result result) {
    private static final int SHOWN_CHARACTERS = 70;

    String refusal() {
        var error = result.error().orElseThrow();
        var lines = new ArrayList<>(List.of("nothing has changed because your answers wouldn't compile in this step's program:",
            "  " + StarterFiles.simple(error.place().path()) + ": " + error.place().text()));
        error.message().lines().forEach(line -> lines.add("    " + line));
        if (!result.replaced().isEmpty()) {
            lines.add("They may depend on one of these lines, which our code would replace:");
            result.replaced().forEach(place -> lines.add(shown(place)));
        }
        lines.add("Change your code, or add --ours to use our answers where needed");
        return String.join(System.lineSeparator(), lines);
    }

    void sayWhatHappened() throws IOException {
        say("Your project has our code up to the end of this step, apart from your tasks.");
        var unchanged = start.tasks().filter(task -> isAtTaskPace() && isUnchanged(task)).toList();
        var yours = unchanged.stream().filter(result.kept()::contains).count();
        if (!unchanged.isEmpty()) {
            say("  kept    your answers: %d%s", yours, yours == unchanged.size() ? "" : ", ours: " + (unchanged.size() - yours));
        }
        for (var task : start.lab().pieces().tasks().stream().filter(each -> !unchanged.contains(each)).toList()) {
            if (result.kept().contains(task)) {
                say("  %-7s %s%s", before.state(task) == TaskState.OPEN ? "begun" : "yours", Verdict.titleOf(task),
                    remarkOnKept(task));
            } else if (start.order(task) > 0 && before.hasWorkIn(task)) {
                say("  saved   %s: it comes back with step %d.%d", Verdict.titleOf(task), task.lab(), task.step());
            } else if (start.order(task) <= 0 && (!start.isCurrent(task) || !remarkOnReplaced(task).isEmpty())) {
                say("  %-7s %s%s", start.isCurrent(task) ? "stub" : "ours", Verdict.titleOf(task), remarkOnReplaced(task));
            }
        }
        result.renamed().forEach(each -> say("Your %s in %s was renamed to %s, because our code needs that name.", each.from(),
            StarterFiles.simple(each.path()), each.to()));
        if (!result.replaced().isEmpty()) {
            say("These lines differed from the given code and were replaced. The copy still has them:");
            result.replaced().forEach(place -> say("%s", shown(place)));
            if (start.context().progress().piecesRelease() < ChangedPieces.read(start.lab().solution()).latest()) {
                say("If you began with an earlier release, some of them may be ours: see CHANGELOG.md.");
            }
        }
        result.error().ifPresent(error -> say("Your project still doesn't compile: %s: %s", error.place().fileAndLine(),
            error.message().lines().findFirst().orElse("")));
        if (result.kept().stream().anyMatch(this::isUnproven)) {
            say("A wrong answer can fail this step, too. To replace any that have never been green:%n  %s",
                LearnerContext.type("start", start.lab().lab(), start.step(), "--tasks --ours"));
        }
    }

    private boolean isAtTaskPace() {
        return start.context().progress().hasPace(Pace.TASKS);
    }

    /** Returns true for an earlier task about which there is nothing new to say. */
    private boolean isUnchanged(Piece task) {
        return !start.isCurrent(task) && (result.kept().contains(task) ? remarkOnKept(task).isEmpty()
            : before.state(task) == TaskState.OURS && remarkOnReplaced(task).isEmpty());
    }

    private String remarkOnKept(Piece task) {
        if (before.state(task) == TaskState.OPEN) {
            return ", which still throws \"Your turn\"";
        }
        return isUnproven(task) ? ", but step %d.%d isn't green".formatted(task.lab(), task.step()) : "";
    }

    private String remarkOnReplaced(Piece task) {
        if (before.hasWorkIn(task)) {
            return ", which has replaced yours at %s:%d".formatted(task.file(), before.lineOf(task));
        }
        return start.savedCopy(task).map(copy -> "; yours stays in " + start.context().repository().show(copy)).orElse("");
    }

    private boolean isUnproven(Piece task) {
        return !start.isCurrent(task) && (before.state(task) == TaskState.OPEN || !start.context().progress().isProven(task));
    }

    private static String shown(Place place) {
        var text = place.text();
        return "  " + place.fileAndLine() + "  "
            + (text.length() > SHOWN_CHARACTERS ? text.substring(0, SHOWN_CHARACTERS) + "..." : text);
    }

    void sayWhatToWrite() {
        var lab = start.lab();
        var tasks = start.tasks().filter(start::isCurrent).toList();
        var step = lab.file().step(start.step());
        say("%nLab %s, step %d: %s%s", lab.lab(), step.number(), step.title(),
            isAtTaskPace() && !tasks.isEmpty() ? " (" + step.taskMinutes() + " minutes)" : "");
        if (isAtTaskPace()) {
            say("  read    %s, %s", LearnerContext.type("book", lab.lab()), whereToRead());
        }
        for (var task : tasks) {
            var line = result.files().get(task.path()).lines().toList().indexOf(task.task().stub().get(0)) + 1;
            say("  write   %s (piece %d in the chapter)", Verdict.titleOf(task), task.number());
            say("  open    %s%s", start.context().repository().show(lab.sources().resolve(task.file())),
                line > 0 ? ":" + line : "");
        }
        if (isAtTaskPace()) {
            sayHowToGoOn(tasks);
            return;
        }
        if (tasks.isEmpty()) {
            say("  This step has no task.");
        } else {
            say("  test    %s", LearnerContext.type("check", lab.lab(), start.step(), RulesRun.OPTION));
        }
        say("  then    %s", LearnerContext.type("check", lab.lab(), start.step()));
        say("  book    %s    explains the code and each \"Your turn\"", LearnerContext.type("book", lab.lab()));
    }

    /** The reading includes the steps without a task that were passed over. */
    private String whereToRead() {
        var lab = Integer.parseInt(start.lab().lab());
        return start.tasks().filter(task -> task.lab() == lab && !start.isCurrent(task)).map(Piece::step).reduce(Math::max)
            .map(last -> last < start.step() ? "from step " + (last + 1) : "to its end").orElse("from the beginning");
    }

    private void sayHowToGoOn(List<Piece> tasks) {
        var lab = start.lab();
        if (!tasks.isEmpty()) {
            if (start.tasks().allMatch(tasks::contains)) {
                say("  IDE     open the labs folder as your project, not the one above it");
            }
            say("  test    %s, or %s whenever you save", LearnerContext.type("check", lab.lab(), start.step(), RulesRun.OPTION),
                LearnerContext.type("watch"));
        }
        say("  then    %s", start.step() < lab.file().steps().size() ? LearnerContext.type("start")
            : LearnerContext.type("check", lab.lab()) + ", where Kafka's own clients test your broker");
    }

    private void say(String format, Object... values) {
        start.context().terminal().say(format, values);
    }
}
