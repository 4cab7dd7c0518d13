package brokerfromscratch.lab.check;

import brokerfromscratch.lab.ChildProcess;
import brokerfromscratch.lab.WrongUse;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * How the checks of labs 31 to 38 run. They judge a program from outside, and each one starts processes, so their order matters.
 *
 * @param command   starts the program that is judged; empty for the learner's Java sources
 * @param directory in which it starts
 * @param firstStep is checked before the others
 * @param untilRed  the first check that fails ends the run
 * @param scope     which checks run
 */
public record OutsideRun(List<String> command, String directory, int firstStep, boolean untilRed, Scope scope)
        implements Judge {
    public enum Scope {
        /** The checks of all earlier labs follow the moment. */
        WITH_EARLIER_LABS,
        ONLY_THIS_LAB,
        /** Instead of the lab's checks, those of its chapter's first challenge run. */
        CHALLENGE
    }

    public static final String HELP = "Labs 31 to 38: check the program that this command starts, written in any language. "
        + "The path of its settings file is passed as an extra argument.";
    /** These checks wait for elections, and give up by themselves. */
    private static final int USUAL_LIMITS = 30;
    private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"|'([^']*)'|(\\S+)");

    /** All checks of the learner's sources, in the order of the lab. */
    public static OutsideRun complete() {
        return new OutsideRun(List.of(), Path.of("").toAbsolutePath().toString(), 1, false, Scope.WITH_EARLIER_LABS);
    }

    public OutsideRun from(int step) {
        return new OutsideRun(command, directory, step, untilRed, scope);
    }

    public OutsideRun in(Path folder) {
        return new OutsideRun(command, folder.toAbsolutePath().toString(), firstStep, untilRed, scope);
    }

    public OutsideRun untilRed(boolean isUntilRed) {
        return new OutsideRun(command, directory, firstStep, isUntilRed, scope);
    }

    public OutsideRun withoutEarlierLabs() {
        return new OutsideRun(command, directory, firstStep, untilRed, Scope.ONLY_THIS_LAB);
    }

    public OutsideRun ofChallenge() {
        return new OutsideRun(command, directory, firstStep, untilRed, Scope.CHALLENGE);
    }

    /** Judges what a command starts, unless it is null. No shell reads it: it has words, and quotes around those with blanks. */
    public OutsideRun of(String typedOrNull) {
        if (typedOrNull == null) {
            return this;
        }
        var words = new ArrayList<>(WORD.matcher(typedOrNull).results().map(OutsideRun::withoutQuotes).toList());
        if (words.isEmpty()) {
            throw new WrongUse("--command needs the command that starts your broker, for example \"python3 broker.py\"");
        }
        var program = new File(words.get(0));
        if (program.getParent() != null) {
            words.set(0, program.getAbsolutePath());        // Windows would look for it beside the process of the checks
        }
        return new OutsideRun(List.copyOf(words), directory, firstStep, untilRed, scope);
    }

    private static String withoutQuotes(MatchResult word) {
        return Stream.of(word.group(1), word.group(2), word.group(3)).filter(Objects::nonNull).findFirst().orElseThrow();
    }

    @Override
    public long limitMs(long usualMs) {
        return USUAL_LIMITS * usualMs;
    }

    /** Returns the files that the command names, such as a script or a compiled program. */
    @Override
    public List<Path> files() {
        return command.stream().map(File::new).filter(File::isFile).map(File::toPath).toList();
    }

    @Override
    public Optional<Problem> compile(CheckSession session, RunnerRequest request, LearnerClasses classes) {
        return session.compileProgram(command.isEmpty() ? List.of(Path.of(request.sources())) : List.of(), request, classes);
    }

    @Override
    public void announce(LearnerClasses classes, LabClassPath classPath) {
        System.setProperty("own.classpath",
            ChildProcess.joined(Stream.concat(Stream.of(classes.program()), classPath.forOwnBroker().stream()).toList()));
        System.setProperty("own.directory", directory);
        if (command.isEmpty()) {
            System.clearProperty("own.command");
        } else {
            System.setProperty("own.command", String.join("\n", command));
        }
    }

    @Override
    public boolean isOfChecks(String className) {
        return scope == Scope.CHALLENGE ? className.endsWith("Challenge") : Judge.super.isOfChecks(className);
    }

    @Override
    public List<Integer> inOrder(Stream<Integer> steps) {
        return Stream.concat(Stream.of(firstStep), steps).distinct().toList();
    }

    @Override
    public List<CheckPlan.CheckClass> parts(CheckPlan.CheckClass checks) {
        return checks.oneByOne();
    }

    @Override
    public boolean wants(CheckResult check) {
        return scope == Scope.WITH_EARLIER_LABS || !check.isOfEarlierLab();
    }

    @Override
    public List<CheckResult> run(ClassRun part, Set<Integer> red, List<UnrepeatableCode.Place> unrepeatable) {
        part.inProgress().blameBusyComputer(false);
        return part.once(red);
    }

    @Override
    public void ended(CheckResult check, LabReport soFar, JobListener listener) {
        if (!check.isMoment() && soFar.isGreen(check.step())) {
            listener.stepIsGreen(check.step(), soFar);
        } else if (soFar.greenEarlierLabs().contains(check.earlierLab())) {
            listener.isStillGreen(check.earlierLab());
        }
    }

    /** One failure is enough, because it may have ended the run. */
    @Override
    public boolean isDecided(List<CheckResult> checks) {
        return Judge.super.isDecided(checks) || checks.stream().anyMatch(check -> check.status() == Status.FAILED);
    }
}
