package minibroker.wire;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import minibroker.runtime.EventLoop;
import minibroker.runtime.Transport;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;

/**
 * Sends requests to other brokers. It keeps one connection to each address, opens it with the first request, and opens it again
 * after a failure.
 *
 * <pre>
 *   send ──▶ PeerConnection ──▶ Transport.connect ──▶ the peer's RequestServer
 *   whenDone ◀── response, or an IOException: connection refused, closed, or timed out
 * </pre>
 *
 * <p>A broker answers the requests of one connection in order, so a Fetch that waits for records delays all requests after it. A
 * layer that sends such requests therefore creates a client of its own.
 *
 * <p>There is no negotiation of versions: build each request with {@link PeerVersions}. Kafka's counterpart is {@code
 * NetworkClient}. Loop thread only.
 */
public final class PeerClient {
    private final EventLoop loop;
    private final Transport transport;
    private final String clientId;
    private final int maxResponseBytes;
    private final Map<InetSocketAddress, PeerConnection> connections = new LinkedHashMap<>();

    /**
     * @param clientId         names the sender in the peer's log
     * @param maxResponseBytes a larger response closes the connection
     */
    public PeerClient(EventLoop loop, Transport transport, String clientId, int maxResponseBytes) {
        this.loop = loop;
        this.transport = transport;
        this.clientId = clientId;
        this.maxResponseBytes = maxResponseBytes;
    }

    /**
     * Sends a request in its version and calls {@code whenDone} once, after this method has returned. One of its two arguments
     * is set: the response, or the reason why there is none. In the second case the peer may have handled the request
     * nevertheless. The cause of that exception has the bare reason, without the request and the address.
     *
     * <p>The records of a Fetch response are a slice of the connection's buffer: they are valid until {@code whenDone} returns.
     *
     * @param peer      may be unresolved; its name is resolved for each new connection, because a restarted peer may have
     *                  another address
     * @param timeoutMs for connecting, sending and waiting together. A timeout closes the connection, and so fails all requests
     *                  that were sent on it. Connecting alone may take at most two seconds
     */
    @SuppressWarnings("unchecked")                              // each kind of request has one class of response
    public <R extends AbstractResponse> void send(InetSocketAddress peer, AbstractRequest request, long timeoutMs,
            BiConsumer<R, IOException> whenDone) {
        connections.computeIfAbsent(peer, address -> new PeerConnection(loop, transport, address, clientId, maxResponseBytes))
                .send(request, timeoutMs, (BiConsumer<AbstractResponse, IOException>) whenDone);
    }

    /**
     * Closes the connection to {@code peer}, for example because it is no longer needed. Its requests fail before this returns.
     */
    public void disconnect(InetSocketAddress peer) {
        var connection = connections.get(peer);
        if (connection != null) {
            connection.close("no longer needed");
        }
    }

    /**
     * Closes the connection to {@code peer} unless a response arrives within half a second. Call this if the peer may have
     * vanished without closing it, because later requests would otherwise wait there until their timeout.
     */
    public void disconnectIfSilent(InetSocketAddress peer) {
        var connection = connections.get(peer);
        if (connection != null) {
            connection.closeIfSilent();
        }
    }
}
