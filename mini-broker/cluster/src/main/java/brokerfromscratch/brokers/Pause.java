package brokerfromscratch.brokers;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;

/**
 * A process in which all threads stand still. For the other brokers, it is like a machine that does not answer: its connections
 * stay open. {@link Broker#pause} begins a pause.
 *
 * <p>Windows has no signals, so there a debugger suspends the threads.
 */
public sealed interface Pause permits SignalPause, DebuggerPause {
    /** Returns false on Windows, if the JDK has no debugger. */
    static boolean isPossible() {
        return hasSignals() || DebuggerPause.isPossible();
    }

    /** Returns the command line of a broker that can be paused. Only {@link #start} can run it. */
    static Function<Path, List<String>> allowedIn(Function<Path, List<String>> command) {
        return hasSignals() || !isPossible() ? command : BrokerJar.withOption(DebuggerPause.OPTION, command);
    }

    /** Starts a process, whether or not its command line comes from {@link #allowedIn}. */
    static Process start(ProcessBuilder builder) throws IOException {
        return builder.command().contains(DebuggerPause.OPTION) ? DebuggerPause.start(builder) : builder.start();
    }

    /** Pauses a process that this JVM has started. */
    static Pause of(Process process) throws IOException {
        return hasSignals() ? SignalPause.of(process) : DebuggerPause.of(process);
    }

    private static boolean hasSignals() {
        return File.separatorChar == '/';
    }

    /** Lets the process continue. */
    void end();

    /** Kills the process, without letting it continue before. */
    void kill();
}
