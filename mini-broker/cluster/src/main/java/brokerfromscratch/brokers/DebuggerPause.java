package brokerfromscratch.brokers;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Suspends all threads of a Java process, with the protocol of debuggers (JDWP). They continue if this JVM ends.
 *
 * <p>Anybody who can connect to a debugger's port can run code in its process. So the process opens none: it connects to this
 * JVM once, while it starts. We don't use the JDK's JDI, which would receive and queue an event for each class that is loaded.
 *
 * <pre>
 *   command   | length (4) | id (4) | 0    | command set (1) | command (1) | data
 *   reply     | length (4) | id (4) | 0x80 | error code (2)                | data
 * </pre>
 */
record DebuggerPause(Process process, Socket connection) implements Pause {
    /** {@link #start} adds the address. */
    static final String OPTION = "-agentlib:jdwp=transport=dt_socket,server=n,suspend=n";

    private static final byte[] HANDSHAKE = "JDWP-Handshake".getBytes(StandardCharsets.US_ASCII);
    private static final int HEADER_BYTES = 11;
    private static final int FLAGS_AT = 8;
    private static final short SUSPEND = 0x0108;
    private static final short RESUME = 0x0109;
    private static final int POLL_MS = 100;
    private static final int TIMEOUT_MS = 60_000;
    private static final Map<Process, Socket> CONNECTIONS = new ConcurrentHashMap<>();

    /** Without this library, a JVM with {@link #OPTION} does not start. */
    static boolean isPossible() {
        return Files.exists(Path.of(System.getProperty("java.home"), "bin", "jdwp.dll"));
    }

    /** Starts a command that has {@link #OPTION}, and returns when the process has connected or ended. */
    static Process start(ProcessBuilder builder) throws IOException {
        try (var listener = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            listener.setSoTimeout(POLL_MS);
            var option = OPTION + ",address=127.0.0.1:" + listener.getLocalPort();
            var process = builder.command(builder.command().stream().map(word -> word.equals(OPTION) ? option : word).toList())
                .start();
            try {
                awaitConnection(listener, process);
            } catch (IOException e) {
                process.destroyForcibly();
                throw e;
            }
            return process;
        }
    }

    private static void awaitConnection(ServerSocket listener, Process process) throws IOException {
        for (int waitedMs = 0; process.isAlive(); waitedMs += POLL_MS) {
            try {
                greet(listener.accept(), process);
                return;
            } catch (SocketTimeoutException e) {
                if (waitedMs >= TIMEOUT_MS) {
                    throw new IOException("process " + process.pid() + " has not connected to the debugger that pauses it", e);
                }
            }
        }
    }

    private static void greet(Socket connection, Process process) throws IOException {
        CONNECTIONS.put(process, connection);
        process.onExit().thenRun(() -> disconnect(process, connection));
        connection.setSoTimeout(TIMEOUT_MS);
        connection.getOutputStream().write(HANDSHAKE);
        connection.getInputStream().readNBytes(HANDSHAKE.length);
    }

    private static void disconnect(Process process, Socket connection) {
        CONNECTIONS.remove(process);
        try {
            connection.close();
        } catch (IOException e) {
            // the other side has ended, so nothing is lost
        }
    }

    static DebuggerPause of(Process process) throws IOException {
        var connection = CONNECTIONS.get(process);
        if (connection == null) {
            throw new IOException("process " + process.pid() + " cannot be paused: it has ended, or has no debugger");
        }
        var pause = new DebuggerPause(process, connection);
        pause.send(SUSPEND);
        return pause;
    }

    /** Returns after the reply. It skips events, such as the one for the start of the JVM. */
    private void send(short command) throws IOException {
        var header = ByteBuffer.allocate(HEADER_BYTES).putInt(HEADER_BYTES).putInt(0).put((byte) 0).putShort(command);
        connection.getOutputStream().write(header.array());
        var in = new DataInputStream(connection.getInputStream());
        do {
            in.readFully(header.array());
            in.skipNBytes(header.getInt(0) - HEADER_BYTES);
        } while (header.get(FLAGS_AT) == 0);
        if (header.getShort(FLAGS_AT + 1) != 0) {
            throw new IOException("process " + process.pid() + " answers with the JDWP error " + header.getShort(FLAGS_AT + 1));
        }
    }

    @Override
    public void end() {
        try {
            send(RESUME);
        } catch (IOException e) {
            disconnect(process, connection);        // which resumes it, too, if it still runs
        }
    }

    @Override
    public void kill() {
        process.destroyForcibly();
    }
}
