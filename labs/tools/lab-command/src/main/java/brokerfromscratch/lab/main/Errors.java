package brokerfromscratch.lab.main;

import brokerfromscratch.brokers.machine.BrokerFailure;
import brokerfromscratch.lab.Jdk;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.NotJudged;
import brokerfromscratch.lab.OperatingSystem;
import brokerfromscratch.lab.WrongUse;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.tasks.NextStep;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Says why a command line has failed, and chooses its exit code. If the failure looks like a guess, it adds a way on. */
final class Errors {
    private static final int WRONG_USE = 2;
    private static final Pattern MISSING = Pattern.compile("^Missing required parameter: '([^']+)'$");
    private static final Pattern NOT_A_NUMBER = Pattern.compile(
        "^Invalid value for (?:positional parameter at index \\S+ \\(|option ')([^')]+).*: ('[^']*') is not an? (?:int|long)$");

    private Errors() {}

    static int wrongUse(ParameterException e, String[] arguments) {
        var command = e.getCommandLine();
        if (!(e instanceof UnmatchedArgumentException unmatched)) {
            var words = e.getMessage().lines().findFirst().orElse("the arguments are not valid");
            var problem = NOT_A_NUMBER.matcher(MISSING.matcher(words).replaceAll("$1 is missing"))
                .replaceAll("$1 must be a whole number, but it was $2");
            wrongWords(command, List.of(arguments), () -> sayWithHelp(problem, command));
            return WRONG_USE;
        }
        var word = unmatched.getUnmatched().get(0);
        if (command.getParent() == null) {
            unknownCommand(word, command);
        } else if (word.startsWith("-")) {
            sayUnknown(word, Spelling.meant(word, namesIn(command)), command);
            inviteNewcomer(command);
        } else {
            wrongWords(command, List.of(arguments), () -> sayUnknown(word, Spelling.meant(word, namesIn(command)), command));
        }
        return WRONG_USE;
    }

    /** A guess gets one answer: the command that does it, the one that it's a typo of, or else the next step. */
    private static void unknownCommand(String word, CommandLine lab) {
        var learner = Lab.learnerIfReadable();
        var asPlace = LabWords.in(lab.getCommandSpec(), List.of("start", word));
        var answer = learner.flatMap(context -> new Guess(word, context).answer().or(new Correction(asPlace, context)::toOpen));
        var meant = Spelling.meant(word, namesIn(lab)).filter(any -> answer.isEmpty());
        sayUnknown(word, meant, lab);
        if (meant.isEmpty()) {
            answer.ifPresentOrElse(System.err::println, () -> learner.ifPresent(Errors::sayNextStep));
        }
    }

    /** A step or a task that the command can't take gets the right command instead of the error. */
    private static void wrongWords(CommandLine command, List<String> arguments, Runnable sayError) {
        var typed = LabWords.in(command.getCommandSpec().root(), arguments);
        var correction = Optional.of(typed).filter(any -> !typed.named().isEmpty()).flatMap(any -> Lab.learnerIfReadable())
            .map(context -> new Correction(typed, context));
        var corrected = correction.map(Correction::lines).orElse(List.of());
        if (!corrected.isEmpty()) {
            corrected.forEach(System.err::println);
            return;
        }
        sayError.run();
        correction.filter(Correction::hasUnknownWord)
            .ifPresentOrElse(found -> sayNextStep(found.context()), () -> inviteNewcomer(command));
    }

    private static void sayNextStep(LearnerContext learner) {
        NextStep.ifKnown(learner).ifPresent(next -> next.lines().forEach(System.err::println));
    }

    private static void sayUnknown(String word, Optional<String> meant, CommandLine command) {
        sayWithHelp("'" + word + "' is not a known command or option" + meant.map(name -> "; did you mean " + name).orElse(""),
            command);
    }

    private static Collection<String> namesIn(CommandLine command) {
        var options = command.getCommandSpec().options().stream().filter(option -> !option.hidden()).map(OptionSpec::longestName);
        return Stream.concat(command.getHelp().subcommands().keySet().stream(), options).toList();
    }

    private static void sayWithHelp(String problem, CommandLine command) {
        var name = command.getCommandSpec().qualifiedName().substring("lab".length());
        System.err.println("lab: " + problem + ". For help: " + OperatingSystem.labCommand() + name + " --help");
    }

    static int failed(Throwable thrown, CommandLine command, List<String> arguments) {
        if (thrown instanceof WrongUse) {
            wrongWords(command, arguments, () -> failed(thrown));
            return WRONG_USE;
        }
        var exitCode = failed(thrown);
        var isRefusal = thrown instanceof LabException && !(thrown instanceof NotJudged);
        if (isRefusal && !thrown.getMessage().contains("start --tasks")) {
            inviteNewcomer(command);
        }
        return exitCode;
    }

    static int failed(Throwable thrown) {
        var e = Jdk.explanationOf(thrown).map(Throwable.class::cast).orElse(thrown);
        if (e instanceof LabException || e instanceof BrokerFailure) {
            System.err.println("lab: " + e.getMessage());
        } else if (e instanceof IOException) {
            System.err.println("lab: disk or network error: " + e);
        } else if (e instanceof UncheckedIOException) {
            return failed(e.getCause());
        } else {
            System.err.println("lab: this is a bug in the lab command");
            e.printStackTrace();
        }
        return e instanceof WrongUse ? WRONG_USE : e instanceof NotJudged ? NotJudged.EXIT_CODE : 1;
    }

    /** Instructors and authors have no progress either, so only a learner's commands do this. */
    private static void inviteNewcomer(CommandLine command) {
        if (CommandGroups.isForLabs(command.getCommandName())) {
            Lab.learnerIfReadable().filter(LearnerContext::isNewcomer).ifPresent(any -> System.err.println(NextStep.INVITATION));
        }
    }
}
