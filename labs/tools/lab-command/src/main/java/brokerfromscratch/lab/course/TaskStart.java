package brokerfromscratch.lab.course;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.check.RulesRun;
import brokerfromscratch.lab.marks.OpenTodo;
import brokerfromscratch.lab.marks.OwnBrokerSource;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.pieces.ReaderAnswers;
import java.io.IOException;
import java.util.List;

/** Performs {@code lab start --tasks}: the learner gets our program at the end of a step and writes only its tasks. */
public record TaskStart(OwnBrokerLab lab, int step, LearnerContext context) {
    /** @param catchesUp true to replace the answers of earlier steps that aren't green */
    public void run(boolean catchesUp) throws IOException {
        var answers = new ReaderAnswers(lab.pieces(), OwnBrokerSource.read(lab.sourceRoot()).files());
        var tasks = lab.pieces().tasks().stream().filter(task -> isEarlier(task) || isCurrent(task)).toList();
        if (!catchesUp) {
            tasks.forEach(task -> requireReadable(task, answers));
        }
        var kept = tasks.stream().filter(task -> answers.has(task) && !(catchesUp && isUnproven(task))).toList();
        var open = tasks.stream().filter(task -> isCurrent(task) && !kept.contains(task)).toList();
        var files = new StarterFiles(lab, answers.movedInto(lab.oursAfter(step).files(), kept, open));
        new OwnBrokerStep(lab, step, context).take(files, files.changed());
        new LabStart(lab, context).begin();

        say("Your project has our code up to the end of this step, apart from your tasks.");
        tasks.stream().filter(task -> isEarlier(task) || kept.contains(task)).forEach(task -> say("  %-7s %s%s",
            kept.contains(task) ? "yours" : "ours", nameOf(task),
            kept.contains(task) && isUnproven(task) ? ", but step " + task.lab() + "." + task.step() + " isn't green" : ""));
        if (kept.stream().anyMatch(this::isUnproven)) {
            say("A wrong answer can fail this step, too. To replace those that aren't green:%n  %s",
                LearnerContext.type("start", lab.lab(), step, "--tasks --ours"));
        }
        sayWhatToWrite(tasks.stream().filter(this::isCurrent).toList());
    }

    private void requireReadable(Piece task, ReaderAnswers answers) {
        answers.syntaxErrorNear(task).ifPresent(line -> {
            throw new LabException(("%s:%d has a syntax error, so your answers there can't be kept. Nothing has changed. "
                + "Fix it, or add --ours to go on with our answers where needed").formatted(task.file(), line));
        });
    }

    private void sayWhatToWrite(List<Piece> tasks) {
        say("%nLab %s, step %d: %s", lab.lab(), step, lab.file().step(step).title());
        for (var task : tasks) {
            var file = lab.sources().resolve(task.file());
            var line = OpenTodo.linesOf(file).indexOf(task.task().stub().get(0)) + 1;
            say("  write   %s (piece %d in the chapter)", nameOf(task), task.number());
            say("  open    %s%s", context.repository().show(file), line > 0 ? ":" + line : "");
        }
        if (tasks.isEmpty()) {
            say("  This step has no task.");
        } else {
            say("  test    %s", LearnerContext.type("check", lab.lab(), step, RulesRun.OPTION));
        }
        say("  then    %s", LearnerContext.type("check", lab.lab(), step));
        say("  book    %s    explains the code and each \"Your turn\"", LearnerContext.type("book", lab.lab()));
    }

    private boolean isUnproven(Piece task) {
        return isEarlier(task) && !context.progress().lab(String.valueOf(task.lab())).isGreen(task.step());
    }

    private boolean isEarlier(Piece piece) {
        return piece.compareToStep(number(), step) < 0;
    }

    private boolean isCurrent(Piece piece) {
        return piece.compareToStep(number(), step) == 0;
    }

    private int number() {
        return Integer.parseInt(lab.lab());
    }

    private static String nameOf(Piece task) {
        return task.file().replace(".java", "." + task.task().method());
    }

    private void say(String format, Object... values) {
        context.terminal().say(format, values);
    }
}
