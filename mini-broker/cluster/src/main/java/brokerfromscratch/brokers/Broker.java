package brokerfromscratch.brokers;

import brokerfromscratch.brokers.machine.BrokerFailure;
import brokerfromscratch.brokers.machine.CleanStop;
import brokerfromscratch.brokers.machine.Processes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.regex.Pattern;

/**
 * A node in a separate process. It can be killed and started again with the same data and the same port.
 *
 * <pre>
 *   folder/server.properties   its settings
 *   folder/broker.out          its output: the line "ready: 127.0.0.1:PORT"
 *   folder/broker.log          its log, from all starts
 *   folder/data                its log.dirs
 * </pre>
 *
 * <p>Output goes to files and not to pipes, so that the broker can continue after this command has ended. Only one thread at a
 * time may start, pause and kill the broker; any thread may call {@link #stopForGood} at any time.
 */
public final class Broker implements Node {
    private static final Pattern READY = Pattern.compile("ready: 127\\.0\\.0\\.1:(\\d+)\\R");       // the complete line
    private static final long START_TIMEOUT_MS = 60_000;
    private static final int STOP_TIMEOUT_SECONDS = 10;
    private static final int CLEAN_STOP_SECONDS = 20;

    private final Path folder;
    private final Function<Path, List<String>> command;
    private final IntFunction<NodeSettings> settings;
    private volatile int port;                  // 0 until the first start
    private long beganNanos;
    private boolean keepsProperties;
    private volatile Process process;
    private volatile Process serving;           // the same from when it is ready until it is told to end; otherwise null
    private volatile List<String> agents = List.of();
    private volatile boolean stoppedForGood;    // set before the process is stopped, read after it is started
    private Pause pause;                        // null unless it is paused; guarded by this

    /** @param command returns the command line that starts the broker with a given server.properties */
    public Broker(Path folder, Function<Path, List<String>> command) {
        this(folder, command, Map.of());
    }

    /** A broker without others. {@code settings} are more lines for server.properties. */
    public Broker(Path folder, Function<Path, List<String>> command, Map<String, String> settings) {
        this(folder, command, port -> NodeSettings.alone(port).with(settings));
    }

    /** A node of a {@link ClusterPlan}; see {@link Node.Kind#create}. */
    public Broker(Path folder, Function<Path, List<String>> command, IntFunction<NodeSettings> settings) {
        this.folder = folder;
        this.command = command;
        this.settings = settings;
    }

    /** Returns what the next start writes into server.properties. */
    public NodeSettings settings() {
        return settings.apply(port).data(data());
    }

    /** Leaves server.properties to the caller, who may edit it between two starts. Otherwise each start writes it. */
    public void keepProperties() {
        keepsProperties = true;
    }

    /** Starts the broker, and returns when it accepts connections. Returns the duration in milliseconds. */
    public long start() throws IOException {
        launch();
        awaitReady();
        return millisSince(beganNanos);
    }

    @Override
    public void launch() throws IOException {
        resume();                                // forgets the pause of a process that somebody else has killed
        beganNanos = System.nanoTime();
        Files.createDirectories(data());
        var properties = keepsProperties ? properties() : settings().write(properties(), NodeSettings.REWRITTEN);
        var words = command.apply(properties);
        agents = words.stream().filter(word -> word.startsWith("-javaagent:")).toList();
        process = Pause.start(new ProcessBuilder(words)
            .redirectInput(CleanStop.input())
            .redirectOutput(output().toFile())   // empties it; Windows may refuse to delete it just after a kill
            .redirectError(ProcessBuilder.Redirect.appendTo(log().toFile())));
        if (stoppedForGood) {
            Processes.kill(process);
        }
    }

    @Override
    public void awaitReady() throws IOException {
        while (true) {
            var alive = process.isAlive();       // first, because the broker may write its line and end immediately
            var line = READY.matcher(text(output()));
            if (line.find()) {
                port = Integer.parseInt(line.group(1));
                serving = process;
                return;
            }
            if (!alive) {
                throw failed("it ended with exit code " + process.exitValue());
            }
            if (millisSince(beganNanos) > START_TIMEOUT_MS) {
                Processes.kill(process);
                throw failed("it did not accept connections within " + START_TIMEOUT_MS / 1000 + " s");
            }
            sleepBriefly();
        }
    }

    @Override
    public void kill() throws InterruptedException {
        serving = null;
        endPause(Pause::kill);
        if (process != null) {
            process.destroyForcibly().waitFor();
        }
    }

    /** Stops all threads of the broker until {@link #resume}. Its command line must come from {@link Pause#allowedIn}. */
    @Override
    public synchronized void pause() throws IOException {
        if (!Pause.isPossible()) {
            throw new IOException("this JDK cannot pause a broker, because it has no debugger");
        }
        resume();
        pause = Pause.of(process);
    }

    /** Lets the broker continue. Has no effect if it is not paused. */
    @Override
    public void resume() {
        endPause(Pause::end);
    }

    private synchronized void endPause(Consumer<Pause> how) {
        if (pause != null && isRunning()) {
            how.accept(pause);
        }
        pause = null;
    }

    /** If the broker does not stop, this kills it and throws an exception. */
    @Override
    public void stop() throws IOException, InterruptedException {
        if (isRunning() && !stop(CLEAN_STOP_SECONDS)) {
            kill();
            throw new IllegalStateException("a broker did not stop after SIGTERM. Its output:\n"
                + String.join("\n", lastWords(BrokerCluster.LINES_SHOWN)));
        }
    }

    /** Asks the broker to stop, and waits. Returns false if it is still running after this time. */
    public boolean stop(int seconds) throws InterruptedException {
        serving = null;
        CleanStop.request(process);
        return process.waitFor(seconds, TimeUnit.SECONDS);
    }

    /** Asks the broker to stop, or kills it if it is paused. It cannot be started again. */
    void requestStopForGood() {
        stoppedForGood = true;
        serving = null;
        endPause(Pause::kill);
        var running = process;
        if (running != null) {
            CleanStop.request(running);
        }
    }

    /** Asks the broker to stop, and kills it after ten seconds. It cannot be started again. */
    public void stopForGood() {
        requestStopForGood();
        var running = process;
        if (running != null) {
            Processes.awaitOrKill(running, STOP_TIMEOUT_SECONDS);
        }
    }

    private BrokerFailure failed(String how) throws IOException {
        var lastWords = lastWords(12);
        return new BrokerFailure("the broker did not start: %s%nThe end of its log, %s:%n  %s".formatted(how, log(),
            lastWords.isEmpty() ? "(nothing)" : String.join("\n  ", lastWords)));
    }

    /** Returns the last lines of the broker's output and log. */
    @Override
    public List<String> lastWords(int most) throws IOException {
        var lines = (text(output()) + text(log())).lines().toList();
        return lines.subList(Math.max(0, lines.size() - most), lines.size());
    }

    private static String text(Path file) throws IOException {
        return Files.exists(file) ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8) : "";
    }

    @Override
    public boolean isRunning() {
        var started = process;
        return started != null && started.isAlive();
    }

    /** Returns true if the broker was ready, and has ended although no method of this class has stopped or killed it. */
    public boolean hasDied() {
        var ready = serving;
        return ready != null && !ready.isAlive() && ready == serving;       // another thread may have killed it meanwhile
    }

    /** The address for clients. */
    public String bootstrapServers() {
        return "127.0.0.1:" + port;
    }

    @Override
    public int port() {
        return port;
    }

    /** Completes with the exit code when the process has ended. */
    public CompletableFuture<Integer> ended() {
        return process.onExit().thenApply(Process::exitValue);
    }

    public long pid() {
        return process.pid();
    }

    @Override
    public Path data() {
        return folder.resolve("data");
    }

    public Path log() {
        return folder.resolve("broker.log");
    }

    /** Returns true after {@link #stopForGood}, also while the broker is stopping. */
    public boolean isStoppedForGood() {
        return stoppedForGood;
    }

    /** Returns the options {@code -javaagent} of the last start, which somebody who starts the broker by hand needs, too. */
    public List<String> agents() {
        return agents;
    }

    public Path properties() {
        return folder.resolve("server.properties");
    }

    private Path output() {
        return folder.resolve("broker.out");
    }

    private static long millisSince(long began) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began);
    }

    private static void sleepBriefly() {
        try {
            TimeUnit.MILLISECONDS.sleep(10);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BrokerFailure("interrupted while the broker was starting");
        }
    }
}
