package brokerfromscratch.lab.check;

import brokerfromscratch.brokers.machine.AotCache;
import brokerfromscratch.brokers.machine.Processes;
import brokerfromscratch.lab.ChildProcess;
import brokerfromscratch.lab.Jdk;
import brokerfromscratch.lab.NotJudged;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Serializable;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Starts and uses the process of the learner's code. Not thread-safe. */
public final class RunnerProcess implements AutoCloseable {
    private static final int START_TIMEOUT_MS = 120_000;
    private static final int POLL_MS = 200;
    /** The exit codes after SIGHUP, SIGINT, SIGKILL and SIGTERM. */
    private static final Set<Integer> KILLED = Set.of(129, 130, 137, 143);

    private final Process process;
    private final Output output;
    private final RunnerChannel channel;
    private final Closeable ending;
    private final RunFiles files = new RunFiles();
    private Path temporary;

    /** What the process prints without {@code System.out}. Only the beginning is kept, because there may be no end. */
    private record Output(CapturedOutput kept, Thread reader) {
        static Output of(InputStream printed) {
            var kept = new CapturedOutput();
            return new Output(kept, Processes.readInBackground(() -> printed.transferTo(kept)));
        }

        /** Returns the lines of a process that has ended. */
        List<String> lines() {
            try {
                reader.join(2_000);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            return kept.lines();
        }
    }

    private RunnerProcess(Process process, Output output, RunnerChannel channel, Closeable ending) {
        this.process = process;
        this.output = output;
        this.channel = channel;
        this.ending = ending;
    }

    /**
     * Starts a process, and returns when it can be asked.
     *
     * @param main      {@link Runner}, or another class that uses one
     * @param folder    for its temporary files
     * @param debugPort the process waits for a debugger at this port; 0 for none
     */
    public static RunnerProcess start(Class<?> main, LabClassPath classPath, Path commandJar, Path folder, int debugPort,
            Sandbox sandbox) {
        Jdk.requireCompiler();
        try {
            var temporary = Files.createDirectories(folder.resolve("tmp"));
            var cache = RunnerCache.of(classPath, commandJar);
            var command = command(cache, temporary, debugPort);
            command.addAll(List.of(main.getName(), ChildProcess.joined(classPath.ours())));
            var jars = Stream.concat(Stream.of(commandJar), classPath.all().stream()).toList();
            var started = sandbox.isOn()
                ? overPipes(command, temporary, sandbox.reading(jars).reading(classPath.brokerJar().stream().toList())
                    .reading(List.of(cache.file())))
                : overSocket(command, temporary, debugPort != 0);
            started.temporary = temporary;
            Stream.concat(Stream.of(temporary), jars.stream()).forEach(started.files::add);
            return started;
        } catch (IOException e) {
            throw NotJudged.broken("its process cannot be started (" + e + ")");
        }
    }

    /** A sandbox can't reach our ports. */
    private static RunnerProcess overPipes(List<String> command, Path temporary, Sandbox sandbox) throws IOException {
        command.add(Runner.PIPES);
        var process = sandbox.writing(temporary).start(command, temporary);
        return new RunnerProcess(process, Output.of(process.getErrorStream()),
            new RunnerChannel(process.getInputStream(), process.getOutputStream()), () -> Sandbox.end(process));
    }

    private static RunnerProcess overSocket(List<String> command, Path temporary, boolean patiently) throws IOException {
        try (var door = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var password = UUID.randomUUID().toString();
            command.addAll(List.of(String.valueOf(door.getLocalPort()), password));
            var process = new ProcessBuilder(command).directory(temporary.toFile()).redirectErrorStream(true).start();
            process.getOutputStream().close();
            return connect(process, Output.of(process.getInputStream()), door, password, patiently);
        }
    }

    /** Returns the command {@code java} with the options of every runner. */
    static List<String> java(Path temporary) {
        return Processes.java("-Xmx" + RunnerHeap.MB + "m", "-XX:-OmitStackTraceInFastThrow",
            "-XX:ReservedCodeCacheSize=240m",       // as with both JIT compilers; a full cache makes the JVM compile code again
            "-Dfile.encoding=UTF-8", "-Djava.io.tmpdir=" + temporary, "-Dorg.slf4j.simpleLogger.defaultLogLevel=off");
    }

    /** A JVM with a debugger can't use the cache. */
    private static List<String> command(AotCache cache, Path temporary, int debugPort) {
        var command = java(temporary);
        if (debugPort == 0) {
            command.addAll(cache.options());
        } else {
            command.add("-agentlib:jdwp=transport=dt_socket,server=y,suspend=y,quiet=y,address=127.0.0.1:" + debugPort);
        }
        command.addAll(List.of("-cp", ChildProcess.joined(cache.jars())));
        return command;
    }

    private static RunnerProcess connect(Process process, Output output, ServerSocket door, String password, boolean patiently)
            throws IOException {
        door.setSoTimeout(POLL_MS);
        var until = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(START_TIMEOUT_MS);
        while (patiently || System.nanoTime() < until) {
            try {
                var socket = door.accept();
                socket.setTcpNoDelay(true);
                if (new DataInputStream(socket.getInputStream()).readUTF().equals(password)) {
                    var channel = new RunnerChannel(socket.getInputStream(), socket.getOutputStream());
                    return new RunnerProcess(process, output, channel, () -> {
                        Processes.kill(process);
                        socket.close();
                    });
                }
                socket.close();
            } catch (SocketTimeoutException e) {
                if (!process.isAlive()) {
                    break;
                }
            }
        }
        if (process.isAlive()) {
            Processes.kill(process);
            throw NotJudged.busy("its process did not start", START_TIMEOUT_MS);
        }
        throw NotJudged.broken("its process did not start (" + String.join("\n", output.lines()).strip() + ")");
    }

    /** Returns the files that this process needs for as long as it runs. */
    public RunFiles files() {
        return files;
    }

    /** Returns true if the process is alive and its files are unchanged. Either can change between two runs. */
    public boolean isUsable() {
        return process.isAlive() && files.areIntact();
    }

    /** Throws {@link NotJudged} if its files have changed or the disk is full. Call it before reporting a failure. */
    public void requireFairRun() {
        files.requireIntact();
        RunFiles.requireRoomIn(temporary);
    }

    /**
     * Returns true if the process has exited with a signal's code. The learner's code can use the same codes, so repeat the test
     * to tell them apart. Call {@link #lastWords} first, which waits for the exit.
     */
    public boolean seemsKilled() {
        return !process.isAlive() && KILLED.contains(process.exitValue());
    }

    /** Returns true if the process has exited because its heap was full. Call {@link #lastWords} first. */
    boolean ranOutOfMemory() {
        return !process.isAlive() && process.exitValue() == RunnerHeap.EXIT_CODE;
    }

    public void ask(Serializable request) throws IOException {
        channel.ask(request);
    }

    /**
     * Returns the next message.
     *
     * @param patienceMs the longest time to wait; 0 for no limit
     * @throws IOException if the process has ended, or if there is no message in time
     */
    public RunnerMessage next(long patienceMs) throws IOException {
        return channel.next(patienceMs);
    }

    /** Returns the exit code and the first line of output of a process that has ended. */
    public String lastWords() {
        try {
            if (!process.waitFor(2, TimeUnit.SECONDS)) {
                return "it no longer responds";
            }
            if (ranOutOfMemory()) {
                return RunnerHeap.RAN_OUT;
            }
            var said = output.lines().stream().filter(line -> !line.isBlank()).findFirst();
            return "exit code " + process.exitValue() + said.map(line -> ": " + line).orElse("");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "interrupted";
        }
    }

    @Override
    public void close() {
        try {
            ending.close();
        } catch (IOException e) {
            throw new NotJudged("the process for your code cannot be stopped: " + e, e);
        }
    }
}
