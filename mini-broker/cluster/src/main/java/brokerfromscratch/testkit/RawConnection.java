package brokerfromscratch.testkit;

import brokerfromscratch.brokers.Frames;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.time.Duration;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;

/**
 * A socket to a broker, for what stock clients never do: old versions, several requests at a time, invalid bytes. A read
 * that waits too long throws a {@link java.net.SocketTimeoutException}. Not thread-safe.
 */
public final class RawConnection implements AutoCloseable {
    public static final String CLIENT_ID = "raw";
    private static final int TIMEOUT_MS = 5_000;
    private static final Duration IN_A_TEST = Duration.ofSeconds(20);

    private final Socket socket;
    private final DataInputStream in;
    private int lastCorrelationId;

    private RawConnection(Socket socket) throws IOException {
        this.socket = socket;
        this.in = new DataInputStream(socket.getInputStream());
    }

    /** Connects to the cluster's first broker. A read waits for 20 seconds, which is enough on a busy computer, too. */
    public static RawConnection to(Cluster cluster) throws IOException {
        return to(cluster, IN_A_TEST);
    }

    /** The same, with another timeout for reads. */
    public static RawConnection to(Cluster cluster, Duration timeout) throws IOException {
        var first = cluster.bootstrapServers().split(",")[0];
        return to(Integer.parseInt(first.substring(first.lastIndexOf(':') + 1)), timeout);
    }

    /** Connects to the broker at this port of 127.0.0.1. A read waits for five seconds. */
    public static RawConnection to(int port) throws IOException {
        return to(port, Duration.ofMillis(TIMEOUT_MS));
    }

    /** The same, with another timeout for reads. */
    public static RawConnection to(int port, Duration timeout) throws IOException {
        var socket = new Socket();
        socket.setTcpNoDelay(true);
        socket.setSoTimeout((int) timeout.toMillis());
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), TIMEOUT_MS);
        return new RawConnection(socket);
    }

    /** Sends a request in the given version and waits for its response. */
    public AbstractResponse ask(ApiKeys api, short version, ApiMessage body) throws IOException {
        return receive(send(api, version, body));
    }

    /** Sends a request. Pass the returned header to {@link #receive} to read the response. */
    public RequestHeader send(ApiKeys api, short version, ApiMessage body) throws IOException {
        var header = new RequestHeader(api, version, CLIENT_ID, ++lastCorrelationId);
        sendBytes(bytesOf(header, body));
        return header;
    }

    /** Returns the bytes of a request without the length prefix. */
    public static ByteBuffer frame(RequestHeader header, ApiMessage body) {
        return RequestUtils.serialize(header.data(), header.headerVersion(), body, header.apiVersion());
    }

    /** Returns the same with the length prefix, for {@link #sendBytes}. */
    public static byte[] bytesOf(RequestHeader header, ApiMessage body) {
        return Frames.of(frame(header, body));
    }

    /** Sends any bytes as one frame, with their correct length prefix. */
    public void sendFrame(ByteBuffer frame) throws IOException {
        sendBytes(Frames.of(frame.duplicate()));
    }

    /** Sends bytes without changing them. */
    public void sendBytes(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
    }

    /**
     * Reads the next response, which must belong to {@code request}.
     *
     * @throws IllegalStateException if it belongs to another request, or if bytes follow it
     */
    public AbstractResponse receive(RequestHeader request) throws IOException {
        var frame = receiveFrame();
        var response = AbstractResponse.parseResponse(frame, request);
        if (frame.hasRemaining()) {
            throw new IllegalStateException(frame.remaining() + " bytes follow the response to " + request);
        }
        return response;
    }

    /** Returns true if bytes have arrived that are not read yet. */
    public boolean hasInput() {
        try {
            return in.available() > 0;
        } catch (IOException closed) {
            return false;
        }
    }

    /** Reads one frame without its length prefix. */
    public ByteBuffer receiveFrame() throws IOException {
        return ByteBuffer.wrap(in.readNBytes(in.readInt()));
    }

    /** Returns true if the broker closes the connection instead of sending more bytes. */
    public boolean isClosedByBroker() throws IOException {
        try {
            return in.read() < 0;
        } catch (EOFException | SocketException e) {        // a reset also closes it; a SocketTimeoutException does not
            return true;
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
