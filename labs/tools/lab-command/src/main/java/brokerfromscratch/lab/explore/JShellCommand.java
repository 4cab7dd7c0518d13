package brokerfromscratch.lab.explore;

import brokerfromscratch.brokers.machine.Processes;
import brokerfromscratch.lab.ChildProcess;
import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.Jdk;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.WrongUse;
import brokerfromscratch.lab.check.Layers;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.LayerLab;
import brokerfromscratch.lab.course.LearnerCode;
import brokerfromscratch.lab.course.OwnBrokerLab;
import brokerfromscratch.lab.course.Progress;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Starts the JDK's JShell with the broker on its class path, and with the testkit's short commands. */
@Command(name = "jshell", description = {
    "Opens JShell with the broker's classes and short commands: cluster(1), produce(topic, value), consume(topic).",
    "In the shell, help() lists them all.",
    "With a lab number, it uses your code as soon as it compiles, even while a step is red.",
    "With a lab from 31 to 38, it starts an empty small broker built from your code, and the commands connect to it. "
        + "It also has your Kafka Streams programs from labs 12 and 23, and says whose code runs.",
    "To run a file, use --script or a pipe."})
public final class JShellCommand implements Callable<Integer> {
    private static final String OWN_COMMANDS = "commands.jsh";
    /** The labs whose programs can run on the small broker. The second one uses a class of the first. */
    private static final List<String> STREAMS_LABS = List.of("12", "23");
    /** The chapters of those labs send their readers to this lab's shell. */
    private static final String COMPLETE_BROKER = "38";

    @Parameters(arity = "0..1", paramLabel = "NN",
        description = "A lab number, for example 02 (default: only finished layers).")
    private String typed;

    @Option(names = "--finished", description = "Use the lab's finished code instead of yours.")
    private boolean finished;

    @Option(names = "--brokers", paramLabel = "N", description = "Labs 36 to 38: begin with 3 nodes instead of 1.")
    private Integer brokers;

    @Option(names = "--script", paramLabel = "FILE",
        description = "Run this file, show JShell's output, and exit. The exit code is 1 if a line failed or is incomplete.")
    private Path script;

    @Override
    public Integer call() throws Exception {
        var repository = Repository.ofThisCommand();
        var named = typed == null ? null : Course.of(repository).lab(typed);
        if (named instanceof OwnBrokerLab own) {
            return openOn(new OwnBrokerChoice(repository, own, finished, brokers == null ? 1 : brokers));
        }
        if (brokers != null) {
            throw new WrongUse("--brokers is for labs 36 to 38. For three large brokers, type cluster(3) in JShell");
        }
        var lab = named == null ? null : named.layerFor("jshell");
        if (lab != null && !lab.hasSolution()) {
            lab.rejectChapterOnly();
            throw new LabException("lab " + lab.folder() + " is planned but has no layer yet");
        }
        var work = repository.root().resolve("target/lab/jshell" + (lab == null ? "" : "-" + lab.lab()));
        var classPath = new ArrayList<>(classPath(repository, lab));
        if (lab != null) {                          // a check that fails prints lines that use the classes beside it
            Stream.of(lab.home().resolve("target/lab/checks"), lab.home().resolve("target/test-classes"))
                .filter(Files::isDirectory).findFirst().ifPresent(classPath::add);
        }
        var startup = startup(repository, Stream.ofNullable(lab).toList(), work);
        if (lab != null && Files.exists(lab.home().resolve(OWN_COMMANDS))) {
            startup.add(lab.home().resolve(OWN_COMMANDS));
        }
        return open(repository, options(classPath, startup));
    }

    /** Each session has its own classes, so that a second one can compile while the first still runs. */
    private int openOn(OwnBrokerChoice choice) throws Exception {
        var repository = choice.repository();
        var work = Files.createTempDirectory(Files.createDirectories(repository.root().resolve("target/lab")), "jshell-own-");
        try {
            var course = Course.of(repository);
            var programs = STREAMS_LABS.stream().map(lab -> course.lab(lab).layerFor("jshell")).toList();
            var classPath = new ArrayList<>(finished ? List.of() : learnersClasses(programs, choice.lab(), work));
            classPath.addAll(Layers.classPath(repository));
            var options = options(classPath, startup(repository, programs, work));
            choice.sources().ifPresent(sources -> options.addAll(
                List.of("-R-Dlab.own.sources=" + sources.folder(), "-R-Dlab.own.checksum=" + sources.checksum())));
            var program = choice.compile(work, Terminal.ofThisProcess());
            options.addAll(List.of("-R-Dlab.own.classpath=" + program, "-R-Dlab.own.brokers=" + choice.nodes(),
                "-R-Dlab.own.lab=" + choice.lab().lab(), "-R-Dlab.own.early=" + choice.replicatesWithoutRepair()));
            Terminal.ofThisProcess().say("Starting %s, with empty data.", choice.inWords());
            return open(repository, options);
        } finally {
            Folders.deleteIfPossible(work);
        }
    }

    /** Compiles each lab by itself, so that a fault in one can't affect the other. If a lab is begun, says whose code runs. */
    private static List<Path> learnersClasses(List<LayerLab> programs, OwnBrokerLab broker, Path work) {
        var folders = new ArrayList<Path>();
        var lines = new ArrayList<String>();
        for (var lab : programs.stream().filter(LayerLab::exists).toList()) {
            var mine = LearnerCode.ofCopy(lab, lab.sourceRoot(), step -> true, work.resolve(lab.folder()));
            if (mine.hasAny()) {
                folders.add(mine.folder());
            }
            var isEdited = mine.hasAny() || !mine.problems().isEmpty();
            if (isEdited || isSentHereBy(lab, broker)) {
                lines.addAll(mine.byLab());
            }
        }
        if (!lines.isEmpty()) {
            lines.add("The rest of %s is the finished code.".formatted(Course.inWords(STREAMS_LABS)));
            lines.forEach(line -> Terminal.ofThisProcess().say("%s", line));
        }
        return folders;
    }

    /** Returns true if the reader has started a lab whose chapter uses this broker's shell. */
    private static boolean isSentHereBy(LayerLab lab, OwnBrokerLab broker) {
        return broker.lab().equals(COMPLETE_BROKER) && Progress.of(lab.repository()).lab(lab.lab()).isStarted();
    }

    private int open(Repository repository, List<String> options) throws Exception {
        options.add("-R-Dlab.root=" + repository.root());
        if (script != null) {
            requireScript();
            try (var source = new BufferedInputStream(Files.newInputStream(script))) {
                return new Script(script.toString(), source).play(System.out, options);
            }
        }
        var command = new ArrayList<>(List.of(Jdk.jshell()));       // asks for a JDK if this is none, even for a pipe
        if (!Terminal.hasKeyboard()) {
            return new Script("the input", System.in).play(System.out, options);
        }
        command.addAll(options);
        return ChildProcess.runInteractive(command);
    }

    private void requireScript() {
        if (!Files.isRegularFile(script)) {
            throw new LabException("there is no file " + script);
        }
    }

    private List<Path> classPath(Repository repository, LayerLab lab) {
        if (lab == null || finished || !lab.exists()) {
            return Layers.classPath(repository);
        }
        var mine = LearnerCode.written(repository, lab);
        mine.inWords().forEach(line -> Terminal.ofThisProcess().say("%s", line));
        return mine.classPath();
    }

    private static List<Path> startup(Repository repository, List<LayerLab> labs, Path work) throws IOException {
        var startup = new ArrayList<>(List.of(repository.root().resolve("labs/tools/lab-testkit/src/main/jshell/verbs.jsh")));
        if (!labs.isEmpty()) {
            var imports = labs.stream().map(lab -> "import " + lab.packageName() + ".*\n").collect(Collectors.joining());
            startup.add(Files.writeString(Files.createDirectories(work).resolve("lab.jsh"),
                imports + "import brokerfromscratch.testkit.random.RandomCalls\n"));
        }
        return startup;
    }

    private static List<String> options(List<Path> classPath, List<Path> startup) {
        var options = new ArrayList<>(List.of("--class-path", ChildProcess.joined(classPath), "--startup", "DEFAULT"));
        startup.forEach(file -> options.addAll(List.of("--startup", file.toString())));
        Processes.JAVA_OPTIONS.forEach(option -> options.add("-R" + option));
        return options;
    }
}
