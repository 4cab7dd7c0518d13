package brokerfromscratch.brokers.connect;

import brokerfromscratch.brokers.machine.BrokerFailure;
import brokerfromscratch.brokers.machine.Processes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * A program of Kafka Connect in a separate process: a worker, or MirrorMaker. It keeps all its state in topics, so it can be
 * killed and started again. Any thread may call its methods.
 */
public final class ConnectProcess implements AutoCloseable {
    private static final int START_TIMEOUT_SECONDS = 300;        // seconds are usual, but the machine may be busy
    private static final int STOP_TIMEOUT_SECONDS = 10;
    private static final int POLL_MS = 200;
    private static final int LINES_SHOWN = 12;
    private static final List<String> OPTIONS = List.of("-Xmx384m", "-Duser.language=", "-Duser.region=",
        "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
        "-Dorg.slf4j.simpleLogger.showDateTime=true", "-Dorg.slf4j.simpleLogger.dateTimeFormat=HH:mm:ss.SSS");

    private final String name;
    private final Path log;
    private final List<String> mainAndArguments;
    private volatile Process process;
    private boolean closed;

    /** @param name what messages call it */
    public ConnectProcess(String name, Path log, String... mainAndArguments) {
        this.name = name;
        this.log = log;
        this.mainAndArguments = List.of(mainAndArguments);
    }

    /** Returns the MirrorMaker that writes to the cluster {@code target} of these settings. */
    public static ConnectProcess mirrorMaker(String target, Path settings, Path log) {
        return new ConnectProcess("the MirrorMaker of " + target, log, "org.apache.kafka.connect.mirror.MirrorMaker",
            settings.toString(), "--clusters", target);
    }

    /** Starts the process, unless it is running. {@code classPath} is from {@link ConnectJars}. */
    public synchronized void launch(String classPath) throws IOException {
        if (closed) {
            throw new BrokerFailure(name + " was stopped while it was starting");
        }
        if (!isRunning()) {
            var command = Processes.java("-cp", classPath);
            command.addAll(OPTIONS);
            command.addAll(mainAndArguments);
            process = Processes.start(command, log);
        }
    }

    /** @throws BrokerFailure if the process ends before {@code isReady} holds */
    public void awaitReady(BooleanSupplier isReady) throws IOException, InterruptedException {
        var deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_TIMEOUT_SECONDS);
        while (!isReady.getAsBoolean()) {
            if (process.waitFor(POLL_MS, TimeUnit.MILLISECONDS) || System.nanoTime() > deadline) {
                var lines = new String(Files.readAllBytes(log), StandardCharsets.UTF_8).lines()
                    .filter(line -> !line.startsWith("\t")).toList();
                throw new BrokerFailure("%s did not start. The end of its log, %s:%n  %s".formatted(name, log,
                    String.join("\n  ", lines.subList(Math.max(0, lines.size() - LINES_SHOWN), lines.size()))));
            }
        }
    }

    /** Kills the process as SIGKILL does, and waits until it has ended. */
    public synchronized void kill() {
        Processes.kill(process);
    }

    /** Kills the process. It cannot be started again. */
    @Override
    public synchronized void close() {
        closed = true;
        kill();
    }

    /** Asks the process to stop, and kills it if that takes too long. On Windows, only Ctrl-C can ask. */
    public synchronized void stop() {
        if (process != null) {
            process.destroy();
            Processes.awaitOrKill(process, STOP_TIMEOUT_SECONDS);
        }
    }

    public boolean isRunning() {
        return process != null && process.isAlive();
    }

    /** Returns the process of the last start. */
    public Process process() {
        return process;
    }

    public Path log() {
        return log;
    }
}
