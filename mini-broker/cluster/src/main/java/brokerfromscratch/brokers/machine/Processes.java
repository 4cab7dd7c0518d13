package brokerfromscratch.brokers.machine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Starts and ends the processes of the tools. No wait here can be interrupted, so that a clean-up always finishes. */
public final class Processes {
    /**
     * The first two make a start fast. Without the others, a codec of kafka-clients makes the JVM ask for an option, which our
     * user has no way to give.
     */
    public static final List<String> JAVA_OPTIONS = List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC",
        "--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow");

    /** @param output the standard output and the standard error, as one text */
    public record Ended(int exitCode, String output) {}

    /** Reads the output of a process to its end. */
    public interface Reading {
        void run() throws IOException;
    }

    private Processes() {}

    /** Returns the path of a program in the JDK that runs this class. */
    public static String jdk(String program) {
        return Path.of(System.getProperty("java.home"), "bin", program).toString();
    }

    /** Returns the command {@code java} with {@link #JAVA_OPTIONS}, and then these words. The caller may add more. */
    public static List<String> java(String... words) {
        var command = new ArrayList<>(List.of(jdk("java")));
        command.addAll(JAVA_OPTIONS);
        command.addAll(List.of(words));
        return command;
    }

    /** Runs a program without input, and waits for its end. */
    public static Ended run(ProcessBuilder program) throws IOException {
        var process = program.redirectErrorStream(true).start();
        process.getOutputStream().close();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Ended(process.onExit().join().exitValue(), output);
    }

    public static Ended run(List<String> command) throws IOException {
        return run(new ProcessBuilder(command));
    }

    /** Starts a program that appends all its output to a file. */
    public static Process start(List<String> command, Path log) throws IOException {
        return new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(Redirect.appendTo(log.toFile())).start();
    }

    /** Reads on a daemon thread, and returns that thread. A process blocks if nobody empties the pipe of its output. */
    public static Thread readInBackground(Reading reading) {
        var reader = new Thread(() -> {
            try {
                reading.run();
            } catch (IOException | UncheckedIOException e) {
                // the process was killed
            }
        }, "output");
        reader.setDaemon(true);
        reader.start();
        return reader;
    }

    /** Waits for a process that was asked to stop, and kills it if that takes too long. */
    public static void awaitOrKill(Process process, int seconds) {
        process.onExit().completeOnTimeout(process, seconds, TimeUnit.SECONDS).join();
        kill(process);
    }

    /** Kills a process and its descendants, and waits for its end. Its last output can still be read. Ignores null. */
    public static void kill(Process process) {
        if (process != null && process.isAlive()) {
            var descendants = process.descendants().toList();       // they get another parent when it ends
            process.toHandle().destroyForcibly();
            descendants.forEach(ProcessHandle::destroyForcibly);
            process.onExit().join();
        }
    }
}
