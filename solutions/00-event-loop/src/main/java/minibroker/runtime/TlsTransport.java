package minibroker.runtime;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;

/** A view of the real network in which each new connection uses TLS. */
record TlsTransport(SocketTransport network, TlsKeys keys) implements Transport {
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

    @Override
    public long poll(long timeoutNanos) throws IOException {
        return network.poll(timeoutNanos);
    }

    @Override
    public void wakeup() {
        network.wakeup();
    }

    @Override
    public void close() {
        network.close();
    }
}
