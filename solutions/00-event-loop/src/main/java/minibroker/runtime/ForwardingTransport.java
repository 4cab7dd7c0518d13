package minibroker.runtime;

import java.io.IOException;
import java.net.InetSocketAddress;

/**
 * A view of another transport. A subclass overrides {@link #listen} or {@link #connect}, and shares the rest with that transport.
 * The default methods of {@link Transport} are not forwarded, because {@link #withTls} would then return a network without the
 * view.
 */
public abstract class ForwardingTransport implements Transport {
    private final Transport network;

    protected ForwardingTransport(Transport network) {
        this.network = network;
    }

    @Override
    public Listening listen(InetSocketAddress address, int maxFrameBytes, Acceptor acceptor) throws IOException {
        return network.listen(address, maxFrameBytes, acceptor);
    }

    @Override
    public Connection connect(InetSocketAddress address, int maxFrameBytes, FrameHandler handler) {
        return network.connect(address, maxFrameBytes, handler);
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
