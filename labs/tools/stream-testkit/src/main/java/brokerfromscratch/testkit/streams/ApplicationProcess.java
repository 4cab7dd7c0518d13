package brokerfromscratch.testkit.streams;

import brokerfromscratch.testkit.check.ProgramWatch;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** A program in a process of its own, so that it can be killed. It has the learner's classes, and ends with its parent. */
public final class ApplicationProcess implements AutoCloseable {
    private final Process process;
    private final Path log;

    private ApplicationProcess(Process process, Path log) {
        this.process = process;
        this.log = log;
    }

    /** Starts the main method of a public class. */
    public static ApplicationProcess start(Class<?> program, String... arguments) {
        try {
            var classPath = System.getProperty("broker.classpath", System.getProperty("java.class.path"))
                    + File.pathSeparator + Path.of(program.getProtectionDomain().getCodeSource().getLocation().toURI());
            var command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-Xmx128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
                    "--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow",
                    "-Dorg.slf4j.simpleLogger.log.org.apache.kafka=error",
                    "-Djava.io.tmpdir=" + System.getProperty("java.io.tmpdir"),
                    "-cp", classPath, ApplicationProcess.class.getName(), program.getName()));
            command.addAll(List.of(arguments));
            var log = Files.createTempFile("application", ".log");
            log.toFile().deleteOnExit();
            var process = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
            return new ApplicationProcess(process, log);
        } catch (IOException | URISyntaxException e) {
            throw new IllegalStateException("cannot start " + program.getName(), e);
        }
    }

    /** Runs in the new process. The first argument is the name of the program's class. */
    public static void main(String[] arguments) throws Throwable {
        ProcessHandle.current().parent().ifPresent(parent -> parent.onExit().thenRun(() -> Runtime.getRuntime().halt(1)));
        try {
            Class.forName(arguments[0]).getMethod("main", String[].class)
                    .invoke(null, (Object) Arrays.copyOfRange(arguments, 1, arguments.length));
        } catch (ReflectiveOperationException e) {
            throw Objects.requireNonNullElse(e.getCause(), e);
        }
    }

    public long pid() {
        return process.pid();
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /** Returns the exit code of a process that has ended. */
    public int exitCode() {
        return process.exitValue();
    }

    /** Returns the first lines that the process has written. It writes only warnings and errors. */
    public String errors() {
        return output().stream().limit(8).collect(Collectors.joining("\n"));
    }

    /** Fails with the program's last exception if the process has ended. Call this in each wait for the program. */
    public void requireAlive() {
        if (!isAlive()) {
            throw ProgramWatch.died("the program", output());
        }
    }

    private List<String> output() {
        try {
            return new String(Files.readAllBytes(log), StandardCharsets.UTF_8).lines().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Kills the process with SIGKILL, or what is closest to it on this system, and waits for its end. */
    public void kill() {
        try {
            process.destroyForcibly().waitFor();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        kill();
    }

    @Override
    public String toString() {
        return "process " + pid();
    }
}
