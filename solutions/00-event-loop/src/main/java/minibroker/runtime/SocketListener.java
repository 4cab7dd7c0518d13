package minibroker.runtime;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import static java.nio.channels.SelectionKey.OP_ACCEPT;

/**
 * Accepts connections on one address. While the acceptor has no room, they wait in the order of their arrival: the first one
 * here, and the others in the kernel's backlog, where they take neither heap nor file descriptors. Loop thread only.
 */
final class SocketListener implements Transport.Listening, ReadyHandler {
    private static final Logger LOG = LoggerFactory.getLogger(SocketListener.class);
    private static final int ACCEPTS_PER_TURN = 64;
    private static final int BACKLOG = 4096;
    private static final long FULL_PAUSE_MS = 10;
    private static final long FAILURE_PAUSE_MS = 1_000;

    private final SocketTransport transport;
    private final ServerSocketChannel server;
    private final int maxFrameBytes;
    private final Transport.Acceptor acceptor;
    private final ConnectionChannel.Opener opener;
    private final InetSocketAddress address;
    private final SelectionKey key;
    private SocketChannel waiting;         // null unless the acceptor had no room for it

    SocketListener(SocketTransport transport, ServerSocketChannel server, InetSocketAddress wanted, int maxFrameBytes,
            Transport.Acceptor acceptor, ConnectionChannel.Opener opener) throws IOException {
        this.transport = transport;
        this.server = server;
        this.maxFrameBytes = maxFrameBytes;
        this.acceptor = acceptor;
        this.opener = opener;
        server.bind(wanted, BACKLOG);
        this.address = (InetSocketAddress) server.getLocalAddress();
        this.key = transport.register(server, OP_ACCEPT, this);
    }

    @Override
    public InetSocketAddress address() {
        return address;
    }

    @Override
    public void selected(SelectionKey key) {
        acceptSome();
    }

    private void acceptSome() {
        try {
            for (int i = 0; i < ACCEPTS_PER_TURN && server.isOpen(); i++) {
                var channel = waiting == null ? server.accept() : waiting;
                waiting = null;
                if (channel == null) {
                    return;
                }
                if (!acceptor.makeRoom()) {
                    waiting = channel;
                    pause(FULL_PAUSE_MS);
                    return;
                }
                open(channel);
            }
        } catch (IOException e) {
            pause(e);
        }
    }

    private void open(SocketChannel channel) throws IOException {
        try {
            var remoteAddress = (InetSocketAddress) channel.getRemoteAddress();
            new SocketConnection(transport, remoteAddress, transport.buffers(), maxFrameBytes, opener)
                    .accepted(channel, acceptor);
        } catch (IOException e) {
            channel.close();               // the peer has closed the connection already
        }
    }

    /**
     * After "Too many open files" the selector reports this listener as ready again and again. Without a pause the loop would be
     * busy with that, and serve nobody.
     */
    private void pause(IOException e) {
        if (key.isValid()) {
            LOG.warn("cannot accept connections on {} at the moment: {}", address, e.getMessage());
            pause(FAILURE_PAUSE_MS);
        }
    }

    private void pause(long delayMs) {
        key.interestOps(0);
        transport.acceptAgainLater(this, delayMs);
    }

    void acceptAgain() {
        if (key.isValid()) {
            key.interestOps(OP_ACCEPT);
            acceptSome();
        }
    }

    @Override
    public void close() {
        try (var unserved = waiting) {
            server.close();
            transport.forgetCancelled();
        } catch (IOException e) {
            LOG.debug("closing {} failed", address, e);
        }
    }
}
