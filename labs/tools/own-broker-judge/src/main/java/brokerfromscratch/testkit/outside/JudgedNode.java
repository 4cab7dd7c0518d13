package brokerfromscratch.testkit.outside;

import brokerfromscratch.brokers.NodeSettings;
import brokerfromscratch.brokers.Pause;
import brokerfromscratch.brokers.ProgramNode;
import brokerfromscratch.brokers.machine.Processes;
import brokerfromscratch.testkit.Patience;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import org.junit.jupiter.api.Assumptions;
import org.opentest4j.TestAbortedException;

/** One node of the program that is judged. Its command line gets one more word: the file with its settings. */
final class JudgedNode extends ProgramNode {
    /** The words of the command, one in each line. Without it, the class {@code ownbroker.Main} on this class path is judged. */
    static final String COMMAND = "own.command";
    private static final long MAX_PRINTED_BYTES = 20_000_000;
    private static final int CHUNK_BYTES = 8_000;
    private static final int LINES_OF_AN_EXCEPTION = 3;
    private static final String ABOUT_THE_PROBE = " To see whether it listens, the check first connects, and closes that "
        + "connection without sending anything. Any client may do that, so close only that socket, and accept the next.";
    private static final String ABOUT_DAEMONS = " A JVM ends when only daemon threads are left, and every virtual thread is one. "
        + "So main, or the thread that accepts connections, must be a platform thread that keeps running.";

    private final Predicate<BooleanSupplier> becomesTrue;
    private final NodeOutput output;
    private volatile long printedBytes;
    private volatile boolean wasProbed;
    private Thread reader;

    /** @param becomesTrue waits for a condition, and returns false if that takes too long */
    JudgedNode(Path folder, IntFunction<NodeSettings> settings, Predicate<BooleanSupplier> becomesTrue) {
        super(folder, settings);
        this.becomesTrue = becomesTrue;
        this.output = new NodeOutput(folder.resolve("output.txt"));
    }

    @Override
    protected Process start(Path settingsFile) {
        try {
            var builder = new ProcessBuilder(command(settingsFile)).redirectErrorStream(true);
            var started = Pause.start(builder.directory(new File(System.getProperty("own.directory", "."))));
            printedBytes = 0;
            wasProbed = false;
            reader = Processes.readInBackground(() -> read(started));
            return started;
        } catch (IOException e) {
            throw new AssertionError("The command cannot be started: " + e.getMessage());
        }
    }

    private static List<String> command(Path settings) {
        if (System.getProperty(COMMAND) != null) {
            var words = new ArrayList<>(System.getProperty(COMMAND).lines().toList());
            words.add(settings.toString());
            return words;
        }
        return Pause.allowedIn(file -> Processes.java("-Xmx256m", "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
            "-cp", System.getProperty("own.classpath", System.getProperty("java.class.path")), MAIN_CLASS,
            file.toString())).apply(settings);
    }

    private void read(Process from) throws IOException {
        try (var printed = from.getInputStream()) {
            var buffer = new byte[CHUNK_BYTES];
            for (int count = printed.read(buffer); count >= 0; count = printed.read(buffer)) {
                printedBytes += count;
                if (printedBytes <= MAX_PRINTED_BYTES) {
                    output.add(Arrays.copyOf(buffer, count));
                }
            }
        }
    }

    @Override
    public void awaitReady() {
        if (!becomesTrue.test(this::probe)) {
            throw new AssertionError("Your program runs, but does not listen at the address in its setting listeners.");
        }
    }

    @Override
    public boolean isRunning() {
        return process() != null;
    }

    private boolean probe() {
        wasProbed = isListening();
        return wasProbed;
    }

    boolean hasEnded() {
        var process = process();
        return process != null && !process.isAlive();
    }

    /** Fails if the program has ended by itself, or does not stop printing. */
    void watch() {
        var process = process();
        if (process != null && !process.isAlive()) {
            Patience.atMost(Duration.ofSeconds(2), () -> !reader.isAlive());
            var ending = "Your program has ended with exit code %d, but a broker runs until it is stopped."
                .formatted(process.exitValue()) + possibleCauses(process);
            throw new AssertionError(output.openStub().orElse(ending));
        }
        if (printedBytes > MAX_PRINTED_BYTES) {
            throw new AssertionError("Your program prints without end: it was stopped after 20 MB of output.");
        }
    }

    /** An exit with code 0 leaves no trace of its cause, so both usual ones are named. An empty {@code main} gets neither. */
    private String possibleCauses(Process ended) {
        var lastWords = lastWords(LINES_OF_AN_EXCEPTION);
        if (wasProbed && lastWords.stream().anyMatch(line -> line.contains("EOFException"))) {
            return ABOUT_THE_PROBE;
        }
        if (ended.exitValue() != 0 || !wasProbed && lastWords.isEmpty()) {
            return "";
        }
        var isJava = System.getProperty(COMMAND) == null;
        return (isJava ? ABOUT_DAEMONS : "") + (wasProbed ? " Does it end with its first connection?" + ABOUT_THE_PROBE : "");
    }

    /** Skips the check if the system does not tell the time. On macOS, Java knows only that of its own process. */
    Duration cpuTime() {
        var time = process().info().totalCpuDuration();
        watch();                                    // a program that has ended has no time either
        return time.orElseThrow(() -> new TestAbortedException(
            "not judged, because Java cannot read the CPU time of another process on this system"));
    }

    /** Skips the check if this program cannot be paused here. */
    @Override
    public void pause() {
        Assumptions.assumeTrue(File.separatorChar == '/' || Pause.isPossible() && System.getProperty(COMMAND) == null,
            "on Windows, only a Java program that this command has built can be paused");
        Assumptions.assumeTrue(File.separatorChar != '/' || process().children().findAny().isEmpty(),
            "the command has started another process, and only the first one can be paused. In a script, use exec");
        super.pause();
    }

    /** Kills the process and all that it has started, and waits until they have ended. */
    @Override
    public synchronized void kill() {
        var running = process();
        if (running != null) {
            var hadChildren = running.children().findAny().isPresent();
            super.kill();
            Patience.atMost(Duration.ofSeconds(2), () -> !reader.isAlive() && !(hadChildren && isListening()));
        }
    }

    NodeOutput output() {
        return output;
    }

    @Override
    public List<String> lastWords(int most) {
        return output.last(most);
    }
}
