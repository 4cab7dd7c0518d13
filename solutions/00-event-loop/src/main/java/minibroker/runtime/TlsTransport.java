package minibroker.runtime;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;

/** A view of the real network in which each new connection uses TLS. */
final class TlsTransport extends ForwardingTransport {
    private final SocketTransport network;
    private final TlsKeys keys;

    TlsTransport(SocketTransport network, TlsKeys keys) {
        super(network);
        this.network = network;
        this.keys = keys;
    }

    @Override
    public Listening listen(InetSocketAddress address, int maxFrameBytes, Acceptor acceptor) throws IOException {
        return network.listen(address, maxFrameBytes, acceptor, SecureChannel.with(keys, network));
    }

    @Override
    public Connection connect(InetSocketAddress address, int maxFrameBytes, FrameHandler handler) {
        return network.connect(address, maxFrameBytes, handler, SecureChannel.with(keys, network));
    }

    @Override
    public Optional<String> tryTlsWithItself(String host) throws IOException {
        return keys.tryWithItself(host);
    }
}
