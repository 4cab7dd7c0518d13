package brokerfromscratch.brokers.machine;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Runs Maven, and explains why it has failed. The script {@code lab} compiles this class before the first build, so it uses only
 * the JDK.
 *
 * @param root the repository's folder
 * @param job  names the file in {@code target/lab} that gets Maven's output
 */
public record Maven(Path root, String job) {
    private static final boolean WINDOWS = File.separatorChar == '\\';
    private static final int SHOWN_LINES = 12;
    private static final List<Integer> STOPPED = List.of(130, 137, 143);        // the exit codes of SIGINT, SIGKILL and SIGTERM
    private static final Pattern COLOUR = Pattern.compile("\u001b\\[[0-9;]*m");
    private static final Pattern ERROR = Pattern.compile("\\[(ERROR|FATAL)]\\s+\\S.*");
    private static final Pattern MANUAL = Pattern.compile("] \\[Help \\d|[Rr]e-run Maven|please read|resume the build| -rf :");
    private static final Pattern PROGRESS = Pattern.compile("\\[(INFO|WARNING)].*");
    private static final Pattern DAMAGED = Pattern.compile("(?:Non-parseable POM|error reading) (.+?\\.(?:pom|jar))[:;]");
    private static final Pattern JAVA_VERSION = Pattern.compile("Java version: (?:1\\.)?(\\d+)");
    /** Versions before 3.10, which is what the pom requires. */
    private static final Pattern TOO_OLD = Pattern.compile("Apache Maven ((?:2\\.\\d+|3\\.\\d)\\b\\S*)");
    private static final String HOW_TO_GET_MAVEN = """
        Install Maven 3.10 or newer: download it from maven.apache.org, and put its bin folder first on the PATH.
        Your system's package may be older. Then open a new terminal, and check with: mvn --version""";
    private static final String NO_MAVEN = "No Maven was found: there is no mvn on the PATH.\n" + HOW_TO_GET_MAVEN;

    /**
     * Checks Maven before a build downloads anything. The pom's own check comes later, because it needs a plugin.
     *
     * @throws BrokerFailure if Maven is missing or too old
     */
    public static void requireSupportedVersion() {
        var about = about();
        if (!about.contains("Apache Maven") && !isOnPath()) {
            throw new BrokerFailure(NO_MAVEN);
        }
        var tooOld = TOO_OLD.matcher(about);
        if (tooOld.find()) {
            throw new BrokerFailure("Maven " + tooOld.group(1) + " was found; 3.10 or newer is needed.\n" + HOW_TO_GET_MAVEN);
        }
    }

    /** Returns true if a folder on the PATH has a file that starts Maven, even one that doesn't work. */
    public static boolean isOnPath() {
        var names = WINDOWS ? List.of("mvn.cmd", "mvn.bat", "mvn.exe") : List.of("mvn");
        return Stream.ofNullable(System.getenv("PATH")).flatMap(path -> Stream.of(path.split(File.pathSeparator)))
            .anyMatch(folder -> names.stream().anyMatch(name -> new File(folder.replace("\"", ""), name).isFile()));
    }

    public Path log() {
        return root.resolve("target/lab/" + job + ".log");
    }

    /** The same without a listener. */
    public void run(String purpose, String... arguments) throws IOException {
        run(purpose, line -> {}, arguments);
    }

    /**
     * Runs Maven in the repository's folder, and waits for its end. If this JVM is stopped first, it ends Maven, too.
     *
     * @param purpose  completes the sentence "Maven could not ..."
     * @param listener receives each line that Maven prints
     * @throws BrokerFailure if Maven is missing or fails
     */
    public void run(String purpose, Consumer<String> listener, String... arguments) throws IOException {
        Files.createDirectories(log().getParent());
        var exitCode = attempt(Map.of(), listener, arguments);
        var remark = "";
        if (exitCode != 0 && hasWrongJava(Files.readString(log()))) {
            exitCode = attempt(Map.of("MAVEN_SKIP_RC", "true"), listener, arguments);
            remark = "Maven ran without your mavenrc file and its options, because it can't start with the Java there.\n";
        }
        if (STOPPED.contains(exitCode)) {
            throw new BrokerFailure("Maven was stopped before it could " + purpose + ".");
        } else if (exitCode != 0 && !isOnPath()) {          // on Windows, cmd starts even then
            throw new BrokerFailure(NO_MAVEN);
        } else if (exitCode != 0) {
            throw new BrokerFailure("Maven could not %s:%n%s%n%sThe complete output: %s"
                .formatted(purpose, explanationOf(Files.readString(log())), remark, log()));
        }
    }

    private int attempt(Map<String, String> variables, Consumer<String> listener, String... arguments) throws IOException {
        try (var copy = new PrintWriter(Files.newBufferedWriter(log()), true)) {
            var maven = start(variables, arguments);
            Runtime.getRuntime().addShutdownHook(new Thread(() -> Processes.kill(maven), "end Maven"));
            maven.inputReader().lines().map(line -> COLOUR.matcher(line).replaceAll("")).forEach(listener.andThen(copy::println));
            return maven.onExit().join().exitValue();
        }
    }

    /**
     * We give Maven our own Java, but a mavenrc file can set JAVA_HOME again. The pom then rejects an older Java, a very old one
     * rejects the option in {@code .mvn/jvm.config}, and Maven's script rejects one that was removed.
     */
    private static boolean hasWrongJava(String output) {
        return hasAny(output, "RequireJavaVersion failed", "Unrecognized option: --enable-native-access",
            "JAVA_HOME environment variable is not defined");
    }

    /**
     * Returns the Java version of a {@code mvn} that the user types, or nothing without Maven. It can differ from ours, because
     * Homebrew's Maven uses its own JDK unless JAVA_HOME is set.
     */
    public static Optional<Integer> ownJava() {
        return JAVA_VERSION.matcher(about()).results().findFirst().map(found -> Integer.valueOf(found.group(1)));
    }

    /** Returns what Maven says about itself, or an empty text if it can't be started. */
    private static String about() {
        try {
            return Processes.run(command("--version")).output();
        } catch (IOException _) {
            return "";
        }
    }

    /** Without {@code -U}, Maven would remember for a day that a mirror once did not have a file. */
    private static List<String> command(String... arguments) {
        var command = new ArrayList<>(WINDOWS ? List.of("cmd", "/c", "mvn", "-B", "-U") : List.of("mvn", "-B", "-U"));
        command.addAll(List.of(arguments));
        return command;
    }

    private Process start(Map<String, String> variables, String... arguments) {
        var builder = new ProcessBuilder(command(arguments)).directory(root.toFile()).redirectErrorStream(true);
        builder.environment().putAll(variables);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        if (WINDOWS && System.console() != null) {          // there, Ctrl-C reaches only processes that share the terminal
            builder.redirectInput(ProcessBuilder.Redirect.INHERIT);
        }
        try {
            var maven = builder.start();
            maven.getOutputStream().close();
            return maven;
        } catch (IOException e) {
            throw new BrokerFailure(isOnPath() ? "Maven doesn't start: " + e.getMessage() : NO_MAVEN);
        }
    }

    /**
     * Returns the first errors in Maven's output, and advice if they prove the cause. If Maven has logged no error, its script
     * or its JVM has failed, so this returns what they have printed.
     */
    static String explanationOf(String output) {
        var errors = output.lines().filter(ERROR.asMatchPredicate()).filter(MANUAL.asPredicate().negate())
            .map(line -> line.replaceFirst(" -> \\[Help \\d+]$", "")).filter(ERROR.asMatchPredicate()).toList();
        var reasons = errors.isEmpty() ? output.lines().filter(PROGRESS.asMatchPredicate().negate()) : errors.stream();
        var advice = adviceFor(String.join("\n", errors));
        return String.join(System.lineSeparator(), Stream.concat(reasons.limit(SHOWN_LINES), advice.lines()).toList());
    }

    /** Reads only errors, because Maven also warns about failed downloads that the build doesn't need. */
    private static String adviceFor(String errors) {
        var damaged = DAMAGED.matcher(errors);
        if (hasAny(errors, "No space left", "not enough space on the disk")) {
            return "The disk is full. Free some space, and repeat the command.";
        } else if (errors.contains("Could not create local repository")) {
            return "To choose another folder for Maven's downloads, name it as <localRepository> in ~/.m2/settings.xml.";
        } else if (damaged.find()) {
            return "Delete this damaged file, and repeat the command: " + damaged.group(1);
        } else if (errors.contains("'modelVersion' is missing") && errors.contains("artifact descriptor")) {
            return """
                An earlier download is damaged. Delete the artifact that Maven names from its local repository
                (usually ~/.m2/repository), and repeat the command.""";
        } else if (errors.contains("no checksums available")) {
            return "Your mirror sends no checksums. If you trust it, remove --strict-checksums from .mvn/maven.config.";
        } else if (hasAny(errors, "Could not transfer", "Could not find artifact")) {
            return "A download failed. For the reasons that Maven gives, see \"Behind a proxy\" in labs/README.md.";
        }
        return "";
    }

    private static boolean hasAny(String output, String... parts) {
        return Stream.of(parts).anyMatch(output::contains);
    }
}
