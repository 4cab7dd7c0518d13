package brokerfromscratch.lab.publish;

import brokerfromscratch.lab.NotJudged;
import brokerfromscratch.lab.check.CheckJob;
import brokerfromscratch.lab.check.ExamRun;
import brokerfromscratch.lab.course.CarriedProgress;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.Milestones;
import brokerfromscratch.lab.publish.ScriptRecorder.Picture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The examination of the small broker, for the README.
 *
 * @param lines what it has printed; empty unless it has passed
 */
record ExamResult(String verdict, List<String> lines, Optional<Picture> picture) {
    static final ExamResult NOT_RUN = without("It hasn't run yet because it comes after the steps of lab 38.");

    /** Runs it. Its files are below {@code home}, where no other examination must have left any. */
    static ExamResult of(CheckJob job, Path home, LearnerContext context) throws IOException, InterruptedException {
        var exitCode = new ExamRun(job, null, null).run(context.repository(), home, context.terminal());
        if (exitCode == 0) {
            new Milestones(context.progress()).finalePassed(ExamRun.COMMAND);
            new CarriedProgress(context).save();
        }
        return read(exitCode, home.resolve("target/lab/exam"));
    }

    static ExamResult read(int exitCode, Path folder) throws IOException {
        if (exitCode != 0) {
            return without(switch (exitCode) {
                case 1 -> "My broker has not passed it.";
                case NotJudged.EXIT_CODE -> "It was not judged because the computer was busy.";
                default -> "It was stopped before it finished.";
            });
        }
        var printed = folder.resolve("result.txt");
        var lines = Files.exists(printed) ? Files.readAllLines(printed) : List.<String>of();
        var isComplete = !String.join(" ", lines).toLowerCase(Locale.ROOT).matches(".*(not judged|cannot be paused).*");
        var svg = folder.resolve("recording.svg");
        return new ExamResult(isComplete ? "\u2713 My broker has passed it." : "My broker has passed the part that was judged.",
            lines, !Files.exists(svg) ? Optional.empty()
                : Optional.of(new Picture("One schedule from the exam", Files.readString(svg), List.of())));
    }

    private static ExamResult without(String verdict) {
        return new ExamResult(verdict, List.of(), Optional.empty());
    }
}
