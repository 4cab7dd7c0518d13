package minibroker;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;

/**
 * {@code java -cp mini-broker.jar minibroker.HealthProbe PORT}: sends an ApiVersions request to the broker on this machine. The
 * exit code is 0 if it answers, 1 if it does not, and 2 for wrong arguments.
 *
 * <p>An open port proves little, because the kernel accepts connections even when the event loop is stuck. A response proves that
 * the loop turns. Which listener is asked makes the difference between two questions:
 *
 * <pre>
 *   CONTROLLER   open soon after the start, even if the other nodes are missing    is the process alive?
 *   PLAINTEXT    open when all logs are recovered and a majority was found         can clients use this broker?
 * </pre>
 *
 * <p>With {@code --tls} before the port, the probe ends its half of a new connection, and waits until the broker closes the other
 * half. Only the event loop does that, so it proves the same, and it needs neither a certificate nor the time of a handshake.
 *
 * <p>Kubernetes starts this program every few seconds, so it uses no class of Kafka's library: those take longer to load than the
 * request takes.
 */
public final class HealthProbe {
    private static final short API_VERSIONS = 18;
    private static final int CORRELATION_ID = 4711;
    private static final int TIMEOUT_MS = 5_000;

    private HealthProbe() {}

    public static void main(String[] args) {
        var hasTls = args.length == 2 && args[0].equals("--tls");
        if (args.length != 1 && !hasTls || !args[args.length - 1].matches("\\d{1,5}")) {
            System.err.println("usage: java -cp mini-broker.jar minibroker.HealthProbe [--tls] PORT");
            System.exit(2);
        }
        var port = Integer.parseInt(args[args.length - 1]);
        try {
            if (hasTls) {
                awaitClose(port, TIMEOUT_MS);
            } else {
                ask(port, TIMEOUT_MS);
            }
        } catch (IOException | IllegalArgumentException e) {              // the second one: a port above 65535
            System.err.println("no answer from the broker on port " + port + ": " + e.getMessage());
            System.exit(1);
        }
    }

    /** Returns after a valid response. */
    static void ask(int port, int timeoutMs) throws IOException {
        try (var socket = new Socket()) {
            socket.setSoTimeout(timeoutMs);
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), timeoutMs);
            socket.getOutputStream().write(request());
            var in = new DataInputStream(socket.getInputStream());
            in.readInt();                                                 // the size of the response
            var correlationId = in.readInt();
            var error = in.readShort();
            if (correlationId != CORRELATION_ID || error != 0) {
                throw new IOException("the response has correlation id " + correlationId + " and error " + error);
            }
        } catch (EOFException e) {
            throw new IOException("the connection was closed", e);
        } catch (SocketTimeoutException e) {
            throw new IOException("timeout after " + timeoutMs + " ms", e);
        }
    }

    /** Returns when the broker has closed a connection on which nothing was sent. */
    static void awaitClose(int port, int timeoutMs) throws IOException {
        try (var socket = new Socket()) {
            socket.setSoTimeout(timeoutMs);
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), timeoutMs);
            socket.shutdownOutput();
            socket.getInputStream().readAllBytes();
        } catch (SocketTimeoutException e) {
            throw new IOException("timeout after " + timeoutMs + " ms", e);
        }
    }

    /** ApiVersions in version 0: size, api key, version, correlation id, no client id, and an empty body. */
    private static byte[] request() {
        return ByteBuffer.allocate(14).putInt(10).putShort(API_VERSIONS).putShort((short) 0).putInt(CORRELATION_ID)
                .putShort((short) -1).array();
    }
}
