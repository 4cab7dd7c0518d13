package brokerfromscratch.lab;

import brokerfromscratch.brokers.machine.Processes;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Runs a program in a separate process that ends with this one. It uses the same terminal. */
public final class ChildProcess {
    private static final int END_SECONDS = 15;

    private ChildProcess() {}

    /** Returns the path of a program in the JDK that runs this command. */
    public static String jdk(String program) {
        return Processes.jdk(program);
    }

    /**
     * Returns {@code java -cp … main arguments}, with options for a fast start. Language and region are empty, so that numbers
     * have the same digits in each locale: Kafka, for example, uses them in the names of files.
     */
    public static List<String> java(String classPath, List<String> options, String main, List<String> arguments) {
        var words = Processes.java("-Xmx512m", "-Duser.language=", "-Duser.region=");
        words.addAll(options);
        words.addAll(List.of("-cp", classPath, main));
        words.addAll(arguments);
        return words;
    }

    public static String joined(List<Path> classPath) {
        return classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }

    /** Runs a command of {@code lab} in a built repository, and returns its output instead of showing it. */
    public static Processes.Ended lab(Repository repository, String... arguments) throws IOException {
        return Processes.run(lab(repository, List.of(), List.of(arguments)));
    }

    /** Returns the command line of {@code lab} in a built repository. */
    public static List<String> lab(Repository repository, List<String> options, List<String> arguments) {
        var words = Processes.java("-Dlab.root=" + repository.root());
        words.addAll(options);
        words.addAll(List.of("-jar", repository.commandJar().toString()));
        words.addAll(arguments);
        return words;
    }

    /** Runs a program without a time limit. Returns its exit code. */
    public static int run(List<String> command) throws IOException, InterruptedException {
        return run(command, Integer.MAX_VALUE, "");
    }

    /** @param late the message of the exception if it takes longer than {@code seconds} */
    public static int run(List<String> command, int seconds, String late) throws IOException, InterruptedException {
        return run(new ProcessBuilder(command), seconds, late);
    }

    /** Runs a program without a time limit, and with more variables in its environment. */
    public static int run(List<String> command, Map<String, String> variables) throws IOException, InterruptedException {
        var program = new ProcessBuilder(command);
        program.environment().putAll(variables);
        return run(program, Integer.MAX_VALUE, "");
    }

    private static int run(ProcessBuilder program, int seconds, String late) throws IOException, InterruptedException {
        var child = program.inheritIO().start();
        var hook = new Thread(() -> end(child), "ending");
        Runtime.getRuntime().addShutdownHook(hook);
        if (!child.waitFor(seconds, TimeUnit.SECONDS)) {
            Processes.kill(child);
            throw new LabException(late);
        }
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // Ctrl-C has ended the child, and this JVM is ending, too
        }
        return child.exitValue();
    }

    /** The program may have to stop brokers. After Ctrl-C, it does so by itself, and Windows has no other request to stop. */
    private static void end(Process child) {
        if (File.separatorChar == '/') {
            child.destroy();
        }
        Processes.awaitOrKill(child, END_SECONDS);
    }

    /** Runs an interactive program. Only that program reacts to Ctrl-C. */
    public static int runInteractive(List<String> command) throws IOException, InterruptedException {
        Signals.handle("INT", () -> { });           // if we ignored the signal instead, the child would inherit that
        return run(command);
    }
}
