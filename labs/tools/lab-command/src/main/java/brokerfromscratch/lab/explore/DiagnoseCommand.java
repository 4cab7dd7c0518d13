package brokerfromscratch.lab.explore;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.OperatingSystem;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.course.CataloguedMistake;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.LayerLab;
import brokerfromscratch.lab.course.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** A puzzle: the learner finds out which bug a broker has, by looking at it from outside. */
@Command(name = "diagnose", description = {
    "Starts a broker with a bug, injects some faults, and asks you which invariant is broken.",
    "Examine it with ./lab look, ./lab kafka or kcat, or read its files.",
    "Consecutive seeds have different bugs. Ctrl-C stops everything.",
    "The exit code is 1 if your answer is wrong."})
public final class DiagnoseCommand implements Callable<Integer> {
    /** A lab that is an application has this program beside its checks. It runs the application and prints what can be seen. */
    private static final String APPLICATION = "Puzzle";
    /** Otherwise this program runs a broker until its input ends. Most labs use the one in the testkit. */
    private static final String BROKER = "FaultyBroker";
    private static final String SHARED = "brokerfromscratch.testkit.puzzle";
    /** The last line that it prints before it waits. */
    private static final String READY = "ready";

    @Spec
    private CommandSpec spec;

    @Parameters(arity = "0..1", paramLabel = "NN",
        description = "The lab, for example 02 (default: the current one).")
    private String typed;

    @Option(names = "--seed", paramLabel = "S", description = "Repeat a puzzle. Each puzzle prints its seed.")
    private Long seed;

    @Option(names = "--answer", paramLabel = "N", description = "Give your answer without being prompted.")
    private Integer answer;

    private Terminal terminal;

    @Override
    public Integer call() throws IOException, InterruptedException {
        terminal = Terminal.ofThisProcess();
        var repository = Repository.ofThisCommand();
        var lab = Course.of(repository).labOrCurrent(typed, Progress.of(repository)).layerFor("diagnose");
        var chosenSeed = seed == null ? ThreadLocalRandom.current().nextInt(1, 10_000) : seed;
        var diagnosis = Diagnosis.of(CataloguedMistake.of(lab), chosenSeed);
        if (diagnosis == null) {
            throw new LabException("lab " + lab.folder()
                + " has no bug that can be seen from outside, so there is nothing to diagnose");
        }
        requireChoice(diagnosis);
        if (!Files.exists(lab.program(APPLICATION))) {
            return examineBroker(diagnosis, chosenSeed, repository, lab);
        }
        terminal.say("We've put one bug into this code.");
        terminal.say("");
        lab.run(lab.packageName() + "." + APPLICATION, diagnosis.mistake());
        terminal.say("");
        return judge(diagnosis, chosenSeed, repository, lab);
    }

    /** The broker runs until there is an answer. */
    private int examineBroker(Diagnosis diagnosis, long chosenSeed, Repository repository, LayerLab lab)
            throws IOException, InterruptedException {
        terminal.say("Building a broker that has a bug in its layer %s ...", lab.folder());
        var main = (Files.exists(lab.program(BROKER)) ? lab.packageName() : SHARED) + "." + BROKER;
        var process = lab.withMistake(diagnosis.mistake(), "diagnose-" + lab.lab())
            .start(main, List.of(String.valueOf(chosenSeed)));
        try (var output = process.inputReader(); var input = process.outputWriter()) {
            for (var line = output.readLine(); !READY.equals(line); line = output.readLine()) {
                if (line == null) {
                    return 1;                                  // the program has printed why
                }
                terminal.say(line);
            }
            return judge(diagnosis, chosenSeed, repository, lab);
        } finally {
            process.waitFor();
        }
    }

    private void requireChoice(Diagnosis diagnosis) {
        if (answer != null && (answer < 1 || answer > diagnosis.choices().size())) {
            throw new ParameterException(spec.commandLine(), "--answer must be between 1 and " + diagnosis.choices().size());
        }
    }

    /** Returns the exit code. */
    private int judge(Diagnosis diagnosis, long seed, Repository repository, CourseLab lab) {
        terminal.say("To repeat this puzzle: %s diagnose %s --seed %d", OperatingSystem.labCommand(), lab.lab(), seed);
        terminal.say("");
        terminal.say("Which invariant is broken?");
        for (int i = 0; i < diagnosis.choices().size(); i++) {
            terminal.say("  %d  %s", i + 1, diagnosis.choices().get(i));
        }
        terminal.say("");
        var chosen = answer == null ? ask(diagnosis.choices().size()) : answer;
        var right = chosen == diagnosis.right();
        terminal.say(right ? "%d is right." : chosen == 0 ? "No answer. It is %2$d: %3$s" : "Not %d. It is %d: %s", chosen,
            diagnosis.right(), diagnosis.mistake().mistake().breaks());
        terminal.say("How to see it: %s", diagnosis.mistake().mistake().evidence().strip());
        terminal.say("The bug: %s", repository.show(diagnosis.mistake().yaml()));
        return right ? 0 : 1;
    }

    /** Returns 0 if there is no answer. */
    private int ask(int most) {
        while (true) {
            var typedAnswer = terminal.ask("Your answer (1 to %d; Enter to give up):".formatted(most));
            if (typedAnswer == null || typedAnswer.isEmpty()) {
                return 0;
            }
            if (typedAnswer.matches("\\d{1,3}") && Integer.parseInt(typedAnswer) >= 1 && Integer.parseInt(typedAnswer) <= most) {
                return Integer.parseInt(typedAnswer);
            }
        }
    }
}
