package brokerfromscratch.brokers;

import brokerfromscratch.brokers.machine.Processes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.IntFunction;

/**
 * A node that is a learner's own program. It gets a file with its settings, and promises only to listen at the address in there.
 * A subclass chooses the command line, reads the output, and decides how long a start may take.
 */
public abstract class ProgramNode implements Node {
    public static final String MAIN_CLASS = "ownbroker.Main";
    private static final int CONNECT_TIMEOUT_MS = 200;

    private final Path folder;
    private final IntFunction<NodeSettings> settings;
    private volatile Process process;               // null while it is meant to be down
    private volatile int port;
    private Pause pause;

    protected ProgramNode(Path folder, IntFunction<NodeSettings> settings) {
        this.folder = folder;
        this.settings = settings;
    }

    /** Starts the program with this file, and begins to read its output. */
    protected abstract Process start(Path settingsFile) throws IOException;

    @Override
    public synchronized void launch() throws IOException {
        var own = settings.apply(port).data(Files.createDirectories(data()));
        port = own.port();
        own.with(Map.of("advertised.listeners", "PLAINTEXT://127.0.0.1:" + own.advertisedPort()));      // the labs promise it
        process = start(own.write(folder.resolve("server.properties")));
    }

    /** Connects and hangs up. It sends nothing, because the program may be unable to answer any request yet. */
    protected boolean isListening() {
        try (var probe = new Socket()) {
            probe.connect(new InetSocketAddress("127.0.0.1", port), CONNECT_TIMEOUT_MS);
            return probe.getLocalPort() != port;    // a socket can get this very port, and then connects to itself
        } catch (IOException notYet) {
            return false;
        }
    }

    /** Returns the process that is meant to run, or null. Any thread may call it. */
    public Process process() {
        return process;
    }

    /** Returns true if it is meant to run, and is not paused. */
    public boolean isAwake() {
        return process != null && pause == null;
    }

    @Override
    public int port() {
        return port;
    }

    @Override
    public Path data() {
        return folder.resolve("data");
    }

    @Override
    public void pause() {
        try {
            pause = Pause.of(process);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void resume() {
        pause.end();
        pause = null;
    }

    /** Kills it, because no lab asks for a clean stop. */
    @Override
    public void stop() {
        kill();
    }

    /** Kills the process and all that it has started. */
    @Override
    public synchronized void kill() {
        var running = process;
        process = null;
        Processes.kill(running);
        if (pause != null) {
            pause.kill();
            pause = null;
        }
    }
}
