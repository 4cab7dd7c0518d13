package brokerfromscratch.brokers;

import java.io.IOException;

/**
 * Pauses a process with SIGSTOP. Java cannot send this signal, so a shell does. The shell then stays as a watcher, because a
 * stopped process cannot end by itself:
 *
 * <pre>
 *   this JVM writes a line to the watcher     the watcher sends SIGCONT, and ends
 *   the watcher's input ends without a line   the watcher sends SIGKILL, and ends
 *   somebody else kills the paused process    this JVM kills the watcher
 * </pre>
 *
 * <p>The operating system closes the watcher's input however this JVM ends, also after SIGKILL. The last row keeps the watcher
 * from sending a signal to another process that gets the same id later.
 */
record SignalPause(Process watcher) implements Pause {
    /** Ctrl-C and a closed terminal send their signals to the watcher, too. It ignores them, so that it outlives this JVM. */
    private static final String WATCHER = """
        trap '' HUP INT QUIT TERM PIPE
        kill -s STOP "$1" || exit
        echo paused
        if read -r line; then kill -s CONT "$1"; else kill -s KILL "$1"; fi
        """;

    static SignalPause of(Process process) throws IOException {
        if (!process.isAlive()) {
            throw new IOException("process " + process.pid() + " cannot be paused, because it has ended");
        }
        var watcher = new ProcessBuilder("/bin/sh", "-c", WATCHER, "pause", Long.toString(process.pid()))
            .redirectErrorStream(true).start();
        var answer = watcher.inputReader().readLine();
        process.onExit().thenRun(watcher::destroyForcibly);
        if (!"paused".equals(answer)) {
            new SignalPause(watcher).end();
            throw new IOException("process " + process.pid() + " cannot be paused: " + answer);
        }
        return new SignalPause(watcher);
    }

    @Override
    public void end() {
        finishWith("continue\n");
    }

    @Override
    public void kill() {
        finishWith("");
    }

    /** Returns when the watcher has sent its last signal. */
    private void finishWith(String text) {
        try (var input = watcher.outputWriter()) {
            input.write(text);
        } catch (IOException e) {
            // the watcher has ended already
        }
        watcher.onExit().join();
    }
}
