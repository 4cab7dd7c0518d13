package brokerfromscratch.lab.check;

import brokerfromscratch.lab.WrongUse;
import brokerfromscratch.lab.course.LabFile;
import brokerfromscratch.lab.course.LabProgress;
import java.io.File;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * How the checks of labs 31 to 38 run. They judge a program from outside, and each one starts processes, so their order matters.
 *
 * @param command   starts the program that is judged; empty for the learner's Java sources
 * @param directory in which it starts
 * @param firstStep is checked before the others
 * @param untilRed  the first check that fails ends the run
 */
public record OutsideRun(List<String> command, String directory, int firstStep, boolean untilRed) implements Serializable {
    static final String HELP = "Labs 31 to 38: judge the program that this command starts, in any language. "
        + "It gets one more argument, the file with its settings.";
    private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"|'([^']*)'|(\\S+)");

    /** All checks of the learner's sources, in the order of the lab. */
    static OutsideRun complete() {
        return new OutsideRun(List.of(), Path.of("").toAbsolutePath().toString(), 1, false);
    }

    /** Begins with the step on which the learner works, and ends with the first failure. */
    OutsideRun fromCurrentStep(LabFile lab, LabProgress progress) {
        var current = lab.steps().stream().map(LabFile.Step::number).filter(step -> !progress.isGreen(step)).findFirst();
        return new OutsideRun(command, directory, current.orElse(lab.steps().size()), true);
    }

    public OutsideRun untilRed(boolean isUntilRed) {
        return new OutsideRun(command, directory, firstStep, isUntilRed);
    }

    /** Judges what a command starts, unless it is null. No shell reads it: it has words, and quotes around those with blanks. */
    public OutsideRun of(String typedOrNull) {
        if (typedOrNull == null) {
            return this;
        }
        var words = new ArrayList<>(WORD.matcher(typedOrNull).results()
            .map(word -> word.group(word.group(1) != null ? 1 : word.group(2) != null ? 2 : 3)).toList());
        if (words.isEmpty()) {
            throw new WrongUse("--command needs the command that starts your broker, for example \"python3 broker.py\"");
        }
        var program = new File(words.get(0));
        if (program.getParent() != null) {
            words.set(0, program.getAbsolutePath());        // Windows would look for it beside the process of the checks
        }
        return new OutsideRun(List.copyOf(words), directory, firstStep, untilRed);
    }

    /** Returns the files that the command names, such as a script or a compiled program. */
    List<Path> files() {
        return command.stream().map(File::new).filter(File::isFile).map(File::toPath).toList();
    }

    /** Tells the checks in this process what to start. */
    void announce(String classPath) {
        System.setProperty("own.classpath", classPath);
        System.setProperty("own.directory", directory);
        if (command.isEmpty()) {
            System.clearProperty("own.command");
        } else {
            System.setProperty("own.command", String.join("\n", command));
        }
    }
}
