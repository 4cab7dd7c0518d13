package minibroker.security;

import java.io.IOException;
import java.net.InetSocketAddress;
import minibroker.runtime.Clock;
import minibroker.runtime.Connection;
import minibroker.runtime.FrameHandler;
import minibroker.runtime.RefusalLog;
import minibroker.runtime.Transport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A view of the network in which each connection that this node opens logs in first. The layers that use it do not notice. */
public final class LoginTransport implements Transport {
    private static final Logger LOG = LoggerFactory.getLogger(LoginTransport.class);

    private final Transport network;
    private final Clock clock;
    private final NodeLogin login;
    private final RefusalLog failures = new RefusalLog(LOG::warn);

    public LoginTransport(Transport network, Clock clock, NodeLogin login) {
        this.network = network;
        this.clock = clock;
        this.login = login;
    }

    @Override
    public Connection connect(InetSocketAddress address, int maxFrameBytes, FrameHandler handler) {
        var connection = new LoginConnection(clock, login, handler,
                why -> failures.add("by " + address.getHostString() + ":" + address.getPort(), why, clock.nanos()));
        connection.begin(network.connect(address, maxFrameBytes, connection));
        return connection;
    }

    @Override
    public Listening listen(InetSocketAddress address, int maxFrameBytes, Acceptor acceptor) throws IOException {
        return network.listen(address, maxFrameBytes, acceptor);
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
