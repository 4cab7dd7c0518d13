package brokerfromscratch.brokers;

import brokerfromscratch.brokers.machine.BrokerFailure;
import brokerfromscratch.brokers.machine.Processes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.IntFunction;

/** A learner's program for trying by hand. Each line of its output is passed on as soon as it is printed. */
public final class LiveNode extends ProgramNode {
    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration PROBE_INTERVAL = Duration.ofMillis(20);

    /** Receives what the nodes do, on one thread for each node. */
    public interface Watcher {
        /** Receives a line of the standard output or the standard error. */
        void printed(int id, String line);

        /** Notes that a node which was ready has ended, although this JVM has not killed it. */
        void ended(int id, int exitCode);
    }

    private final int id;
    private final Function<Path, List<String>> command;
    private final Watcher watcher;
    private CompletableFuture<Void> endOfOutput;                // of the last start
    private Process ready;                                      // the last process that has listened

    private LiveNode(int id, Path folder, IntFunction<NodeSettings> settings, Function<Path, List<String>> command,
            Watcher watcher) {
        super(folder, settings);
        this.id = id;
        this.command = command;
        this.watcher = watcher;
    }

    /** Plans one such node or three. {@code command} returns the command line for a file with settings. */
    public static ClusterPlan plan(int size, Function<Path, List<String>> command, Watcher watcher) {
        return new ClusterPlan(size, (id, folder, settings) -> new LiveNode(id, folder, settings, command, watcher));
    }

    @Override
    protected Process start(Path settingsFile) throws IOException {
        var started = Pause.start(new ProcessBuilder(command.apply(settingsFile)).redirectErrorStream(true));
        var end = new CompletableFuture<Void>();
        Processes.readInBackground(() -> {
            try (var output = started.inputReader()) {
                output.lines().forEach(line -> watcher.printed(id, line));
            } finally {
                end.complete(null);
            }
        });
        endOfOutput = end;
        return started;
    }

    @Override
    public void awaitReady() {
        var started = process();
        if (started != ready) {
            awaitListening(started);
            ready = started;
            endOfOutput.runAfterBoth(started.onExit(), () -> {
                if (process() == started) {
                    watcher.ended(id, started.exitValue());
                }
            });
        }
    }

    private void awaitListening(Process started) {
        var deadline = System.nanoTime() + START_TIMEOUT.toNanos();
        while (!isListening()) {
            if (!started.isAlive()) {
                endOfOutput.join();                             // its last lines probably have the reason
                throw new BrokerFailure("broker %d has ended with exit code %d before it listened at 127.0.0.1:%d"
                    .formatted(id, started.exitValue(), port()));
            }
            if (deadline - System.nanoTime() < 0) {
                throw new BrokerFailure(("after %d s, broker %d does not listen at 127.0.0.1:%d, the first address in its "
                    + "setting listeners").formatted(START_TIMEOUT.toSeconds(), id, port()));
            }
            LockSupport.parkNanos(PROBE_INTERVAL.toNanos());
        }
    }

    @Override
    public boolean isRunning() {
        var started = process();
        return started != null && started.isAlive();
    }
}
